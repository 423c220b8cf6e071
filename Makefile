# Every command of the project. `make help` lists them. What they do stands in cmd/infra (.bin/infra --help) and in the simulator.
SHELL       := bash
.SHELLFLAGS := -euo pipefail -c
# Make would try each of its own rules on each source, which takes a quarter of a second.
MAKEFLAGS   += --no-print-directory --no-builtin-rules
# As Pulumi compiles, or the cloud SDKs would be compiled twice; and without the revision, or each commit would link the program anew.
export GOFLAGS := -trimpath -buildvcs=false
# infra finds a stack's backend in backends.yaml, whatever this shell works on.
unexport PULUMI_BACKEND_URL
BIN     := $(CURDIR)/.bin
INFRA    = $(BIN)/infra --policy-pack '$(POLICY)' $(if $(LOG),--cli-logs)
DEMO     = --stack '$(or $(STACK),production)' --provider '$(PROVIDER)'
# A first demo is compiled for its own cloud only: the SDKs of the others take longer, and twice the memory. A Pulumi on PATH compiles all.
CLOUD    = $(or $(PROVIDER),$(shell sed -n 's/^ *inferadb:provider: *//p' 'Pulumi.$(or $(STACK),production).yaml' 2>/dev/null))
FIRST    = $(if $(wildcard $(BIN)/inferadb)$(shell command -v pulumi),,-$(CLOUD))
# The policy pack of previews and ups: `make preview STACK=dev POLICY=` does without.
POLICY  ?= $(BIN)/pulumi-analyzer-policy-inferadb
# Further flags: `make up STACK=dev ARGS=--yes`. The dollar of a URN is for neither make nor the shell. One that is written twice counts once.
override ARGS := $(subst $$,\$$,$(subst $$$$,$$,$(value ARGS)))
.PHONY: $(shell sed -nE 's/^([a-z][a-z -]*):.*## .*/\1/p' Makefile)
help: ## Show this help
	@awk 'BEGIN { FS = ":.*## " } /^##@/ { printf "\n%s\n", substr($$0, 5) } /^[a-z -]+:.*## / { printf "  %-24s %s\n", $$1, $$2 }' Makefile
	@printf '\nStacks:%s\n%s\n%s\n' "$$(printf ' %s' Pulumi.*.yaml | sed 's/Pulumi\.//g; s/\.yaml//g')" \
	  'Pages: docs/getting-started.md (without an account, on each cloud), docs/change.md, docs/upgrade.md, docs/recover.md,' \
	  '  docs/cost-and-spot.md, docs/troubleshooting.md (by message), CONTRIBUTING.md; README.md#documents has all of them'
preview up: HELD = $(if $(PLAN),--plan '$(PLAN)')
preview preview-simulated drift: COMMENT = $(if $(SUMMARY),--summary '$(SUMMARY)') $(if $(REVISION),--revision '$(REVISION)')
kubeconfig talosconfig: COMMENT = $(if $(TTL),--ttl '$(TTL)') $(if $(FOR),--for '$(FOR)') $(if $(ROLE),--role '$(ROLE)')
kubeconfig: COMMENT += $(if $(LOGIN),--login)
upgrade apply renew repair replace-machines rotate: DAY_TWO = $(if $(TALOS),--talos '$(TALOS)') $(if $(KUBERNETES),--kubernetes '$(KUBERNETES)') $(if $(CLUSTER),--cluster '$(CLUSTER)') $(if $(MACHINE),--machine '$(MACHINE)') $(if $(REBOOT),--reboot) $(if $(DRY_RUN),--dry-run)
##@ On the simulator: no account, nothing configured
demo: tools .clouds $(wildcard $(BIN)/simulator/simulator-serve) $(BIN)/inferadb$(FIRST) ## Bring a stack up on the simulator, check it, destroy it. STACK=production PROVIDER= KEEP=1 LATENCY=1
	@$(BIN)/simulator/simulator demo $(DEMO) $(if $(KEEP),--keep) --latency '$(LATENCY)'
preview-simulated: tools simulator infra build ## Show what a pull request would. STACK=production PROVIDER= SUMMARY=comment.md
	@$(INFRA) preview-simulated $(DEMO) $(COMMENT)
