package engine

import (
	"cmp"
	"context"
	"errors"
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

// regionSuffix matches the region in an import ID, in any partition: vpc-1@eu-west-1, or vpc-1@eusc-de-east-1.
var regionSuffix = regexp.MustCompile(`@([a-z]{2,4}(?:-[a-z]+)+-\d+)$`)

// ImportState implements resource.ResourceWithImportState. An import ID is read as an address of this type if possible,
// and the prefix id= forces a key. tofu_binding stays null, so that the plan shows the adoption as an update.
func (r *managedResource) ImportState(ctx context.Context, req resource.ImportStateRequest, resp *resource.ImportStateResponse) {
	about := diagnostics.Subject{Type: r.fullName(), ID: req.ID}
	ctx = logContext(ctx, about)
	l, s, failure := r.locateImport(ctx, req, nil, about)
	if failure != nil {
		resp.Diagnostics.Append(failure.diagnostic)
		return
	}
	about.ID = r.idOf(l.Key)
	if _, d := r.guardParents(ctx, s, l.Key, about, "importing"); d != nil {
		resp.Diagnostics.Append(d)
		return
	}
	if id := bareImportID(req.ID); id != "" && id != about.ID {
		r.walk.shareNote(importNote+stateKey(r.Name(), about.ID), id)
	}
	resp.State.Raw = r.importedState(l, s).value(resp.State.Raw.Type())
	r.setIdentity(resp.Identity, s.Region, l.Key)
	resp.Diagnostics.Append(writePrivate(ctx, resp.Private, r.importedPrivate(l))...)
}

// importError is a failed import. ImportState reports its diagnostic, and Restore returns it as an error.
type importError struct {
	diagnostic diag.Diagnostic
	// reason is ErrNotFound, ErrAmbiguous, ErrListing, ErrOtherOwner, an error that wraps one, or nil for any other failure.
	reason error
}

// Error leaves out the further paragraphs of the detail, whose advice is for the user of a CLI.
func (e *importError) Error() string {
	detail, _, _ := strings.Cut(e.diagnostic.Detail(), "\n\n")
	return e.diagnostic.Summary() + ": " + detail
}

func (e *importError) Unwrap() error { return e.reason }

// locateImport finds the resource to import and checks that it may be imported. argument is RestoreRequest.Argument.
func (r *managedResource) locateImport(
	ctx context.Context, req resource.ImportStateRequest, argument func(string) string, about diagnostics.Subject,
) (*live, *awsclient.Session, *importError) {
	if d := r.needSession(about); d != nil {
		return nil, nil, &importError{diagnostic: d}
	}
	l, s, failure := r.findImport(ctx, req, argument, about)
	if failure != nil {
		return nil, nil, failure
	}
	about.ID = r.idOf(l.Key)
	if failure := r.checkImport(l, s, about); failure != nil {
		return nil, nil, failure
	}
	r.walk.indexOf(r.kind, s, l.Key).put(l)
	return l, s, nil
}

// importedState returns a state with only the key and the region. The refresh that follows reads the rest.
func (r *managedResource) importedState(l *live, s *awsclient.Session) attrMap {
	state := r.decodeAttributes(nil)
	for i, p := range r.Identity {
		state[p.Attr] = str(l.Key[i])
	}
	state[attrID] = str(r.idOf(l.Key))
	if !r.Global {
		state[attrRegion] = str(s.Region)
	}
	return state
}

// importedPrivate returns the private state of an import. A test runs the configuration's import blocks too, and would
// destroy their resources at its end, so it only borrows them.
func (r *managedResource) importedPrivate(l *live) ownership.NativeState {
	return ownership.NativeState{Account: r.account(), Lent: r.borrowedBinding(l)}
}

// findImport finds the resource to import by its identity, address or key.
func (r *managedResource) findImport(
	ctx context.Context, req resource.ImportStateRequest, argument func(string) string, about diagnostics.Subject,
) (*live, *awsclient.Session, *importError) {
	var parts []string
	var region string
	if req.ID == "" && req.Identity != nil {
		o := attrsOf(req.Identity.Raw)
		if account := text(o[attrAccountID]); account != "" && r.account() != "" && account != r.account() {
			return nil, nil, &importError{diagnostic: Report(diagnostics.WrongAccount(about, account, r.account()))}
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
		if a, ok := r.addressInImportID(id); ok && !forced {
			if !r.Tagged() {
				return nil, nil, &importError{diagnostic: Report(diagnostics.ImportUntaggableByAddress(about, r.importIDFormat()))}
			}
			return r.importAddress(ctx, a, r.session(region), argument, about)
		}
		parts = strings.SplitN(id, r.Separator, len(r.Identity))
		if r.ImportID != nil {
			parts = append(r.ImportID.FindStringSubmatch(id), "")[1:]
		}
	}
	key := make(Key, len(r.Identity))
	copy(key, parts)
	for i, p := range r.Identity {
		if key[i] == "" && (!p.Optional || r.idOf(key) == "") {
			return nil, nil, &importError{diagnostic: Report(diagnostics.IncompleteImportID(about, p.Attr, r.importIDFormat(), r.Tagged()))}
		}
	}
	s := r.session(region)
	l, err := r.readForImport(ctx, s, key)
	switch {
	case isNotFound(err):
		return nil, nil, &importError{Report(diagnostics.ImportNotFound(about, s.Region, r.importIDFormat())), ErrNotFound}
	case err != nil:
		return nil, nil, &importError{diagnostic: callFailed(about, "reading the resource to import", err)}
	}
	return l, s, nil
}

// addressInImportID reads an ID as an address of this type: as a configuration writes it, such as estate_eip.pool[0], or
// as the tag has it, such as estate_eip.pool:0.
func (r *managedResource) addressInImportID(id string) (markers.Address, bool) {
	a, err := markers.Parse(id)
	if err != nil {
		a, _ = markers.Decode(id) // zero if the ID is not a tag value either
	}
	return a, a.Type == r.fullName()
}

// readForImport reads a resource, unless a read-only walk has done so.
func (r *managedResource) readForImport(ctx context.Context, s *awsclient.Session, key Key) (*live, error) {
	if r.walk.ReadOnly {
		if l := r.walk.indexOf(r.kind, s, key).hit(key); l != nil && !l.Partial {
			return r.withKey(l, key), nil
		}
	}
	return r.get(ctx, s, key)
}

// importIDFormat describes the import ID for diagnostics.
func (r *managedResource) importIDFormat() string {
	var parts []string
	for _, p := range r.Identity {
		parts = append(parts, strings.ToUpper(p.Attr))
	}
	form := cmp.Or(r.IDFormat, strings.Join(parts, r.Separator))
	if !r.Global {
		form += "[@REGION]"
	}
	return form
}

// importAddress finds the only resource that is tagged with an address.
func (r *managedResource) importAddress(
	ctx context.Context, a markers.Address, s *awsclient.Session, argument func(string) string, about diagnostics.Subject,
) (*live, *awsclient.Session, *importError) {
	if l := r.byConfiguredName(ctx, a, s, argument); l != nil {
		return l, s, nil
	}
	lives, err := r.walk.index(r.kind, s).search(ctx, addressTerms(r.tagQuery(a))...)
	if err != nil {
		failure := &importError{diagnostic: callFailed(about, "looking for the resource to import", err)}
		if errors.As(err, &listingError{}) {
			failure.reason = ErrListing
		}
		return nil, nil, failure
	}
	found := slices.DeleteFunc(slices.Clone(lives), func(l *live) bool { return !r.hasAddress(l, a, s) })
	switch len(found) {
	case 0:
		return nil, nil, &importError{Report(diagnostics.ImportAddressNotFound(about, r.walk.Estate.ValueString(), s.Region)),
			r.whyAbsent(lives, a, s)}
	case 1:
		return found[0], s, nil
	}
	about.Address = a.String()
	return nil, nil, &importError{Report(diagnostics.Ambiguous(about, r.describe(s, found...), "")), ErrAmbiguous}
}

// whyAbsent returns ErrNotFound, or a MalformedError for the first resource that would stop a create at the address.
func (r *managedResource) whyAbsent(lives []*live, a markers.Address, s *awsclient.Session) error {
	for _, l := range lives {
		if class := markers.Classify(l.Tags, r.tagQuery(a)); class.Kind == markers.Malformed && l.State != Gone && !foreign(l, s) {
			return MalformedError{r.idOf(l.Key), class.Why}
		}
	}
	return ErrNotFound
}

// hasAddress reports whether a resource exists in this account and is tagged with the address.
func (r *managedResource) hasAddress(l *live, a markers.Address, s *awsclient.Session) bool {
	return l.State != Gone && !foreign(l, s) && markers.Classify(l.Tags, r.tagQuery(a)).Kind == markers.Ours
}

// checkImport rejects a resource that may not be imported.
func (r *managedResource) checkImport(l *live, s *awsclient.Session, about diagnostics.Subject) *importError {
	switch {
	case l.State == Gone:
		return &importError{diagnostic: Report(diagnostics.ImportBeingDeleted(about, reasonOf(l)))}
	case foreign(l, s):
		return &importError{Report(diagnostics.ForeignAccount(about, describeAccount(l.Owner), s.Account)), ErrOtherOwner}
	case !r.Tagged():
		return nil
	}
	check := r.verify(markers.Expectation{}, markers.Address{}, l.Tags)
	if check.OnImport() == markers.Fail {
		failure := &importError{Report(diagnostics.ImportRejected(about, check.Class)), ErrOtherOwner}
		if check.Class.Kind == markers.OtherEstate {
			failure.reason = OtherEstateError{check.Class.Observed.Estate}
		}
		return failure
	}
	if live := check.Class.Observed; !ownership.MayImport(r.walk.Location, live.Binding) {
		return &importError{diagnostic: Report(diagnostics.UnknownRun(about, r.walk.Estate.ValueString(), r.walk.Location))}
	}
	return nil
}

// objectTypes returns the attribute types of an object value.
func objectTypes(v tftypes.Value) map[string]tftypes.Type {
	o, _ := v.Type().(tftypes.Object)
	return o.AttributeTypes
}

// emptyBlock returns the value of a block that is not configured: an empty collection, or null.
func emptyBlock(t tftypes.Type) tftypes.Value {
	switch t.(type) {
	case tftypes.List, tftypes.Set:
		return tftypes.NewValue(t, []tftypes.Value{})
	}
	return tftypes.NewValue(t, nil)
}
