package importreport

import (
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

// Detachments returns a section with the members that an apply detaches, or none. The report of recover has it too.
func Detachments(instances []report.Instance) []string {
	var detached, uncompared []string
	for _, i := range instances {
		if isProposal(i) {
			continue
		}
		if len(i.Detaches) > 0 {
			detached = append(detached, report.Paragraph(2, named(i)))
			for _, member := range i.Detaches {
				detached = append(detached, report.Paragraph(4, oneLine(member)))
			}
		}
		if i.MembersNotCompared {
			uncompared = append(uncompared, report.Paragraph(2, named(i)))
		}
	}
	return append(section("An apply DETACHES these members: it removes them in AWS, so a rule or a route is deleted. "+
		"To keep one, add it to the configuration:", "\n", detached),
		section("The members of these were not compared. An apply detaches any that the configuration does not list:", "\n", uncompared)...)
}

// detachment returns a sentence about the members that an apply detaches from the instance's resource, or "".
func detachment(i report.Instance) string {
	var detached, uncompared string
	if len(i.Detaches) > 0 {
		detached = "An apply DETACHES " + strings.Join(i.Detaches, ", ") + "."
	}
	if i.MembersNotCompared {
		uncompared = "Its members were not compared, and an apply detaches any that the configuration does not list."
	}
	return sentences(detached, uncompared)
}

func detaches(i report.Instance) bool { return len(i.Detaches) > 0 }
