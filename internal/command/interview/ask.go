package interview

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/command/importreport"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
)

// This file has the menus of one question.

type choice int

const (
	sayYes choice = iota
	showOthers
	showFollowers
	showDetails
	enterID
	sayNew
	skip
	skipRest
	goBack
)

const backToQuestion = "Back to the question"

// ask shows a question until the user has answered it, skipped it or gone back.
func (v *interview) ask(ctx context.Context, base *solution, q importreport.Question) error {
	c := &card{Question: q, number: len(v.kept.steps) + 1, hasRest: base.remaining(v.kept.Answers(), v.kept.has) > 1, place: base.places[q.Address]}
	c.refusal, c.reliesOn = v.refusals[q.Address], v.skippedProposal(base, q)
	for {
		chosen, err := v.choose(ctx, c)
		if err != nil {
			return err
		}
		s := step{Address: q.Address}
		switch canvas := v.prompter.canvas(); chosen {
		case sayYes:
			s.Answer = answerFor(c.offer())
		case sayNew:
			s.IsNew = true
		case skip, skipRest:
			s.isSkip, s.skipsRest = true, chosen == skipRest
		case goBack:
			return v.goBack()
		case showOthers:
			err = v.chooseOffer(ctx, c)
		case showFollowers:
			err = v.page(ctx, canvas.heading(c), canvas.followers(c))
		case showDetails:
			err = v.page(ctx, canvas.heading(c), canvas.details(c))
		case enterID:
			s.ID, err = v.readID(ctx, base, c)
		}
		if err != nil {
			return err
		}
		if s.isSkip || !s.isMalformed() {
			return v.record(ctx, c, s, chosen == enterID)
		}
	}
}

// record keeps an answer or a skip, and leaves it on the screen. A typed ID may name no resource, so it is checked first.
func (v *interview) record(ctx context.Context, c *card, s step, isTyped bool) error {
	delete(v.refusals, s.Address)
	if err := v.kept.add(s); err != nil {
		return err
	}
	if isTyped {
		if err := v.solve(ctx, v.kept.Answers(), "Checking the ID that you entered"); err != nil || v.refusals[s.Address] != "" {
			return err
		}
	}
	v.print(v.prompter.canvas().outcome(c.counter(), s))
	return nil
}

// skippedProposal returns a skipped proposal that a later one may rest on, or "".
func (v *interview) skippedProposal(base *solution, q importreport.Question) string {
	for _, other := range base.agenda {
		if other.Match.Round > 0 && other.Match.Round < q.Match.Round && v.kept.has(other.Address) {
			return other.Address
		}
	}
	return ""
}

// effectOfCreate says what the next apply does if the instance has no resource.
func effectOfCreate(c *card) string {
	switch row := awstypes.Of(c.Type); {
	case row.TakesDefault, row.TakesOver() && row.IsSetting():
		return "the block TAKES OVER any that is in its place"
	case strings.Contains(c.Match.Evidence, match.PlaceIsTaken):
		return "creating it will FAIL until you change the code"
	}
	return "the next apply will create it"
}

func (v *interview) choose(ctx context.Context, c *card) (choice, error) {
	canvas, o := v.prompter.canvas(), c.offer()
	var m menu
	var choices []choice
	add := func(isOffered bool, one choice, label string) {
		if isOffered {
			choices, m.options = append(choices, one), append(m.options, canvas.option(label))
		}
	}
	hasOffer := len(c.Offers) > 0
	add(hasOffer && o.Owner == "", sayYes, "Yes")
	add(hasOffer && o.Owner != "" && o.CanBeChosen(), sayYes, "Yes, adopt it from its owner")
	add(len(c.Offers) > 1, showOthers, fmt.Sprintf("Other candidates (%d)", len(c.Offers)-1))
	add(len(o.Followers) > 0, showFollowers, "Show what follows")
	add(len(o.Followers) == 0 && len(c.Waiting) > 0, showFollowers, "List the instances that wait")
	add(true, showDetails, "Show all details")
	add(true, enterID, "Enter an ID")
	add(true, sayNew, "It is new: "+effectOfCreate(c))
	add(true, skip, "Skip")
	add(c.hasRest, skipRest, "Skip all the rest")
	if steps := v.kept.steps; len(steps) > 0 {
		add(true, goBack, "Go back to "+steps[len(steps)-1].Address)
	}
	var isWhole bool
	if m.lines, isWhole = canvas.card(c, canvas.height-len(m.options)-menuMargin); isWhole {
		at := slices.Index(choices, showDetails)
		choices, m.options = slices.Delete(choices, at, at+1), slices.Delete(m.options, at, at+1)
	}
	switch {
	case !hasOffer || c.refusal != "":
		m.selected = slices.Index(choices, enterID)
	case !isLikely(c.Question, o):
		m.selected = slices.Index(choices, skip)
	}
	at, err := v.prompter.menu(ctx, m)
	if err != nil {
		return 0, err
	}
	return choices[at], nil
}

// chooseOffer lets the user choose the candidate that the question shows.
func (v *interview) chooseOffer(ctx context.Context, c *card) error {
	canvas := v.prompter.canvas()
	m := menu{lines: append(canvas.heading(c), canvas.wrap(margin, "Which candidate do you want to compare with the code?")...)}
	if more := c.Match.MoreCandidates; more > 0 {
		m.lines = append(m.lines, canvas.wrap(margin, fmt.Sprintf("Not listed: %d more. To use one of those, enter its ID.", more))...)
	}
	for _, o := range c.Offers {
		m.options = append(m.options, canvas.summary(o))
	}
	m.options, m.selected = append(m.options, backToQuestion), (c.shown+1)%len(c.Offers)
	at, err := v.prompter.menu(ctx, m)
	if err == nil && at < len(c.Offers) {
		c.shown, c.refusal = at, ""
	}
	return err
}

// readID returns "" if the question has to be shown again.
func (v *interview) readID(ctx context.Context, base *solution, c *card) (string, error) {
	canvas := v.prompter.canvas()
	text, err := v.prompter.input(ctx, append(canvas.heading(c),
		canvas.wrap(margin, "Enter the ID, the ARN or the import ID of its resource. Leave it empty to return to the question.")...))
	id := strings.Trim(strings.TrimSpace(text), `"`)
	if err != nil || id == "" {
		return "", err
	}
	typed := recovery.Answer{ID: id}
	if other := base.takenBy(v.kept.Answers(), c.Type, typed); other != "" {
		c.refusal = notTaken(id, "An earlier answer has made it the resource of "+other+".")
		return "", nil
	}
	for at, o := range c.Offers {
		if o.Owner != "" && isSameResource(typed, answerFor(o)) { // the user has to see the owner first
			c.shown, c.refusal = at, ""
			return "", nil
		}
	}
	return id, nil
}

// page shows some lines, as many at a time as the screen has room for.
func (v *interview) page(ctx context.Context, heading, lines []string) error {
	const minLines = 5
	room := max(v.prompter.canvas().height-len(heading)-menuMargin-2, minLines)
	for {
		shown := lines[:min(room, len(lines))]
		m := menu{lines: slices.Concat(heading, shown), options: []string{backToQuestion}}
		if lines = lines[len(shown):]; len(lines) > 0 {
			m.options = []string{fmt.Sprintf("More (%d lines)", len(lines)), backToQuestion}
		}
		if at, err := v.prompter.menu(ctx, m); err != nil || m.options[at] == backToQuestion {
			return err
		}
	}
}
