package wrapper

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery/addressing"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// decideTaggable decides the create of a resource whose type takes tags.
func (c *createRequest) decideTaggable(ctx context.Context) outcome {
	// the other instance may belong to another provider process
	if !c.address.IsZero() && c.declaration(c.address).Count > 1 {
		return outcome{
			diagnostic: diagnostics.DuplicateAddress(diagnostics.Subject{Type: c.typeName, Address: c.address.String()}),
		}
	}
	if tagrules.Of(c.typeName).Shared && !c.recovering() {
		return outcome{}
	}
	l := c.lookUp(ctx)
	if f := l.Occupant; f != nil && !slices.ContainsFunc(l.Matches, f.IsSame) {
		return c.decideOccupied(ctx, f)
	}
	if len(l.Matches) > 0 {
		return c.choose(ctx, l.Matches, l.Occupant != nil)
	}
	if c.onExisting() == ownership.ExistingCreate {
		return outcome{}
	}
	if l.Unreadable != nil && !c.isAllowed() {
		return c.decideUnreadable(ctx, l)
	}
	return c.decideUnmatched(ctx, l)
}

// decideUnmatched decides the create of an instance for which no live resource was found.
func (c *createRequest) decideUnmatched(ctx context.Context, l discovery.Result) outcome {
	if c.state().Err == nil { // otherwise the apply does it, when the plan has shown it the whole state
		if result := c.checkOrphans(ctx, l.Lookup); result != (outcome{}) {
			return result
		}
	}
	for _, f := range l.Untagged { // some types are tagged in a second call
		if c.interrupted() != "" && !c.manages(c.typeName, f.State) && c.resembles(ctx, f, false) {
			return c.stop("an interrupted run may have created "+f.ID()+", which has no ownership tags", c.importCommand(f))
		}
	}
	named, known := c.resolver.NamedID(c.query())
	if !known && c.mayBeUntagged() {
		l.Doubt = discovery.ErrUnknownArgument
	} else if named == "" && c.mayBeUntagged() {
		l.Doubt = errors.New("it may lack ownership tags, and its arguments alone do not tell it from similar resources")
	}
	switch {
	case addressing.IsDefaultResource(c.typeName):
	case l.Doubt != nil:
		return c.unverified(l.Doubt)
	case named == "" && c.stateWasLost() && !c.needsNewResource() && !c.isAllowed():
		return c.decideNotFound(ctx, l.Untagged)
	}
	return outcome{}
}

// decideNotFound decides, after a lost state, on an instance that only tags could identify. Its resource may never have
// been created, or may have lost its tags.
func (c *createRequest) decideNotFound(ctx context.Context, untagged []*discovery.Resource) outcome {
	var matching, similar []*discovery.Resource
	for _, f := range untagged {
		if c.manages(c.typeName, f.State) {
			continue
		}
		switch m, err := c.compare(ctx, f); {
		case err != nil || m.Matches():
			matching = append(matching, f)
		case len(m.Replaces) == 0:
			similar = append(similar, f)
		}
	}
	if len(matching) > 0 {
		return c.stop("a resource without ownership tags matches its configuration", c.importCommands(matching)...)
	}
	return outcome{diagnostic: diagnostics.NotFoundInRecovery(c.subject(""), c.importCommands(similar))}
}

// stateWasLost reports whether the instance is missing from a state that was lost whole, and not only left behind by an
// interrupted create.
func (c *createRequest) stateWasLost() bool {
	return c.interrupted() == "" && (c.state().IsEmpty() || c.recoveryUnfinished()) && c.recovering()
}

// mayBeUntagged reports whether a lost state may have managed this instance without tagging it.
func (c *createRequest) mayBeUntagged() bool {
	if c.leftUntagged() {
		return true
	}
	return c.stateWasLost() && len(c.instances()) > 0 && c.locator.UpdateEffect(c.blockAddresses()...) != ""
}

