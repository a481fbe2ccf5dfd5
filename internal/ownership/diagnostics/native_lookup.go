package diagnostics

import (
	"fmt"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
)

// This file covers the imports, data sources and list resources of native types.

// IncompleteImportID reports an import ID, about.ID, that lacks a part. form describes a complete one.
func IncompleteImportID(about Subject, part, form string, taggable bool) *Diagnostic {
	give := "Give the whole ID"
	if taggable {
		give = "Give the address that the resource is tagged with, or its ID"
	}
	return Error("Invalid import ID", fmt.Sprintf("%s: the id %q has no %s.", about.Type, about.ID, part),
		Advice(give, advice.CLI+" import ADDRESS "+form))
}

// ImportUntaggableByAddress reports an address as the import ID of a type without tags.
func ImportUntaggableByAddress(about Subject, form string) *Diagnostic {
	return Error("Invalid import ID",
		fmt.Sprintf("%s: the id %q is an address. Resources of this type have no tags, so an address cannot find one.", about.Type, about.ID),
		Advice("Give the ID of the resource", advice.CLI+" import ADDRESS "+form))
}

// ImportNotFound reports an import of a resource that does not exist.
func ImportNotFound(about Subject, region, form string) *Diagnostic {
	return Error("Resource not found", fmt.Sprintf("No %s %q exists in %s of this account.", about.Type, about.ID, region),
		Advice("Check the ID, the account and the region", advice.CLI+" import ADDRESS "+form))
}

// ImportBeingDeleted reports an import of a resource that AWS is deleting.
func ImportBeingDeleted(about Subject, reason string) *Diagnostic {
	return Error("Resource is being deleted", fmt.Sprintf("%s was not imported: %s.", about, reason),
		"Import another resource, or apply to create a new one.")
}

// DataNotFound reports a data source without a match. skipped explains the near misses.
func DataNotFound(about Subject, scope, criteria string, skipped []string) *Diagnostic {
	return Error("Resource not found", fmt.Sprintf("%s: no resource in %s has %s.", about, scope, criteria),
		Listed("These were skipped:", skipped),
		"Check the arguments, the region and the account. Unlike an ID, tofu_address still matches after a replacement.",
		Advice("To list the addresses of an estate, run in its directory", advice.CLI+" state list"))
}

// DataAmbiguous reports a data source with several matches.
func DataAmbiguous(about Subject, criteria string, found []string) *Diagnostic {
	return Error("Multiple resources found", fmt.Sprintf("%s: more than one resource has %s.", about, criteria),
		Bullets(found),
		"Narrow the search, for example to one region or ID. If they share an estate and an address, remove the "+
			"tofu-estate tag from the one that no state manages.")
}

// DataInconclusive reports a data source whose resource may exist. failed has a line for each listing that failed.
func DataInconclusive(about Subject, criteria string, reason error, failed []string) *Diagnostic {
	next := "To add missing address tags, run the mark command with the state of that estate."
	if len(failed) > 0 {
		next = "Fix the cause, and run the command again."
	}
	return Error("Lookup inconclusive",
		fmt.Sprintf("%s: no resource with %s was found, but it may exist: %s.", about, criteria, reason),
		strings.Join(failed, "\n"), next)
}

// DataMayBeAmbiguous warns that a data source has a match, and that the failed listings may hide another.
func DataMayBeAmbiguous(about Subject, match, criteria string, failed []string) *Diagnostic {
	return Warning("Lookup inconclusive",
		fmt.Sprintf("%s: %s has %s. It may not be the only one, because these listings failed:", about, match, criteria),
		strings.Join(failed, "\n"))
}

// ListArgumentUnknown reports an unknown argument of a list block.
func ListArgumentUnknown(about Subject, argument string) *Diagnostic {
	return Error("Unknown "+argument, fmt.Sprintf("%s: %s is not known, so nothing was listed.", about, argument),
		"Set it from a literal or a variable.")
}

// ListTruncated warns that a list block has more results than its limit.
func ListTruncated(about Subject, limit int64, total int) *Diagnostic {
	return Warning("List truncated", fmt.Sprintf("%s: only %d of %d resources are listed.", about, limit, total),
		Advice("To list all of them, set in the list block", fmt.Sprintf("limit = %d", total)))
}
