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
	// Known are live ownership tags by address. Connect is called to read those of the other resources. It sets
	// their access, and returns the main session.
	Known   map[string]map[string]string
	Connect func([]inventory.StateResource) (*awsclient.Session, error)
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
	for _, res := range all {
		bindings[res.Binding] = res.Binding != ""
	}
	judge := func(res inventory.StateResource, tags map[string]string) {
		if check := c.verify(res, tags, inState, bindings); check.OnUpdate() == markers.Reject {
			live := check.Class.Observed.Binding
			rejected = append(rejected, Rejection{res, check, c.IsHere(live), res.BindingReplacedBy(live)})
		}
	}
	var rest []inventory.StateResource
	for _, res := range all {
		if tags, known := c.Known[res.Address.String()]; !res.Taggable || tagrules.Of(res.Address.Type).Shared {
			continue
		} else if known {
			judge(res, tags)
		} else {
			rest = append(rest, res)
		}
	}
	if len(rest) == 0 {
		return rejected, nil
	}
	s, err := c.Connect(rest)
	live := make([]map[string]string, len(rest))
	if err == nil {
		live, err = readTags(ctx, s, rest)
	}
	for i, res := range rest {
		switch {
		case live[i] == nil && (err != nil || res.InOtherAccount(s)):
			unread = append(unread, res.Address.String())
		case !predatesState(res, live[i]):
			judge(res, live[i])
		}
	}
	return rejected, unread
}

// predatesState reports whether the tagging API, which lags, still shows a binding from before the state's.
func predatesState(res inventory.StateResource, tags map[string]string) bool {
	listed, ok := markers.BindingTime(markers.Observe(tags, res.FoldsCase()).Binding)
	own, ownOK := markers.BindingTime(res.Binding)
	return res.ARN.Service != "ec2" && !tagging.OneByOne(res.ARN) && ok && ownOK && listed.Before(own)
}

// verify is the providers' check before an update. For hashicorp/aws it follows the refresh, which accepts some tags.
func (c UpdateCheck) verify(
	res inventory.StateResource, tags map[string]string, inState inventory.Addresses, bindings map[string]bool,
) ownership.Check {
	q := markers.Query{Estates: c.Estates, Address: res.Address, Type: res.Address.Type, FoldCase: res.FoldsCase()}
	if res.Provider.Estate != "" {
		q.Estates = []string{res.Provider.Estate}
	}
	q.Estates = slices.Concat(q.Estates, res.Provider.PreviousEstates)
	expected, live := res.Expected(), markers.Observe(tags, res.FoldsCase())
	expected.Binding = res.Binding
	if res.IsNative() || !slices.Contains(q.Estates, live.Estate) {
		return ownership.Verify(expected, q, tags)
	}
	switch replaced := res.BindingReplacedBy(live.Binding); {
	case replaced && res.Binding == "" && !bindings[live.Binding]:
		expected.Binding = ownership.LostBinding
	case !replaced && ownership.AcceptsBinding(c.Location, res.Binding, live.Binding, inState[audit.Key(live.Address)]):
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