// decideOccupied decides a create whose name is in use by a resource that is not tagged with its address. Some creates
// overwrite such a resource, so the upstream provider's own error cannot be relied on.
func (c *createRequest) decideOccupied(ctx context.Context, f *discovery.Resource) outcome {
	class := markers.Classify(f.Tags, c.question(c.typeName, c.address))
	shared := tagrules.Of(c.typeName).Shared
	switch {
	case c.manages(c.typeName, f.State):
		return outcome{} // a replacement, or a rename without a moved block
	case shared && strings.EqualFold(f.State.GetString("accept_status"), "pending-acceptance"):
		return outcome{}
	case shared:
	case c.ownsBinding(f.Binding()):
		return outcome{}
	case class.Kind == markers.OtherEstate:
		return outcome{diagnostic: diagnostics.NameOwned(c.subject(f.ImportID), class.Why)}
	case class.Kind != markers.Untagged:
		if problem := c.rules().CheckAdoption(c.candidate(f, c.address)); problem != nil {
			return outcome{diagnostic: diagnostics.Conflict(c.subject(""), problem)}
		}
		at := slices.IndexFunc(c.addresses(), func(a markers.Address) bool { return c.resolver.HasAddress(f.Tags, a) })
		if at >= 0 && c.address.IsZero() {
			c.address = c.addresses()[at]
		} else if c.locator.IsDeclared(class.Observed.Address) {
			return outcome{diagnostic: diagnostics.NameOwned(c.subject(f.ImportID), class.Why)}
		}
		return c.choose(ctx, []*discovery.Resource{f}, true) // the name identifies it
	case addressing.IsDefaultResource(c.typeName), c.location.Test && c.facts.has(factCreated, c.typeName, f.ID()):
		return outcome{}
	case c.location.Test:
		return outcome{diagnostic: diagnostics.ExistedBeforeTest(c.subject(f.ImportID))}
	case c.location.UnknownCommand: // some creates return the existing resource
		return outcome{diagnostic: c.checkRun(f)}
	case c.leftUntagged() && c.underOtherOwner(ctx):
		return outcome{
			diagnostic: diagnostics.NameOwned(c.subject(f.ImportID),
				"it has no ownership tags, and its bucket has another owner"),
		}
	case !c.recovering():
		return outcome{}
	}
	if c.leftUntagged() || tagrules.Of(c.typeName).CreateOnly {
		if m, err := c.compare(ctx, f); err == nil && len(m.Replaces) == 0 && (m.Matches() || shared) &&
			c.onExisting() != ownership.ExistingError {
			return outcome{adopt: m}
		}
	}
	return c.stop("a resource with its name exists, and has no ownership tags", c.importCommand(f))
}

// underOtherOwner reports whether an S3 object is in another owner's bucket.
func (c *createRequest) underOtherOwner(ctx context.Context) bool {
	p, err := c.parentOf(ctx, awstypes.Type{Parent: "aws_s3_bucket", ParentID: "{bucket}"}, c.config)
	return err == nil && c.hasOtherOwner(p)
}

// choose decides among live resources that are identified as the instance's. nameTaken is set if one has its name.
func (c *createRequest) choose(ctx context.Context, live []*discovery.Resource, nameTaken bool) outcome {
	rules := c.rules()
	rules.FixedName = nameTaken && rules.OnExisting != ownership.ExistingAdopt
	if rules.OnExisting == ownership.ExistingAdopt { // the owner counts before any difference
		refusal := rules.CheckAdoption(c.candidate(live[0], c.address))
		live = slices.DeleteFunc(live, func(f *discovery.Resource) bool {
			return rules.CheckAdoption(c.candidate(f, c.address)) != nil
		})
		if len(live) == 0 {
			return outcome{diagnostic: diagnostics.Conflict(c.subject(""), refusal)}
		}
	}
	var candidates []ownership.Candidate
	var comparisons []*discovery.Comparison
	for _, f := range live {
		o, m := c.candidate(f, c.address), &discovery.Comparison{}
		if rules.OnExisting == ownership.ExistingAdopt {
			var err error
			if m, err = c.compare(ctx, f); err != nil {
				return c.stop(err.Error(), c.importCommand(f))
			}
		}
		for _, name := range m.Replaces {
			o.Differences = append(o.Differences, ownership.Difference{ID: o.ID, Attr: name})
		}
		candidates, comparisons = append(candidates, o), append(comparisons, m)
	}
	kept := c.locator.OutlivesDestroy(c.address)
	switch result := rules.Decide(candidates); {
	case result.Conflict != nil:
		return outcome{diagnostic: diagnostics.Conflict(c.subject(""), result.Conflict)}
	case len(result.Tied) > 0: // under create_before_destroy, the slot that equals the index may be the old resource's
		conflict := &ownership.Conflict{Reason: ownership.Ambiguous, Create: rules, Candidates: candidates}
		return outcome{diagnostic: diagnostics.Conflict(c.subject(""), conflict)}
	case result.Adopt >= 0:
		if !kept {
			c.facts.set(factRecovery)
		}
		return outcome{adopt: comparisons[result.Adopt]}
	case rules.OnExisting == ownership.ExistingCreate:
		return outcome{diagnostic: diagnostics.SecondResource(c.subject(""), candidates)}
	case kept && c.resolver.Describe(c.typeName).KeepsRevisions:
		return outcome{}
	}
	return c.stopAtReplacement(comparisons[0])
}

// rules returns the create as the decision table of all types takes it.
func (c *createRequest) rules() ownership.Create {
	return ownership.Create{
		Estate: c.Estate, Address: c.address, Location: c.location,
		OnExisting: cmp.Or(c.onExisting(), ownership.ExistingAdopt), Explicit: c.onExisting() == ownership.ExistingAdopt,
	}
}

// candidate returns a live resource as the decision table takes it.
func (w *wrapper) candidate(f *discovery.Resource, a markers.Address) ownership.Candidate {
	class := markers.Classify(f.Tags, w.question(a.Type, a))
	o := ownership.Candidate{ID: f.ID(), Description: f.ID(), Class: class, Binding: class.Observed.Binding}
	if at, ok := markers.BindingTime(o.Binding); ok {
		o.Description += ", bound " + at.UTC().Format(time.DateTime) + " UTC"
	}
	return o
}
