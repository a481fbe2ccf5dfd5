package ec2

import (
	"sync"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
)

// The engine waits until a read shows the planned values. This file covers the changes whose result the plan does not
// know, such as the ID of an association: until a read shows one, the resource is reported as pending.

// expectations has an expectation for each resource ID.
type expectations struct{ sync.Map }

type expectation[M any] struct {
	what  string
	shown func(*M) bool
	until time.Time
}

// expect records what reads of a resource are going to show, in place of any earlier expectation.
func expect[M any](s *awsclient.Session, id, what string, shown func(*M) bool) {
	awsclient.Kept[expectations](s).Store(id, expectation[M]{what, shown, time.Now().Add(ownership.ShowLimit)})
}

// current converts an item of a response. It is pending if it does not show what is expected yet.
func (r reader[T, M]) current(s *awsclient.Session, item T) engine.Live[M] {
	l := r.convert(s, item)
	kept, _ := awsclient.Kept[expectations](s).Load(l.Key.String())
	if e, ok := kept.(expectation[M]); ok && l.State == engine.Ready && time.Now().Before(e.until) && !e.shown(&l.Model) {
		l.State, l.Reason = engine.Pending, "EC2 does not show "+e.what+" yet"
	}
	return l
}
