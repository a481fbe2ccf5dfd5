// Package respondent answers the prompts of import -write in a pseudo-terminal, as a user who knows each instance's resource.
package respondent

import (
	"context"
	"errors"
	"fmt"
	"os/exec"
	"slices"
	"strings"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/terminal"
)

// CandidatesRead is how many candidates of a question the user looks at.
const CandidatesRead = 3

// Resource is what the user knows about an instance. The zero value makes the user skip its question.
type Resource struct {
	// IDs are those by which the user recognizes a candidate.
	IDs []string
	// ImportID is what the user enters if no candidate is right, or "" if the user cannot look it up.
	ImportID string
	IsNew    bool
}

// User answers the questions, decides about the diff and confirms the push.
type User struct {
	// Knows has the resources by instance address.
	Knows       map[string]Resource
	AcceptsDiff bool
	// Reading is the time that the user takes before each answer.
	Reading time.Duration
}

// Kind is a way to answer.
type Kind string

// The ways to answer.
const (
	Yes     Kind = "yes"
	Other   Kind = "another candidate"
	New     Kind = "new"
	Entered Kind = "entered ID"
	Skipped Kind = "skipped"
)

// Answer is the reply to one question.
type Answer struct {
	Address string
	Kind    Kind
	// Waited is the time from the previous answer, or from the start of the command, until the question was shown.
	Waited time.Duration
}

// Run is what happened in one run of the command.
type Run struct {
	Answers []Answer
	// AfterLast is the time from the last answer to the next prompt that is no question.
	AfterLast time.Duration
	// Diffs counts the offers to change the code.
	Diffs  int
	Status int
	// Transcript is what the terminal shows at the end. Questions has the questions, which the command erases, with their answers.
	Transcript, Questions string
}

// Log returns the transcript and the questions.
func (r Run) Log() string {
	if r.Questions == "" {
		return r.Transcript
	}
	return r.Transcript + "\n======== The questions as they were shown ========\n" + r.Questions
}

// Count returns the number of answers of some kinds.
func (r Run) Count(kinds ...Kind) (n int) {
	for _, a := range r.Answers {
		if slices.Contains(kinds, a.Kind) {
			n++
		}
	}
	return n
}

// Waits returns the median and the longest time from an answer to the next question. Both are zero without a second question.
func (r Run) Waits() (median, longest time.Duration) {
	if len(r.Answers) < 2 {
		return 0, 0
	}
	var all []time.Duration
	for _, a := range r.Answers[1:] {
		all = append(all, a.Waited)
	}
	slices.Sort(all)
	return all[len(all)/2], all[len(all)-1]
}

// conversation is a run in progress.
type conversation struct {
	User
	Run
	session *terminal.Session
	// since is the time of the last answer, or of the start.
	since time.Time
}

// Answer runs a command until it ends. An exit status other than 0 is no error.
func (u User) Answer(ctx context.Context, command *exec.Cmd) (Run, error) {
	c := &conversation{User: u, since: time.Now()}
	var err error
	if c.session, err = terminal.Start(command); err != nil {
		return Run{}, err
	}
	defer c.session.Close()
	for err == nil {
		var p prompt
		if p, err = c.nextPrompt(ctx); errors.Is(err, terminal.ErrEnded) {
			c.Status, err = c.session.Wait(ctx)
			break
		} else if err == nil {
			err = c.reply(ctx, p)
		}
	}
	c.Transcript = c.session.Transcript()
	return c.Run, err
}

func (c *conversation) nextPrompt(ctx context.Context) (p prompt, err error) {
	err = c.session.Until(ctx, func(text string) bool {
		p = prompt(text)
		return p.isMenu()
	})
	return p, err
}

