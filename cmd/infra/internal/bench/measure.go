package bench

import (
	"cmp"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
)

// measurement is what a command took.
type measurement struct {
	wall, cpu time.Duration
	// processes are the command and its descendants by their names: what the largest and busiest of a name took.
	processes map[string]process
}

// times returns the cell of the table with the times.
func (m measurement) times() string {
	return fmt.Sprintf("%.1f s, CPU %.1f s", m.wall.Seconds(), m.cpu.Seconds())
}

// orphansLimit is how long a process may outlive the command that started it.
var orphansLimit = 10 * time.Second

// includeOrphans lets processor time include the plugins that nobody waits for, or warns that it cannot.
func includeOrphans(progress io.Writer) {
	if err := adoptOrphans(); err != nil {
		fmt.Fprintln(progress, "warning: processor time lacks the processes that their parent does not wait for:", err)
	}
}

// timed runs a command to its end, and tells its id when it has started. Its processor time is that of all its
// descendants. Its wall time ends with the command itself, as a person's waiting does, if its output is a file or none.
func timed(command *exec.Cmd, started func(pid int)) (measurement, error) {
	others, from := children(), time.Now()
	if err := command.Start(); err != nil {
		return measurement{}, err
	}
	started(command.Process.Pid)
	if err := command.Wait(); err != nil {
		return measurement{}, err
	}
	m := measurement{wall: time.Since(from)}
	orphans, err := awaitOrphans(others, orphansLimit)
	m.cpu = command.ProcessState.UserTime() + command.ProcessState.SystemTime() + orphans
	return m, err
}

// measure times a command, and watches its processes meanwhile.
func measure(command *exec.Cmd) (measurement, error) {
	reader, writer, err := os.Pipe()
	if err != nil {
		return measurement{}, err
	}
	defer reader.Close()
	command.Stdout, command.Stderr = writer, writer
	output := collect(reader)
	var watching sync.WaitGroup
	var processes map[string]process
	stop := make(chan struct{})
	m, err := timed(command, func(pid int) { watching.Go(func() { processes = watch(pid, stop) }) })
	writer.Close()
	close(stop)
	watching.Wait()
	m.processes = processes
	if err != nil {
		return m, fmt.Errorf("%s: %w\n%s", strings.Join(command.Args, " "), err, output())
	}
	return m, nil
}

// collect reads a pipe, and returns the function that gives its text. With a buffer instead of a pipe, a command would
// last until the last of its descendants has ended.
func collect(pipe *os.File) func() string {
	all := make(chan []byte, 1)
	go func() {
		text, _ := io.ReadAll(pipe)
		all <- text
	}()
	return func() string {
		_ = pipe.SetReadDeadline(time.Now().Add(time.Second))
		return string(<-all)
	}
}

// repeat measures a command several times, and returns the medians.
func repeat(runs int, command func() *exec.Cmd) (measurement, error) {
	var all []measurement
	for range runs {
		m, err := measure(command())
		if err != nil {
			return m, err
		}
		all = append(all, m)
	}
	return medians(all), nil
}

// medians returns the median of each value.
func medians(all []measurement) measurement {
	m := measurement{processes: map[string]process{}}
	m.wall = median(all, func(m measurement) time.Duration { return m.wall })
	m.cpu = median(all, func(m measurement) time.Duration { return m.cpu })
	for name := range all[0].processes {
		m.processes[name] = process{
			cpu:  median(all, func(m measurement) time.Duration { return m.processes[name].cpu }),
			peak: median(all, func(m measurement) int { return m.processes[name].peak }),
		}
	}
	return m
}

// median returns the value in the middle, the lower one of two.
func median[M any, T cmp.Ordered](all []M, value func(M) T) T {
	var values []T
	for _, m := range all {
		values = append(values, value(m))
	}
	slices.Sort(values)
	return values[(len(values)-1)/2]
}

// watch follows a process and its descendants until stopped, and returns them by name. It reads /proc: on a system
// without it, there are none.
func watch(root int, stop <-chan struct{}) map[string]process {
	seen := map[string]process{}
	tick := time.NewTicker(50 * time.Millisecond)
	defer tick.Stop()
	for {
		select {
		case <-stop:
			return seen
		case <-tick.C:
			processes := readProcesses()
			for pid, p := range processes {
				if descends(processes, pid, root) {
					most := seen[p.name]
					seen[p.name] = process{cpu: max(most.cpu, p.cpu), peak: max(most.peak, p.peak)}
				}
			}
		}
	}
}

// process is what /proc has of a process. peak is the most memory that it had resident, in MiB.
type process struct {
	name         string
	parent, peak int
	cpu          time.Duration
}

func readProcesses() map[int]process {
	processes := map[int]process{}
	folders, _ := filepath.Glob("/proc/[0-9]*")
	for _, folder := range folders {
		pid, err := strconv.Atoi(filepath.Base(folder))
		status, noStatus := os.ReadFile(filepath.Join(folder, "status"))
		stat, noStat := os.ReadFile(filepath.Join(folder, "stat"))
		if err != nil || noStatus != nil || noStat != nil {
			continue // it has ended
		}
		p := process{cpu: processorTime(string(stat))}
		for line := range strings.Lines(string(status)) {
			key, value, _ := strings.Cut(line, ":")
			value = strings.TrimSpace(value)
			switch key {
			case "Name":
				p.name = value
			case "PPid":
				p.parent, _ = strconv.Atoi(value)
			case "VmHWM":
				kib, _ := strconv.Atoi(strings.TrimSuffix(value, " kB"))
				p.peak = kib / 1024
			}
		}
		processes[pid] = p
	}
	return processes
}

// processorTime reads the fields utime and stime of /proc/<pid>/stat, in hundredths of a second. What is before them is
// a name in parentheses and eleven fields: https://man7.org/linux/man-pages/man5/proc_pid_stat.5.html
func processorTime(stat string) time.Duration {
	fields := strings.Fields(stat[strings.LastIndex(stat, ")")+1:])
	if len(fields) < 13 {
		return 0
	}
	user, _ := strconv.Atoi(fields[11])
	system, _ := strconv.Atoi(fields[12])
	return time.Duration(user+system) * 10 * time.Millisecond
}

// children returns the ids of this process's children, also of those that have ended and were not waited for.
func children() []int {
	var own []int
	for pid, p := range readProcesses() {
		if p.parent == os.Getpid() {
			own = append(own, pid)
		}
	}
	return own
}

func descends(processes map[int]process, pid, root int) bool {
	for pid > 1 {
		if pid == root {
			return true
		}
		pid = processes[pid].parent
	}
	return false
}
