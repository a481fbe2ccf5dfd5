package recovery

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"os"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// This file recovers AWS resources, whichever provider manages them.

// recoverAWS finds and restores the instances whose configuration has changed since they were last tried.
func (r *run) recoverAWS(ctx context.Context) error {
	var all, unfound, stale []*instance
	for _, i := range r.planned {
		if i.request == nil || i.kept {
			continue
		}
		all = append(all, i)
		if i.searchedWith != i.inputs() && (i.found == nil || i.identityChanged()) {
			i.searchedWith, i.restoredWith, i.found, i.evidence = i.inputs(), inputs{}, nil, nil
			unfound = append(unfound, i)
		}
	}
	r.updateClaims()
	r.bindSlots(ctx)
	err := r.each(ctx, "Finding resources", unfound, func(ctx context.Context, i *instance) (err error) {
		if names := unknownSettings(i.request.session.providerConfig()); len(names) > 0 {
			return unknownProvider(names)
		}
		if i.found, err = r.find(ctx, i); err == nil {
			i.evidence = []tfvalue.Object{i.found.State}
		}
		return err
	})
	if err == nil {
		err = r.matcher.exclude(ctx, unfound)
	}
	if err != nil {
		return err
	}
	dropContested(unfound)
	r.updateClaims()
	for _, i := range all {
		if i.found == nil {
			isClaimed := func(value tfvalue.Object) bool { return r.claimed[keyOf(i.Address.Type, value)] }
			i.evidence = slices.DeleteFunc(i.evidence, isClaimed)
		}
		if i.found == nil || len(unknownSettings(i.request.session.providerConfig())) > 0 {
			continue
		}
		if r.maskLostValues(i); i.restoredWith != i.inputs() {
			if !i.confirmAssumptions() {
				stale = append(stale, i)
			}
			i.restoredWith = i.inputs()
		}
	}
	return r.each(ctx, "Reading resources", stale, restoreEntry)
}

func restoreEntry(ctx context.Context, i *instance) error {
	e, err := i.request.session.restore(ctx, i)
	if err == nil {
		i.setRestored(e)
	}
	return err
}

// confirmAssumptions reports whether the entry still stands, now that more arguments are known. The last restore used
// the live values for unknown arguments. If those are the configured ones, it has already compared this configuration.
func (i *instance) confirmAssumptions() bool {
	e := i.restored
	if e == nil || e.failure != nil || len(e.changes)+len(e.replaces) > 0 || i.restoredWith.session != i.request.session {
		return false
	}
	before, unknowns := tfvalue.AsObject([]byte(i.restoredWith.config)), slices.Clone(e.unknown)
	for name, now := range i.trusted {
		if slices.Equal(now, before[name]) {
			continue
		}
		at := slices.Index(unknowns, name)
		if at < 0 || !slices.Equal(now, i.found.State[name]) || !slices.Equal(now, e.value[name]) {
			return false
		}
		unknowns = slices.Delete(unknowns, at, at+1)
	}
	e.unknown = unknowns
	return true
}

// identityChanged reports whether arguments identified the resource, and one of them has another value now.
func (i *instance) identityChanged() bool {
	before, unknowns := tfvalue.AsObject([]byte(i.searchedWith.config)), i.trusted.UnknownAttributes()
	row := awstypes.Of(i.Address.Type)
	return i.found.method == ByArguments && slices.ContainsFunc(awstypes.Placeholders(row.Key), func(name string) bool {
		return !i.ignores(name) && !slices.Contains(unknowns, name) && !slices.Equal(before[name], i.trusted[name])
	})
}

// forget has an instance planned as new, and looked up again.
func (i *instance) forget() {
	i.leaveOut(notReached())
	i.searchedWith = inputs{}
}

// unknownSettings returns the unknown arguments of a provider block that could select another account or estate.
func unknownSettings(config tfvalue.Object) []string {
	return slices.DeleteFunc(config.UnknownAttributes(), func(name string) bool { return name == "default_tags" })
}

// resourceKey identifies a live resource.
type resourceKey struct{ typeName, id, arn, region string }

func keyOf(typeName string, value tfvalue.Object) resourceKey {
	key := resourceKey{typeName: awstypes.Name(typeName), id: value.ID(), arn: value.GetString("arn")}
	if row := awstypes.Of(typeName); row.RejectsImport { // a read of a copy accepts the original too
		key.typeName = cmp.Or(row.SameARNAs, key.typeName)
	}
	if key.arn == "" {
		key.region = value.GetString("region")
	} else if value[allTags] != nil { // the arn of an untaggable resource may be another's
		key.id = ""
	}
	return key
}

// stringAttributes returns a stored object, with null for all but its strings.
func stringAttributes(o tfstate.Object) tfvalue.Object {
	var attributes map[string]any
	_ = json.Unmarshal(o.Attributes, &attributes) // a state from before Terraform 0.12 has none
	out := tfvalue.Object{}
	for name, value := range attributes {
		text, _ := value.(string)
		out[name] = tfvalue.EncodeString(text)
	}
	return out
}