func (c *conversation) reply(ctx context.Context, p prompt) error {
	if p.isQuestion() {
		return c.answerQuestion(ctx, p)
	}
	if len(c.Answers) > 0 && c.AfterLast == 0 {
		c.AfterLast = time.Since(c.since)
	}
	var option string
	switch {
	case p.offers(acceptDiff):
		if c.Diffs, option = c.Diffs+1, declineDiff; c.AcceptsDiff {
			option = acceptDiff
		}
	case p.offers(acceptHarm):
		option = refuseHarm
	case p.asksToPush():
		option = confirmPush
	default:
		return fmt.Errorf("the prompt is unknown:\n%s", p)
	}
	err := c.session.Choose(ctx, option)
	c.since = time.Now()
	return err
}

func (c *conversation) answerQuestion(ctx context.Context, p prompt) error {
	a := Answer{Address: p.address(), Waited: time.Since(c.since)}
	var known Resource
	for address, r := range c.Knows {
		if squeeze(address) == a.Address {
			a.Address, known = address, r
			break
		}
	}
	select {
	case <-time.After(c.Reading):
	case <-ctx.Done():
		return ctx.Err()
	}
	var err error
	if a.Kind, err = c.decide(ctx, p, a.Address, known); err != nil {
		return err
	}
	c.Answers, c.AfterLast = append(c.Answers, a), 0
	c.Questions += fmt.Sprintf("-------- Shown after %.1f s. Answer: %s\n", a.Waited.Seconds(), a.Kind)
	if a.Kind == Entered {
		return c.enter(ctx, known.ImportID)
	}
	c.since = time.Now()
	return c.session.Choose(ctx, map[Kind]string{Yes: sayYes, Other: sayYes, New: sayNew, Skipped: skip}[a.Kind])
}

// decide looks through the first candidates, and leaves the right one on the screen. If a question returns because its answer
// was refused, the user enters the ID, and then gives up.
func (c *conversation) decide(ctx context.Context, p prompt, address string, known Resource) (_ Kind, err error) {
	tried := func(kinds ...Kind) bool {
		return slices.ContainsFunc(c.Answers, func(a Answer) bool { return a.Address == address && slices.Contains(kinds, a.Kind) })
	}
	c.Questions += "\n" + p.question()
	if known.IsNew && !tried(New) {
		return New, nil
	}
	for kind, left := Yes, min(p.otherCandidates(), CandidatesRead-1); len(known.IDs) > 0 && !tried(Yes, Other); kind, left = Other, left-1 {
		if p.offers(sayYes) && slices.ContainsFunc(known.IDs, p.proposes) {
			return kind, nil
		}
		if left == 0 {
			break
		}
		if p, err = c.nextCandidate(ctx); err != nil {
			return "", err
		}
		c.Questions += "\n" + p.question()
	}
	if known.ImportID != "" && !tried(Entered) {
		return Entered, nil
	}
	return Skipped, nil
}

// nextCandidate relies on the list of candidates, which opens with the next one selected.
func (c *conversation) nextCandidate(ctx context.Context) (p prompt, err error) {
	if err := c.session.Choose(ctx, showOthers); err != nil {
		return "", err
	}
	if err := c.session.Until(ctx, func(text string) bool { return prompt(text).isMenu() && !prompt(text).isQuestion() }); err != nil {
		return "", err
	}
	if err := c.session.Send(terminal.Enter); err != nil {
		return "", err
	}
	err = c.session.Until(ctx, func(text string) bool {
		p = prompt(text)
		return p.isMenu() && p.isQuestion()
	})
	return p, err
}

func (c *conversation) enter(ctx context.Context, id string) error {
	isInput := func(text string) bool { return strings.HasSuffix(text, inputHelp+"\n") }
	if err := c.session.Choose(ctx, enterID); err != nil {
		return err
	}
	if err := c.session.Until(ctx, isInput); err != nil {
		return err
	}
	c.since = time.Now()
	if err := c.session.Send(id, terminal.Enter); err != nil {
		return err
	}
	return c.session.Until(ctx, func(text string) bool { return !isInput(text) })
}
