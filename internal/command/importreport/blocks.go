package importreport

import (
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2/hclwrite"
	"github.com/mitchellh/go-wordwrap"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
)

// commentWidth leaves room for the number sign in a line of 100 columns.
const commentWidth = 98

// Block returns an import block, with its last line break.
func Block(address string, target source.Target) string {
	file := hclwrite.NewEmptyFile()
	block := file.Body().AppendNewBlock("import", nil).Body()
	block.SetAttributeRaw("to", hclwrite.TokensForIdentifier(address))
	if len(target.Identity) == 0 {
		block.SetAttributeValue("id", cty.StringVal(target.ImportID))
		return string(file.Bytes())
	}
	identity := map[string]cty.Value{}
	for name, value := range target.Identity {
		identity[name] = cty.StringVal(value)
	}
	block.SetAttributeValue("identity", cty.ObjectVal(identity))
	return string(file.Bytes())
}

// Blocks returns HCL to append to a configuration file, or "". Only settled instances that have no import block yet get one
// that is not commented out, so the output of several runs never has two for an address. Commented blocks that the
// remembered files have are left out.
func (r *Report) Blocks() string {
	var parts []string
	for _, i := range r.settled {
		switch m := i.Match; {
		case r.getsBlock(i):
			parts = append(parts, comment(explainSettled(i))+valueComments(i.Values, 0)+Block(i.Address, m.Target))
		case !r.inState && !m.Declared && m.NoBlock != "" && !r.hasOffer(i.Address, m.Target):
			if note := comment(sentences(named(i)+" gets no import block.", m.NoBlock, m.Evidence)); isSet(m.Target) || !r.has(note) {
				parts = append(parts, note+valueComments(i.Values, 0)+offer(i.Address, m.Target))
			}
		}
	}
	for n, d := range r.Decisions {
		if !r.hasDecision(d) {
			parts = append(parts, d.blocks(n+1, len(r.Decisions)))
		}
	}
	for n, i := range slices.Concat(r.questions, filter(r.unresolved, func(i report.Instance) bool { return !isQuestion(i) })) {
		heading := fmt.Sprintf("%s is %s. %s", i.Address, i.Match.Status, i.Match.Evidence)
		if i.IsOwnedElsewhere() {
			heading = sentences(i.Address+" is left out.", i.Match.Evidence)
		}
		if isQuestion(i) {
			heading = sentences(fmt.Sprintf("Question %d of %d:", n+1, len(r.questions)), heading, answerFirst(i), r.stake(i))
		}
		if candidates := r.newCandidates(i); len(candidates) > 0 {
			parts = append(parts, candidateBlocks(heading, i, candidates))
		}
	}
	if len(parts) == 0 {
		return ""
	}
	heading := comment("==== terraform-provider-estate import: " + report.Tally(r.Instances).String() + ". Commented blocks above this line are not " +
		"repeated. Uncomment at most one block for an instance, and none if the instance has an import block.")
	// The first line break ends the last line of a file that an editor has saved without one.
	return "\n" + heading + "\n" + strings.Join(parts, "\n")
}

func explainSettled(i report.Instance) string {
	label, shortcoming := "Identified:", ""
	if i.Match.Accepted {
		label = "Accepted proposal:"
	}
	if i.Outcome == problem.Partial {
		shortcoming = sentences(i.Reason, i.Consequence)
	}
	return sentences(drift(i), label, i.Match.Evidence, shortcoming)
}

func (d Decision) blocks(number, of int) string {
	text := comment(fmt.Sprintf("Decision %d of %d: %s.", number, of, d.question()))
	traits, rivals := d.traits()
	if traits != "" {
		traits = "It has " + traits + "."
	}
	var earlier string
	if d.Match.Round > 1 && number > 1 {
		earlier = "It may rely on the decisions above."
	}
	text += comment(sentences(d.Match.Evidence, traits, drift(d.Instance), d.Match.NoBlock, earlier)) + valueComments(d.Values, 0)
	for _, c := range rivals {
		text += item(sentences("Preferred to "+c.ID+".", describe(c))) + valueComments(c.Values, 2)
	}
	if d.Match.MoreCandidates > 0 {
		text += item(fmt.Sprintf("Preferred to %d more.", d.Match.MoreCandidates))
	}
	for _, replaced := range []bool{true, false} {
		for _, i := range d.Followers {
			if isReplaced(i) == replaced {
				text += item(sentences("Follows: "+named(i)+".", drift(i))) + valueComments(i.Values, 2)
			}
		}
	}
	return text + offer(d.Address, d.Match.Target)
}

func candidateBlocks(heading string, i report.Instance, candidates []report.Candidate) string {
	m := i.Match
	var advice string
	switch {
	case hasFreeCandidate(i):
		advice = "Uncomment at most one block."
	case slices.ContainsFunc(m.Candidates, isFree):
		advice = "Leave these blocks commented out, unless you know that one of the resources is yours."
	case slices.ContainsFunc(m.Candidates, func(c report.Candidate) bool { return isSet(c.Target) }):
		advice = "Uncomment a block only if that owner no longer manages the resource."
	}
	if m.Status == match.StatusAmbiguous {
		advice = sentences(advice, ifNoneIsRight)
	}
	text := comment(sentences(heading, advice))
	if earlier := len(m.Candidates) - len(candidates); earlier > 0 {
		text += comment("An earlier run has printed " + report.Count(earlier, "more candidate") + ".")
	}
	for _, c := range candidates {
		text += "#\n" + comment(sentences("Candidate "+c.ID+".", describe(c), withoutBlock(c))) + valueComments(c.Values, 0) +
			offer(i.Address, c.Target)
	}
	if m.MoreCandidates > 0 {
		text += "#\n" + comment(fmt.Sprintf("Not listed: %d more.", m.MoreCandidates))
	}
	return text
}

func named(i report.Instance) string { return strings.TrimSuffix(i.Address+" ("+i.ID+")", " ()") }

// offer returns an import block that is commented out, or "" without a target.
func offer(address string, target source.Target) string {
	if !isSet(target) {
		return ""
	}
	return commentOut(Block(address, target))
}

// comment wraps a text. Its own line breaks are escaped, so that a live value cannot look like a block to uncomment.
func comment(text string) string {
	return commentOut(wordwrap.WrapString(oneLine(text), commentWidth))
}

// item is a comment that is an entry of a list.
func item(text string) string {
	return commentOut("- " + strings.ReplaceAll(wordwrap.WrapString(oneLine(text), commentWidth-2), "\n", "\n  "))
}

// valueComments returns a comment for each differing value, or "". indent puts them below an item.
func valueComments(all []report.Difference, indent int) string {
	if len(all) == 0 {
		return ""
	}
	return commentOut(strings.Join(valueLines(all, indent+2, commentWidth, maxValuesInFile), "\n"))
}

func oneLine(text string) string { return strings.ReplaceAll(console.Printable(text), "\n", `\n`) }

func commentOut(text string) string {
	return "# " + strings.ReplaceAll(strings.TrimSuffix(text, "\n"), "\n", "\n# ") + "\n"
}
