package main

import (
	"cmp"
	"fmt"
	"strings"
)

// answerScore compares the runs of answerQuestions with the ground truth. Its maps have a description by address, from
// the first run in which the instance belonged there.
type answerScore struct {
	truth groundTruth
	last  importReport

	runs, foundFirst, confirmed int
	answered                    map[string]string

	wronglyIdentified, wronglyProposed, wronglyAbsent map[string]string
}

func newAnswerScore(truth groundTruth) answerScore {
	return answerScore{
		truth: truth, answered: map[string]string{},
		wronglyIdentified: map[string]string{}, wronglyProposed: map[string]string{}, wronglyAbsent: map[string]string{},
	}
}

func (s *answerScore) isAnswered(address string) bool { return s.answered[address] != "" }

func (s *answerScore) addAnswer(a answer) {
	s.answered[a.Address] = fmt.Sprintf("answered after run %d: %s", s.runs, s.last.describe(a.Address))
	if a.confirms {
		s.confirmed++
	}
}

func (s *answerScore) addRun(report importReport) {
	s.last = report
	if s.runs++; s.runs == 1 {
		s.foundFirst = s.count(s.isFound)
	}
	for address, live := range s.truth {
		var faults map[string]string
		switch e := report[address]; {
		case e.Match.Status == statusAbsent && live != nil:
			faults = s.wronglyAbsent
		case e.Match.Status == statusIdentified && !s.isFound(address):
			faults = s.wronglyIdentified
		case e.Match.Status == statusProposed && !live.isNamedBy(e.resource()):
			faults = s.wronglyProposed
		default:
			continue
		}
		faults[address] = cmp.Or(faults[address], fmt.Sprintf("run %d: %s", s.runs, s.describe(address)))
	}
}

func (s *answerScore) exists(address string) bool { return s.truth[address] != nil }

// isFound reports whether the last run has identified an instance as its own resource.
func (s *answerScore) isFound(address string) bool {
	e := s.last[address]
	// An answer is right, and the report does not repeat its import ID.
	return e.Match.Status == statusIdentified && (s.isAnswered(address) || s.truth[address].isNamedBy(e.resource()))
}

func (s *answerScore) isAbsent(address string) bool {
	return s.last[address].Match.Status == statusAbsent
}

func (s *answerScore) count(applies func(address string) bool) (n int) {
	for address := range s.truth {
		if applies(address) {
			n++
		}
	}
	return n
}

// describe returns all that the last run says about an instance, and the truth.
func (s *answerScore) describe(address string) string {
	e := s.last[address]
	text := fmt.Sprintf("%s\n  truth: %s", s.last.describe(address), s.truth[address])
	if taken := cmp.Or(e.Match.ImportID, e.ID); taken != "" {
		text += "\n  reported: " + taken
	}
	if e.Match.WaitsFor != "" {
		text += "\n  waits for: " + e.Match.WaitsFor
	}
	for i, c := range e.Match.Candidates {
		text += fmt.Sprintf("\n  candidate %d: %s, differs in %v. %s", i+1, cmp.Or(c.ImportID, c.ID), c.Differences,
			strings.TrimSpace(strings.Join(c.Reasons, " ")+" "+c.Owner))
	}
	return text
}

// recordAnswers keeps a score and lists its misses. Only a wrong identification fails the route.
func (r *result) recordAnswers(s answerScore) {
	r.answers, r.instances = s, s.count(s.exists)
	if s.runs == 0 {
		return
	}
	list := func(prefix string, byAddress map[string]string) (texts []string) {
		for _, address := range sortedKeys(byAddress) {
			texts = append(texts, prefix+byAddress[address])
		}
		return texts
	}
	r.fail("import: wrongly identified", list("", s.wronglyIdentified))
	r.notes = append(r.notes, list("wrongly proposed in ", s.wronglyProposed)...)
	for _, address := range sortedKeys(s.truth) {
		if s.exists(address) && !s.isFound(address) {
			r.listed = append(r.listed, s.describe(address))
		} else if !s.exists(address) && !s.isAbsent(address) {
			r.notes = append(r.notes, "new, but not called absent: "+s.describe(address))
		}
		if text := s.wronglyAbsent[address]; text != "" && !s.isAbsent(address) {
			r.notes = append(r.notes, "wrongly absent in "+text)
		}
	}
	r.notes = append(r.notes, list("", s.answered)...)
}

// answerColumns follow the column of the AWS instances, which counts those that exist.
func answerColumns() []column {
	of := func(title string, value func(s *answerScore) int) column {
		return column{title, func(r *result) any { return value(&r.answers) }}
	}
	absent := func(title string, exists bool) column {
		return of(title, func(s *answerScore) int {
			return s.count(func(address string) bool { return s.exists(address) == exists && s.isAbsent(address) })
		})
	}
	return []column{
		of("Found at first", func(s *answerScore) int { return s.foundFirst }),
		of("Found", func(s *answerScore) int { return s.count(s.isFound) }),
		of("Answers", func(s *answerScore) int { return len(s.answered) }),
		of("Confirming", func(s *answerScore) int { return s.confirmed }),
		of("Runs", func(s *answerScore) int { return s.runs }),
		of("Wrongly identified", func(s *answerScore) int { return len(s.wronglyIdentified) }),
		of("Wrongly proposed", func(s *answerScore) int { return len(s.wronglyProposed) }),
		of("Absent in a run", func(s *answerScore) int { return len(s.wronglyAbsent) }),
		absent("Absent at the end", true),
		of("New", func(s *answerScore) int { return len(s.truth) - s.count(s.exists) }),
		absent("New and absent", false),
	}
}
