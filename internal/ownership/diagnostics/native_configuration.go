package diagnostics

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
)

// MissingEstate reports a native provider block without an estate.
func MissingEstate() *Diagnostic {
	return Error("Missing estate",
		"The provider needs an estate name, and neither the argument estate nor TOFU_ESTATE is set. There is no default, "+
			"because two configurations would then own the same resources.",
		Advice("Set it in the provider block, for example", `estate = "networking-${terraform.workspace}"`),
		Advice("Or set it for this shell", "export TOFU_ESTATE=networking-prod")).At("estate")
}

// ReservedDefaultTag reports an ownership tag in source, which is default_tags or an environment variable.
func ReservedDefaultTag(source, key string) *Diagnostic {
	next := Advice("Remove the key. To name the estate, set", `estate = "networking-prod"`)
	if source != "default_tags" {
		next = Advice("Run without the variable", "env -u "+source+" "+plan)
	}
	return Error("Reserved key in default_tags",
		fmt.Sprintf("%s sets %q, an ownership tag that the provider writes itself.", source, key), next).At("default_tags")
}

// ReservedIgnoredTag reports a key or prefix in ignore_tags that matches an ownership tag.
func ReservedIgnoredTag(ignored, key string) *Diagnostic {
	return Error("Reserved key in ignore_tags",
		fmt.Sprintf("ignore_tags or its environment variables contain %q. That matches %q, an ownership tag, which "+
			"cannot be ignored.", ignored, key),
		Advice("Narrow it to the keys of other tools, for example", `key_prefixes = ["kubernetes.io/"]`)).At("ignore_tags")
}

// AccountCheckOff warns about skip_requesting_account_id.
func AccountCheckOff() *Diagnostic {
	return Warning("Account check off",
		"With skip_requesting_account_id the provider does not know its account, and cannot detect that a resource in "+
			"the state is in another one.",
		Advice("To enable the check, set", "skip_requesting_account_id = false")).At("skip_requesting_account_id")
}

// ConfigurationNotRead warns that the native provider could not load the configuration files.
func ConfigurationNotRead(err error) *Diagnostic {
	return Warning("Configuration not loaded",
		fmt.Sprintf("The provider could not load the configuration: %s.", strings.TrimRight(err.Error(), ".\n")),
		"In this run a new resource needs tofu_address, and an adoption does not honor ignore_changes. The plan does not detect an outdated tofu_address, an "+
			"address used under two provider aliases, or a name conflict under create_before_destroy.",
		Advice("Review any planned adoption. To see the error in full, run", "terraform-provider-estate check"))
}

func applyDependencies() string {
	return Advice("To avoid this, first apply the resources that the value depends on", advice.CLI+" apply -target=ADDRESS")
}

// ProviderArguments names unknown provider arguments in a sentence.
func ProviderArguments(unknown []string) string {
	return "the provider's " + cmp.Or(strings.Join(unknown, ", "), "configuration")
}

// ProviderNotKnownYet warns that a provider block has unknown arguments.
func ProviderNotKnownYet(unknown []string) *Diagnostic {
	return Warning("Provider configuration not known yet",
		fmt.Sprintf("Known only after apply: %s. Existing resources cannot be checked in this plan: a create may turn "+
			"out to be an adoption, and drift is not detected.", strings.Join(unknown, ", ")), applyDependencies())
}

// ProviderUnknown reports an operation that needs AWS while the provider block has unknown arguments.
func ProviderUnknown(about Subject, unknown []string) *Diagnostic {
	return Error("Provider configuration unknown",
		fmt.Sprintf("%s: this needs AWS, and %s is not known yet.", about, ProviderArguments(unknown)), applyDependencies())
}

// CreateNotChecked warns that an unknown value keeps a plan from looking for an existing resource.
func CreateNotChecked(about Subject, unknown string) *Diagnostic {
	return Warning("Existing resources not checked",
		fmt.Sprintf("%s: %s is known only after apply. Whether it is adopted or created is decided at apply.", about, unknown),
		applyDependencies())
}

// RefreshSkipped warns that unknown provider arguments keep a plan from refreshing.
func RefreshSkipped(unknown []string) *Diagnostic {
	return Warning("Existing resources not checked",
		fmt.Sprintf("The state was not refreshed, because %s is known only after apply.", ProviderArguments(unknown)),
		applyDependencies())
}

// MissingAddress reports a native resource without tofu_address whose instance the provider cannot identify. candidates are
// the instances that fit it, if any do.
func MissingAddress(about Subject, candidates []markers.Address) *Diagnostic {
	const shown = 6
	why := "The provider found no instance that fits it. It cannot evaluate a count or for_each that uses a value of another " +
		"provider, or a variable that was entered at a prompt."
	if len(candidates) > 0 {
		var names []string
		for _, a := range candidates[:min(len(candidates), shown)] {
			names = append(names, a.String())
		}
		if len(candidates) > shown {
			names = append(names, fmt.Sprintf("%d more", len(candidates)-shown))
		}
		why = Listed("The provider cannot tell these instances apart, because their arguments are equal, or differ only in values "+
			"of other providers:", names)
	}
	return Error("Missing tofu_address",
		fmt.Sprintf("This %s does not set tofu_address, which identifies the resource if the state is lost. Nothing was created or "+
			"changed for it.", about.Type), why, stampAdvice("To write the addresses of all blocks"))
}

