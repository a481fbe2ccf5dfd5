package retag

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagging"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// The outcomes for a resource.
const (
	Changed  = "changed"  // its tags were written, or would be
	Same     = "same"     // its tags were up to date
	Left     = "left"     // it has another owner
	Untagged = "untagged" // its type does not support tags
	Skipped  = "skipped"  // it is excluded, or cannot take the tags
	Failed   = "failed"
)

// Result is the outcome for one resource, and its reason.
type Result struct {
	Address string `json:"address"`
	ID      string `json:"id"`
	ARN     string `json:"arn,omitempty"`
	Result  string `json:"result"`
	Why     string `json:"why,omitempty"`
	Conflict
	// InEstate is set if the resource had the requested estate in its tags already.
	InEstate bool `json:"-"`
	// AwaitsApply is set if it was skipped because only an apply can give it its first ownership tags.
	AwaitsApply bool `json:"awaits_apply,omitempty"`

	written *written
}

// interrupted is the reason for the work that was not done because its context ended.
const interrupted = "interrupted"

// Run applies the request to resources, in batches. Each batch is written right after its tags are read. Without write it
// only reports what it would do. After an interruption, another run does the rest. step receives the number of resources
// that have just finished.
func (req Request) Run(ctx context.Context, s *awsclient.Session, all []inventory.StateResource, write bool, step func(int)) []Result {
	all = withARNs(s, all)
	out := make([]Result, len(all))
	pending := req.triage(s, all, out)
	for _, r := range out {
		if r.Result != "" {
			step(1)
		}
	}
	if write && req.InState != nil {
		req.slots = planSlots(ctx, s, all)
	}
	pending.eachBatch(ctx, write, func(s *awsclient.Session, batch []target) (writes []func()) {
		done := len(batch)
		for _, u := range req.planBatch(ctx, s, batch) {
			if !write {
				u.record(nil)
				continue
			}
			done -= len(u.resources)
			writes = append(writes, func() {
				u.record(tagging.Write(ctx, s, arnsOf(u.resources), u.Set, u.Remove))
				step(len(u.resources))
			})
		}
		step(done)
		return writes
	})
	for i, r := range out {
		if r.Result == "" {
			out[i].Result, out[i].Why = Failed, interrupted
		}
	}
	return out
}

// triage fills in the results that need no call to AWS, and returns the other resources.
func (req Request) triage(s *awsclient.Session, all []inventory.StateResource, out []Result) queues {
	// Both ends of a peering between regions or accounts have the same id, but separate tags.
	identity := func(res inventory.StateResource) string {
		at, name := res.Session(s)
		return at.Account + " " + at.Region + " " + inventory.Key(name)
	}
	accepters, primary := map[string]*inventory.StateResource{}, map[string]bool{}
	for _, res := range all {
		if tagrules.Of(res.Address.Type).Shared {
			accepters[identity(res)] = &res
		} else if res.Taggable {
			primary[identity(res)] = true
		}
	}
	pending, firstAddress := queues{}, map[string]string{}
	for i, res := range all {
		at, name := res.Session(s)
		id, r := identity(res), &out[i]
		r.Address, r.ID = res.Address.String(), res.ID
		switch skip, read := req.skip(res); {
		case !res.Taggable:
			r.Result = Untagged
		case skip != "" && (!read || res.ARN.Resource == "" || tagrules.Of(res.Address.Type).Shared && primary[id]):
			r.Result, r.Why = Skipped, skip
		case res.ARN.Resource == "":
			req.withoutARN(res, r)
		case !req.Remove && res.Provider.Estate != "" && res.Provider.Estate != req.Estate:
			r.Result, r.Why = Left, "its provider block sets another estate; use -estate "+res.Provider.Estate
		case res.Access.Err != nil:
			r.Result, r.Why = Left, res.Access.Err.Error()
		case res.InOtherAccount(s):
			r.Result, r.Why = Left, fmt.Sprintf("it is in the account %s, and the credentials are of %s", name.AccountID, at.Account)
		case firstAddress[id] != "":
			r.Result, r.Why = Left, "the state holds it twice, also as "+firstAddress[id]
		default:
			r.ARN, firstAddress[id] = name.String(), r.Address
			pending.add(target{res, r, at, accepters[id]})
		}
	}
	return pending
}

// target is a resource whose tags are read, with the place for its result.
type target struct {
	inventory.StateResource
	*Result
	session *awsclient.Session
	// accepter is another resource in the state that shares this one's tags.
	accepter *inventory.StateResource
}

// update is a change that one call makes to some resources.
type update struct {
	Change
	resources []target
}

// record sets the results from the errors of a write.
func (u *update) record(failed map[string]error) {
	for _, one := range u.resources {
		one.Result.Result = Changed
		if err := failed[one.Result.ARN]; err != nil {
			one.Result.Result, one.Why = Failed, strings.TrimSuffix(failureReason(err), ".")
		}
	}
}

func failureReason(err error) string {
	if errors.Is(err, context.Canceled) {
		return interrupted
	}
	return awsclient.Message(err)
}

// planBatch reads the tags of a batch. It returns the updates that they allow, and sets the results of the other resources.
func (req Request) planBatch(ctx context.Context, s *awsclient.Session, some []target) (updates []*update) {
	all, err := tagging.Read(ctx, s, arnsOf(some))
	if half := len(some) / 2; half > 0 && awsclient.HasCode(err, "InvalidParameterException") { // one unsupported ARN fails the call
		return append(req.planBatch(ctx, s, some[:half]), req.planBatch(ctx, s, some[half:])...)
	}
	if err == nil {
		req.slots.assignFromBatch(some, all)
	}
	byChange := map[string]*update{}
	for _, one := range some {
		tags, r := all[one.Result.ARN], one.Result
		c := req.change(one.StateResource, one.accepter, tags)
		r.InEstate = tags[markers.EstateKey] == req.Estate
		switch skip, _ := req.skip(one.StateResource); {
		case err != nil:
			r.Result, r.Why = Failed, failureReason(err)
		case skip != "" && !req.Remove && c.Left+c.Skipped == "" && len(c.Set)+len(c.Remove) == 0:
			r.Result = Same
		case skip != "" && (!req.Remove || len(c.Remove) == 0):
			r.Result, r.Why = Skipped, skip
		case c.Skipped != "":
			r.Result, r.Why = Skipped, c.Skipped
		case tags == nil && tagging.OneByOne(one.StateResource.ARN):
			r.Result, r.Why = Failed, fmt.Sprintf("it does not exist in the account %s (%s); to update the state, run: "+
				"tofu apply -refresh-only", s.Account, s.Region)
		case tags == nil && one.Tagged && one.StateResource.ARN.Service != "ec2": // another owner's would not be seen either
			r.Result, r.Why = Failed, "AWS's tagging API does not list its tags; try again in a few minutes, or change them in an apply"
		case c.Left != "":
			r.Result, r.Why, r.Conflict = Left, c.Left, c.Conflict
		case len(c.Set)+len(c.Remove) == 0:
			r.Result = Same
		default:
			r.written = &written{one.StateResource, identityOf(c.applied(tags), one.FoldsCase())}
			same := fmt.Sprint(c.Set, c.Remove)
			if byChange[same] == nil || len(byChange[same].resources) == tagging.WriteAtOnce {
				byChange[same] = &update{Change: c}
				updates = append(updates, byChange[same])
			}
			byChange[same].resources = append(byChange[same].resources, one)
		}
	}
	return updates
}
