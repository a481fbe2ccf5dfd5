package wrapper

import (
	"cmp"
	"strconv"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// planUpdate completes the upstream plan of an update, a replacement or no change.
func (p *planRequest) planUpdate(
	out *tfplugin5.PlanResourceChange_Response,
) (*tfplugin5.PlanResourceChange_Response, error) {
	typeName, prior, planned := p.in.TypeName, upstream.ObjectOf(p.in.PriorState), upstream.ObjectOf(out.PlannedState)
	unchanged, err := p.upstream.Schemas.Equal(typeName, prior, planned)
	if err != nil {
		return nil, err
	}
	replaces := false
	if unchanged {
		planned = p.prior
	} else {
		before, after, err := p.upstream.Schemas.DecodePair(typeName, prior, planned)
		if err != nil {
			return nil, err
		}
		if replaces = len(upstream.ReplacingAttributes(out.RequiresReplace, before, after)) > 0; len(p.private.Seen) > 0 {
			planned.StripTags(p.config)
		}
	}
	configured := !tfvalue.IsNull(p.added[ownership.AddressAttribute])
	if p.added[ownership.BindingAttribute] = p.priorAdded[ownership.BindingAttribute]; !configured {
		p.added[ownership.AddressAttribute] = p.priorAdded[ownership.AddressAttribute]
	}
	updates := !unchanged || !p.priorAdded.Identical(p.added)
	if updates && (p.EstateUnknown || p.Estate != "" && tfvalue.IsUnknown(p.config["tags"])) {
		p.planUnknownOwnership()
	}
	if !p.protected(typeName, p.binding()) || p.EstateUnknown {
		return p.respond(out, planned), nil
	}
	address := p.currentAddress()
	check := p.verify(p.private, p.priorAdded, markers.Query{Address: firstAddress(p.written, address), Type: typeName})
	about := p.subject()
	about.Address = cmp.Or(address.String(), about.Address)
	switch {
	case check.Verdict == markers.OfOtherEstate && p.binding() == "":
		p.report(&out.Diagnostics, diagnostics.ImportOfOtherEstate(about, check.Class.Observed.Estate, p.Estate))
	case replaces:
		p.report(&out.Diagnostics, p.checkReplacement(about, check)...)
		p.report(&out.Diagnostics, p.warnIfMoved(about, p.binding(), diagnostics.DestroysFromElsewhere)...)
	case check.Verdict == markers.OfOtherEstate, check.OnUpdate() == markers.Reject && !unchanged:
		p.report(&out.Diagnostics, diagnostics.UpdateRejected(about, check))
	case check.OnUpdate() != markers.Reject:
		p.report(&out.Diagnostics, p.planTags(about, address, planned, updates)...)
	}
	p.locator.Record(addrs.Managed, typeName, address.String(), planned)
	return p.respond(out, planned), nil
}

// planUnknownOwnership leaves our computed attributes to the apply.
func (p *planRequest) planUnknownOwnership() {
	if p.added[ownership.BindingAttribute] = tfvalue.Unknown; p.written.IsZero() {
		p.added[ownership.AddressAttribute] = tfvalue.Unknown
	}
}

// checkReplacement returns what prevents a replacement.
func (p *planRequest) checkReplacement(about diagnostics.Subject, check ownership.Check) []*diagnostics.Diagnostic {
	isNamed := func() bool {
		id, _ := p.resolver.NamedID(p.newCreateRequest(p.in.TypeName, p.config, p.added, nil).query())
		return id != ""
	}
	switch mode := p.priorAdded.GetString(ownership.OnDestroyAttribute); {
	case check.OnDelete() == markers.Reject, check.Verdict == markers.Rebound:
		return []*diagnostics.Diagnostic{diagnostics.DeleteRejected(about, check)}
	case mode == ownership.DestroyRefuse:
		return []*diagnostics.Diagnostic{diagnostics.DestroyRefused(about)}
	case mode == ownership.DestroyKeep, mode == ownership.DestroyRelease && isNamed():
		return []*diagnostics.Diagnostic{
			diagnostics.ReplacesKept(about, ownership.OnDestroyAttribute, strconv.Quote(mode),
				strconv.Quote(ownership.DestroyDelete)),
		}
	}
	return nil
}
