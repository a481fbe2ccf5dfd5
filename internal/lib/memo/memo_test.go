package memo

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

var errFailed = errors.New("failed")

func TestConcurrentCallersShareOneComputation(t *testing.T) {
	for name, c := range map[string]struct {
		get        func(*Cache, string, func() (int32, error)) (int32, error)
		err        error
		afterwards int32
	}{
		"Get":            {Get[int32], nil, 1},
		"Get with error": {Get[int32], errFailed, 1},
		"Try":            {Try[int32], nil, 1},
		"Try with error": {Try[int32], errFailed, 2},
	} {
		synctest.Test(t, func(t *testing.T) {
			var cache Cache
			var calls atomic.Int32
			compute := func() (int32, error) {
				time.Sleep(time.Second)
				return calls.Add(1), c.err
			}
			var callers sync.WaitGroup
			for range 5 {
				callers.Go(func() {
					if n, err := c.get(&cache, "a", compute); n != 1 || !errors.Is(err, c.err) {
						t.Errorf("%s: got %d, %v", name, n, err)
					}
				})
			}
			callers.Wait()
			if n, _ := c.get(&cache, "a", compute); n != c.afterwards {
				t.Errorf("%s: a later caller got the result of call %d", name, n)
			}
		})
	}
}

func TestCancellationConcernsOneCaller(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var cache Cache
		ask := func(timeout time.Duration) error {
			ctx, cancel := context.WithTimeout(t.Context(), timeout)
			defer cancel()
			_, err := GetContext(ctx, &cache, "a", func() (int, error) {
				time.Sleep(time.Minute)
				return 1, ctx.Err()
			})
			return err
		}
		go func() { _ = ask(time.Second) }()
		synctest.Wait()
		if start := time.Now(); ask(time.Second) == nil || time.Since(start) != time.Second {
			t.Error("a caller waited beyond its deadline")
		}
		if err := ask(time.Hour); err != nil {
			t.Errorf("got another caller's error: %v", err)
		}
	})
}

func TestNamesTypesAndRemoval(t *testing.T) {
	var cache Cache
	number := func(name string, n int) int { return Value(&cache, name, func() int { return n }) }
	got := []int{number("a", 1), number("a", 2), number("b", 3), Remove[int](&cache, "a"), number("a", 4)}
	text := Value(&cache, "a", func() string { return "text" })
	cache.Clear()
	if got = append(got, number("b", 5)); !slices.Equal(got, []int{1, 1, 3, 1, 4, 5}) || text != "text" {
		t.Errorf("got %v and %q", got, text)
	}
}
