package engine

import (
	"context"
	"regexp"
	"slices"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/resource"
	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// regionSuffix is the region of an import id: vpc-1@eu-west-1, or of another partition, vpc-1@eusc-de-east-1.
var regionSuffix = regexp.MustCompile(`@([a-z]{2,4}(?:-[a-z]+)+-\d+)$`)

// ImportState implements resource.ResourceWithImportState. An address of the block's own type is tried first; id=… forces
// the key. It leaves tofu_binding null, so that the plan shows the take-over as one update.
func (r *managed) ImportState(ctx context.Context, req resource.ImportStateRequest, resp *resource.ImportStateResponse) {
	about := diagnostics.Subject{Type: r.fullName(), ID: req.ID}
	if d := r.needSession(about); d != nil {
		resp.Diagnostics.Append(d)
		return
	}
	ctx = logContext(ctx, about)
	l, s, d := r.findImport(ctx, req, about)
	if d == nil {
		about.ID = r.idOf(l.Key)
		d = r.checkImport(l, s, about)
	}
	if d != nil {
		resp.Diagnostics.Append(d)
		return
	}
	r.walk.indexOf(r.kind, s, l.Key).put(l)
	state := r.decodeAttributes(nil)
	for i, p := range r.Identity {
		state[p.Attr] = str(l.Key[i])
	}
	state[attrID] = str(r.idOf(l.Key))
	if !r.Global {
		state[attrRegion] = str(s.Region)
	}
	private, err := r.importedPrivate(ctx, l, s, state)
	if err != nil {
		resp.Diagnostics.Append(callFailed(about, "reading its parent", err))
		return
	}
	resp.State.Raw = state.value(resp.State.Raw.Type())
	r.setIdentity(resp.Identity, s.Region, l.Key)
	resp.Diagnostics.Append(writeExpectation(ctx, resp.Private, private)...)
}

// findImport finds the object that an import names, by its identity, its address or its key.
func (r *managed) findImport(ctx context.Context, req resource.ImportStateRequest, about diagnostics.Subject) (*live, *awsclient.Session, diag.Diagnostic) {
	var parts []string
	var region string
	if req.ID == "" && req.Identity != nil {
		o := objectOf(req.Identity.Raw)
		if account := text(o[attrAccountID]); account != "" && r.account() != "" && account != r.account() {
			return nil, nil, Report(diagnostics.WrongAccount(about, account, r.account()))
		}
		for _, p := range r.Identity {
			parts = append(parts, text(o[p.Attr]))
		}
		about.ID, region = r.idOf(parts), r.regionIn(o)
	} else {
		id := req.ID
		if m := regionSuffix.FindStringSubmatchIndex(id); m != nil && !r.Global {
			region, id = id[m[2]:m[3]], id[:m[0]]
		}
		id, forced := strings.CutPrefix(id, "id=")
		if a, err := markers.Parse(id); err == nil && !forced && r.Tagged() && a.Type == r.fullName() {
			return r.importAddress(ctx, a, r.session(region), about)
		}
		parts = strings.SplitN(id, r.Separator, len(r.Identity))
		if r.ImportID != nil {
			parts = append(r.ImportID.FindStringSubmatch(id), "")[1:]
		}
	}
	key := make(Key, len(r.Identity))
	copy(key, parts)
	for i, p := range r.Identity {
		if key[i] == "" && !p.Optional {
			return nil, nil, Report(diagnostics.IncompleteImportID(about, p.Attr, r.keyForm()))
		}
	}
	s := r.session(region)
	l, err := r.get(ctx, s, key)
	switch {
	case isGone(err):
		return nil, nil, Report(diagnostics.ImportNotFound(about, s.Region, r.keyForm()))
	case err != nil:
		return nil, nil, callFailed(about, "reading the resource to import", err)
	}
	return l, s, nil
}

// keyForm is an import id as messages describe it.
func (r *managed) keyForm() string {
	var parts []string
	for _, p := range r.Identity {
		parts = append(parts, strings.ToUpper(p.Attr))
	}
	form := strings.Join(parts, r.Separator)
	if !r.Global {
		form += "[@REGION]"
	}
	return form
}

// importAddress finds the one live object that carries an address.
func (r *managed) importAddress(ctx context.Context, a markers.Address, s *awsclient.Session, about diagnostics.Subject) (*live, *awsclient.Session, diag.Diagnostic) {
	if l := r.byConfiguredName(ctx, a, s); l != nil {
		return l, s, nil
	}
	lives, err := r.walk.index(r.kind, s).search(ctx, addressTerms(r.question(a))...)
	if err != nil {
		return nil, nil, callFailed(about, "looking for the resource to import", err)
	}
	found := slices.DeleteFunc(lives, func(l *live) bool { return !r.hasAddress(l, a, s) })
	switch len(found) {
	case 0:
		return nil, nil, Report(diagnostics.ImportAddressNotFound(about, r.walk.Estate.ValueString(), s.Region))
	case 1:
		return found[0], s, nil
	}
	about.Address = a.String()
	return nil, nil, Report(diagnostics.Ambiguous(about, r.describe(s, found...), ""))
}

// hasAddress reports whether a resource is alive, in this account, and tagged with the address.
func (r *managed) hasAddress(l *live, a markers.Address, s *awsclient.Session) bool {
	return l.State != Gone && !foreign(l, s) && markers.Classify(l.Tags, r.question(a)).Kind == markers.Ours
}

// checkImport refuses what may not be taken into a state.
func (r *managed) checkImport(l *live, s *awsclient.Session, about diagnostics.Subject) diag.Diagnostic {
	switch {
	case l.State == Gone:
		return Report(diagnostics.ImportBeingDeleted(about, reasonOf(l)))
	case foreign(l, s):
		return Report(diagnostics.ForeignAccount(about, accountWords(l.Owner), s.Account))
	case !r.Tagged():
		return nil
	}
	check := r.verify(markers.Expectation{}, markers.Address{}, l.Tags)
	if check.OnImport() == markers.Fail {
		return Report(diagnostics.ImportRejected(about, check.Class))
	}
	if live := check.Class.Observed; !ownership.MayImport(r.walk.Place, live.Binding) {
		return Report(diagnostics.UnknownRun(about, r.walk.Estate.ValueString(), r.walk.Place))
	}
	return nil
}

// objectTypes returns the attribute types of an object value.
func objectTypes(v tftypes.Value) map[string]tftypes.Type {
	o, _ := v.Type().(tftypes.Object)
	return o.AttributeTypes
}

// emptyBlock is what a block that nobody wrote is: an empty collection, or null.
func emptyBlock(t tftypes.Type) tftypes.Value {
	switch t.(type) {
	case tftypes.List, tftypes.Set:
		return tftypes.NewValue(t, []tftypes.Value{})
	}
	return tftypes.NewValue(t, nil)
}
