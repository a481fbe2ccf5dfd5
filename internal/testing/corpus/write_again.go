package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/respondent"
)

// verdict is what import -write -json says of the plan. It declares the keys itself, as a user's script would.
type verdict struct {
	Harmless bool
	Changes  []verdictChange
}

type verdictChange struct {
	Address string
	// Only a harmful effect has a prevention.
	Effects []struct{ Kind, Text, Prevention string }
}

// importAgain runs the command once more, with the pushed state and the edited code, as a colleague would in a new clone.
func (r *importRoute) importAgain(ctx context.Context) error {
	if err := forgetLocalData(r.dir()); err != nil {
		return err
	}
	if err := r.initialize(ctx, r.tools.label("init again")); err != nil {
		return err
	}
	s := r.run(ctx, r.tools.label("import write again"), r.tools.provider, "import", "-write", "-json", "-cli", r.tools.cli)
	r.checkReadOnly(s)
	if !s.completed() {
		return s.err
	}
	var document struct{ Import struct{ Verdict *verdict } }
	if err := decodeOutput(s.output, &document); err != nil {
		return fmt.Errorf("%s: %w", s.name, err)
	}
	differences := compareVerdicts(r.written.Run, document.Import.Verdict, s.err == nil)
	if r.written.again = "same"; len(differences) > 0 {
		r.written.again = "differs"
	}
	r.fail("import -write in a new clone: another verdict, in "+s.log, differences)
	return nil
}

// forgetLocalData leaves what a new clone has after its modules are installed. The directory keeps its path, which arguments
// can contain, and a local state.
func forgetLocalData(dir string) error {
	data := filepath.Join(dir, ".terraform")
	entries, err := os.ReadDir(data)
	for _, entry := range entries {
		if entry.Name() != "modules" {
			err = errors.Join(err, os.RemoveAll(filepath.Join(data, entry.Name())))
		}
	}
	return errors.Join(err, os.RemoveAll(filepath.Join(dir, ".state-backups")))
}

// compareVerdicts lists where the JSON of a second run differs from the status and the text of the first. The second run cannot
// ask, so an instance that the user has called new is an open question again.
func compareVerdicts(first respondent.Run, second *verdict, succeeded bool) (differences []string) {
	if second == nil {
		return []string{"the second run has no verdict"}
	}
	if first.Count(respondent.New) == 0 && (first.Status == 0) != succeeded {
		differences = append(differences, fmt.Sprintf("the first run had status %d, and the second had another", first.Status))
	}
	if succeeded && !second.Harmless {
		differences = append(differences, "the second run has status 0 for a plan that it calls harmful")
	}
	printed, harms := squeeze(first.Transcript), closingHarms(first.Transcript)
	for _, c := range second.Changes {
		if slices.ContainsFunc(first.Answers, func(a respondent.Answer) bool { return a.Kind == respondent.New && a.Address == c.Address }) {
			continue
		}
		for _, effect := range c.Effects {
			expected := c.Address // The text has other words for a harmless effect, and for a question.
			if effect.Prevention != "" && effect.Kind != "open_question" {
				expected = effect.Text
			}
			if !strings.Contains(printed, squeeze(expected)) {
				differences = append(differences, "only the second run says that the apply "+effect.Text)
			}
			harms = slices.DeleteFunc(harms, func(harm string) bool { return squeeze(harm) == squeeze(effect.Text) })
		}
	}
	for _, harm := range harms {
		differences = append(differences, "only the first run says that the apply "+harm)
	}
	return differences
}

var closingWarning = regexp.MustCompile(`Do not apply yet\. The apply (.*?)\. (?:The list above|Prevent each)`)

// closingHarms returns the harms that the last lines repeat. Those are from the plan, while the lists above can be predictions.
func closingHarms(transcript string) []string {
	found := closingWarning.FindStringSubmatch(strings.Join(strings.Fields(transcript), " "))
	if found == nil {
		return nil
	}
	return strings.Split(found[1], ". The apply ")
}

// squeeze removes all white space, because the screen breaks a line anywhere.
func squeeze(text string) string { return strings.Join(strings.Fields(text), "") }
