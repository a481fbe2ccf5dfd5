package discovery

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
)

// This file checks that a read has returned the resource that was asked for. hashicorp/aws does not check that: if no database has
// the identifier, it returns the only database of the region, and it returns the account's alias whichever one is asked for.

// OtherResourceError means that a read has returned a resource which is not the one that was asked for, and which may be in the
// way of creating that one.
type OtherResourceError struct {
	Resource *Resource
	// Arguments are those in which the resource differs from the request. There are none if the resource has the name, and
	// belongs to another account.
	Arguments []string
	// account is that of the credentials.
	account string
}

func (e *OtherResourceError) Error() string {
	if e.InOtherAccount() {
		return "the resource with this name belongs to another account than " + e.account
	}
	var values []string
	for _, name := range e.Arguments {
		values = append(values, fmt.Sprintf("%s = %q", name, e.Resource.State.GetString(name)))
	}
	return "AWS has another resource in its place, with " + strings.Join(values, " and ")
}

// InOtherAccount reports whether the resource has the requested name, and belongs to another account.
func (e *OtherResourceError) InOtherAccount() bool { return len(e.Arguments) == 0 }

// verified runs a read by an ID, and returns its resource only if that is alive, has the names in the ID and belongs to this account.
//
// A taggable resource with another name has nothing to do with the request, so the requested one is absent. An untaggable one may
// be a setting that a create would overwrite, which is an OtherResourceError unless the state manages that setting.
func (r *Resolver) verified(ctx context.Context, q Query, id string, read func(context.Context) (*Resource, error)) (*Resource, error) {
	f, err := timed(ctx, q, read)
	if f == nil {
		return nil, err
	}
	if isDead, err := r.isDead(ctx, q, f); isDead || err != nil {
		return nil, err
	}
	switch others := r.otherNames(q.Type, id, f); {
	case len(others) == 0:
	case r.Provider.Schemas.Taggable(q.Type), q.manages(f):
		return nil, nil
	default:
		return nil, &OtherResourceError{Resource: f, Arguments: others}
	}
	if err := r.checkAccount(ctx, q, id, f); err != nil {
		return nil, err
	}
	return f, nil
}

// otherNames returns the arguments in which a resource differs from the names in an import ID or an encoded identity.
func (r *Resolver) otherNames(typeName, id string, f *Resource) (others []string) {
	if asked, isIdentity := parseIdentity(id); isIdentity {
		for _, name := range slices.Sorted(maps.Keys(asked)) {
			others = append(others, awstypes.OtherNames([]string{"{" + name + "}"}, asked[name], f.State.GetString)...)
		}
		return others
	}
	others = awstypes.OtherNames(r.Describe(typeName).NameFormats(), id, f.State.GetString)
	if len(others) > 0 && r.hasAssignedID(typeName, id, f) {
		return nil
	}
	return others
}

// hasAssignedID reports whether an ID is one that AWS has assigned to a resource, which some types accept in place of a name.
// The id attribute does not show that, because it may only repeat the request.
func (r *Resolver) hasAssignedID(typeName, id string, f *Resource) bool {
	for _, a := range r.Provider.Schemas.Block(typeName).GetAttributes() {
		isAssigned := !a.Required && !a.Optional && (a.Name == "arn" || strings.HasSuffix(a.Name, "_id"))
		if isAssigned && f.State.GetString(a.Name) == id {
			return true
		}
	}
	return false
}

// checkAccount returns an error if a taggable resource that was read by its name belongs to another account. An ID that has the
// other account, such as that of a shared catalog, asks for that account's resource.
func (r *Resolver) checkAccount(ctx context.Context, q Query, id string, f *Resource) (err error) {
	row := r.Describe(q.Type)
	home, _ := r.Source.Home(q.Region) // without an account there is nothing to compare with
	if home.AccountID == "" || row.TagUpdate == awstypes.Shared || !r.Provider.Schemas.Taggable(q.Type) || len(NamingArguments(q.Type)) == 0 {
		return nil
	}
	a, _ := arn.Parse(f.ARN) // a resource without an ARN shows no account
	isOurs := a.AccountID == "" || a.AccountID == home.AccountID || strings.Contains(id, a.AccountID)
	if row.Name == "aws_s3_bucket" { // its name is global, and its ARN has no account
		isOurs, err = r.Source.OwnsBucket(ctx, q.Region, f.ID())
	}
	if err != nil || isOurs {
		return err
	}
	return &OtherResourceError{Resource: f, account: home.AccountID}
}
