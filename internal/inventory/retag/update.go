package retag

import (
	"context"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagging"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/audit"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

// UpdateCheck finds the resources of a state whose update the providers would reject.
type UpdateCheck struct {
	// Owner has the state's location.
	ownership.Owner
	// Estates apply to resources whose provider block is not known.
	Estates []string
	// Known are live ownership tags by address. Session is opened to read those of the other resources.
	Known   map[string]map[string]string
	Session func() (*awsclient.Session, error)
}

// Rejection is a resource that its state cannot update.
type Rejection struct {
	Resource inventory.StateResource
	ownership.Check
	// Here is set if the live binding names the location of the state.
	Here bool
	// Replaced is set if another state or instance has adopted the resource, which gave it a new binding.
	Replaced bool
}

// Run returns the rejections, and the addresses of the resources whose tags could not be read.
func (c UpdateCheck) Run(ctx context.Context, all []inventory.StateResource) (rejected []Rejection, unread []string) {
	inState, bindings := inventory.AddressesOf(all), map[string]bool{}
	for _, h := range all {
		bindings[h.Binding] = h.Binding != ""
	}
	judge := func(h inventory.StateResource, tags map[string]string) {
		if check := c.verify(h, tags, inState, bindings); check.OnUpdate() == markers.Reject {
			live := check.Class.Observed.Binding
			rejected = append(rejected, Rejection{h, check, c.IsHere(live), h.BindingReplacedBy(live)})
		}
	}
	var rest []inventory.StateResource
	for _, h := range all {
		if tags, known := c.Known[h.Address.String()]; !h.Taggable || tagrules.Of(h.Address.Type).Shared {
			continue
		} else if known {
			judge(h, tags)
		} else {
			rest = append(rest, h)
		}
	}
	if len(rest) == 0 {
		return rejected, nil
	}
	s, err := c.Session()
	live := make([]map[string]string, len(rest))
	if err == nil {
		live, err = readTags(ctx, s, rest)
	}
	for i, h := range rest {
		switch {
		case live[i] == nil && (err != nil || inOtherAccount(h, s)):
			unread = append(unread, h.Address.String())
		case !predatesState(h, live[i]):
			judge(h, live[i])
		}
	}
	return rejected, unread
}

func inOtherAccount(h inventory.StateResource, s *awsclient.Session) bool {
	return s.Account != "" && h.ARN.AccountID != "" && h.ARN.AccountID != s.Account
}

// predatesState reports whether the tagging API, which lags, still shows a binding from before the state's.
func predatesState(h inventory.StateResource, tags map[string]string) bool {
	listed, ok := markers.BindingTime(markers.Observe(tags, h.FoldsCase()).Binding)
	own, ownOK := markers.BindingTime(h.Binding)
	return h.ARN.Service != "ec2" && !tagging.OneByOne(h.ARN) && ok && ownOK && listed.Before(own)
}

// verify is the providers' check before an update. For hashicorp/aws it follows the refresh, which accepts some tags.
func (c UpdateCheck) verify(h inventory.StateResource, tags map[string]string, inState inventory.Addresses, bindings map[string]bool) ownership.Check {
	q := markers.Query{Estates: c.Estates, Address: h.Address, Type: h.Address.Type, FoldCase: h.FoldsCase()}
	if h.Provider.Estate != "" {
		q.Estates = []string{h.Provider.Estate}
	}
	q.Estates = slices.Concat(q.Estates, h.Provider.PreviousEstates)
	expected, live := h.Expected(), markers.Observe(tags, h.FoldsCase())
	expected.Binding = h.Binding
	if h.IsNative() || !slices.Contains(q.Estates, live.Estate) {
		return ownership.Verify(expected, q, tags)
	}
	switch replaced := h.BindingReplacedBy(live.Binding); {
	case replaced && h.Binding == "" && !bindings[live.Binding]:
		expected.Binding = ownership.LostBinding
	case replaced, !c.IsHere(live.Binding):
	case h.Binding != "", !inState[audit.Key(live.Address)]: // the mark command wrote them
		expected.Binding = live.Binding
	}
	check := ownership.Verify(expected, q, tags)
	switch {
	case live.Decoded && awstypes.Name(live.Address.Type) != awstypes.Name(q.Type) && bindings[live.Binding]:
		check.Verdict = markers.OursBound // AWS copied them from another resource of the state
	case live.Value == "" && expected.Address == "":
		check.Verdict = ownership.VerdictByBinding(live.Binding, expected.Binding)
	}
	return check
}
