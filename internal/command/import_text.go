package command

import (
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/command/importreport"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

// report prints the blocks, the summary and the next steps, and writes the page.
func (c *importCommand) report(in *invocation, out *rebuilt, next recoverySteps) (int, error) {
	report := importreport.New(out.Result, c.stateOut != "")
	report.StateLocation = out.Backend.Location
	report.Remember(rootFiles(in.dir))
	steps := importSteps{recoverySteps: next, report: report, out: out}
	steps.blocks, steps.saved = blocksFile(in)
	out.Steps, in.result = steps.all(), out
	if !in.json {
		if _, err := fmt.Fprint(in.out, report.Blocks()); err != nil {
			return Failed, fmt.Errorf("printing the import blocks: %w", err)
		}
	}
	in.tell(console.Printable(next.names.Fill(importSummary(report, next.lines))) + "\n" + steps.ending())
	if err := c.writePage(in, report); err != nil {
		return Failed, err
	}
	if !out.Matched() {
		return Findings, nil
	}
	return Fine, nil
}

func (c *importCommand) writePage(in *invocation, r *importreport.Report) error {
	if c.html == "" {
		return nil
	}
	if err := r.Page().WriteFile(c.html); err != nil {
		return err
	}
	in.tell("\nWrote the report to " + c.html + ".")
	return nil
}

// importSummary has the counts, the replacements, what is left to the user, and the next plan.
func importSummary(r *importreport.Report, lines advice.Commands) string {
	parts := slices.Concat([]string{headline(r.Headline(), r.Instances)}, r.Scope(), r.Replacements(), importreport.Detachments(r.Instances))
	followers, folded := r.Followers()
	for _, standing := range report.Standings()[1:] {
		others := explainInstances(r.Others(), hasStanding(standing), followers, folded, lines)
		parts = append(parts, underHeading(importreport.OpenHeading(standing), append(r.Open(standing, followers, folded), others...))...)
	}
	parts = slices.Concat(parts, r.Withheld(followers), explainRest(r.Others(), followers, folded, lines))
	if r.NextPlan != nil {
		parts = append(parts, r.NextPlan.Describe("After the import, the next plan"))
	}
	parts = append(parts, r.Updates()...)
	return strings.Join(slices.Concat(parts, report.DescribeAssumed(r.Instances), describeWarnings(r.Result)), "\n\n")
}