simulator-env: tools simulator ## Print the environment for pulumi on the simulator: eval "$(make -s simulator-env)"
	@$(BIN)/simulator/simulator env $(DEMO)
##@ On a real cloud: STACK= names the stack, ARGS= are further flags for pulumi
init: ## Create the stack in its backend, once
preview: ## Show what up would do. SUMMARY=comment.md writes it as a pull request's comment, PLAN= a plan for up
up: ## Bring the stack up, after asking. PLAN= the approved plan: stop if anything else would happen
refresh: ## Compare the state with the cloud, after asking
drift: ## Compare the state with the cloud, change nothing, fail on a difference. SUMMARY=drift.md
destroy: ## Delete everything, after asking. A protected stack: docs/change.md#destroy
kubeconfig talosconfig: ## Write <stack>.kubeconfig, <stack>.talosconfig (mode 0600). One that ends: TTL=8h FOR=alice ROLE=view. LOGIN=1 without a secret
pulumi: ## Any other pulumi command: ARGS='stack history'
init preview up refresh drift destroy kubeconfig talosconfig pulumi: tools infra policy
	@$(INFRA) $@ --stack '$(STACK)' $(COMMENT) $(HELD) -- $(ARGS)
preview up adopt apply upgrade control-planes drill prove renew replace-machines rotate: build
demo preview-simulated preview up adopt apply upgrade control-planes drill prove renew replace-machines rotate: export INFERADB_PROGRAM := $(BIN)/inferadb
demo: export INFERADB_PROGRAM := $(BIN)/inferadb$(FIRST)
status: ## Show what is up: API, etcd, nodes, credentials, differences. Exit code 1: degraded, 2: down. ARGS=--json
pending: ## Show what a killed up was creating, and how to go on. ARGS='resolve ...'
adopt: ## Take machines into the state that run and that it does not know, after asking
rehearse: tools infra ## Try a version of Kubernetes on the newest snapshot: which objects does it refuse? KUBERNETES= SNAPSHOT= CLUSTER= APISERVER=
	@$(INFRA) $@ --stack '$(STACK)' --kubernetes '$(KUBERNETES)' --snapshot '$(SNAPSHOT)' --cluster '$(CLUSTER)' --apiserver '$(APISERVER)' --programs '$(BIN)' $(ARGS)
upgrade: ## Upgrade Talos and Kubernetes, one machine at a time, after asking. TALOS= KUBERNETES= DRY_RUN=1
apply: ## Apply taints and labels to running nodes, after asking. REBOOT=1 also what needs a reboot, one node at a time. CLUSTER= DRY_RUN=1
replace-machines: ## Replace control planes and named workers whose size, disk, key or zone differs from the stack file, one at a time, after asking. MACHINE= CLUSTER= DRY_RUN=1
rotate: ## Change the tokens with which machines join, after asking, and name nodes that are no machine of the stack. DRY_RUN=1
renew: ## Issue new kubeconfig and talosconfig credentials for a year, after asking. No node is changed. CLUSTER= DRY_RUN=1
repair: ## Find what is broken, say what to do, and do it after asking: lost members, a full etcd, cordoned nodes. CLUSTER= DRY_RUN=1
status pending adopt upgrade apply replace-machines rotate renew repair: tools infra policy
	@$(INFRA) $@ --stack '$(STACK)' $(DAY_TWO) $(ARGS)
drill: tools infra policy ## Play the loss of a region, after asking: cut its pods off, measure what clients notice, give it back. REGION= FOR=10m PROBE=https://... WITH= END=1
	@$(INFRA) $@ --stack '$(STACK)' $(if $(REGION),--region '$(REGION)') $(if $(WITH),--with '$(WITH)') $(if $(FOR),--for '$(FOR)') $(if $(PROBE),--probe '$(PROBE)') $(if $(END),--end) $(ARGS)
prove: tools infra policy ## Check on your own account what the pages promise, after asking, and write prove.html. A stack that does not run comes up for it, and is deleted
	@$(INFRA) $@ --stack '$(STACK)' $(ARGS)
trust-policy: tools infra ## Print what lets the pods of a ServiceAccount use a role of the cloud. ACCOUNT=namespace/name CLUSTER=
	@$(INFRA) $@ --stack '$(STACK)' --account '$(ACCOUNT)' --cluster '$(CLUSTER)' $(ARGS)
