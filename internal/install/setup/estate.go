package setup

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// chooseEstate determines the estate of provider blocks that set none. It stays "" if the others name several.
func (s *run) chooseEstate() error {
	var names []string
	for _, b := range s.settings.Blocks {
		switch {
		case b.Native || !b.SetsEstate || slices.Contains(names, b.Estate):
		case b.EstateUnknown:
			return fmt.Errorf("the estate of provider %s%s is not known; set its variables with -var or -var-file", b.Module, b.Name)
		case b.Estate != "" && !s.Undo && markers.CheckEstate(b.Estate) != nil:
			return fmt.Errorf("provider %s%s: %w", b.Module, b.Name, markers.CheckEstate(b.Estate))
		case b.Estate != "":
			names = append(names, b.Estate)
		case !s.Undo:
			return fmt.Errorf("the estate of provider %s%s is empty or invalid; correct or remove the argument", b.Module, b.Name)
		}
	}
	s.severalEstates = len(names) > 1
	switch {
	case s.Estate != "" && len(names) > 0 && !slices.Contains(names, s.Estate):
		fix := "omit -estate"
		if s.settings.EstateUsesVariables() {
			fix = "give the -var and -var-file options of a plan"
		}
		return fmt.Errorf("the configuration sets the estate %s, not %s; %s, or to rename the estate, edit the "+
			"provider block and list the old name in previous_estates", strings.Join(names, " and "), s.Estate, fix)
	case len(names) == 1:
		s.Estate = names[0]
	case s.Undo:
		s.Estate = cmp.Or(s.Estate, os.Getenv(ownership.EstateVariable))
	}
	return nil
}

// checkVariables stops before the estate of another deployment's variables is written.
func (s *run) checkVariables() error {
	if s.estateGiven || slices.ContainsFunc(s.result.Resources, func(r retag.Result) bool { return r.InEstate }) {
		return nil
	}
	estate := s.Estate
	if names, _ := s.settings.Estates(); estate == "" && len(names) > 0 { // any of several confirms them
		estate = names[len(names)-1]
	}
	return s.settings.CheckEstateVariables(s.state, estate, s.command("-estate "+estate+" -write"))
}

var errNoEstate = errors.New("-estate is required: choose a name that no other state uses, such as -estate platform-prod")

// usesRootBlock reports whether the provider block of a resource is known to be in the root module, where setup sets estate.
func usesRootBlock(r inventory.StateResource) bool {
	return r.Provider.Block != "" && !strings.HasPrefix(r.Provider.Block, "module.")
}

// warnAboutChildBlocks names the provider blocks that setup does not edit, because other configurations may share their modules.
func (s *run) warnAboutChildBlocks() {
	if s.Undo || os.Getenv(ownership.EstateVariable) != "" && !s.TagsOnly {
		return
	}
	effect, line := "Their new resources get no ownership tags, and the wrapper protects none of theirs. To change that, add this "+
		"line to each block, with a variable for the name if the module is shared", fmt.Sprintf("estate = %q", cmp.Or(s.Estate, "NAME"))
	if s.TagsOnly {
		effect, line = "Their resources are not tagged, because an apply would remove the tags. Add this to each block, and run "+
			"setup again", ignoreTags
	}
	var names []string
	managing := s.settings.ManagedRegions()
	for _, b := range s.settings.Blocks {
		if !b.Native && b.Module != "" && !b.SetsEstate && (!s.TagsOnly || !b.IgnoresOwnership) && managing[b.Address()] != nil {
			names = append(names, b.Address())
		}
	}
	if len(names) > 0 {
		s.UI.Warn("Provider block in a child module", diagnostics.Listed("Setup does not edit these provider blocks, because other "+
			"configurations may share their modules:", diagnostics.Abridged(names))+"\n\n"+
			diagnostics.Advice(effect, line))
	}
}

func (s *run) warnWithoutEstate() {
	tree, _ := s.loadTree() // errors are for the plan to report
	if tree.Root == nil || os.Getenv(ownership.EstateVariable) != "" {
		return
	}
	for name, block := range tree.Root.Configurations {
		if isAWSProvider(tree.Root, name) && block.Args[ownership.EstateArgument] != nil {
			return
		}
	}
	s.UI.Warn("No estate configured", "No aws provider block of the root module sets estate, so the wrapper neither tags nor "+
		"protects resources. Run:\n  "+s.command("-estate NAME -write"))
}

// isAWSProvider reports whether a provider configuration, such as "aws.eu", is one of hashicorp/aws.
func isAWSProvider(m *configuration.Module, name string) bool {
	name, _, _ = strings.Cut(name, ".")
	return strings.HasSuffix(strings.ToLower("/"+cmp.Or(m.Providers[name], "hashicorp/"+name)), "/hashicorp/aws")
}
