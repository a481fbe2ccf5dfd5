package diagnostics

import (
	"cmp"
	"fmt"
)

// TransferGuide names the page that describes how to move resources between states.
const TransferGuide = `the guide "Split and merge states"`

// Transfer returns the steps by which an estate takes resources that were moved into its state from another estate's.
// mark is the command line of "mark -anywhere -write" for the receiving estate.
func Transfer(condition string, previous []string, mark string) string {
	return listPrevious(condition, previous...) + "\n\n" +
		Advice("Then rewrite the tags, and remove that line again, as in "+TransferGuide, mark)
}

func transferTo(estate, condition, previous string) string {
	return Transfer(condition, []string{previous}, markCommand(cmp.Or(estate, "NAME"), " -anywhere"))
}

// transferByImport is Transfer for a resource that is not in the state yet, so that an apply has to write its tags.
func transferByImport(previous, next string) string {
	return listPrevious("If it is being moved here, and is no longer in that estate's state", previous) + "\n\n" +
		"Then " + next + ", and remove that line again, as in " + TransferGuide + "."
}

func listPrevious(condition string, previous ...string) string {
	list := ""
	for i, name := range previous {
		if i > 0 {
			list += ", "
		}
		list += fmt.Sprintf("%q", name)
	}
	return Advice(condition+", add to the provider block", "previous_estates = ["+list+"]")
}