control-planes: tools infra policy ## Change the number of control planes to 1, 3 or 5, after asking. TO=3
	@$(INFRA) $@ --stack '$(STACK)' $(if $(TO),--to '$(TO)') $(ARGS)
record-bootstrap forget-bootstrap: tools infra ## Record in the state that a cluster's etcd was started (AlreadyExists), or that it is lost
	@$(INFRA) $@ --stack '$(STACK)' $(ARGS)
etcd-snapshot: tools infra ## Save each cluster's etcd into backups/ (mode 0600) or a bucket, and restore it as a test. TO=s3://bucket/prefix, gs:// KEEP_LAST=
	@$(INFRA) $@ --stack '$(STACK)' --keep-last '$(or $(KEEP_LAST),0)' --to '$(TO)' $(ARGS)
etcd-objects: tools infra ## Print objects of a snapshot as YAML for kubectl, or count them. SNAPSHOT= OBJECT=configmap/ledger/settings CLUSTER= ELSEWHERE=1
	@$(INFRA) $@ --stack '$(STACK)' --snapshot '$(SNAPSHOT)' --object '$(OBJECT)' --cluster '$(CLUSTER)' $(if $(ELSEWHERE),--elsewhere) $(ARGS)
etcd-restore: tools infra ## Start the etcd of a cluster that has lost its quorum from what is left of it, after asking. SNAPSHOT=file or URL CLUSTER=
	@$(INFRA) $@ --stack '$(STACK)' --snapshot '$(SNAPSHOT)' --cluster '$(CLUSTER)' $(ARGS)
gcp-image: ## Put Talos' image into a Google Cloud project, once for each version. GCP_PROJECT= TALOS_VERSION= SCHEMATIC=
	@tools/gcp-image.sh '$(GCP_PROJECT)' '$(TALOS_VERSION)' '' '$(SCHEMATIC)'
##@ State: where a stack keeps it, once for each environment (docs/state.md)
backend: tools infra ## Create or change the bucket and the keys of a stack's state, and the roles of CI, after asking
	@$(INFRA) $@ --stack '$(STACK)' -- $(ARGS)
backend-adopt: tools infra ## Take over a backend that exists: on another machine, or after losing backend/.state
	@$(INFRA) $@ --stack '$(STACK)' -- $(ARGS)
backend-pulumi: tools infra ## Any other pulumi command on it: ARGS='stack output'
	@$(INFRA) $@ --stack '$(STACK)' -- $(ARGS)
gcp-backend: infra ## Print the commands that make the same on Google Cloud. STACK= GCP_PROJECT= GCP_LOCATION= REPOSITORY=
	@$(INFRA) $@ --stack '$(STACK)' --project '$(GCP_PROJECT)' --location '$(or $(GCP_LOCATION),us-east4)' --repository '$(REPOSITORY)'
##@ Cost: no account, no network
cost: infra ## Show what a stack costs per month at list price. STACK= PROVIDER= FORMAT=markdown
	@$(INFRA) cost --stack '$(STACK)' --provider '$(PROVIDER)' --format '$(or $(FORMAT),text)'
##@ Development
# The other packages run beside the lifecycle tests: first those of WAITING, which mostly wait for simulated nodes, then those that
# compute, which give way. More at a time would be slower, since a simulated cluster takes processor time for as long as it runs.
# Collecting garbage less often takes a quarter off the tests and their linking. For compiling the SDKs it would take too much memory.
WAITING := ./tests/nodes ./cmd/infra ./operate/... ./simulator/nodes/...
GO_TEST := env -u MAKEFLAGS GOGC=400 go test
# The second make would escape the dollars in ARGS once more.
test: export LIFECYCLE_FLAGS = $(ARGS)
test: tools simulator infra plugin build ## Run every test
	@$(MAKE) --keep-going --jobs 2 .test-lifecycle .test-packages
