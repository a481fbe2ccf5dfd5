package command

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// chooseEstate determines the estate of provider blocks that set none. It stays "" if the others name several.
func (s *setupRun) chooseEstate() error {
	var names []string
	for _, b := range s.settings.blocks {
		switch {
		case b.native || !b.setsEstate || slices.Contains(names, b.Estate):
		case b.EstateUnknown:
			return fmt.Errorf("the estate of provider %s%s is not known; set its variables with -var or -var-file", b.module, b.name)
		case b.Estate != "" && !s.undo && markers.CheckEstate(b.Estate) != nil:
			return fmt.Errorf("provider %s%s: %w", b.module, b.name, markers.CheckEstate(b.Estate))
		case b.Estate != "":
			names = append(names, b.Estate)
		case !s.undo:
			return fmt.Errorf("the estate of provider %s%s is empty or invalid; correct or remove the argument", b.module, b.name)
		}
	}
	s.severalEstates = len(names) > 1
	switch {
	case s.estate != "" && len(names) > 0 && !slices.Contains(names, s.estate):
		return fmt.Errorf("the configuration sets the estate %s, not %s; omit -estate, or to rename the estate, edit the "+
			"provider block and list the old name in previous_estates", strings.Join(names, " and "), s.estate)
	case len(names) == 1:
		s.estate = names[0]
	case s.undo:
		s.estate = cmp.Or(s.estate, os.Getenv(ownership.EstateVariable))
	}
	return nil
}

var errNoEstate = errors.New("-estate is required: choose a name that no other state uses, such as -estate platform-prod")

// estatesByResource returns the estate that each resource will have, if its provider block is known. It is "" for a
// block in a child module that sets none.
func (s *setupRun) estatesByResource() map[string]string {
	out := map[string]string{}
	for _, i := range s.settings.evaluation.List().Instances {
		name, inRoot := i.ProviderInstance()
		if i.Mode != addrs.Managed || strings.Contains(name, "[") {
			continue
		}
		resource := i.Address.Block().String()
		if inRoot {
			out[resource] = s.estate
		}
		for _, b := range s.settings.blocks { // parents come first
			own := inRoot && b.module == "" && b.name == name && b.Estate != ""
			enclosing := !inRoot && b.module != "" && strings.HasPrefix(i.Address.String(), b.module)
			if !b.native && (own || enclosing) {
				out[resource] = b.Estate
			}
		}
	}
	for _, b := range s.settings.blocks {
		if !b.native && b.module != "" && !b.setsEstate && !s.undo {
			s.in.warn("Provider block in a child module", fmt.Sprintf("%s has its own block for provider %s, so setup does not "+
				"tag its resources. Other configurations may share the module. Remove the block, or set its estate from a "+
				"variable, and run setup again.", strings.TrimSuffix(b.module, "."), b.name))
		}
	}
	return out
}

func (s *setupRun) warnWithoutEstate() {
	tree, _ := s.loadTree(s.in.dir) // errors are for the plan to report
	if tree.Root == nil || os.Getenv(ownership.EstateVariable) != "" {
		return
	}
	for name, block := range tree.Root.Configurations {
		if isAWSProvider(tree.Root, name) && block.Args[ownership.EstateArgument] != nil {
			return
		}
	}
	s.in.warn("No estate configured", "No aws provider block of the root module sets estate, so the wrapper neither tags nor "+
		"protects resources. Run:\n  "+s.command("-estate NAME -write"))
}

// isAWSProvider reports whether a provider configuration, such as "aws.eu", is one of hashicorp/aws.
func isAWSProvider(m *configuration.Module, name string) bool {
	name, _, _ = strings.Cut(name, ".")
	return strings.HasSuffix(strings.ToLower("/"+cmp.Or(m.Providers[name], "hashicorp/"+name)), "/hashicorp/aws")
}
