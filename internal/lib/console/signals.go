package console

import (
	"context"
	"os"
	"os/signal"
	"slices"
	"syscall"
)

// CatchSignals returns a context that a signal ends instead of the process, so that neither a second Ctrl-C nor a closed terminal leaves
// a file with secrets behind. A signal that is ignored, as SIGHUP is under nohup, stays ignored.
func CatchSignals(ctx context.Context) (_ context.Context, stop func()) {
	signals := slices.DeleteFunc([]os.Signal{os.Interrupt, syscall.SIGHUP}, signal.Ignored)
	return signal.NotifyContext(ctx, append(signals, syscall.SIGTERM)...)
}