.PHONY: .test-lifecycle .test-packages .clouds
.test-lifecycle: ; @$(GO_TEST) -v -timeout 50m $(value LIFECYCLE_FLAGS) ./tests/lifecycle
.test-packages:
	@trap 'exit 130' INT; status=0; $(GO_TEST) -timeout 30m -p $$(($$(getconf _NPROCESSORS_ONLN) + 1)) $(WAITING) || status=1; \
	nice -n 3 $(GO_TEST) -timeout 30m $$(go list ./... | grep -vxF "$$(go list $(WAITING) ./tests/lifecycle)") || status=1; \
	for tool in charts kubernetes versions; do $(GO_TEST) -C tools/$$tool ./... || status=1; done; exit $$status
test-long: tools simulator infra plugin ## Run the tests of many minutes: every procedure for running clusters, upgrades, every edit of a running stack
	@LONG_TESTS=1 go test -v -count=1 -timeout 4h ./tests/lifecycle -run '^Test(Long|ControlPlanesByOneCommand$$|FormerLayouts$$|Repair$$)'
record-layout: tools simulator infra ## Record what this version leaves running, before a release, for the tests of later ones. LAYOUT=2026-12
	go test -count=1 -timeout 30m ./tests/lifecycle -run '^TestRecordLayout$$' -record '$(LAYOUT)'
test-apiserver: ## Run the tests with a real kube-apiserver and its controllers. Compiling them takes a quarter of an hour or more once, and 2.2 GB of memory
	go test -C tools/mesh ./...
	for part in apiserver controller-manager; do go build -C tools/apiserver -v -o $(BIN)/kube-$$part k8s.io/kubernetes/cmd/kube-$$part || exit 1; done; go test -v -count=1 -timeout 30m -tags apiserver ./tests/apiserver ./operate/rehearse
test-mesh: ## Let Cilium's real Cluster Mesh connect two clusters with what the program generates. Compiling takes 20 minutes once. Needs Linux
	go build -C tools/apiserver -v -o $(BIN)/kube-apiserver k8s.io/kubernetes/cmd/kube-apiserver
	go build -C tools/mesh -v -o $(BIN)/mesh/ . tool && go test -v -count=1 -timeout 15m -tags apiserver,mesh -run '^TestTheRealProgramsConnect$$' ./tests/apiserver
test-nodes: ## Test a Talos cluster of your own: does it answer as day two expects? Only reads. TALOSCONFIG= KUBECONFIG= DESTRUCTIVE=1 wipes etcd
	TALOSCONFIG='$(TALOSCONFIG)' KUBECONFIG='$(KUBECONFIG)' DESTRUCTIVE='$(DESTRUCTIVE)' \
	go test -v -count=1 -timeout 3h -tags cluster ./tests/nodes
# AGAINST is a line of the shell, which make must not expand. Its preview has the program of `make preview`, and may be on the simulator.
override AGAINST := $(value AGAINST)
export AGAINST
bench: PREVIEW = INFERADB_PROGRAM='$(BIN)/inferadb' $(if $(SIMULATOR_STORE),PULUMI_BACKEND_URL='$(PULUMI_BACKEND_URL)')
bench: tools simulator infra build ## Measure previews, ups and builds, as medians of N=5 runs. STACK= AGAINST='terraform plan': only that preview, in pairs with a command
	@$(if $(AGAINST),$(PREVIEW)) $(INFRA) $@ --runs '$(or $(N),5)' --stack '$(STACK)' --against "$$AGAINST"
# Misspell passes over a function of GitHub's, the tag cost-centre and a wrong key in a test.
lint: lint-code build infra $(BIN)/govulncheck ## Check what lint-code does, and look for known vulnerabilities, which needs a network
	go build -o $(BIN)/with-symbols . && $(INFRA) vulnerabilities $(BIN)/govulncheck $(BIN)/with-symbols
lint-code: $(BIN)/golangci-lint $(BIN)/misspell $(BIN)/actionlint ## Check the Go code (.golangci.yaml), spelling, the rules of the house, and the workflows
	@! gofmt -l . | grep . || { echo 'These files are not formatted; run: make fmt' >&2; exit 1; }
	$(BIN)/golangci-lint run ./...
	$(BIN)/misspell -error -locale US -i cancelled,centre,enviroment $$(git ls-files '*.md' '*.sh' '*.yaml' '*.yml' Makefile | grep -v testdata)
	go test ./tests/style/...
	$(BIN)/actionlint
sbom: build $(BIN)/sbom ## Write sbom.json, the modules in the program, as CycloneDX has it
	$(BIN)/sbom bin -json -std -noserial -notimestamp -version "$$(git rev-parse HEAD)" -output sbom.json $(BIN)/inferadb
