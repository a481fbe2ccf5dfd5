package diagnostics

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
)

// Conflict reports a create that fails because of existing resources. It returns nil for nil.
func Conflict(about Subject, c *ownership.Conflict) *Diagnostic {
	if c == nil {
		return nil
	}
	first := c.Candidates[0]
	existing := Subject{Type: about.Type, Address: about.Address, ID: first.ID}
	estate := cmp.Or(first.Class.Observed.Estate, "NAME") // an untaggable resource has none
	switch c.Reason {
	case ownership.AlreadyExists:
		return alreadyExists(about, c.Candidates, c.Create.FixedName)
	case ownership.NameTaken:
		return nameTaken(about, c.Candidates)
	case ownership.Ambiguous:
		var tainted string
		for _, candidate := range c.Candidates {
			if candidate.InState {
				tainted = cmp.Or(tainted, candidate.ID)
			}
		}
		return Ambiguous(about, descriptions(c.Candidates), tainted)
	case ownership.NeedsReplacement:
		return NeedsReplacement(about, c.Candidates...)
	case ownership.OtherProvider:
		return otherProvider(existing, first.Class.Observed.Address)
	case ownership.PredatesTest:
		return predatesTest(existing, estate)
	case ownership.UnknownRun:
		return UnknownRun(existing, estate, c.Create.Location)
	default:
		return otherState(existing, first, c.Create)
	}
}

func alreadyExists(about Subject, found []ownership.Candidate, fixedName bool) *Diagnostic {
	var second string
	if !fixedName {
		second = Advice("To create another beside it, set in its block", onExistingCreate)
	}
	return Error("Resource already exists",
		fmt.Sprintf(`%s: on_existing is "error", and a resource with this address exists.`, about),
		Bullets(descriptions(found)), Advice("To adopt it, run", applyAdopting), second)
}

func nameTaken(about Subject, found []ownership.Candidate) *Diagnostic {
	return Error("Name in use",
		fmt.Sprintf(`%s: on_existing is "create" (in the resource, the provider block or TOFU_ON_EXISTING), but its name `+
			"is fixed and in use.", about),
		Bullets(descriptions(found)), "Remove that setting to adopt the resource, or use another name or a name prefix.")
}

// Ambiguous reports several resources with one address. tainted is the ID of the one in the state, or "".
func Ambiguous(about Subject, found []string, tainted string) *Diagnostic {
	next := Advice("Choose the right one, and remove the tofu-estate tag from the others", untag("ARN"))
	if tainted != "" {
		next = fmt.Sprintf("The state contains %s, which is tainted. ", tainted) +
			Advice("If it is the right one, remove the tofu-estate tag from the others and keep it",
				untag("ARN_OF_THE_OTHERS"), advice.CLI+" untaint "+about.Target(), apply) + "\n\n" +
			Advice("Otherwise untag it and remove it from the state, so that an apply adopts the other",
				untag("ARN_OF_"+tainted), about.stateRm(), apply)
	}
	return Error("Multiple resources with one address",
		fmt.Sprintf("%s: more than one resource is tagged with this estate and address. Nothing was changed. "+
			"CloudTrail shows who created or tagged each.", about),
		Bullets(found), next)
}

// NeedsReplacement reports a resource that has the configured name and cannot be updated to match the configuration.
func NeedsReplacement(about Subject, found ...ownership.Candidate) *Diagnostic {
	return Error("Existing resource differs",
		fmt.Sprintf("%s: a resource with this name exists, and differs in attributes that cannot be updated in place. "+
			"It was not modified.", about),
		differences(found...), "Change the configuration to match the resource, or use another name or a name prefix.")
}

func otherProvider(about Subject, tagged markers.Address) *Diagnostic {
	succeed := Advice("If this block succeeds that one, add", movedBlock(tagged.Block().String(), about.block())...)
	if strings.HasPrefix(tagged.Type, "estate_") { // hashicorp/aws accepts no move from another provider
		succeed = Advice("If this block succeeds that one, import the resource. If a state still has that one, first replace it "+
			"with a removed block that sets destroy = false, or the next apply destroys the resource", about.importAs(about.ID))
	}
	return Error("Resource managed as "+tagged.Type,
		fmt.Sprintf("%s is tagged with the address %s. Nothing was adopted or created.", about, tagged),
		succeed,
		"To have both resources, rename this block.",
		Advice("If no state manages the resource, adopt it by setting in this block", onExistingAdopt))
}

const otherStateSummary = "Resource managed by another state"

func predatesTest(about Subject, estate string) *Diagnostic {
	return Error(otherStateSummary,
		fmt.Sprintf("%s existed before this test. A test destroys its resources when it ends, so it can plan this one "+
			"but not adopt it.", about),
		Advice("Copy your provider block into the test file, and give the test an estate of its own",
			fmt.Sprintf("provider %q {", about.provider()), fmt.Sprintf("  estate = %q", estate+"-test"), "}"),
	).in(GroupOtherState)
}

func otherState(about Subject, found ownership.Candidate, create ownership.Create) *Diagnostic {
	estate, owner, current := cmp.Or(found.Class.Observed.Estate, create.Estate), markers.BindingLocation(found.Binding), create.Location.ID
	separate := strconv.Quote(estate + "-copy")
	if name := OtherWorkspace(owner, current); name != "" {
		separate = EstateByWorkspace(estate, name, OtherWorkspace(current, owner))
	}
	separate = Advice("If this is a separate deployment, such as a workspace, a Terragrunt unit, a copy or a preview, give it "+
		"an estate of its own", "estate = "+separate)
	if estate != create.Estate {
		separate = fmt.Sprintf("It is tagged with the previous estate %q. If a separate deployment still uses that name, remove it "+
			"from previous_estates, once the tags of this state's resources have the current one.", estate)
	}
	return Error(otherStateSummary,
		fmt.Sprintf("%s belongs to %s; this run uses %s. No resource of that state was adopted or created again.",
			about, Location(owner), Location(current)),
		separate,
		Advice("If it is the same deployment, and its state was lost or moved, adopt its resources once", applyAdopting),
		"To move only some resources from that state to this one, follow "+TransferGuide+".",
	).in(GroupOtherState)
}

// OtherWorkspace returns the workspace of the owner's location, or "" if the current location has the same one.
func OtherWorkspace(owner, current string) string {
	if name := workspace(owner); name != workspace(current) {
		return name
	}
	return ""
}

// EstateByWorkspace returns an expression that keeps the estate for one workspace, and gives each other one its own.
// others are the known names of those.
func EstateByWorkspace(estate, keeper string, others ...string) string {
	suffix := "terraform.workspace"
	if slices.ContainsFunc(others, func(name string) bool { return markers.CheckEstate("a-"+name) != nil }) {
		suffix = `lower(replace(terraform.workspace, "/[^A-Za-z0-9]/", "-"))`
	}
	return fmt.Sprintf(`terraform.workspace == %q ? %q : "%s-${%s}"`, keeper, estate, estate, suffix)
}
