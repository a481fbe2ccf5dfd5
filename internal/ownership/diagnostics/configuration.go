package diagnostics

import (
	"cmp"
	"fmt"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
)

// InvalidSetting reports an error of ownership.ReadSettings.
func InvalidSetting(err *ownership.SettingError) *Diagnostic {
	argument := func(summary, example string) *Diagnostic {
		return Error(summary, err.Error()+".", Advice("Set a valid value, for example", err.Name+" = "+example)).At(err.Name)
	}
	variable := func(example string) *Diagnostic {
		return Error("Invalid environment variable", err.Error()+". Nothing was changed.",
			Advice("Unset it, or set a valid value, for example", "export "+err.Name+"="+example))
	}
	switch err.Name {
	case ownership.EstateArgument:
		return argument("Invalid estate name", `"networking-prod"`)
	case ownership.PreviousEstatesArgument:
		return argument("Invalid estate name", `["networking-old"]`)
	case ownership.OnExistingArgument:
		return argument("Invalid on_existing", `"error"`)
	case ownership.ExcludeTypesArgument:
		return argument("Invalid exclusion", `["aws_s3_object"]`)
	case ownership.ExcludeAddressesArgument:
		return argument("Invalid exclusion", `["module.legacy", "aws_instance.web"]`)
	case ownership.EstateVariable:
		return variable("networking-prod")
	case ownership.OnExistingVariable:
		return variable("error")
	case ownership.FindAddressesVariable:
		return variable("true")
	case ownership.AllowCreateVariable:
		return variable("aws_iam_access_key.ci")
	}
	return Error("Invalid provider configuration", err.Error()+".")
}

// UnreadableDataDirectory reports that the backend or workspace of this run is not known.
func UnreadableDataDirectory(err error) *Diagnostic {
	return Error("Unreadable data directory",
		fmt.Sprintf("The provider needs the backend and workspace of this run to verify ownership: %s.", err),
		Advice("Initialize the directory again", advice.CLI+" init -reconfigure"))
}

// UnreadableState reports private state that is damaged, or that a newer provider wrote.
func UnreadableState(about Subject, err error) *Diagnostic {
	return Error("Unreadable state", fmt.Sprintf("%s: %s.", about, err),
		Advice("Get the build that wrote the state, or a newer one. For hashicorp/aws with the wrapper, run that build's",
			advice.Program+" setup -install-only -write"),
		Advice("For the native provider, run that build's", advice.Program+" install"),
		Advice("If the provider comes from a registry or mirror, run", advice.CLI+" init -upgrade"),
		Advice("If the state is damaged and has no backup, import the resource again", about.stateRm(), about.importAs(cmp.Or(about.ID, "ID"))))
}

// DuplicateAddress reports an address that two instances declare.
func DuplicateAddress(about Subject) *Diagnostic {
	return Error("Duplicate address",
		fmt.Sprintf("Two resource instances declare the address %s. Each needs its own.", about.Address),
		Advice("If the block was copied, set its own address", fmt.Sprintf(`tofu_address = "%s.NAME"`, about.Type)),
		Advice("With for_each or count, add the instance key", "tofu_key = each.key    # or count.index"),
		stampAdvice("In a module, the address starts with the module's path. To pass that path and correct all addresses")).At("tofu_address")
}

// AddressMismatch warns of a block whose tofu_address is not its actual address, as after a rename. afterMoves is
// where the existing moved blocks lead from that address.
func AddressMismatch(about Subject, actual, afterMoves markers.Address) *Diagnostic {
	var renamed string
	if from, to := afterMoves.Block().String(), actual.Block().String(); from != to {
		renamed = Advice("If the block was renamed, add a move from its address in the state first, or the next apply replaces the resource",
			movedBlock(from, to)...)
	}
	return Warning("Address of another block",
		fmt.Sprintf("%s declares the address %s, and is tagged with it. If the state is lost, the resource cannot be "+
			"found by its actual address.", actual, about.Address),
		renamed, stampAdvice("To update the addresses of all blocks")).At("tofu_address")
}

// ReservedTag reports an ownership tag in the tags argument.
func ReservedTag(about Subject, key string) *Diagnostic {
	return Error("Reserved key in tags",
		fmt.Sprintf("%s: %q is an ownership tag, which the provider writes itself.", about, key),
		fmt.Sprintf("Remove %q from tags, along with any call to marker_tags.", key)).At("tags")
}

// TerragruntUnit is the error of a command that cannot work in a unit's own directory.
func TerragruntUnit(paragraphs ...string) *Diagnostic {
	return Error("Directory is a Terragrunt unit", paragraphs...)
}
