package engine

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"time"

	"github.com/hashicorp/terraform-plugin-framework/diag"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// This file makes the create call and handles its outcomes: success, "already exists" and a lost response.

const (
	// lostLimit is how long to search for a resource that AWS reports as existing, or that a lost call may have
	// created.
	lostLimit = 30 * time.Second
	// reusedLimit is the same for a client token in use. If its resource does not appear, that was deleted and AWS
	// still remembers the token.
	reusedLimit = 15 * time.Second
	// tokensTried bounds the client tokens of one create.
	tokensTried = 5
)

// create creates the resource with the planned name, or the first free generated one. If AWS reports that it already
// exists, it is either from this call, whose response was lost, or from an earlier run. The latter is handled like the
// result of a lookup.
func (c *createApply) create(ctx context.Context, found lookupResult) diag.Diagnostic {
	if d := c.newTags(ctx); d != nil {
		return d
	}
	generated := c.want.key == nil && c.generatesName(c.want.config)
	tries := 1
	if generated {
		tries = namesTried
	} else if c.TakesToken {
		tries = tokensTried
	}
	var last error
	for n := range tries {
		if generated && !c.useGeneratedName(n, found) {
			continue
		}
		token := c.token(n)
		key, err := c.callCreate(ctx, token)
		switch {
		case err == nil:
			return c.finishCreate(ctx, key)
		case !c.repeatable() && awsclient.IsResponseLost(err):
			return c.recoverLostResponse(ctx, err)
		case c.IsAlreadyExists == nil || !c.IsAlreadyExists(err):
			return callFailed(c.about, "creating", err)
		}
		existing, problem := c.findExisting(ctx, token, err)
		switch mine := c.createdByThisCall(existing, token); {
		case problem != nil:
			return problem
		case mine != nil:
			return c.finishCreate(ctx, mine.Key)
		case tries == 1 || c.want.mode != ownership.ExistingCreate && (existing.hasAdoptable() || existing.failed != nil):
			return c.adoptExisting(ctx, existing, err)
		}
		last = err
	}
	return callFailed(c.about, fmt.Sprintf("creating: each of %d names or tokens is taken", tries), last)
}

// newTags computes all tags of the new resource.
func (c *createApply) newTags(ctx context.Context) diag.Diagnostic {
	c.tags = markers.Tags{}
	if !c.Tagged() {
		return nil
	}
	slot, err := c.walk.slotOf(ctx, c.kind, c.s, c.want.address, nil)
	if err != nil {
		return callFailed(c.about, "choosing a slot (nothing was created)", err)
	}
	c.marker.Slot = slot
	marker, err := c.marker.Tags()
	if err != nil {
		return badAttribute(c.about, &attributeError{attrAddress, err})
	}
	maps.Copy(c.tags, c.walk.initialTags)
	maps.Copy(c.tags, knownTags(c.plan[attrTagsAll]))
	maps.Copy(c.tags, marker)
	return nil
}

// useGeneratedName plans the n-th generated name, unless an owned resource has it. A resource that is being replaced
// keeps its name until it is deleted, and some services respond to the create of an existing name with that resource.
func (c *createApply) useGeneratedName(n int, found lookupResult) bool {
	part := c.generatedPart()
	name := generatedName(c.prefixOf(c.plan), c.s.Account, c.regionOf(c.s), c.marker.Estate, c.want.address.String(), n)
	for _, m := range found.owned {
		if text(attrsOf(m.live.Model)[part.Attr]) == name {
			return false
		}
	}
	c.plan[part.Attr] = str(name)
	c.want.model = c.modelPart(c.plan)
	return true
}

// token returns the client token of the n-th call. The first is the same in every process, so that a retry creates no
// duplicate. The later ones have never been used.
func (c *createApply) token(n int) Token {
	try := ""
	if n > 0 {
		try = fmt.Sprint(c.marker.Binding, n)
	}
	return Token(originOf(c.kind, c.s, c.marker.Estate, c.want.address) + half(try))
}

