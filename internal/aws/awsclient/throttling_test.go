package awsclient

import (
	"context"
	"errors"
	"io"
	"net/http"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/route53"
	"github.com/aws/aws-sdk-go-v2/service/sts"
)

// script responds to each attempt by its next letter: t is throttled, and x breaks the connection. The rest succeed.
type script struct{ left string }

func (s *script) Do(r *http.Request) (*http.Response, error) {
	status, body := http.StatusOK, "<GetCallerIdentityResponse><GetCallerIdentityResult/></GetCallerIdentityResponse>"
	if next := s.left; next != "" {
		if s.left = next[1:]; next[0] == 'x' {
			return nil, io.ErrUnexpectedEOF
		}
		status, body = http.StatusBadRequest, "<ErrorResponse><Error><Code>Throttling</Code></Error></ErrorResponse>"
	}
	return &http.Response{StatusCode: status, Header: http.Header{}, Body: io.NopCloser(strings.NewReader(body)), Request: r}, nil
}

// unpaced omits the pacing of the adaptive mode, which spins on a fake clock once its pause rounds to zero.
type unpaced struct{ aws.RetryerV2 }

func (unpaced) GetAttemptToken(context.Context) (func(error) error, error) {
	return func(error) error { return nil }, nil
}

// The clock is synctest's, so the SDK's real pauses take no time.
func TestSustainedThrottling(t *testing.T) {
	bareEnvironment(t)
	for _, mode := range []aws.RetryMode{aws.RetryModeStandard, aws.RetryModeAdaptive} {
		c := static(startSTS(t, "").url)
		c.RetryMode = mode
		s, err := Open(t.Context(), c)
		if err != nil {
			t.Fatal(err)
		}
		synctest.Test(t, func(t *testing.T) {
			responses := &script{}
			client := Client(s, "sts", func(c aws.Config) *sts.Client {
				retryer := unpaced{c.Retryer().(aws.RetryerV2)}
				c.HTTPClient, c.Retryer = responses, func() aws.Retryer { return retryer }
				return sts.NewFromConfig(c)
			})
			call := func(ctx context.Context, attempts string) error {
				responses.left = attempts
				_, err := client.GetCallerIdentity(ctx, nil)
				return err
			}
			longest := strings.Repeat("t", defaultMaxRetries-1)
			for range 10 { // the SDK's default quota would end after 100 retries
				if err := call(t.Context(), longest); err != nil {
					t.Fatalf("%s: %v", mode, err)
				}
			}
			if err := call(t.Context(), "ttttttxtx"); err != nil {
				t.Errorf("%s: a broken connection ends a throttled call: %v", mode, err)
			}
			if err := call(t.Context(), strings.Repeat("x", callAttempts)); !IsUnreachable(err) {
				t.Errorf("%s: an unreachable service gives %v", mode, err)
			}
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			start := time.Now()
			time.AfterFunc(30*time.Second, cancel)
			if err := call(ctx, longest); !errors.Is(err, context.Canceled) || time.Since(start) > 31*time.Second {
				t.Errorf("%s: a canceled call ends after %s with %v", mode, time.Since(start), err)
			}
		})
	}
}

// bucket accepts five calls a second for each action.
type bucket struct {
	mu        sync.Mutex
	free      map[string]time.Time
	throttled int
}

func (b *bucket) Do(r *http.Request) (*http.Response, error) {
	time.Sleep(20 * time.Millisecond)
	action, _ := io.ReadAll(r.Body)
	b.mu.Lock()
	defer b.mu.Unlock()
	free := b.free[string(action)]
	if time.Until(free) > 800*time.Millisecond {
		b.throttled++
		return (&script{"t"}).Do(r)
	}
	b.free[string(action)] = time.Now().Add(max(0, time.Until(free)) + 200*time.Millisecond)
	return (&script{}).Do(r)
}

func TestPacesEachOperation(t *testing.T) {
	bareEnvironment(t)
	s, err := Open(t.Context(), static(startSTS(t, "").url))
	if err != nil {
		t.Fatal(err)
	}
	config := s.shared.config.Copy()
	synctest.Test(t, func(t *testing.T) {
		api := &bucket{free: map[string]time.Time{}}
		config.HTTPClient = api
		client, start := sts.NewFromConfig(config), time.Now()
		var workers sync.WaitGroup
		for range 10 {
			workers.Go(func() {
				for range 20 {
					if _, err := client.GetCallerIdentity(t.Context(), nil); err != nil {
						t.Error(err)
					}
				}
			})
		}
		time.Sleep(10 * time.Second)
		_, _ = client.GetSessionToken(t.Context(), nil) // the response is another action's
		if took := time.Since(start) - 10*time.Second; took > 20*time.Millisecond {
			t.Errorf("another operation took %s", took)
		}
		workers.Wait()
		if took := time.Since(start); took > 42*time.Second || api.throttled > 50 {
			t.Errorf("200 calls at five a second took %s, and %d attempts were throttled", took, api.throttled)
		}
	})
}

// oneBucket is a bucket that all actions share.
type oneBucket struct{ bucket }

func (b *oneBucket) Do(r *http.Request) (*http.Response, error) {
	r.Body = http.NoBody
	return b.bucket.Do(r)
}

func TestRoute53IsNotProbed(t *testing.T) {
	bareEnvironment(t)
	s, err := Open(t.Context(), static(startSTS(t, "").url))
	if err != nil {
		t.Fatal(err)
	}
	config := s.shared.config.Copy()
	synctest.Test(t, func(t *testing.T) {
		api := &oneBucket{bucket{free: map[string]time.Time{}}}
		config.HTTPClient = api
		client, start := route53.NewFromConfig(config), time.Now()
		var workers sync.WaitGroup
		for range 50 {
			workers.Go(func() {
				_, zones := client.ListHostedZones(t.Context(), nil)
				_, checks := client.ListHealthChecks(t.Context(), nil)
				if err := errors.Join(zones, checks); err != nil {
					t.Error(err)
				}
			})
		}
		workers.Wait()
		if took := time.Since(start); took > 26*time.Second || api.throttled > 0 {
			t.Errorf("100 calls took %s, and %d attempts were throttled", took, api.throttled)
		}
	})
}
