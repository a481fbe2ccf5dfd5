package discovery

import (
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// RegionOf returns a resource's own region argument, and "" if it is in the provider's region.
func (r *Resolver) RegionOf(o tfvalue.Object) string {
	region := tfvalue.AsString(o["region"])
	if region == "" || r.Provider == nil {
		return region
	}
	if r.isVersion5() { // before version 6 the name means other things
		return ""
	}
	if home, err := r.Source.Home(""); err == nil && home.Region == region {
		return ""
	}
	return region
}

// isVersion5 reports whether hashicorp/aws is older than version 6, which added the region argument.
func (r *Resolver) isVersion5() bool { return r.Provider.Schemas.Attribute("aws_vpc", "region") == nil }

// RegionalID returns the import ID of a resource in a region.
func (r *Resolver) RegionalID(typeName, id, region string) string {
	if region == "" || r.Provider != nil && r.Provider.Schemas.Attribute(typeName, "region") == nil {
		return id
	}
	return id + "@" + region
}

// NamedID returns the import ID that the configuration determines, or "" if AWS assigns a part of it. known is false if
// it needs an argument that is not known yet.
func (r *Resolver) NamedID(q Query) (id string, known bool) {
	home, err := r.Source.Home(q.Region)
	if err != nil {
		return "", true // the listing fails too, and reports why
	}
	known = true
	id = imports.Named(q.Type, home, func(name string) string {
		if tfvalue.IsUnknown(q.Config[name]) {
			known = false
			return "unknown"
		}
		return tfvalue.AsString(q.Config[name])
	})
	if id != "" && !known {
		return "", false
	}
	return id, true
}

// NamingArguments returns the arguments that together identify a resource of a type; none if AWS assigns its ID.
func NamingArguments(typeName string) (names []string) {
	id := imports.Named(typeName, arn.ARN{Partition: "aws", Region: "-", AccountID: "-"}, func(name string) string {
		names = append(names, name)
		return "-"
	})
	if id == "" {
		return nil
	}
	return names
}

// importIDs returns the import IDs to try for a listed resource, the most likely first. If the ARN is ambiguous, as
// about the leading slash of a parameter's name, the configured name precedes guesses: some types also accept an ARN,
// and then keep it as their id.
func importIDs(typeName, name string, config tfvalue.Object) []string {
	parts := strings.SplitN(name, ":", 6)
	if len(parts) < 6 {
		return []string{name} // EC2's own id
	}
	var out []string
	known, err := imports.Of(typeName, name)
	if err == nil {
		out = append(out, known)
	}
	rest := parts[5]
	for _, id := range ChosenNames(typeName, config) {
		if id != "" && strings.HasSuffix(rest, strings.TrimPrefix(id, "/")) {
			out = append(out, id)
		}
	}
	if known != "" {
		return out
	}
	_, behind, _ := strings.Cut(rest, "/")
	return append(out, name, rest[strings.LastIndexAny(rest, "/:")+1:], rest, behind)
}

// fillID fills an ID format with a resource's values. It returns "" if one is unknown or missing.
func fillID(format string, o tfvalue.Object) string { return awstypes.Fill(format, o.IDPart) }

// KeyOf returns what distinguishes an untaggable resource from others of its type.
func KeyOf(row awstypes.Type, o tfvalue.Object) string {
	if row.Key == "" {
		return tfvalue.AsString(o["id"])
	}
	return fillID(row.Key, o)
}

// ParentID returns the import ID of a resource's parent. That of a rule on the default event bus omits the bus.
func ParentID(row awstypes.Type, child tfvalue.Object) string {
	return strings.TrimPrefix(fillID(row.ParentID, child), "default/")
}

// Identifiers returns the values that each identify a resource within its type and region.
func Identifiers(typeName string, o tfvalue.Object) []string {
	out := []string{o.ID(), tfvalue.AsString(o["arn"])}
	if row := awstypes.Of(typeName); row.Untaggable() && (o["id"] != nil || KeyOf(row, o) != "") {
		out = []string{tfvalue.AsString(o["id"]), KeyOf(row, o)} // its arn may be another resource's
	}
	return tfvalue.Distinct(out)
}

// NamesOf returns the values by which other resources may refer to a resource.
func NamesOf(typeName string, o tfvalue.Object) []string {
	return tfvalue.Distinct(append(Identifiers(typeName, o), ChosenNames(typeName, o)...))
}

// ChosenNames returns the values of the arguments with which users usually name a resource.
func ChosenNames(typeName string, config tfvalue.Object) []string {
	last := typeName[strings.LastIndex(typeName, "_")+1:]
	return []string{
		tfvalue.AsString(config["name"]), tfvalue.AsString(config[last]), tfvalue.AsString(config[last+"_name"]),
	}
}

// ImportID returns the import ID of a listed resource without reading it. config may be nil.
func ImportID(typeName, arnOrEC2ID, account string, config tfvalue.Object) (string, error) {
	id, err := imports.Of(typeName, arnOrEC2ID)
	row := awstypes.Of(typeName)
	if err == nil || row.NoImport {
		return id, err
	}
	a, _ := arn.Parse(arnOrEC2ID) // zero for an EC2 ID
	home := arn.ARN{Partition: a.Partition, Region: a.Region, AccountID: account}
	if id = imports.Named(typeName, home, config.GetString); id != "" {
		return id, nil
	}
	importedByName := row.TagID != "" && len(NamingArguments(typeName)) > 0
	if (a.Service == "ec2" || a.Service == "" && imports.OfEC2(typeName)) && !importedByName {
		return lastPart(arnOrEC2ID), nil
	}
	if c := imports.Listed(typeName, arnOrEC2ID, config.IDPart); c.Evident {
		return c.ID, nil
	}
	return "", err
}
