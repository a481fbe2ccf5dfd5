package setup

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
		return fmt.Errorf("the configuration sets the estate %s, not %s; omit -estate, or to rename the estate, edit the "+
			"provider block and list the old name in previous_estates", strings.Join(names, " and "), s.Estate)
	case len(names) == 1:
		s.Estate = names[0]
	case s.Undo:
		s.Estate = cmp.Or(s.Estate, os.Getenv(ownership.EstateVariable))
	}
	return nil
}

var errNoEstate = errors.New("-estate is required: choose a name that no other state uses, such as -estate platform-prod")

// estatesByResource returns the estate that each resource will have, if its provider block is known. It is "" for a
// block in a child module that sets none.
func (s *run) estatesByResource() map[string]string {
	out := map[string]string{}
	for _, i := range s.settings.Evaluation.List().Instances {
		name, inRoot := i.ProviderInstance()
		if i.Mode != addrs.Managed || strings.Contains(name, "[") {
			continue
		}
		resource := i.Address.Block().String()
		if inRoot {
			out[resource] = s.Estate
		}
		for _, b := range s.settings.Blocks { // parents come first
			own := inRoot && b.Module == "" && b.Name == name && b.Estate != ""
			enclosing := !inRoot && b.Module != "" && strings.HasPrefix(i.Address.String(), b.Module)
			if !b.Native && (own || enclosing) {
				out[resource] = b.Estate
			}
		}
	}
	for _, b := range s.settings.Blocks {
		if !b.Native && b.Module != "" && !b.SetsEstate && !s.Undo {
			s.UI.Warn("Provider block in a child module", fmt.Sprintf("%s has its own block for provider %s, so setup does not "+
				"tag its resources. Other configurations may share the module. Remove the block, or set its estate from a "+
				"variable, and run setup again.", strings.TrimSuffix(b.Module, "."), b.Name))
		}
	}
	return out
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
