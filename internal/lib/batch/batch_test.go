package batch

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// service takes a minute of the fake clock for each call, and answers each key with the keys of its call.
type service struct {
	group    Group[string, string]
	callers  sync.WaitGroup
	err      error
	canceled bool
}

func (s *service) call(ctx context.Context, keys []string) (map[string]string, error) {
	select {
	case <-time.After(time.Minute):
	case <-ctx.Done():
		s.canceled = true
		return nil, ctx.Err()
	}
	slices.Sort(keys)
	out := map[string]string{}
	for _, key := range keys {
		out[key] = strings.Join(keys, "")
	}
	return out, s.err
}

func (s *service) ask(ctx context.Context, t *testing.T, key, want string, wantErr error) {
	s.callers.Go(func() {
		got, err := s.group.Do(ctx, key, Limits{Size: 3, Wait: time.Second}, s.call)
		if got != want || !errors.Is(err, wantErr) {
			t.Errorf("%s: got %q, %v; want %q, %v", key, got, err, want, wantErr)
		}
	})
	synctest.Wait()
}

func TestConcurrentRequestsShareACallUpToItsSize(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &service{err: errors.New("denied")}
		for _, key := range []string{"a", "a", "b", "c"} {
			s.ask(t.Context(), t, key, "abc", s.err)
		}
		s.ask(t.Context(), t, "d", "d", s.err)
		s.callers.Wait()
	})
}

func TestRequestNeverJoinsARunningCall(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &service{}
		s.ask(t.Context(), t, "a", "a", nil)
		for _, key := range []string{"a", "b"} {
			time.Sleep(10 * time.Second)
			s.ask(t.Context(), t, key, "ab", nil)
		}
		s.callers.Wait()
	})
}

func TestCanceledCallerDoesNotAffectOthers(t *testing.T) {
	for after, want := range map[time.Duration]string{time.Millisecond: "b", 10 * time.Second: "ab"} {
		synctest.Test(t, func(t *testing.T) {
			s := &service{}
			ctx, cancel := context.WithTimeout(t.Context(), after)
			defer cancel()
			s.ask(ctx, t, "a", "", context.DeadlineExceeded)
			s.ask(t.Context(), t, "b", want, nil)
			s.callers.Wait()
		})
	}
}

func TestCallEndsWithItsLastCaller(t *testing.T) {
	for after, started := range map[time.Duration]bool{time.Millisecond: false, 10 * time.Second: true} {
		synctest.Test(t, func(t *testing.T) {
			s := &service{}
			ctx, cancel := context.WithTimeout(t.Context(), after)
			defer cancel()
			s.ask(ctx, t, "a", "", context.DeadlineExceeded)
			s.callers.Wait()
			s.ask(t.Context(), t, "b", "b", nil)
			s.callers.Wait()
			if s.canceled != started {
				t.Errorf("after %s: call canceled = %t, want %t", after, s.canceled, started)
			}
		})
	}
}
