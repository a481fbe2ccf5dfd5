package discovery

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/bounded"
)

// identity has the attributes of a resource identity, which version 6 of hashicorp/aws accepts instead of an import
// ID. Its encoded form stands in for that ID, so that a plan can pass either to its apply.
type identity map[string]string

const identityPrefix = "identity="

func (i identity) encode() string {
	text, _ := json.Marshal(i) // a map of strings can always be encoded
	return identityPrefix + string(text)
}

// IdentityID returns the form of an identity that the methods of a Resolver accept as an import ID.
func IdentityID(attributes map[string]string) string { return identity(attributes).encode() }

func parseIdentity(id string) (i identity, ok bool) {
	text, ok := strings.CutPrefix(id, identityPrefix)
	if !ok || json.Unmarshal([]byte(text), &i) != nil {
		return nil, false
	}
	return i, i != nil
}

// DisplayID returns Resource.ImportID as messages show it.
func DisplayID(id string) string {
	i, ok := parseIdentity(id)
	if !ok {
		return id
	}
	var parts []string
	for _, name := range slices.Sorted(maps.Keys(i)) {
		parts = append(parts, name+"="+i[name])
	}
	return strings.Join(parts, ", ")
}

// CommandID returns the ID to give to the CLI's import command, or "" if that is not known.
func (f *Resource) CommandID() string {
	i, isIdentity := parseIdentity(f.ImportID)
	switch {
	case f.Seeded, isIdentity && len(i) != 1:
		return ""
	case isIdentity:
		return slices.Collect(maps.Values(i))[0]
	}
	return f.ImportID
}

// ImportIdentity returns the identity that the resource was read by, or nil if that was an ID.
func (f *Resource) ImportIdentity() map[string]string {
	i, _ := parseIdentity(f.ImportID)
	return i
}

// HasIdentityOf reports whether f has the attributes of the identity that other was read by.
func (f *Resource) HasIdentityOf(other *Resource) bool {
	for name := range other.ImportIdentity() {
		if !slices.Equal(f.State[name], other.State[name]) {
			return false
		}
	}
	return f.State.ID() == other.State.ID()
}

// Schema returns what the provider declares about a type.
func (r *Resolver) Schema(ctx context.Context, typeName string) (awstypes.Schema, error) {
	schemas := r.Provider.Schemas
	s := awstypes.Schema{Arguments: argumentsOf(schemas.Block(typeName)), Taggable: schemas.Taggable}
	all, err := schemas.Load()
	if err != nil {
		return s, err
	}
	if list := all.ListResourceSchemas[typeName]; list != nil {
		s.List = argumentsOf(list.Block)
	}
	declared, err := r.Provider.IdentitySchema(ctx, typeName)
	if declared != nil {
		s.Identity = map[string]bool{}
		for _, a := range declared.IdentityAttributes {
			s.Identity[a.Name] = a.RequiredForImport
		}
	}
	return s, err
}

func argumentsOf(b *tfplugin5.Schema_Block) map[string]bool {
	out := map[string]bool{}
	for _, a := range b.GetAttributes() {
		if a.Required || a.Optional {
			out[a.Name] = a.Required
		}
	}
	return out
}

// Derive returns a type's row, completed from the provider's schemas.
func (r *Resolver) Derive(ctx context.Context, typeName string) (awstypes.Type, error) {
	if row := awstypes.Of(typeName); row.Create != "" {
		return row, nil
	}
	s, err := r.Schema(ctx, typeName)
	return awstypes.Derive(typeName, s), err
}

// importRequest returns the request for an import ID or an encoded identity.
func (r *Resolver) importRequest(
	ctx context.Context, typeName, id, region string,
) (*tfplugin5.ImportResourceState_Request, error) {
	i, ok := parseIdentity(id)
	if !ok {
		return &tfplugin5.ImportResourceState_Request{TypeName: typeName, Id: r.RegionalID(typeName, id, region)}, nil
	}
	schema, err := r.Provider.IdentitySchema(ctx, typeName)
	if err != nil {
		return nil, err
	}
	if region != "" {
		i["region"] = region
	}
	encoded, err := upstream.EncodeIdentity(schema, i)
	return &tfplugin5.ImportResourceState_Request{TypeName: typeName, Identity: encoded}, err
}

// identityFrom returns the encoded identity that values give.
func identityFrom(s awstypes.Schema, values awstypes.Values) (string, error) {
	i := identity{}
	for _, name := range slices.Sorted(maps.Keys(s.Identity)) {
		switch value, _ := values(name); {
		case awstypes.IsScope(name, s.Identity[name]):
		case value != "":
			i[name] = value
		case s.Identity[name]:
			return "", fmt.Errorf("%w: its identity needs %s", ErrNoIdentity, name)
		}
	}
	return i.encode(), nil
}

// derivedIDs returns the encoded identity that the arguments give or, for a type that is found by its list resource,
// those of all candidates.
func (r *Resolver) derivedIDs(ctx context.Context, q Query, row awstypes.Type) ([]string, error) {
	s, err := r.Schema(ctx, q.Type)
	if err != nil {
		return nil, err
	}
	if row.ByIdentity {
		id, err := identityFrom(s, r.values(row, q.Region, q.Arguments()))
		return []string{id}, err
	}
	listed, err := r.listIdentities(ctx, q, row)
	ids := make([]string, len(listed))
	for i := 0; i < len(listed) && err == nil; i++ {
		ids[i], err = identityFrom(s, listed[i].IDPart)
	}
	return ids, err
}

func (r *Resolver) listIdentities(ctx context.Context, q Query, row awstypes.Type) ([]tfvalue.Object, error) {
	all, err := r.Provider.Schemas.Load()
	if err != nil {
		return nil, err
	}
	config := encodeBlock(q.Region, all.ListResourceSchemas[q.Type].GetBlock(), nil)
	for _, name := range row.Selectors {
		config[name] = q.Arguments()[name]
	}
	return r.askListResource(ctx, row, config)
}

// askListResource returns the identities that a type's list resource finds.
func (r *Resolver) askListResource(ctx context.Context, row awstypes.Type, config tfvalue.Object) ([]tfvalue.Object, error) {
	limit := bounded.Limit{Count: 10000, Unit: "resources", Time: 5 * time.Minute}
	identities, err := bounded.Run(ctx, row.Name, limit, func(ctx context.Context) ([]tfvalue.Object, error) {
		return r.Provider.ListIdentities(ctx, row.Name, config)
	})
	if err != nil {
		return nil, fmt.Errorf("listing %s: %w", row.Name, err)
	}
	return identities, nil
}

// identityID returns the import ID that a taggable type's identity schema implies for a listed resource, or "".
// An identity of one attribute is also the import ID, and is either the ARN or its end.
func identityID(s awstypes.Schema, listed string, config tfvalue.Object) string {
	names := slices.DeleteFunc(slices.Collect(maps.Keys(s.Identity)), func(name string) bool {
		return awstypes.IsScope(name, s.Identity[name])
	})
	if len(names) != 1 {
		return ""
	}
	if strings.HasSuffix("_"+names[0], "_arn") {
		return listed
	}
	if name := config.GetString(names[0]); name != "" && strings.HasSuffix(listed, "/"+name) {
		return name // it may contain slashes
	}
	return listed[strings.LastIndexAny(listed, "/:")+1:]
}
