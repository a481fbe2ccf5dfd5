package importreport

import (
	"strings"

	"github.com/mitchellh/go-wordwrap"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

// remainingWidth is that of the prompts which precede the text.
const remainingWidth = 80

// Remaining returns a short section for each standing but "found" that has instances. It gives reasons and no advice, for a run
// that has asked its questions. It leaves out the instances of other providers that have advice, which no question replaces.
func (r *Report) Remaining() (sections []string) {
	for _, standing := range report.Standings()[1:] {
		all := filter(r.Instances, func(i report.Instance) bool { return i.Standing() == standing && (i.Match != nil || len(i.Steps) == 0) })
		for n, i := range all {
			if m := i.Match; m != nil && (m.Answered || m.Refusal != "" || len(m.Candidates) > 0) {
				all[n].FollowsFrom = "" // it has a reason of its own
			}
		}
		followers, folded := report.Followers(all)
		roots := filter(all, func(i report.Instance) bool { return !folded[i.Address] })
		entries := grouped(roots, func(i report.Instance) string { return narrow(4, whyRemaining(i)) }, followers, narrow)
		if len(entries) > 0 {
			sections = append(sections, console.Printable(Heading(standing)+"\n"+strings.Join(abridge(entries), "\n")))
		}
	}
	return sections
}

// whyRemaining returns sentences that say why an instance is not found.
func whyRemaining(i report.Instance) string {
	switch m := i.Match; {
	case m == nil:
		return sentences(i.Reason, i.Consequence)
	case m.Refusal != "":
		return sentences("Your answer was not taken.", m.Refusal)
	case m.Answered:
		return "You said that it is new."
	case isProposal(i) && m.Decision != i.Address:
		return waitsFor(m.Decision)
	case isProposal(i):
		return "Its resource may be " + i.ID + "."
	}
	return whyUnresolved(i)
}

// narrow is report.Paragraph for remainingWidth.
func narrow(indent int, text string) string {
	margin := strings.Repeat(" ", indent)
	return margin + strings.ReplaceAll(wordwrap.WrapString(text, uint(max(remainingWidth-indent, 1))), "\n", "\n"+margin)
}
