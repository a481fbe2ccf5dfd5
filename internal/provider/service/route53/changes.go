package route53

import (
	"context"
	"sync"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
)

// pollGap is the least time between two GetChange calls of a session. Each can be followed by one read of a record, and
// Route 53 allows an account five requests a second.
const pollGap = 600 * time.Millisecond

// pollQueue spaces the GetChange calls of all resources.
type pollQueue struct {
	mu   sync.Mutex
	next time.Time
}

// wait returns when it is the caller's turn.
func (q *pollQueue) wait(ctx context.Context) error {
	q.mu.Lock()
	pause := max(time.Until(q.next), 0)
	q.next = time.Now().Add(pause + pollGap)
	q.mu.Unlock()
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(pause):
		return nil
	}
}

// propagating describes the change or the deletion of a zone or a record while it has not reached all name servers.
func propagating(ctx context.Context, s *awsclient.Session, k engine.Key) (string, error) {
	for _, resource := range []string{k.String(), deletionKey(k)} {
		if _, reason, err := changeStatus(ctx, s, resource); reason != "" || err != nil {
			return reason, err
		}
	}
	return "", nil
}

func recordPropagating(ctx context.Context, s *awsclient.Session, k engine.Key) (string, error) {
	return propagating(ctx, s, canonicalRecord(s, k))
}
