package bench

import (
	"fmt"
	"slices"
	"time"

	"golang.org/x/sys/unix"
)

// adoptOrphans makes this process the parent of every descendant whose own parent ends. The processor time of a command
// has only the descendants that were waited for, which a plugin that is killed, or the child of one, may not be.
// https://man7.org/linux/man-pages/man2/getrusage.2.html
// https://man7.org/linux/man-pages/man2/PR_SET_CHILD_SUBREAPER.2const.html
func adoptOrphans() error { return unix.Prctl(unix.PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0) }

// awaitOrphans waits until this process has no children but the others, which it had before a command, and returns the
// processor time of those that have ended.
func awaitOrphans(others []int, limit time.Duration) (cpu time.Duration, err error) {
	for from := time.Now(); ; {
		orphans := slices.DeleteFunc(children(), func(pid int) bool { return slices.Contains(others, pid) })
		if len(orphans) == 0 {
			return cpu, nil
		}
		var usage unix.Rusage
		switch pid, err := unix.Wait4(orphans[0], nil, unix.WNOHANG, &usage); {
		case err != nil:
			return 0, err
		case pid > 0:
			cpu += time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
		case time.Since(from) > limit:
			return 0, fmt.Errorf("a process that it started still runs after %s, and cannot be counted", limit)
		default:
			time.Sleep(10 * time.Millisecond)
		}
	}
}