func (r *run) updateClaims() {
	r.claimsVersion++
	r.claimed = map[resourceKey]bool{}
	for _, o := range r.prior.Objects {
		if o.Mode == addrs.Managed {
			r.claimed[keyOf(o.Address.Type, stringAttributes(o.Object))] = true
		}
	}
	for _, i := range r.instances {
		if i.found != nil {
			r.claimed[keyOf(i.Address.Type, i.found.State)] = true
		}
	}
}

// dropContested leaves out the instances that have found the same resource, except for one that its tags name.
func dropContested(all []*instance) {
	byKey := map[resourceKey][]*instance{}
	for _, i := range all {
		if i.found != nil && !i.found.shareable {
			key := keyOf(i.Address.Type, i.found.State)
			byKey[key] = append(byKey[key], i)
		}
	}
	for _, rivals := range byKey {
		for _, i := range rivals {
			if len(rivals) > 1 && i.found.address.Escaped() != i.Address.Escaped() {
				i.leaveOut(ambiguous(i, "Another instance fits the same resource."))
			}
		}
	}
}

// findOutdated reports the kept instances that have been replaced since the prior state was written, as in a backup.
func (r *run) findOutdated(ctx context.Context) error {
	r.updateClaims()
	tagged := slices.DeleteFunc(slices.Clone(r.planned), func(i *instance) bool {
		return !i.kept || i.request == nil || i.request.prior[allTags] == nil ||
			awstypes.Of(i.Address.Type).KeepsRevisions || len(unknownSettings(i.request.session.providerConfig())) > 0
	})
	return r.each(ctx, "Checking the remaining state", tagged, func(ctx context.Context, i *instance) error {
		other, err := i.request.session.find(ctx, i) // which disregards the resources in the state
		if isFatal(err) {
			return err
		}
		if _, isProblem := errors.AsType[*problem](err); !isProblem && discovery.HidesResource(err) {
			return unchecked(err)
		}
		if err == nil && other.method == ByTag && other.ID() != i.request.prior.ID() {
			return outdated(i, other.ID())
		}
		return nil
	})
}

// estatesOf returns the names that count as this estate under a provider block.
func (r *run) estatesOf(config tfvalue.Object) []string {
	own := cmp.Or(config.GetString(ownership.EstateArgument), os.Getenv(ownership.EstateVariable))
	previous := tfvalue.AsStrings(config[ownership.PreviousEstatesArgument])
	return tfvalue.Distinct(append([]string{r.Estate, own}, previous...))
}

// checkOwner returns the problem with ownership tags that name another estate or another state. what names the tagged
// resource at the start of a sentence.
func (r *run) checkOwner(i *instance, what string, tags map[string]string) error {
	switch other := r.Owner.Check(tags, r.estatesOf(i.request.session.providerConfig())...); {
	case other == nil, r.Matching != nil && r.Matching.IgnoreTags:
		return nil
	case other.Estate != "":
		return otherEstate(i, what, other.Estate)
	default:
		return otherLocation(what, other.Location, r.Location.ID)
	}
}

// mayBelongToPreviousEstate reports whether tags have an earlier name of the estate, which another environment may
// still use, and no binding that shows that this state wrote them.
func (r *run) mayBelongToPreviousEstate(s session, live markers.Observed) bool {
	previous := tfvalue.AsStrings(s.providerConfig()[ownership.PreviousEstatesArgument])
	return live.Estate != r.Estate && slices.Contains(previous, live.Estate) && !r.IsHere(live.Binding)
}

// warnAboutPreviousEstates names the recovered instances whose resource, or its parent, may belong to a previous estate.
func (r *run) warnAboutPreviousEstates() {
	byEstate := map[string][]string{}
	for _, i := range r.planned {
		if i.kept || i.found == nil {
			continue
		}
		for _, tags := range []map[string]string{i.found.Tags, i.found.parentTags} {
			if live := markers.Observe(tags, false); r.mayBelongToPreviousEstate(i.request.session, live) {
				byEstate[live.Estate] = append(byEstate[live.Estate], i.name)
			}
		}
	}
	for _, estate := range slices.Sorted(maps.Keys(byEstate)) {
		r.warnAs("Resources of a previous estate",
			"These instances have resources of the previous estate %q whose tags do not name this state: %s. If another "+
				"state still manages them, delete this result, remove %[1]q from previous_estates, and run recover again.",
			estate, list(byEstate[estate]))
	}
}

// dropUnowned leaves out the resources that no tags assign to this state, if the tagged ones all belong to another.
func (r *run) dropUnowned() {
	at := slices.IndexFunc(r.planned, func(i *instance) bool {
		return i.problem != nil && (i.problem.cause == OtherLocation || i.problem.cause == OtherOwner)
	})
	if at < 0 || r.Matching != nil || slices.ContainsFunc(r.planned, func(i *instance) bool { return i.found != nil && i.found.hasOwner() }) {
		return
	}
	p := *r.planned[at].problem
	const untagged = "It has no tags, and the tagged resources are not this state's."
	p.brief = clause(untagged) + ": " + cmp.Or(p.brief, clause(p.reason))
	p.reason, p.choices = untagged+" "+p.reason, p.choices[:1]
	for _, i := range r.planned {
		if i.found != nil {
			i.withhold(&p)
		}
	}
}
