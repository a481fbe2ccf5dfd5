package recovery

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

func TestOneFailureCostsOneInstance(t *testing.T) {
	denied := errors.New("StatusCode: 403, RequestID: r, api error AccessDenied: not authorized")
	for _, c := range []struct {
		err error
		// advice is in the first choice; "" if the run ends.
		advice string
	}{
		{denied, "allow it"},
		{errors.New("StatusCode: 503, RequestID: r, api error Unavailable: later"), "temporary"},
		{fmt.Errorf("%w: unexpected format for ID", discovery.ErrImportID), "import it"},
		{discovery.ErrMayBeDeleted, "import it"},
		{errors.New("StatusCode: 401, RequestID: r, UnauthorizedException: no"), "allow it"},
		{errors.New("StatusCode: 400, RequestID: r, api error ExpiredTokenException: expired"), ""},
	} {
		failing, other := newInstance(t, "aws_x.failing"), newInstance(t, "aws_x.other")
		err := new(run).each(t.Context(), "", []*graph.Instance{failing, other}, func(_ context.Context, i *graph.Instance) error {
			if i == failing {
				return c.err
			}
			return nil
		})
		if (err != nil) != (c.advice == "") || other.Problem() != nil {
			t.Errorf("%v: the run has the error %v, and the other instance the problem %v", c.err, err, other.Problem())
		} else if p := failing.Problem(); err == nil && (p.Cause != problem.Unreadable || !strings.Contains(p.Choices[0].Text, c.advice)) {
			t.Errorf("%v: %+v, want the advice %q", c.err, p, c.advice)
		}
	}
}

func TestRoute53TypesShareTheirSlots(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var all []*graph.Instance
		for _, typeName := range []string{"aws_route53_record", "estate_route53_zone", "aws_route53_resolver_rule"} {
			for n := range parallelism {
				all = append(all, newInstance(t, fmt.Sprintf("%s.a[%d]", typeName, n)))
			}
		}
		var started atomic.Int32
		finish := make(chan struct{})
		go func() {
			synctest.Wait()
			if n := started.Load(); n != route53Parallelism+parallelism { // Route 53 Resolver has limits of its own
				t.Errorf("%d lookups run at a time", n)
			}
			close(finish)
		}()
		err := inQueues(t.Context(), all, func(context.Context, int) error {
			started.Add(1)
			<-finish
			return nil
		})
		if err != nil {
			t.Error(err)
		}
	})
}
