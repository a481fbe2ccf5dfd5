package awstypes

import (
	"maps"
	"slices"
	"strings"
)

// Schema is what the installed provider declares about a type.
type Schema struct {
	// Arguments, Identity and List have the configurable attributes of the resource, the attributes of its identity and
	// the arguments of its list resource. A value tells whether the attribute is required. Identity and List are nil if
	// the type has none, as in version 5.
	Arguments, Identity, List map[string]bool
	// Taggable reports whether the provider has a taggable type of that name.
	Taggable func(typeName string) bool
}

// HasLookup reports whether there is a way to find a resource of an untaggable type.
func (t Type) HasLookup() bool {
	return t.ImportID != "" || t.StateID != "" || t.DataSource != nil || t.Search != "" || t.ByIdentity || t.ByList
}

// Untaggable reports whether the row is that of an untaggable type. Only a schema tells this for a type without a row.
func (t Type) Untaggable() bool {
	return t.Create != "" || t.Key != "" || t.Unrecoverable != "" || t.HasLookup() && t.ARNs == nil && t.SameARNAs == ""
}

// LookupArguments returns the arguments that a lookup uses, apart from those of a search.
func (t Type) LookupArguments() []string {
	formats := []string{t.ImportID, t.StateID, t.Key}
	if t.DataSource != nil {
		formats = append(formats, t.DataSource.Arguments)
	}
	return append(Placeholders(formats...), t.Selectors...)
}

// ArgumentsInListedID returns the arguments that ListedID consists of, or nil if it also needs a part of the ARN.
func (t Type) ArgumentsInListedID() (arguments []string) {
	for _, name := range Placeholders(t.ListedID) {
		if name == "id" || name == "arn" {
			return nil
		} else if name != "account" {
			arguments = append(arguments, name)
		}
	}
	return arguments
}

// IsSetting reports whether a parent, or else the account or region, has only one resource of the type. AWS may return
// such a resource although nobody has created it.
func (t Type) IsSetting() bool {
	scope := append(Placeholders(t.ParentID), "account", "region")
	own := func(name string) bool { return !slices.Contains(scope, name) && t.Defaults[name] != "{account}" }
	return (t.ImportID != "" || t.StateID != "" || t.ByIdentity) && !slices.ContainsFunc(t.LookupArguments(), own)
}

// Derive returns a type's row, completed with the lookup and the parent that its schemas imply. A row that describes
// the create is complete: it also applies outside a recovery, where nothing derived may.
func Derive(typeName string, s Schema) Type {
	t := Of(typeName)
	if s.Taggable(typeName) || t.Create != "" || t.Unrecoverable != "" {
		return t
	}
	if !t.HasLookup() && s.Identity != nil {
		if t.Selectors, t.ByIdentity = s.argumentsFor(s.Identity); !t.ByIdentity && s.List != nil && t.ListResource != "" {
			t.Selectors, t.ByList = s.argumentsFor(s.List)
		}
	}
	if t.Parent == "" && !strings.HasSuffix(t.Name, "_accepter") { // what it accepts belongs to another account
		t.Parent, t.ParentID = s.parent(t)
	}
	return t
}

// IsScope reports whether an attribute of an identity or list resource only overrides the provider's account or region.
func IsScope(name string, required bool) bool {
	return !required && (name == "account_id" || name == "region")
}

// argumentsFor returns the attributes that are arguments of the resource too. ok is false if a required one is not.
func (s Schema) argumentsFor(attributes map[string]bool) (names []string, ok bool) {
	for _, name := range slices.Sorted(maps.Keys(attributes)) {
		_, isArgument := s.Arguments[name]
		switch required := attributes[name]; {
		case IsScope(name, required):
		case isArgument && name != "id": // the plugin SDK declares every id as optional
			names = append(names, name)
		case required:
			return nil, false
		}
	}
	return names, true
}

// parent returns the taggable type that an identifying argument is named after, within the type's own service:
// user_pool_id of aws_cognito_user_group gives aws_cognito_user_pool. The type with the longest shared prefix wins.
func (s Schema) parent(t Type) (typeName, id string) {
	for prefix := range prefixes(t.Name) {
		for _, argument := range t.LookupArguments() {
			noun := argument
			for _, suffix := range []string{"_id", "_identifier", "_name", "_arn"} {
				noun = strings.TrimSuffix(noun, suffix)
			}
			candidate := prefix
			if !strings.HasSuffix(prefix, "_"+noun) {
				candidate += "_" + noun
			}
			if prefix != "aws" && s.Arguments[argument] && s.Taggable(candidate) {
				return Name(candidate), "{" + argument + "}"
			}
		}
	}
	return "", ""
}
