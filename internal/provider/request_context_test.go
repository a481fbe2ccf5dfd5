package provider

import (
	"context"
	"testing"
	"testing/synctest"
)

func TestRequestContextIsCanceledAndReleased(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		type key struct{}
		request, cancel := context.WithCancel(context.WithValue(t.Context(), key{}, "logger"))
		defer cancel()
		kept, _ := released(request, func(ctx context.Context, want string) (context.Context, error) {
			if got := ctx.Value(key{}); got != want || ctx.Err() != nil {
				t.Errorf("during the request: %v, %v", got, ctx.Err())
			}
			cancel()
			<-ctx.Done()
			return ctx, nil
		}, "logger")
		if got := kept.Value(key{}); got != nil {
			t.Errorf("after the request, the context still has %v", got)
		}
	})
}
