// Package console lets the logic of a command report to the user, without knowing the output format.
package console

import (
	"context"
	"errors"
	"fmt"
)

// UI receives what a command reports while it runs.
type UI interface {
	// Progress starts a step. total is -1 if it is unknown, and 0 if there is nothing to count. step adds to the count,
	// and is safe for concurrent use.
	Progress(what string, total int) (step func(int), end func())
	// Print writes a line for people. Machine-readable output omits it.
	Print(format string, args ...any)
	// Warn adds a warning to the diagnostics.
	Warn(summary, detail string)
}

var (
	// ErrInterrupted is the error of work whose context has ended.
	ErrInterrupted = errors.New("interrupted")
	// ErrUnfinished is ErrInterrupted for work that may have made some of its changes.
	ErrUnfinished = fmt.Errorf("%w; run the same command again to finish", ErrInterrupted)
)

// Interruptible waits for work that cannot be cancelled, or until the context ends.
func Interruptible[T any](ctx context.Context, read func() (T, error)) (T, error) {
	var value, zero T
	done := make(chan error, 1)
	go func() {
		var err error
		value, err = read()
		done <- err
	}()
	select {
	case err := <-done:
		if ctx.Err() == nil {
			return value, err
		}
	case <-ctx.Done():
	}
	return zero, ErrInterrupted
}

// Compute shows a step that takes no context, and abandons it if ctx ends. work must not use the UI, or change anything
// outside this process.
func Compute[T any](ctx context.Context, ui UI, what string, work func() (T, error)) (T, error) {
	_, end := ui.Progress(what, 0)
	defer end()
	return Interruptible(ctx, work)
}
