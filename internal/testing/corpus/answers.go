package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/respondent"
)

const answersFile = "corpus_answers.tf"

// groundTruth has the live resource of each AWS instance, by address. It has nil for an instance that is really new.
// An instance that it lacks is not scored.
type groundTruth map[string]*liveResource

// liveResource tells whether an ID in a report names one resource.
type liveResource struct {
	ids   []string // Each of these names the resource by itself.
	parts []string // An ID that contains all of these names the resource too, whatever their order and separator.
}

func (l *liveResource) isNamedBy(c importCandidate) bool {
	if l == nil {
		return false
	}
	texts := []string{c.ID, c.ImportID}
	if len(c.Identity) > 0 {
		texts = append(texts, fmt.Sprint(c.Identity))
	}
	return slices.ContainsFunc(texts, func(text string) bool {
		lacks := func(part string) bool { return !strings.Contains(text, part) }
		return text != "" && (slices.Contains(l.ids, text) || len(l.parts) > 0 && !slices.ContainsFunc(l.parts, lacks))
	})
}

func (l *liveResource) String() string {
	if l == nil {
		return "none"
	}
	return strings.Join(slices.Concat(l.ids, l.parts), " ")
}

// resource returns the resource of an identified or proposed instance.
func (e importEntry) resource() importCandidate {
	return importCandidate{importTarget: e.Match.importTarget, ID: e.ID}
}

// answer is an import block that the simulated user writes.
type answer struct {
	importEntry
	target   importTarget
	confirms bool // Whether the block accepts a proposal.
}

// answerFor returns the answer to an instance's question, if it asks one and offers the right resource.
func (t groundTruth) answerFor(e importEntry) (answer, bool) {
	isProposal := e.Match.Status == statusProposed && cmp.Or(e.Match.Decision, e.Address) == e.Address
	if !isProposal && e.Match.Status != statusAmbiguous {
		return answer{}, false
	}
	offered := e.Match.Candidates[:min(len(e.Match.Candidates), respondent.CandidatesRead)]
	if isProposal {
		offered = slices.Concat([]importCandidate{e.resource()}, offered)
	}
	for i, c := range offered {
		if t[e.Address].isNamedBy(c) && (c.ImportID != "" || len(c.Identity) > 0) {
			return answer{e, c.importTarget, isProposal && i == 0}, true
		}
	}
	return answer{}, false
}

// chooseAnswers returns what a user who knows the truth answers after one run: the questions that wait for no other, but
// only the proposals of the lowest round. If there is no such question, the user answers the first one that waits.
func (t groundTruth) chooseAnswers(report importReport, isAnswered func(address string) bool) []answer {
	var ready, waiting []answer
	lowestRound := 0
	for _, address := range sortedKeys(report) {
		switch a, ok := t.answerFor(report[address]); {
		case !ok || isAnswered(address):
		case a.Match.WaitsFor != "":
			waiting = append(waiting, a)
		default:
			ready = append(ready, a)
			if a.Match.Status == statusProposed && (lowestRound == 0 || a.Match.Round < lowestRound) {
				lowestRound = a.Match.Round
			}
		}
	}
	if len(ready) > 0 || len(waiting) == 0 {
		return slices.DeleteFunc(ready, func(a answer) bool { return a.Match.Status == statusProposed && a.Match.Round > lowestRound })
	}
	// A proposal has a round and no question number, and comes after the numbered questions.
	return []answer{slices.MinFunc(waiting, func(a, b answer) int {
		return cmp.Or(cmp.Compare(a.Match.Round, b.Match.Round), cmp.Compare(a.Match.Question, b.Match.Question))
	})}
}

// block returns the import block that gives the target to an instance.
func (t importTarget) block(address string) (string, error) {
	argument, value := "id", any(t.ImportID)
	if t.ImportID == "" {
		argument, value = "identity", t.Identity
	}
	// JSON is an HCL expression, once the template sequences are escaped.
	expression, err := json.Marshal(value)
	escaped := strings.NewReplacer("${", "$${", "%{", "%%{").Replace(string(expression))
	return fmt.Sprintf("import {\n  to = %s\n  %s = %s\n}\n", address, argument, escaped), err
}

// answerQuestions runs import in the initialized working directory, adds the answers of a user who knows the truth, and
// repeats both until nothing more can be answered. The logs get each run's JSON and the answers.
func (r *importRoute) answerQuestions(ctx context.Context, truth groundTruth) (err error) {
	score, file := newAnswerScore(truth), filepath.Join(r.dir(), answersFile)
	var blocks []byte
	defer func() {
		if len(blocks) > 0 {
			err = errors.Join(err, os.Rename(file, filepath.Join(r.logs, fmt.Sprintf("%02d-%s", r.steps, answersFile))))
		}
		r.recordAnswers(score)
	}()
	for {
		report, err := r.importAndKeep(ctx, fmt.Sprint("import ", score.runs+1))
		if err != nil {
			return err
		}
		score.addRun(report)
		answers := truth.chooseAnswers(report, score.isAnswered)
		if len(answers) == 0 {
			return nil
		}
		for _, a := range answers {
			block, err := a.target.block(a.Address)
			if err != nil {
				return err
			}
			score.addAnswer(a)
			blocks = append(blocks, block...)
		}
		if err := os.WriteFile(file, blocks, 0o644); err != nil {
			return err
		}
	}
}

// importAndKeep runs import -json, and saves its JSON without the other output.
func (r *importRoute) importAndKeep(ctx context.Context, name string) (importReport, error) {
	s := r.runImport(ctx, name, []string{"-json"})
	report, err := parseImport(s)
	if err != nil {
		return nil, err
	}
	var document json.RawMessage
	if err := decodeOutput(s.output, &document); err != nil {
		return nil, err
	}
	return report, os.WriteFile(filepath.Join(r.logs, fmt.Sprintf("%02d-import.json", r.steps)), document, 0o644)
}
