package acceptance

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// separator begins the part of the report that lists what was not made.
const separator = "\n## What the emulator cannot make\n\nThese types went no further, with hashicorp/aws alone.\n\n| type | answer |\n|---|---|\n"

// lines returns the sorted lines of a table, with the first row of each type.
func (s *survey) lines(line func(*row) string) []string {
	byType := map[string]string{}
	for _, r := range s.rows {
		if text := line(r); byType[r.typeName] == "" && text != "" {
			byType[r.typeName] = "| " + r.typeName + " | " + text + " |\n"
		}
	}
	return slices.Sorted(maps.Values(byType))
}

// totals counts in the lines of what was made.
func totals(lines []string) string {
	var marked, alike, found int
	for _, line := range lines {
		cells := strings.Split(line, " | ")
		if cells[1] == "yes" {
			marked++
		}
		if cells[2] == "empty" || strings.HasSuffix(cells[2], "as alone") {
			alike++
		}
		if cells[3] != "|\n" && !strings.HasPrefix(cells[3], "–") {
			found++
		}
	}
	return fmt.Sprintf("%d types were made. %d are marked, %d have the plan after it that they have with hashicorp/aws alone, and %d were found again after the state was lost.",
		len(lines), marked, alike, found)
}

// head says what the table shows.
const head = `# Survey of taggable types

Each type was created on the emulator with hashicorp/aws %s, and applied again after its state was deleted. %s

- **marked**: hashicorp/aws alone reads our tags on the object.
- **plan after it**: "as alone" is a change that hashicorp/aws shows without us too, as the emulator does not keep what it was given.
- **found again by**: what led to the object without a state. "Arguments" is its name, or what it belongs to; "list of tags" is AWS's own, which
  lags behind by minutes, and which the emulator does not have for all types: it was given the list that AWS documents. The tags on the object
  itself decide, whatever led there.

Types without a row here work by the same rules, and nobody has looked.

| type | marked | plan after it | found again by |
|---|---|---|---|
`

// markdown is the report.
func (s *survey) markdown(version string) string {
	made := s.lines(func(r *row) string {
		if r.alone.failed != "" || !r.carries {
			return ""
		}
		marked := "no"
		if r.marked() {
			marked = "yes"
		}
		return strings.Join([]string{marked, r.plan(), r.again}, " | ")
	})
	failed := s.lines(func(r *row) string { return brief(r.alone.failed) })
	return fmt.Sprintf(head, version, totals(made)) + strings.Join(made, "") + separator + strings.Join(failed, "")
}

func (r *row) marked() bool { return r.tags[TagEstate] == typesEstate }

// plan is what the plan after the apply shows.
func (r *row) plan() string {
	ours, theirs := cmp.Or(r.wrapped.plan, "empty"), cmp.Or(r.alone.plan, "empty")
	switch {
	case r.wrapped.failed != "":
		return "fails in our wrapper alone: " + brief(r.wrapped.failed)
	case ours != theirs:
		return ours + "; alone: " + theirs
	case ours == "empty":
		return ours
	}
	return ours + ", as alone"
}

// webPage is what the SDK says of an answer that no service of AWS gives: the emulator's web server has one for calls that it lacks.
const webPage = "invalid character '<'"

// found is what led to the object after the state was lost, or behind a dash why nothing did. now is the object that the last apply left
// at the address, said its error.
func (r *row) found(now, said string) string {
	same := r.identity != "" && now == r.identity
	switch {
	case r.wrapped.failed != "":
		return ""
	case r.by != "" && same:
		return r.by
	case same:
		return "a create, which takes it over"
	case r.by != "" && strings.Contains(said, webPage):
		return r.by + "; the emulator cannot change its tags"
	case r.by != "" && said != "":
		return "– found, and not adopted: " + brief(said)
	case r.by != "" && now == "":
		return "– found, and not reached: what it refers to was not taken up"
	case r.by != "":
		return "– found, and another was made"
	case !r.marked():
		return "– the emulator drops its tags"
	case r.alone.plan == Replace:
		return "– the emulator does not keep what it was given, and each plan replaces it"
	case r.arn == "":
		return "– not tried: it would be in AWS's list of tags by an ARN that hashicorp/aws does not show"
	case strings.Count(r.arn, ":") < 5:
		return "– the emulator gives it no valid ARN"
	case r.lost.failed != "":
		return "– the plan stops, and makes no second one: " + brief(r.lost.failed)
	case !r.goesOn():
		return "– not tried: what it refers to was not found"
	}
	return "– not found"
}

// wordy are the parts of the SDK's errors that say nothing here.
var wordy = regexp.MustCompile(`operation error |exceeded maximum number of attempts, \d+, |https response error |RequestID: [^,]*, |deserialization failed, |failed to decode response body.*`)

// brief is the heart of an error, on one line.
func brief(text string) string {
	if _, cause, ok := strings.Cut(text, "hashicorp/aws says: "); ok {
		text, _, _ = strings.Cut(cause, "\n")
	}
	text = strings.Join(strings.Fields(wordy.ReplaceAllString(strings.ReplaceAll(text, "|", "/"), "")), " ")
	if len(text) > 160 {
		text = text[:160] + "…"
	}
	return strings.TrimRight(text, " ,:")
}