// AddressNotInferred reports a native resource without tofu_address in a configuration that the provider cannot read.
func AddressNotInferred(about Subject, err error) *Diagnostic {
	return Error("Missing tofu_address",
		fmt.Sprintf("This %s does not set tofu_address, and the provider could not load the configuration to work it out: %s.",
			about.Type, strings.TrimRight(err.Error(), ".\n")),
		Advice("To see the error in full, run", advice.Program+" check"),
		Advice("Or set the address in the block", fmt.Sprintf(`tofu_address = "%s.NAME"`, about.Type)))
}

// AddressUnfitForTag reports an instance whose own address cannot be written in a tag.
func AddressUnfitForTag(about Subject, a markers.Address, err error) *Diagnostic {
	return Error("Invalid tofu_address", fmt.Sprintf("%s cannot be tagged with its address: %s.", a, err),
		Advice("Change the key, or give the block an address and a key that fit in a tag",
			fmt.Sprintf(`tofu_address = "%s.%s"`, about.Type, a.Name), "tofu_key     = md5(each.key)"))
}

// UnknownAddress reports an unknown value of argument, which is tofu_address or tofu_key.
func UnknownAddress(about Subject, argument string) *Diagnostic {
	return Error("Unknown "+argument,
		fmt.Sprintf("%s: %s is known only after apply, and the plan needs it to identify the resource.", about.Type, argument),
		fmt.Sprintf("Build %s only from literals, variables, each.key and count.index.", argument)).At(argument)
}

// InvalidAddressArgument reports an invalid value of argument, which is tofu_address or tofu_key.
func InvalidAddressArgument(about Subject, argument string, err error) *Diagnostic {
	next := Advice("Set the block's own address, including its module path",
		fmt.Sprintf(`tofu_address = "${var.tofu_module}%s.NAME"`, about.Type))
	if resourceType, isData := strings.CutPrefix(about.Type, "data."); isData {
		next = Advice("Set the full address that the resource has in its own configuration",
			fmt.Sprintf(`tofu_address = "%s.NAME"`, resourceType))
	} else if argument == "tofu_key" {
		next = Advice("Set a key that fits in a tag, and leave it out of tofu_address", "tofu_key = each.key    # or count.index")
	}
	return Error("Invalid "+argument, fmt.Sprintf("%s: %s: %s.", about, argument, err), next).At(argument)
}

// InvalidArguments reports arguments of a resource that do not fit together.
func InvalidArguments(about Subject, err error) *Diagnostic {
	return Error("Invalid resource arguments", fmt.Sprintf("%s: %s.", about, err))
}

// SeparateResource reports an argument of hashicorp/aws whose elements are resources of the type separate here.
func SeparateResource(about Subject, argument, separate string, example []string) *Diagnostic {
	lines := []string{fmt.Sprintf(`resource %q "NAME" {`, separate)}
	for _, line := range example {
		lines = append(lines, "  "+line)
	}
	return Error("Inline rules are not supported",
		fmt.Sprintf("%s does not take %s. Each rule is a resource of its own, with its own ownership tags.", about.Type, argument),
		Advice("Remove "+argument+", and declare each rule like this", append(lines, "}")...)).At(argument)
}

// RulesNotMoved warns that the rules of a moved resource have no counterpart in its new type. types are those of the rules.
func RulesNotMoved(from, id string, types []string) *Diagnostic {
	return Warning("Inline rules are no longer managed",
		fmt.Sprintf("The moved %s (%s) has rules. They stay in AWS, but its new type does not manage them.", from, id),
		"Rules that are already resources of their own are not affected. For each rule that was an inline block, declare an "+
			strings.Join(types, " or ")+" with the same values, and set adopt_unmarked = true in it for one apply.",
		Advice("To list the rules, run", "aws ec2 describe-security-group-rules --filters Name=group-id,Values="+id))
}

// InvalidTagKey reports a key that the tags argument cannot have.
func InvalidTagKey(about Subject, key, why string) *Diagnostic {
	return Error("Invalid tag key", fmt.Sprintf("%s: the tag %q %s.", about, key, why),
		fmt.Sprintf("Remove %q from tags.", key)).At("tags")
}

// RegionChanged reports a resource that is not in the provider's default region any more.
func RegionChanged(about Subject, was, now string) *Diagnostic {
	return Error("Changed provider region",
		fmt.Sprintf("%s is in %s, and the provider's region is now %s. Following that would replace the resource.",
			about, was, now),
		Advice("Set the provider's region back to "+was+", or set in the resource block", fmt.Sprintf("region = %q", was)))
}
