package report

import (
	"fmt"
	"strings"

	"github.com/mitchellh/go-wordwrap"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
)

// This file has what the terminal reports of a recovery and of a drill share.

const textWidth = 80

// Count returns a number with its noun, whose plural ends in s.
func Count(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}

// Paragraph indents a text and wraps it for a terminal. It keeps the text's own line breaks, and never breaks a word.
func Paragraph(indent int, text string) string {
	lines := strings.Split(wordwrap.WrapString(strings.TrimSpace(text), uint(max(textWidth-indent, 1))), "\n")
	for n, line := range lines {
		lines[n] = strings.TrimRight(strings.Repeat(" ", indent)+line, " ")
	}
	return strings.Join(lines, "\n")
}

// Followers returns the instances that follow from each of some root causes, by its address, and the set of them all.
func Followers(instances []Instance) (byRoot map[string][]string, folded map[string]bool) {
	from := map[string]string{}
	for _, i := range instances {
		from[i.Address] = i.FollowsFrom
	}
	isListed := func(address string) bool { _, ok := from[address]; return ok }
	byRoot, folded = map[string][]string{}, map[string]bool{}
	for _, i := range instances {
		root := i.Address
		for steps := 0; steps < len(instances) && isListed(from[root]) && from[root] != root; steps++ {
			root = from[root]
		}
		if root != i.Address {
			byRoot[root], folded[i.Address] = append(byRoot[root], i.Address), true
		}
	}
	return byRoot, folded
}

// DescribeFollowers returns a sentence that counts instances, and names the first few.
func DescribeFollowers(addresses []string) string {
	const named = 3
	text := Count(len(addresses), "more instance") + " follow"
	if len(addresses) == 1 {
		text += "s"
	}
	text += " from this: " + strings.Join(addresses[:min(len(addresses), named)], ", ")
	if len(addresses) > named {
		return text + " and others."
	}
	return text + "."
}

// DescribeAssumed returns a section that names the arguments that were not compared with live values, or none.
func DescribeAssumed(instances []Instance) []string {
	const maxLines = 20
	var lines, types []string
	for _, i := range instances {
		if len(i.Assumed) > 0 {
			types = append(types, i.Type)
			lines = append(lines, Paragraph(2, i.Address+": "+strings.Join(i.Assumed, ", ")))
		}
	}
	if len(lines) == 0 {
		return nil
	}
	if more := len(lines) - maxLines; more > 0 {
		lines = append(lines[:maxLines], fmt.Sprintf("  and %d more (see -json)", more))
	}
	subject := Services(types) + " does"
	if strings.Contains(subject, " and ") {
		subject = Services(types) + " do"
	}
	return []string{Paragraph(0, "Assumed, and not compared: "+subject+" not return these arguments, so the rebuilt state has their "+
		"configured values. If a resource has another value, no plan will show that:"), strings.Join(lines, "\n")}
}

// Describe returns lines for a terminal. subject names the plan at the start of a sentence.
func (p *NextPlan) Describe(subject string) string {
	var counts []string
	for _, action := range []Action{ImportAction, Create, Update, Replace, Destroy, Forget} {
		if n := p.Actions[action]; n > 0 {
			counts = append(counts, fmt.Sprintf("%d to %s", n, action))
		}
	}
	text := subject + " changes no resource."
	switch {
	case len(p.Errors) > 0 && len(counts) > 0:
		text = subject + " fails, after it has planned " + strings.Join(counts, ", ") + "."
	case len(p.Errors) > 0:
		text = subject + " fails."
	case len(counts) > 0:
		text = subject + " has " + strings.Join(counts, ", ") + "."
	}
	if p.MayStop {
		text += " The wrapper stops it at a create that may duplicate a resource, or adopts that resource."
	}
	text = Paragraph(0, text)
	for _, failure := range p.Distinct[:min(len(p.Distinct), graph.MaxErrorsShown)] {
		text += "\n\n" + Paragraph(2, failure)
	}
	if more := len(p.Distinct) - graph.MaxErrorsShown; more > 0 {
		text += "\n\n  and " + Count(more, "more error")
	}
	return text
}
