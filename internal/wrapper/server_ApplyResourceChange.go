package wrapper

import (
	"cmp"
	"context"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// applyRequest is one ApplyResourceChange.
type applyRequest struct {
	*wrapper
	in *tfplugin5.ApplyResourceChange_Request
	// config, prior and planned are in the upstream schema, without ownership tags. like has the tags as the CLI
	// expects them.
	like, config, prior, planned tfvalue.Object
	// priorAdded and added are the added attributes in the prior state and in the new one; nil for an untaggable type.
	priorAdded, added tfvalue.Object
	private           ownership.WrappedState
	// priorState is the CLI's own, for a failure that changes nothing.
	priorState *tfplugin5.DynamicValue
	address    markers.Address
	about      diagnostics.Subject
}

// ApplyResourceChange applies a planned change. An update or a destroy first verifies the live ownership tags.
func (w *wrapper) ApplyResourceChange(
	ctx context.Context, in *tfplugin5.ApplyResourceChange_Request,
) (*tfplugin5.ApplyResourceChange_Response, error) {
	taggable := w.upstream.Schemas.Taggable(in.TypeName)
	w.applying.Store(true)
	if w.Estate != "" {
		w.syncFacts()
		w.state() // before this apply changes it
	}
	a := &applyRequest{
		wrapper: w, in: in, priorState: in.PriorState,
		like: upstream.ObjectOf(in.PlannedState), config: upstream.ObjectOf(in.Config),
		prior: upstream.ObjectOf(in.PriorState), planned: upstream.ObjectOf(in.PlannedState),
	}
	var invalid []*tfplugin5.Diagnostic
	if a.private, invalid = takePrivate(in.TypeName, &in.PlannedPrivate); invalid != nil {
		return &tfplugin5.ApplyResourceChange_Response{
			NewState: in.PriorState, Private: in.PlannedPrivate, Diagnostics: invalid,
		}, nil
	}
	var arguments tfvalue.Object
	if taggable {
		a.priorAdded, a.added, arguments = extractAdded(a.prior), extractAdded(a.planned), extractAdded(a.config)
		if a.planned == nil {
			a.added, a.like = a.priorAdded, a.prior
		}
		var err error
		if a.address, err = parseAddress(in.TypeName, a.added); err != nil {
			return a.fail(diagnostics.InvalidWrappedAddress(in.TypeName, err)), nil
		}
		if a.private.Target != "" {
			a.address, _ = markers.Parse(a.private.Target) // the plan wrote it
		}
	}
	a.about = diagnostics.Subject{Type: in.TypeName, Address: a.address.String(), ID: a.prior.ID()}
	if row := awstypes.Of(in.TypeName); row.Create != "" && !taggable {
		// A block that was renamed without a moved block destroys and creates one resource at the same time.
		defer w.lock(in.TypeName, cmp.Or(discovery.KeyOf(row, a.prior),
			discovery.KeyOf(row, a.planned.WithoutComputed(a.config))))()
	}
	switch {
	case a.prior == nil && w.Estate == "":
		return a.applyUpstream(ctx, nil)
	case a.prior == nil:
		c := w.newCreateRequest(in.TypeName, a.config, arguments, in.ProviderMeta)
		c.address, c.planned, c.plan, c.allowed = a.address, a.planned,
			&tfplugin5.PlanResourceChange_Response{PlannedPrivate: in.PlannedPrivate}, a.private.Allowed
		out, err := a.create(ctx, c)
		if upstream.ObjectOf(out.GetNewState()) != nil {
			a.report(&out.Diagnostics, a.warnOfMissingAddress(c))
		}
		return out, err
	}
	stored := discovery.Resource{State: a.prior.PlusTags(a.private.Seen), Private: in.PlannedPrivate, Identity: in.PlannedIdentity}
	if problem := w.checkAccount(ctx, in.TypeName, &a.private, stored); problem != nil {
		return a.fail(problem), nil
	}
	live, stopped := a.guard(ctx)
	switch {
	case stopped != nil:
		return stopped, nil
	case !taggable:
		return a.applyUpstream(ctx, nil)
	case a.planned == nil:
		return a.destroy(ctx, live)
	}
	return a.update(ctx, live)
}

// fail reports an error and leaves the state as it was.
func (a *applyRequest) fail(d *diagnostics.Diagnostic) *tfplugin5.ApplyResourceChange_Response {
	a.logDecision("Rejected change", a.about, "summary", d.Summary)
	a.private.Intent = ownership.Intent{}
	out := &tfplugin5.ApplyResourceChange_Response{
		NewState: a.priorState, Private: a.private.Join(a.in.PlannedPrivate), Diagnostics: toProto(d),
	}
	if a.prior != nil {
		out.NewIdentity = a.in.PlannedIdentity
	}
	return out
}

// forget removes the instance from the state without destroying its resource.
func (a *applyRequest) forget(diags ...*diagnostics.Diagnostic) *tfplugin5.ApplyResourceChange_Response {
	a.logDecision("Removed resource from the state without destroying it", a.about)
	return &tfplugin5.ApplyResourceChange_Response{
		NewState: upstream.DynamicValue(tfvalue.Object(nil)), Diagnostics: toProto(diags...),
	}
}

func (a *applyRequest) binding() string {
	return cmp.Or(a.private.Binding, a.priorAdded.GetString(ownership.BindingAttribute))
}

// bind records the ownership tags that were written. An empty binding records that there are none.
func (a *applyRequest) bind(binding string) {
	a.private.Estate, a.private.Address, a.private.Binding, a.private.Unwritten = "", "", binding, false
	if binding != "" {
		a.private.Estate, a.private.Address, a.private.Refused = a.Estate, a.address.String(), ""
	}
}

// applyUpstream has the upstream provider apply the planned change, with the given ownership tags before and after it.
func (a *applyRequest) applyUpstream(
	ctx context.Context, tags map[string]string,
) (*tfplugin5.ApplyResourceChange_Response, error) {
	if a.added != nil {
		a.in.PriorState = upstream.DynamicValue(a.prior.PlusTags(tags))
		a.in.Config = upstream.DynamicValue(a.config.PlusTags(tags))
		a.in.PlannedState = upstream.DynamicValue(a.planned.PlusTags(tags))
	}
	out := &tfplugin5.ApplyResourceChange_Response{}
	if err := a.upstream.Call(ctx, "ApplyResourceChange", a.in, out); err != nil {
		return nil, err
	}
	if a.prior == nil && len(tags) > 0 && upstream.ObjectOf(out.NewState) != nil && !upstream.HasErrors(out.Diagnostics) {
		out.NewState = upstream.DynamicValue(a.retagOverwritten(ctx, out, tags))
	}
	return a.respond(out), nil
}

// respond converts the upstream result for the CLI, and records it for the resources that depend on it.
func (a *applyRequest) respond(out *tfplugin5.ApplyResourceChange_Response) *tfplugin5.ApplyResourceChange_Response {
	typeName, value, n := a.in.TypeName, upstream.ObjectOf(out.NewState), a.private
	if value == nil {
		return out
	}
	if a.added == nil {
		if a.planned != nil {
			a.recordWritten(typeName, value)
		}
		if p, recorded := a.recordedParentOf(typeName, value); recorded && p.ours {
			n.Under = p.binding
		}
	} else {
		if a.prior != nil {
			value, _ = a.corrected(typeName, value)
		}
		n.Seen = value.StripTags(a.like)
		if planned := a.like["tags_all"]; planned != nil && tfvalue.IsNull(planned) &&
			len(tfvalue.AsObject(value["tags_all"])) == 0 {
			value["tags_all"] = planned
		}
		if a.prior == nil {
			n.Unwritten, n.Reported = n.Binding != "" && len(n.Seen) == 0, n.Binding == "" && a.Estate != ""
		}
		a.locator.Record(addrs.Managed, typeName, a.address.String(), value)
		a.recordParent(typeName, value, n.Seen,
			parent{ours: true, fresh: a.prior == nil && n.Adopt == "", adopted: n.Adopt != ""})
		value.Merge(a.added)
		for name, known := range map[string]string{
			ownership.AddressAttribute: n.Address, ownership.BindingAttribute: n.Binding,
		} {
			if tfvalue.IsUnknown(value[name]) {
				value[name] = tfvalue.EncodeString(known)
			}
		}
		out.NewState = upstream.DynamicValue(value)
	}
	if a.planned != nil {
		a.recordAccount(&n, value)
	}
	n.Intent = ownership.Intent{}
	out.Private = n.Join(out.Private)
	return out
}
