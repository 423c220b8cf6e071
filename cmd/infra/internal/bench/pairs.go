package bench

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"text/tabwriter"
)

// Comparison is a preview, and the command that it is measured against.
type Comparison struct {
	// Preview is the program that makes the preview, with its arguments.
	Preview []string
	// Against is a line of the shell. Neither it nor what it prints is shown: both may have secrets.
	Against string
	// Pairs is the number of pairs that count.
	Pairs int
}

// pair is a run of each side. What else the machine does slows both alike, so their ratio varies less than their times.
type pair struct{ preview, against measurement }

// Run runs both sides in turn, and prints their times and ratios. The first pair fills caches, and does not count.
func (c Comparison) Run(ctx context.Context, out, progress io.Writer) error {
	includeOrphans(progress)
	fmt.Fprintln(progress, "Running a pair that does not count ...")
	if _, err := c.pair(ctx); err != nil {
		return err
	}
	var pairs []pair
	for i := range c.Pairs {
		fmt.Fprintf(progress, "Measuring pair %d of %d ...\n", i+1, c.Pairs)
		p, err := c.pair(ctx)
		if err != nil {
			return err
		}
		pairs = append(pairs, p)
	}
	return printPairs(out, pairs)
}

func (c Comparison) pair(ctx context.Context) (p pair, err error) {
	reader, writer, err := os.Pipe()
	if err != nil {
		return p, err
	}
	defer reader.Close()
	complaints := collect(reader)
	p.preview, err = timedQuietly(ctx, writer, c.Preview...)
	writer.Close()
	if err != nil {
		return p, failed(ctx, "the preview", err, complaints())
	}
	// The command may be the preview of another checkout, which has a program of its own.
	if p.against, err = timedQuietly(ctx, nil, "env", "-u", "INFERADB_PROGRAM", "sh", "-c", c.Against); err != nil {
		return p, failed(ctx, "AGAINST", err, "Its output is not kept, because it may have secrets.")
	}
	return p, nil
}

// failed returns the error of a side.
func failed(ctx context.Context, side string, err error, more string) error {
	if ctx.Err() != nil {
		return errors.New("interrupted: there are no figures")
	}
	return fmt.Errorf("%s: %w; run it by itself, and see that it ends well without asking anything\n%s", side, err,
		strings.TrimSpace(more))
}

// timedQuietly times a command without input and output. Nothing watches it, which would take processor time too.
func timedQuietly(ctx context.Context, stderr io.Writer, arguments ...string) (measurement, error) {
	command := exec.CommandContext(ctx, arguments[0], arguments[1:]...)
	// A terminal sends Ctrl-C to the command itself. Killed, Terraform would leave its state locked.
	command.Cancel = nil
	command.Stderr = stderr
	return timed(command, func(int) {})
}

// columns are the figures of a pair.
var columns = []struct {
	title string
	of    func(pair) float64
}{
	{"preview, s", func(p pair) float64 { return p.preview.wall.Seconds() }},
	{"against, s", func(p pair) float64 { return p.against.wall.Seconds() }},
	{"ratio", func(p pair) float64 { return p.preview.wall.Seconds() / p.against.wall.Seconds() }},
	{"preview, CPU s", func(p pair) float64 { return p.preview.cpu.Seconds() }},
	{"against, CPU s", func(p pair) float64 { return p.against.cpu.Seconds() }},
	{"ratio", func(p pair) float64 { return p.preview.cpu.Seconds() / p.against.cpu.Seconds() }},
}

// printPairs prints a line for each pair, and the median, minimum and maximum of each column.
func printPairs(out io.Writer, pairs []pair) error {
	lines := []string{"pair"}
	for i := range pairs {
		lines = append(lines, fmt.Sprint(i+1))
	}
	lines = append(lines, "median", "minimum", "maximum")
	for _, column := range columns {
		var values []float64
		for _, p := range pairs {
			values = append(values, column.of(p))
		}
		lines[0] += "\t" + column.title
		for i, value := range append(values, median(pairs, column.of), slices.Min(values), slices.Max(values)) {
			lines[i+1] += fmt.Sprintf("\t%.2f", value)
		}
	}
	table := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, strings.Join(lines, "\n"))
	return table.Flush()
}
