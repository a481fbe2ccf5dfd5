package providerconfig

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// This file tells whether a command may have been given the variables of another deployment.

// EstateUsesVariables reports whether an estate is not a constant, so that other variables would give another deployment's.
func (p Settings) EstateUsesVariables() bool {
	return slices.ContainsFunc(p.Blocks, func(b Block) bool { return b.SetsEstate && !b.constant })
}

// AssumedVariables returns the variables that an estate depends on, and that neither an option nor the environment sets.
func (p Settings) AssumedVariables() []string {
	if !p.EstateUsesVariables() {
		return nil
	}
	return p.estateVariables(p.Evaluation.ImplicitVariables())
}

// estateVariables returns those of some variables that an estate depends on.
func (p Settings) estateVariables(candidates []string) []string {
	isKnownWithout := func(names ...string) bool {
		blocks, err := providerBlocks(p.Evaluation.WithUnknown(names...).Root())
		// An error concerns an exclusion, which hides what becomes of the estate.
		return err == nil && len(blocks) == len(p.Blocks) && !slices.ContainsFunc(blocks, func(b Block) bool { return b.EstateUnknown })
	}
	if isKnownWithout(candidates...) {
		return nil
	}
	return slices.DeleteFunc(candidates, func(name string) bool { return isKnownWithout(name) })
}

// MisfitSummary is the summary for variables that give the resources of a state other arguments than they have.
const MisfitSummary = "Variables do not match the state"

// CheckEstateVariables returns an error if most arguments that depend on the variables of the estate differ from the state.
// confirm is the command that names the estate.
func (p Settings) CheckEstateVariables(resources []inventory.StateResource, estate, confirm string) error {
	if !p.EstateUsesVariables() {
		return nil
	}
	names := p.estateVariables(p.Evaluation.Variables())
	differing, same := p.compare(resources, names)
	if len(differing) <= same {
		return nil
	}
	return diagnostics.Error(MisfitSummary,
		diagnostics.Listed(fmt.Sprintf("The estate %q depends on %s, and so do these arguments, which have other values in the state. "+
			"The variables may be another deployment's.", estate, "var."+strings.Join(names, " and var.")), diagnostics.Abridged(differing)),
		"No tags were changed. Give this command the -var and -var-file options of a plan of this state.",
		diagnostics.Advice("Only if you mean to change these arguments, confirm the name", confirm))
}

// Misfits returns the arguments that depend on variables, and have other values in the state.
func (p Settings) Misfits(resources []inventory.StateResource) []string {
	differing, _ := p.compare(resources, p.Evaluation.Variables())
	return differing
}

// compare compares the state with the arguments that depend on some variables. It has no values in its result, because they
// may be secret.
func (p Settings) compare(resources []inventory.StateResource, variables []string) (differing []string, same int) {
	if len(variables) == 0 {
		return nil, 0
	}
	stored := map[string]inventory.StateResource{}
	for _, r := range resources {
		if r.Attribute != nil {
			stored[r.Address.String()] = r
		}
	}
	independent := map[string]map[string]string{}
	for _, i := range p.Evaluation.WithUnknown(variables...).List().Instances {
		if _, ok := stored[i.String()]; ok {
			independent[i.String()] = plainArguments(i)
		}
	}
	for _, i := range p.Evaluation.List().Instances {
		r, ok := stored[i.String()]
		if !ok || i.Mode != addrs.Managed {
			continue
		}
		arguments := plainArguments(i)
		for _, name := range slices.Sorted(maps.Keys(arguments)) {
			switch _, isIndependent := independent[i.String()][name]; {
			case isIndependent, r.Attribute(name) == "":
			case strings.EqualFold(r.Attribute(name), arguments[name]):
				same++
			case isOtherForm(arguments[name], r.Attribute(name)): // it is evidence of neither the right variables nor wrong ones
			default:
				differing = append(differing, i.String()+": "+name)
			}
		}
	}
	return differing, same
}

// plainArguments returns the known strings and tags of an instance, named as for StateResource.Attribute. It leaves out
// documents, which providers normalize, and what ignore_changes covers.
func plainArguments(i configuration.ResourceInstance) map[string]string {
	out := map[string]string{}
	add := func(name string, v cty.Value) {
		if v.IsKnown() && !v.IsNull() && v.Type() == cty.String && !strings.ContainsAny(v.AsString(), "{\n") {
			out[name] = v.AsString()
		}
	}
	for name, argument := range i.Resource.Args {
		if slices.Contains(i.Resource.Ignored, name) || slices.Contains(i.Resource.Ignored, "all") {
			continue
		}
		v, _ := i.Module.Value(argument.Expr, i.Repetition)
		if v == cty.NilVal {
			continue
		}
		v, _ = v.UnmarkDeep()
		if t := v.Type(); name == "tags" && v.IsKnown() && !v.IsNull() && (t.IsMapType() || t.IsObjectType()) {
			for key, value := range v.AsValueMap() {
				add(inventory.TagAttribute+key, value)
			}
		}
		add(name, v)
	}
	return out
}
