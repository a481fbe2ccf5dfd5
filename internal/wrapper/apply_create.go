package wrapper

import (
	"cmp"
	"context"
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// This file applies a create, and handles those whose response was lost: the upstream provider repeats the call whether
// or not AWS has created the resource. The binding is unique to one create, and shows what it made.

// create creates the resource, or adopts the one that the plan showed.
func (a *applyRequest) create(ctx context.Context, c *createRequest) (*tfplugin5.ApplyResourceChange_Response, error) {
	if len(a.private.Error) > 0 {
		return a.fail(diagnostics.Error(a.private.Error[0], a.private.Error[1:]...)), nil
	}
	if _, claimed := a.claims.LoadOrStore(a.address.Escaped(), true); claimed && !a.address.IsZero() {
		return a.fail(diagnostics.DuplicateAddress(a.about)), nil
	}
	if a.private.Adopt != "" {
		if out := a.adoptPlanned(ctx, c); out != nil {
			return out, nil
		}
		a.private.Adopt = ""
	}
	if c.taggable && a.state().Err != nil && !a.location.Test && c.onExisting() != ownership.ExistingCreate {
		listing, _ := a.account.List(ctx, c.typeName, c.region) // the plan has reported a failure
		if problem := c.checkOrphans(ctx, discovery.Lookup{Listed: listing.Tags}).diagnostic; problem != nil {
			return a.fail(problem), nil
		}
	}
	binding := a.newBinding("")
	var tags map[string]string
	if c.taggable && !c.leftUntagged() {
		tags = withSlot(a.ownershipTags(a.address, binding), c.slotFor(ctx, binding, ""), c.typeName, c.planned)
		a.bind(binding)
	}
	a.logDecision("Creating resource", a.about, "tagged", tags != nil)
	done, unrecorded := c.journal(binding)
	out, err := a.applyUpstream(ctx, tags)
	if err != nil {
		return nil, err
	}
	if c.taggable {
		out, err = a.verifyCreate(ctx, c, out, tags)
	} else if upstream.ObjectOf(out.NewState) == nil {
		out = a.adoptAfterFailure(ctx, c, out)
	}
	if err != nil {
		return nil, err
	}
	if unrecorded != nil && a.Estate != "" && a.location.Memory.Once("create not recorded") {
		a.report(&out.Diagnostics, diagnostics.CreateNotRecorded(a.about, unrecorded))
	}
	created := upstream.ObjectOf(out.NewState)
	if a.private.Binding != "" { // not if it was created without tags after all
		a.recordCreated(c.typeName, created, tags)
	}
	// after a server error the resource may exist
	if created != nil || !discovery.IsOutage(upstream.ErrorText(out.Diagnostics)) {
		done()
	}
	if created != nil && (c.taggable || a.recoveryPlanned() || a.recoveryUnfinished()) {
		c.setFact(factCreated)
		a.facts.set(factCreated, c.typeName, created.ID())
	}
	return out, nil
}

// journalKey names a create in the journal of unfinished creates. Those without an address share a key.
func (c *createRequest) journalKey() string {
	if c.address.IsZero() {
		return c.typeName + " of " + discovery.ParentID(c.resolver.Describe(c.typeName), c.config)
	}
	return c.typeName + " " + c.address.String()
}

// journal records that a create has begun, and returns the function that records its end.
func (c *createRequest) journal(binding string) (done func(), err error) {
	key := c.journalKey()
	running := memo.Value(&c.lookups, "journal "+key, func() *int { return new(int) })
	c.interrupted() // before it is overwritten
	defer c.lock("journal", key)()
	*running++
	err = c.location.Memory.Begin(key, binding)
	return func() {
		defer c.lock("journal", key)()
		if *running--; *running == 0 {
			c.location.Memory.Done(key)
		}
	}, err
}

// interrupted returns the binding of a create of this instance that never finished, or "".
func (c *createRequest) interrupted() string {
	return cmp.Or(c.unfinished, memo.Value(&c.lookups, "interrupted "+c.journalKey(), func() string {
		binding := c.location.Memory.Interrupted(c.journalKey())
		if binding == "" || !ownership.MayAdopt(c.location, binding) {
			return ""
		}
		if c.syncFacts(); c.ownsBinding(binding) {
			return ""
		}
		return binding
	}))
}

// tagErrorText matches an error that is about tags, such as InvalidTag or a denied kms:TagResource.
var tagErrorText = regexp.MustCompile(`(^|[\s'":])[Tt]ag(s|ging)?([\s'".]|$)|` +
	`[a-z:]Tag(s|ging|Resource|Role|Policy|User)?(\b|[A-Z])|\bTag[A-Z]`)

// verifyCreate checks what the create of a taggable resource has made.
func (a *applyRequest) verifyCreate(
	ctx context.Context, c *createRequest, out *tfplugin5.ApplyResourceChange_Response, tags map[string]string,
) (*tfplugin5.ApplyResourceChange_Response, error) {
	binding := tags[markers.BindingKey]
	o := upstream.ObjectOf(out.NewState)
	a.about.ID = o.ID()
	if binding == "" || o != nil && c.isUnique() {
		return out, nil
	}
	made := c.bound(ctx, binding)
	if o != nil {
		kind, _, _ := strings.Cut(a.about.ID, "-") // a create may tag resources of several types
		others := slices.DeleteFunc(slices.Clone(made),
			func(id string) bool { return id == a.about.ID || !strings.HasPrefix(id, kind+"-") })
		if slices.Contains(made, a.about.ID) && len(others) > 0 {
			a.report(&out.Diagnostics, diagnostics.CreateRepeated(a.about, others))
		}
		return out, nil
	}
	named, _ := c.resolver.NamedID(c.query())
	f := c.readAfterFailure(ctx, append(made, named)...)
	cause := upstream.ErrorText(out.Diagnostics)
	switch {
	case f != nil && f.Binding() == binding:
		c.unfinished = binding
		if m, err := c.compare(ctx, f); err == nil && len(m.Replaces) == 0 {
			return a.adopt(ctx, c, m, binding), nil
		}
	case f != nil && !c.manages(c.typeName, f.State):
		class := markers.Classify(f.Tags, a.question(c.typeName, a.address))
		a.report(&out.Diagnostics, diagnostics.CreateCollided(c.subject(f.ImportID),
			diagnostics.AdoptionBlocker{Owner: class.Why, Final: true}))
	case f == nil && len(made) == 0 && tagErrorText.MatchString(cause) && !discovery.IsOutage(cause):
		a.bind("")
		a.private.Refused = "the create rejected the tags"
		retried, err := a.applyUpstream(ctx, nil)
		if err == nil && upstream.ObjectOf(retried.NewState) != nil {
			a.report(&retried.Diagnostics, diagnostics.TagsRejected(a.about, errors.New(cause), a.Estate))
		}
		return retried, err
	}
	return out, nil
}

// adoptAfterFailure adopts the untaggable resource that made a create fail, if it is ours and matches the configuration.
func (a *applyRequest) adoptAfterFailure(
	ctx context.Context, c *createRequest, out *tfplugin5.ApplyResourceChange_Response,
) *tfplugin5.ApplyResourceChange_Response {
	row := c.resolver.Describe(c.typeName)
	id := discovery.KeyOf(row, c.query().Arguments())
	if id == "" || row.Create != awstypes.CreateNew || row.Secret || c.onExisting() == ownership.ExistingCreate {
		return out
	}
	f := c.readAfterFailure(ctx, id)
	if f == nil || a.wasWritten(c.typeName, f.State) {
		return out
	}
	m, err := c.compare(ctx, f)
	p, parentErr := c.parentOf(ctx, row, f.State)
	if err != nil || parentErr != nil {
		return out
	}
	if owner, final := c.whyNotOwned(p); owner != "" || !m.Matches() {
		conflict := diagnostics.AdoptionBlocker{
			Owner: owner, Differences: differences(m), Final: final || len(m.Replaces) > 0,
		}
		a.report(&out.Diagnostics, diagnostics.CreateCollided(c.subject(id), conflict))
		return out
	}
	out = a.adopt(ctx, c, m, "")
	a.report(&out.Diagnostics, adoptionPlanned(c.subject(id), m))
	return out
}

// isUnique reports whether AWS rejects this create if the resource exists.
func (c *createRequest) isUnique() bool {
	return c.config.GetString(c.resolver.Describe(c.typeName).UniqueWith) != ""
}

// readAfterFailure reads what a failed create may have met. The create's own error is the one to report.
func (c *createRequest) readAfterFailure(ctx context.Context, ids ...string) *discovery.Resource {
	q := c.query()
	q.ProbablyNew = func() bool { return true }
	f, _ := c.resolver.ReadFirst(ctx, q, ids...)
	return f
}

// bound returns the ids of the EC2 resources that have a binding, and none if that cannot be told.
func (c *createRequest) bound(ctx context.Context, binding string) []string {
	if !imports.OfEC2(c.typeName) {
		return nil
	}
	ids, _ := c.account.Bound(ctx, c.region, binding)
	return ids
}
