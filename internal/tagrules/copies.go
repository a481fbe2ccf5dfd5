package tagrules

import (
	"path"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/imports"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// inheritors are kinds of resource, by ARN, that usually get their tags from another resource.
var inheritors = []string{
	"backup:recovery-point", "ec2:image", "ec2:snapshot", "ecs:task", "elasticache:snapshot", "fsx:backup",
	"rds:auto-backup", "rds:cluster-snapshot", "rds:snapshot", "redshift:snapshot",
}

// Copies takes tags by ARN, and returns the ARNs whose ownership tags were copied from another resource.
func Copies(listing map[string]map[string]string) map[string]bool {
	out, stacks := map[string]bool{}, map[string][]string{}
	for name, tags := range listing {
		m := markers.Observe(tags, false)
		a, err := arn.Parse(name)
		if m.Estate == "" || err != nil {
			continue
		}
		kind, stack := a.Service+":"+imports.Kind(a.Resource), tags["aws:cloudformation:stack-id"]
		member := stack != "" && stack != name
		if m.Decoded && (!Fits(m.Address.Type, name) || member && Of(m.Address.Type).CreateOnly) ||
			Unaddressed(tags) && (member || slices.Contains(inheritors, kind)) {
			out[name] = true
		}
		if kind == "cloudformation:stack" && m.Binding != "" {
			stacks[m.Binding] = append(stacks[m.Binding], name)
		}
	}
	// A nested stack has its parent's tags, and a name that extends its parent's.
	for _, same := range stacks {
		for _, name := range same {
			if slices.ContainsFunc(same, func(parent string) bool { return strings.HasPrefix(name, path.Dir(parent)+"-") }) {
				out[name] = true
			}
		}
	}
	return out
}

// Fits reports whether a listed resource can be of a type. For EC2 the id counts too, because DescribeTags returns no
// ARNs, and one that is built from its response may spell the kind differently.
func Fits(typeName, name string) bool {
	a, _ := arn.Parse(name)
	return imports.CanBe(typeName, name) || a.Service == "ec2" && imports.CanBe(typeName, path.Base(name))
}

// Unaddressed reports whether tags have an estate and a binding but no address, as the wrapper writes them for
// instances with identical arguments.
func Unaddressed(tags map[string]string) bool {
	return tags[markers.EstateKey] != "" && tags[markers.BindingKey] != "" &&
		!slices.ContainsFunc(markers.AddressKeys[:], func(key string) bool { return tags[key] != "" })
}
