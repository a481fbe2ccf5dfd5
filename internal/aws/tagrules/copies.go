package tagrules

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// inheritors are kinds of resource, by ARN, that usually get their tags from another resource.
var inheritors = []string{
	"backup:recovery-point", "ec2:image", "ec2:snapshot", "ecs:task", "elasticache:snapshot", "fsx:backup",
	"rds:auto-backup", "rds:cluster-snapshot", "rds:snapshot", "redshift:snapshot",
}

// members match the ARNs of the nodes that AWS adds to a cluster, which get its tags. The values are the clusters' kinds.
var members = map[*regexp.Regexp]string{
	regexp.MustCompile(`:elasticache:.*:cluster:`):            "elasticache:replicationgroup",
	regexp.MustCompile(`:rds:.*:db:application-autoscaling-`): "rds:cluster",
	regexp.MustCompile(`:cloudhsm:.*:hsm/`):                   "cloudhsm:cluster",
}

// isMember reports whether an ARN is that of a node, given the kinds of resource that have its binding.
func isMember(name string, kinds []string) bool {
	for pattern, cluster := range members {
		if slices.Contains(kinds, cluster) && pattern.MatchString(name) {
			return true
		}
	}
	return false
}

// Copies takes tags by ARN, and returns the ARNs whose ownership tags were copied from another resource.
func Copies(listing map[string]map[string]string) map[string]bool {
	out, stacks := map[string]bool{}, map[string][]string{}
	unaddressed := map[string][]string{} // the kinds of resource, by binding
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
		if Unaddressed(tags) && !slices.Contains(unaddressed[m.Binding], kind) {
			unaddressed[m.Binding] = append(unaddressed[m.Binding], kind)
		}
		if kind == "cloudformation:stack" && m.Binding != "" {
			stacks[m.Binding] = append(stacks[m.Binding], name)
		}
	}
	for name, tags := range listing {
		if kinds := unaddressed[tags[markers.BindingKey]]; len(kinds) > 1 && Unaddressed(tags) && isMember(name, kinds) {
			out[name] = true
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
