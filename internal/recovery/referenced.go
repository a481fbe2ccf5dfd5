package recovery

import (
	"context"
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
)

// This file recovers a resource that has neither tags nor identifying arguments, such as a delegation set, from a tagged
// resource that was created with its ID. An argument that can change in place is no evidence: anyone may have pointed it
// at a resource of another owner since.

// findReferenced tries, once for each instance, the ID that its uses agree on.
func (r *run) findReferenced(ctx context.Context) error {
	ids, claimants := map[*instance]string{}, map[string]int{}
	for _, i := range r.planned {
		if i.kept || i.request == nil || i.problem == nil || i.problem.cause != NoIdentity || i.wasReferenced || i.Imported {
			continue
		}
		if id := r.referencedID(ctx, i); id != "" {
			ids[i], i.wasReferenced = id, true
			claimants[id]++
		}
	}
	maps.DeleteFunc(ids, func(_ *instance, id string) bool { return claimants[id] > 1 }) // references name blocks only
	return r.each(ctx, "Finding resources", slices.Collect(maps.Keys(ids)), func(ctx context.Context, i *instance) error {
		s, isAWS := i.request.session.(*awsSession)
		if !isAWS {
			return nil
		}
		unidentified, q := i.problem, s.query(ctx, i, i.trusted)
		live, err := s.ReadFirst(ctx, q, ids[i])
		if isFatal(err) {
			return err
		} else if live == nil || live.ID() != ids[i] || r.claimed[keyOf(q.Type, live.State)] {
			return nil
		}
		i.found = &found{Resource: live, method: ByReference}
		if err := s.checkParent(ctx, i, q, s.Describe(q.Type), i.found); err != nil {
			return err
		}
		if err := restoreEntry(ctx, i); err != nil {
			return err
		}
		if e := i.restored; e.failure != nil || len(e.changes)+len(e.replaces)+len(e.unknown) > 0 {
			return unidentified
		}
		i.restoredWith, i.evidence = i.inputs(), []upstream.Object{live.State}
		return nil
	})
}

// referencedID returns the live value of the arguments that wait for nothing but an instance's ID. It returns "" unless
// they agree, and one of them is fixed in a resource that the estate's tags identify.
func (r *run) referencedID(ctx context.Context, source *instance) string {
	var ids []string
	isFixed := false
	for _, u := range r.usesOf(source) {
		i, sources := u.instance, r.sourcesOf(u)
		if len(sources) != 1 || sources[0].Attribute != "id" || i.found == nil || !upstream.IsUnknown(i.request.config[u.argument]) {
			continue
		}
		ids = append(ids, i.found.State.GetString(u.argument))
		isFixed = isFixed || i.found.method == ByTag && !i.ignores(u.argument) && u.forcesReplacement(ctx)
	}
	if ids = slices.Compact(ids); len(ids) != 1 || !isFixed {
		return ""
	}
	return ids[0]
}

// forcesReplacement asks the provider whether another value of a string argument would replace the resource.
func (u use) forcesReplacement(ctx context.Context) bool {
	i := u.instance
	s, isAWS := i.request.session.(*awsSession)
	live := i.found.State.GetString(u.argument)
	if !isAWS || live == "" {
		return false
	}
	config := maps.Clone(i.trusted)
	config[u.argument] = upstream.EncodeString(live + "0")
	m, err := s.Compare(ctx, s.query(ctx, i, config), i.found.Resource)
	return err == nil && slices.Contains(m.Replaces, u.argument)
}

// rejectReferenced leaves out the instances whose ID, now that a plan has it, is not what every use has in AWS.
func (r *run) rejectReferenced() {
	for _, i := range r.planned {
		if i.found == nil || i.found.method != ByReference {
			continue
		}
		confirmed, contradicted, uses := false, false, r.usesOf(i)
		for _, u := range uses {
			if user := u.instance; user.found != nil && len(u.planned().containing(i.found.ID())) > 0 {
				same := len(u.live().containing(i.found.ID())) > 0 && !user.differsIn(u.argument)
				confirmed, contradicted = confirmed || same && user.found.method == ByTag, contradicted || !same
			}
		}
		if confirmed && !contradicted {
			continue
		}
		i.leaveOut(noIdentity(i, "Its type takes no tags, and the resources that refer to it do not agree on one ID."))
		for _, u := range uses {
			if user := u.instance; user.found != nil && user.found.method != ByTag { // the ID may have led to it
				user.forget()
			}
		}
	}
}
