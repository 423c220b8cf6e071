package talos

import (
	"reflect"

	"github.com/siderolabs/talos/pkg/machinery/api/machine"
	"github.com/siderolabs/talos/pkg/machinery/config/types/v1alpha1"
	"golang.org/x/mod/semver"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// Apply gives the machine a configuration, and returns the mode that it has chosen. REBOOT leaves the reboot to the
// caller. Talos 1.14 and later accept every change without a reboot, and have no such mode.
// https://github.com/siderolabs/talos/blob/v1.13.9/internal/app/machined/internal/server/v1alpha1/v1alpha1_server.go#L178
// https://github.com/siderolabs/talos/blob/v1.14.1/internal/app/machined/internal/server/v1alpha1/v1alpha1_server.go#L215
func (d *Disk) Apply(document string, mode machine.ApplyConfigurationRequest_Mode, dryRun bool) (
	machine.ApplyConfigurationRequest_Mode, error,
) {
	current, err := load(d.Config)
	if err != nil {
		return mode, err
	}
	changed, err := load(document)
	if err != nil {
		return mode, status.Error(codes.InvalidArgument, err.Error())
	}
	live := semver.Compare(semver.MajorMinor(d.Talos), "v1.14") >= 0
	atOnce := live || reflect.DeepEqual(needingReboot(current.RawV1Alpha1()), needingReboot(changed.RawV1Alpha1()))
	switch {
	case mode == machine.ApplyConfigurationRequest_REBOOT && live:
		return mode, status.Error(codes.Unimplemented,
			"the REBOOT mode is not supported, please use AUTO or NO_REBOOT modes instead")
	case mode == machine.ApplyConfigurationRequest_NO_REBOOT && !atOnce:
		return mode, status.Error(codes.InvalidArgument, "this config change can't be applied in immediate mode")
	case mode == machine.ApplyConfigurationRequest_AUTO && !atOnce:
		mode = machine.ApplyConfigurationRequest_REBOOT
	case mode == machine.ApplyConfigurationRequest_AUTO:
		mode = machine.ApplyConfigurationRequest_NO_REBOOT
	}
	switch {
	case dryRun:
	case mode == machine.ApplyConfigurationRequest_NO_REBOOT:
		d.Config, d.Staged = document, ""
	default:
		d.Staged = document
	}
	return mode, nil
}

// needingReboot returns a copy of the v1alpha1 document without the parts that Talos before 1.14 follows live, as it
// does the other documents.
// https://github.com/siderolabs/talos/blob/v1.13.9/internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_runtime.go
func needingReboot(document *v1alpha1.Config) *v1alpha1.Config {
	document = document.DeepCopy()
	document.ConfigDebug = nil
	document.ClusterConfig = nil
	if document.MachineConfig == nil {
		return document
	}
	rest := v1alpha1.MachineConfig{
		MachineType:  document.MachineConfig.MachineType,
		MachineToken: document.MachineConfig.MachineToken,
		MachineFiles: document.MachineConfig.MachineFiles,
		//nolint:staticcheck // as below
		MachineEnv: document.MachineConfig.MachineEnv,
		//nolint:staticcheck // Talos itself still compares the field, and old configurations have it
		MachineDisks: document.MachineConfig.MachineDisks,
		MachineUdev:  document.MachineConfig.MachineUdev,
		//nolint:staticcheck // as above
		MachineSystemDiskEncryption:     document.MachineConfig.MachineSystemDiskEncryption,
		MachineBaseRuntimeSpecOverrides: document.MachineConfig.MachineBaseRuntimeSpecOverrides,
	}
	if features := document.MachineConfig.MachineFeatures; features != nil {
		features.KubernetesTalosAPIAccessConfig = nil
		features.KubePrismSupport = nil
		features.HostDNSSupport = nil
		features.ImageCacheSupport = nil
		features.FeatureNodeAddressSortAlgorithm = ""
		rest.MachineFeatures = features
	}
	document.MachineConfig = &rest
	return document
}