// callCreate makes the create call.
func (c *createApply) callCreate(ctx context.Context, token Token) (key Key, err error) {
	if !c.repeatable() {
		ctx = awsclient.Unrepeated(ctx)
	}
	err = c.untilAccepted(ctx, c.want.model, func() (err error) {
		key, err = c.kind.Create(ctx, c.s, &c.want.model, c.tags, token)
		return err
	})
	return key, err
}

// repeatable reports whether a name or a token keeps a repeated create call from creating a duplicate.
func (c *createApply) repeatable() bool { return c.Tier != ByTags || c.TakesToken }

// findExisting waits until the resource appears that AWS reported as existing. An empty result is an error, except for
// a token, whose resource may have been deleted.
func (c *createApply) findExisting(ctx context.Context, token Token, cause error) (found lookupResult, _ diag.Diagnostic) {
	limit := c.walk.pause(lostLimit)
	if c.TakesToken {
		limit = c.walk.pause(reusedLimit)
	}
	key, _ := c.keyIn(c.plan)
	err := c.walk.until(within(ctx, limit), func() (err error) {
		found = lookupResult{}
		switch {
		case c.TakesToken:
			err = c.findByToken(ctx, token, &found)
		case c.FindConflict != nil:
			err = c.findByUniqueName(ctx, &found)
		default:
			err = c.findByKey(ctx, key, &found)
		}
		if err != nil || !found.isEmpty() {
			return err
		}
		if by := c.walk.obstacles(ctx, cause); len(by) > 0 {
			return errObstructed{cause, by}
		}
		return errNotYet{"AWS reports that it exists, but lists no resource with its name or range"}
	})
	var late errTimeout
	var obstructed errObstructed
	switch {
	case err == nil, c.TakesToken && errors.As(err, &late) && late.limit == limit: // not the operation's timeout
		return found, nil
	case errors.As(err, &obstructed):
		return found, Report(diagnostics.RangeInUse(c.about, obstacleLines(obstructed.by), awsclient.Reason(obstructed)))
	}
	return found, callFailed(c.about, "creating: looking up the owner of the existing resource", errors.Join(err, cause))
}

// findByToken searches a new listing for the resource with a token.
func (c *createApply) findByToken(ctx context.Context, token Token, f *lookupResult) error {
	ix := c.walk.index(c.kind, c.s)
	ix.forget()
	lives, err := ix.all(ctx)
	if err != nil {
		return err
	}
	for _, l := range lives {
		if l.Token == token {
			return c.addExisting(ctx, l, f)
		}
	}
	return nil
}

// createdByThisCall returns the resource that has this call's binding, or its token if the tags are written later.
func (c *createApply) createdByThisCall(found lookupResult, token Token) *live {
	for _, m := range found.owned {
		if c.Tagged() && markers.Observe(m.live.Tags, c.foldsCase()).Binding == c.marker.Binding ||
			m.interrupted && m.live.Token == token {
			return m.live
		}
	}
	return nil
}

// adoptExisting adopts the resource that made the create call fail, or reports why it cannot.
func (c *createApply) adoptExisting(ctx context.Context, found lookupResult, cause error) diag.Diagnostic {
	c.want.uniqueName = true
	d, problem := c.decideFound(ctx, found)
	switch {
	case problem != nil:
		return problem
	case d.adopt == nil:
		return callFailed(c.about, "creating", cause)
	}
	return c.adopt(ctx, d)
}

// recoverLostResponse looks for a resource with this call's binding after the response was lost. It never repeats the
// call: if nothing appears, the next apply finds the resource by its ownership tags, or finds that there is none.
func (c *createApply) recoverLostResponse(ctx context.Context, cause error) diag.Diagnostic {
	var made *live
	look := context.WithoutCancel(ctx) // an interrupt may be what lost the response
	err := c.walk.until(within(look, c.walk.pause(lostLimit)), func() (err error) {
		if made, err = c.readByTags(look); err == nil && made == nil {
			return errNotYet{"the new resource is not listed yet"}
		}
		return err
	})
	if err != nil {
		return responseLost(c.about, cause, err)
	}
	return c.finishCreate(ctx, made.Key)
}
