package command

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"sync/atomic"
	"time"

	"github.com/mattn/go-isatty"
	"github.com/schollz/progressbar/v3"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery"
)

// barWidth keeps a line within 80 columns. A line that wraps cannot be redrawn.
const barWidth = 20

// progress shows a progress bar on a terminal, and otherwise prints a line each minute. total is -1 if it is unknown,
// and 0 if there is nothing to count. step adds to the count, and is safe for concurrent use.
func (in *invocation) progress(what string, total int) (step func(int), end func()) {
	if file, ok := in.errs.(*os.File); ok && isatty.IsTerminal(file.Fd()) {
		options := []progressbar.Option{
			progressbar.OptionSetWriter(file), progressbar.OptionSetDescription(what),
			progressbar.OptionThrottle(time.Second / 10), progressbar.OptionClearOnFinish(),
			progressbar.OptionSetRenderBlankState(true), progressbar.OptionSetWidth(barWidth), progressbar.OptionShowTotalBytes(total > 0),
		}
		if total != 0 {
			options = append(options, progressbar.OptionShowCount())
		}
		bar := progressbar.NewOptions(cmp.Or(total, -1), options...)
		return func(n int) { _ = bar.Add(n) }, func() { _ = bar.Finish() } // a closed terminal is no failure
	}
	of := " so far"
	if total > 0 {
		of = fmt.Sprintf(" of %d", total)
	}
	var done atomic.Int64
	ended := make(chan struct{})
	go func() {
		for {
			select {
			case <-ended:
				return
			case <-time.After(time.Minute):
				if total == 0 {
					say(in.errs, "%s: still running\n", what)
				} else {
					say(in.errs, "%s: %d%s\n", what, done.Load(), of)
				}
			}
		}
	}()
	return func(n int) { done.Add(int64(n)) }, func() { close(ended) }
}

// rebuildProgress shows the steps of a recovery one after the other.
func (in *invocation) rebuildProgress() (report func(recovery.Progress), end func()) {
	var last recovery.Progress
	step, endStep := func(int) {}, func() {}
	return func(p recovery.Progress) {
		if p.Step != last.Step || p.Total != last.Total || p.Done < last.Done {
			endStep()
			step, endStep = in.progress(p.Step, p.Total)
			last.Done = 0
		}
		step(p.Done - last.Done)
		last = p
	}, func() { endStep() }
}

// compute is console.Compute with the output of an invocation.
func compute[T any](ctx context.Context, in *invocation, what string, work func() (T, error)) (T, error) {
	return console.Compute(ctx, ui{in}, what, work)
}
