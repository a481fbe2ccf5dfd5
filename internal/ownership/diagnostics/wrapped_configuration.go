package diagnostics

import (
	"fmt"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
)

// InvalidWrappedAddress reports a tofu_address or tofu_key that gives no address of the block's type.
func InvalidWrappedAddress(typeName string, err error) *Diagnostic {
	return Error("Invalid tofu_address", fmt.Sprintf("%s: %s.", typeName, err),
		Advice("Set the block's own address", fmt.Sprintf(`tofu_address = "%s.NAME"`, typeName)))
}

// InvalidChoice reports an argument whose value is not among the valid ones, of which the first is the default.
func InvalidChoice(about Subject, argument, value string, valid []string) *Diagnostic {
	return Error("Invalid "+argument, fmt.Sprintf("%s: %s is %q, and must be one of %q.", about, argument, value, valid),
		Advice("Remove the argument, or set a valid value", fmt.Sprintf("%s = %q", argument, valid[0]))).At(argument)
}

// OwnershipTagsIgnored reports a key or prefix in ignore_tags that covers ownership tags.
func OwnershipTagsIgnored(ignored string) *Diagnostic {
	return Error("Ownership tags ignored",
		fmt.Sprintf("ignore_tags or a TF_AWS_IGNORE_TAGS variable contains %q, so ownership cannot be verified.", ignored),
		fmt.Sprintf("Remove %q from it. The provider already hides ownership tags from plans.", ignored))
}

// AddressesNotInferred warns that the wrapper cannot load the configuration.
func AddressesNotInferred(err error) *Diagnostic {
	return Warning("Configuration not loaded",
		fmt.Sprintf("The provider could not load the configuration: %s.", strings.TrimSuffix(err.Error(), ".")),
		"Existing resources stay protected. New resources get no address tag unless they set tofu_address, and "+
			"a plan may not find them after a lost state.",
		Advice("To see the cause, run", "terraform-provider-estate addresses"))
}

// EstateUnknownInPlan warns that a plan cannot look for resources because the estate is unknown.
func EstateUnknownInPlan() *Diagnostic {
	return Warning("Estate not known yet",
		"The estate is known only after apply, so this plan cannot look for existing resources.",
		"Set it from a variable or a literal:\n  estate = \"networking-${terraform.workspace}\"")
}

// LimitedChecks warns that the wrapper cannot read the state, or cannot pass its plan to the apply.
func LimitedChecks(err error) *Diagnostic {
	return Warning("Recovery checks are limited",
		fmt.Sprintf("The provider could not read all that it needs to recognize a lost state: %s.", err),
		"If the state is intact, go on. If it was lost, a resource without an address tag may be created again, "+
			"so check first that these work:\n  "+advice.CLI+" state pull\n  terraform-provider-estate addresses")
}

// ExclusiveAttachment warns of a resource type that removes the attachments of others.
func ExclusiveAttachment(typeName string) *Diagnostic {
	return Warning("Exclusive attachment",
		typeName+" removes attachments that it does not list, including those that other estates manage. "+
			"Ownership tags cannot prevent that.",
		"If others attach to the same resource, use a type that manages one attachment, such as "+
			"aws_iam_role_policy_attachment.")
}
