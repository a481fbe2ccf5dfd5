package tagging

import "context"

type progressKey struct{}

// WithProgress returns a context in which listings call step with the number of resources that they have just received.
// step must be safe for concurrent use.
func WithProgress(ctx context.Context, step func(int)) context.Context {
	return context.WithValue(ctx, progressKey{}, step)
}

func countListed(ctx context.Context, n int) {
	if step, ok := ctx.Value(progressKey{}).(func(int)); ok {
		step(n)
	}
}
