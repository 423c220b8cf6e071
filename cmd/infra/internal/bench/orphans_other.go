//go:build !linux

package bench

import (
	"errors"
	"time"
)

func adoptOrphans() error { return errors.New("counting them needs Linux") }

func awaitOrphans([]int, time.Duration) (time.Duration, error) { return 0, nil }