manifests cilium: ## Render the charts of Cilium and of the controllers of the clouds again
	go run -C tools/charts .
versions: tools simulator infra ## Take the newest patches of Talos, Kubernetes, Cilium and the clouds' controllers, and write what follows from them
	@go run -C tools/versions .
	@{ $(MAKE) manifests graph && go test ./tests/graph -run '^TestGolden' -update; } >&2
record-controllers: ## Record what the clouds' controllers ask of their clouds, for the tests of their roles. Needs moto_server, and Linux
	go build -C tools/controllers -o $(BIN)/controllers . && cd tools/controllers && unshare --net --map-root-user sh -c 'ip link set lo up && exec "$$0"' $(BIN)/controllers
graph: ## Write what the documents show of the program: diagrams, ports, production, rules, changes and versions
	go test ./tests/graph ./tests/lifecycle ./internal/machineconfig ./internal/cloudservices ./config ./inferadb ./policy -update -run 'Test(TheDiagramsShowTheGraph|Schema|The(Ports|Production|Changes|Versions|Rules)PageIsFresh)'
fmt: ## Format the Go code
	gofmt -w .
build: $(BIN)/inferadb ## Compile the program if it changed (minutes the first time: the cloud SDKs are large)
policy: $(BIN)/pulumi-analyzer-policy-inferadb ## Build the policy pack, which previews and ups run
infra: $(BIN)/infra ## Build the command behind the targets: .bin/infra --help
plugin: $(BIN)/pulumi-resource-inferadb $(BIN)/pulumi-language-yaml ## Build the plugin for programs in other languages (docs/component.md), and what runs YAML programs
simulator: .clouds $(BIN)/simulator/simulator-serve ## Build the simulator, in a folder of its own: whoever has it on PATH talks to it
.clouds: $(BIN)/simulator/simulator policy ; @$< link
tools: $(BIN)/.tools ## Find, download or build the Pulumi CLI, and build its Go language host. TOOLS=source builds both
	@test -x $(BIN)/pulumi || tools/tools.sh
clean: ## Remove what was built and the demos; keeps .state, .pulumi-home and written kubeconfigs
	rm -rf $(BIN) .demo
# Go links only what has changed, and takes a second to find that out: make asks if a file is newer, or a folder, which has lost one. The flags are those of Pulumi's language host, or it would link the program again: https://github.com/pulumi/pulumi/blob/master/sdk/go/pulumi-language-go/main.go
SOURCES := main.go go.mod go.sum $(shell find $(CURDIR)/*/ -path '$(CURDIR)/tests/*' -prune -o -path '$(CURDIR)/backups/*' -prune -o -path '$(CURDIR)/drills/*' -prune -o -path '$(CURDIR)/proofs/*' -prune -o ! -name '*.md' ! -name '*_test.go' ! -name '* *' -print)
COMPILE  = @tools/build.sh $@ -ldflags='-w -s'
$(BIN)/inferadb: $(SOURCES) ; $(COMPILE) .
$(BIN)/inferadb-%: $(SOURCES) ; $(COMPILE) -tags one_cloud,$* .
$(BIN)/pulumi-analyzer-policy-inferadb: $(SOURCES) ; $(COMPILE) ./policy
$(BIN)/infra: $(SOURCES) ; $(COMPILE) ./cmd/infra
$(BIN)/pulumi-resource-inferadb: $(SOURCES) ; $(COMPILE) ./cmd/pulumi-resource-inferadb
$(BIN)/simulator/simulator: $(SOURCES) ; $(COMPILE) ./simulator/cmd/simulator
$(BIN)/simulator/simulator-serve: $(SOURCES) ; $(COMPILE) ./simulator/cmd/serve
$(BIN)/.tools: tools/tools.sh tools/pulumi/checksums.txt $(wildcard tools/pulumi*/go.*)
	@tools/tools.sh && touch $@
$(BIN)/misspell: tools/golangci-lint/go.mod ; go build -C tools/golangci-lint -o $@ github.com/golangci/misspell/cmd/misspell
$(BIN)/%: tools/%/go.mod tools/%/go.sum ; go build -C tools/$* -o $@ tool
