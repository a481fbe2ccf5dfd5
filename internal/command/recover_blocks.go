package command

import (
	"fmt"

	"github.com/tofu-estate/terraform-provider-estate/internal/command/importreport"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
)

// This file has the text of recover without -state-out.

// printImports prints the import blocks and the summary, and returns the exit status. If stdout is a file of the configuration,
// it repeats no block that the configuration has, because the CLI rejects two for one instance.
func (in *invocation) printImports(all []recovery.Import, areas []inventory.Area) int {
	var notFound reasons
	var files map[string]string
	if _, saved := blocksFile(in); saved {
		files = rootFiles(in.dir)
	}
	counts, derived, isDeclared := report.Counts{}, 0, importreport.Declared(files)
	for _, i := range all {
		if counts[i.Standing()]++; i.ID == "" {
			notFound.add(string(i.Standing()), i.Why, i.Address)
			continue
		}
		if i.Derived {
			derived++
		}
		if block := importreport.Block(i.Address, source.Target{ImportID: i.ID}); !isDeclared(block) {
			in.print("%s", block)
		}
	}
	found := counts[report.Found]
	in.tell(counts.Headline())
	if found > 0 {
		in.tell(fmt.Sprintf("%d found by their tags, %d derived from their arguments.", found-derived, derived))
	}
	if found == len(all) {
		return Fine
	}
	if in.tell(searched(areas)); !in.json {
		notFound.print(in.errs)
	}
	return Findings
}

// tellNextStep ends the text with a plan if the configuration has import blocks that restore everything, and otherwise with
// import -write.
func (in *invocation) tellNextStep(status int) error {
	all, _ := in.result.([]recovery.Import)
	hasWarnings := len(in.diags) > 0
	if err := in.flush(); err != nil || len(all) == 0 && !hasWarnings {
		return err
	}
	lines := in.suggestedCommands()
	step := advice.Do("Run this command. It also finds resources without ownership tags, restores values that import blocks cannot, "+
		"and asks before it adds the resources to the state.", lines.Again(importWrite(in.typed())))
	if status != Fine {
		step.Text = "Do not apply yet, because a resource that was not found may exist, and would be created a second time. " + step.Text
	} else if _, saved := blocksFile(in); saved && !hasWarnings {
		step = advice.Do("Review the plan, and apply it. If the plan reports that an untaggable resource does not exist, remove that "+
			"import block.", lines.CLI("plan"))
	}
	if lines.OmitsVariables {
		step.Text += " Add your -var options to the command."
	}
	in.tell(formatSteps([]advice.Step{step}))
	return nil
}
