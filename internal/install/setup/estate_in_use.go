package setup

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/mark"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/terragrunt"
)

// checkEstates stops at an estate whose resources are bound to another state location. It only warns if the estate is
// this state's already and nothing would be added to it, as in a new clone after the state was moved.
func (s *run) checkEstates(ctx context.Context, edits bool) error {
	if inventory.InOtherAccounts(s.session, s.state) { // where the name may well be in use for another deployment
		return nil
	}
	for _, name := range s.estateNames() {
		found, err := s.boundElsewhere(ctx, name)
		if err != nil {
			return err
		}
		if s.Anywhere {
			found = slices.DeleteFunc(found, func(e inventory.Elsewhere) bool { return !e.Collides })
		}
		if len(found) == 0 {
			continue
		}
		detail := s.describeEstateInUse(name, found)
		established := s.count(retag.Same) > 0 || slices.ContainsFunc(found, isInState)
		if edits || s.count(retag.Changed) > 0 || !established {
			return diagnostics.Error(mark.EstateInUseSummary, append(detail, "Nothing was changed. "+installOnlyHint+".")...)
		}
		s.UI.Warn(mark.EstateInUseSummary, strings.Join(detail, "\n\n"))
		s.collides = s.collides || slices.ContainsFunc(found, collides)
	}
	return nil
}

func isInState(e inventory.Elsewhere) bool { return e.InState }
func collides(e inventory.Elsewhere) bool  { return e.Collides }

// estateNames returns the estates that the configuration has after setup, including those of native provider blocks.
func (s *run) estateNames() []string {
	names := map[string]bool{s.Estate: true}
	for _, b := range s.settings.Blocks {
		names[b.Estate] = true
	}
	delete(names, "")
	return slices.Sorted(maps.Keys(names))
}

// boundElsewhere lists an estate in the accounts and regions of the state and the configuration.
func (s *run) boundElsewhere(ctx context.Context, name string) ([]inventory.Elsewhere, error) {
	search := mark.Search{Owner: s.owner(name), Areas: s.areas}
	if s.count(retag.Changed) > 0 {
		search.IfUnlisted = "Nothing was changed. Correct the cause, and run setup again."
	}
	return search.Run(ctx, s.UI)
}

// describeEstateInUse returns the paragraphs of the message. The tags cannot show whether the other location is another
// deployment or where this one used to be, so it has the steps for both.
func (s *run) describeEstateInUse(name string, found []inventory.Elsewhere) []string {
	out := append([]string{mark.DescribeElsewhere(s.owner(name), found)}, s.separateEstateAdvice(name, found)...)
	same := "If it is the same deployment, and its state was moved here or lost"
	if slices.ContainsFunc(found, collides) {
		same = "This state has other resources at the same addresses, so it was not simply moved here. If the other state no " +
			"longer exists, remove the tofu-estate tag from the resources above. Then run"
	}
	out = append(out, diagnostics.Advice(same, s.again("-anywhere")))
	if s.commands().OmitsVariables {
		out = append(out, "Add your -var options to these commands.")
	}
	return out
}

func (s *run) separateEstateAdvice(name string, found []inventory.Elsewhere) []string {
	const separate = "If this is a separate deployment, such as another environment or a copy, give it an estate of its own"
	other := name + "-2"
	var out []string
	switch workspace := diagnostics.OtherWorkspace(found[0].Location, s.here.ID); {
	case s.TagsOnly:
		out = []string{diagnostics.Advice(separate, s.command("-estate "+other+" -write"))}
	case terragrunt.Inspect(s.dir) == terragrunt.WorkingCopy:
		out = []string{
			diagnostics.Advice(separate+" in the provider block that this unit generates or contains", fmt.Sprintf("estate = %q", other)),
			diagnostics.Advice("Then run in the unit", s.command("-write")),
		}
	case workspace != "":
		selected := diagnostics.OtherWorkspace(s.here.ID, found[0].Location)
		other = name + "-" + selected
		out = []string{
			diagnostics.Advice(separate+" in the provider blocks", "estate = "+diagnostics.EstateByWorkspace(name, workspace, selected)),
			diagnostics.Advice("Then run", s.command("-write")),
		}
	case s.settings.ConfiguresWrapper():
		out = []string{
			diagnostics.Advice(separate+". Where deployments share the files, use a variable in the provider blocks",
				"estate = var.estate"),
			diagnostics.Advice("Then declare it", fmt.Sprintf(`variable "estate" { default = %q }`, name)),
			diagnostics.Advice("Then set it for this deployment, here and in each plan", s.command("-var estate="+other+" -write")),
		}
	default:
		out = []string{diagnostics.Advice(separate, s.command("-estate "+other+" -write"))}
	}
	switch {
	case slices.ContainsFunc(found, isInState):
		out = append(out, "A copy must not keep the original's state, so start it with an empty one. To divide the resources "+
			"between two states, follow "+diagnostics.TransferGuide+".")
	case s.count(retag.Same) > 0:
		out = append(out, fmt.Sprintf("Setup then says how to change the tags that this state has written for %q to %q.", name, other))
	}
	return out
}

// again returns the command line that repeats this setup with another option.
func (s *run) again(option string) string {
	if !s.settings.ConfiguresWrapper() && s.Estate != "" {
		option = "-estate " + s.Estate + " " + option
	}
	return s.command(option + " -write")
}

// command returns the command line of setup with options.
func (s *run) command(options string) string {
	if s.TagsOnly {
		options = "-tags-only " + options
	}
	return s.commands().Setup(options)
}
