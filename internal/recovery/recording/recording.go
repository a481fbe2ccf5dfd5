package recording

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// Variable is the environment variable with the file that a run is recorded in.
const Variable = "ESTATE_RECORD"

// Recording is the calls of match.Solve that have returned decisions, in their order.
type Recording struct{ Steps []Step }

// Step is one such call.
type Step struct {
	Graph  match.Graph
	Policy match.Policy
	// Facts are those that were fetched for this step. The facts of earlier steps still hold.
	Facts []Fact
	// Decided summarizes the decisions.
	Decided []Summary
}

// Fact is a question with its answer. Type is that of the instance that has asked.
type Fact struct {
	Type     string
	Question match.Question
	Answer   *match.Answer
}

// Summary is a decision without its texts.
type Summary struct {
	Address string
	Status  match.Status
	// ID is that of the resource, and Follows the proposal that it rests on.
	ID, Follows string
	Candidates  []string
	Rules       []string
}

func (s Summary) String() string {
	text := strings.TrimSpace(fmt.Sprintf("%s is %s %s", s.Address, s.Status, s.ID))
	if s.Follows != "" && s.Follows != s.Address {
		text += ", and follows from " + s.Follows
	}
	if len(s.Candidates) > 0 {
		text += ", with the candidates " + problem.List(s.Candidates)
	}
	return text + " (" + strings.Join(s.Rules, ", ") + ")"
}

func summarize(g match.Graph, decisions match.Decisions) (out []Summary) {
	for _, i := range g.Instances {
		d, isChanged := decisions.Changed[i.Address]
		if !isChanged || i.Provider == "" {
			continue
		}
		s := Summary{Address: i.Address, Follows: d.Follows}
		if s.Status, s.Rules = d.Status(i.Config); d.Match != nil {
			s.ID = d.Match.Resource.ID
		}
		if d.Verdict != nil {
			for _, c := range d.Verdict.AllCandidates() {
				s.Candidates = append(s.Candidates, c.ID())
			}
		}
		out = append(out, s)
	}
	return out
}

// Replay solves each step again. It returns the last decision on each instance, and what differs from the recorded decisions.
func (r *Recording) Replay() (last []Summary, differences []string) {
	facts, byAddress := match.Facts{}, map[string]Summary{}
	for n, step := range r.Steps {
		for _, f := range step.Facts {
			facts[f.Question] = f.Answer
		}
		differ := func(format string, args ...any) {
			differences = append(differences, fmt.Sprintf("step %d (%s): ", n+1, step.Graph.Stage)+fmt.Sprintf(format, args...))
		}
		decisions, needs := match.Solve(step.Graph, facts, step.Policy)
		if len(needs) > 0 {
			differ("the recording lacks %d facts, such as %+v", len(needs), needs[0].Question)
			continue
		}
		recorded := map[string]string{}
		for _, s := range step.Decided {
			recorded[s.Address] = s.String()
		}
		for _, s := range summarize(step.Graph, decisions) {
			if byAddress[s.Address] = s; s.String() != recorded[s.Address] {
				differ("%s; recorded: %s", s, cmp.Or(recorded[s.Address], "no decision"))
			}
			delete(recorded, s.Address)
		}
		for _, address := range slices.Sorted(maps.Keys(recorded)) {
			differ("no decision; recorded: %s", recorded[address])
		}
	}
	return slices.SortedFunc(maps.Values(byAddress), func(a, b Summary) int { return strings.Compare(a.Address, b.Address) }), differences
}

// Recorder collects a recording. The methods of a nil Recorder do nothing.
type Recorder struct {
	path      string
	recording Recording
	facts     []Fact
	sensitive sensitive
}

// FromEnvironment returns nil unless Variable is set.
func FromEnvironment() *Recorder {
	if path := os.Getenv(Variable); path != "" {
		return &Recorder{path: path, sensitive: newSensitive()}
	}
	return nil
}

// AddSensitive notes the paths that the schema of a type marks as sensitive, and texts that are secret wherever they occur.
func (r *Recorder) AddSensitive(typeName string, paths func() []string, texts []string) {
	if r == nil {
		return
	}
	if r.sensitive.paths[typeName] == nil {
		r.sensitive.addPaths(typeName, paths())
	}
	for _, text := range texts {
		r.sensitive.pseudonym(text)
	}
}

// AddFact adds an answer to the next step.
func (r *Recorder) AddFact(need match.Need, answer *match.Answer) {
	if r == nil {
		return
	}
	f := Fact{Question: need.Question, Answer: answer}
	if need.Instance != nil {
		f.Type = need.Instance.Type
	}
	r.facts = append(r.facts, f)
}

// AddStep adds a call of match.Solve.
func (r *Recorder) AddStep(g match.Graph, policy match.Policy, decisions match.Decisions) {
	if r == nil {
		return
	}
	for _, i := range g.Instances {
		r.sensitive.addPaths(i.Type, i.Sensitive)
		r.sensitive.types[i.Address] = i.Type
	}
	r.recording.Steps, r.facts = append(r.recording.Steps, Step{g, policy, r.facts, summarize(g, decisions)}), nil
}

// Save writes the recording to a file that only the user can read.
func (r *Recorder) Save() error {
	if r == nil {
		return nil
	}
	text, err := encode(r.recording, &r.sensitive)
	if err == nil {
		err = os.WriteFile(r.path, text, 0o600)
	}
	if err != nil {
		return fmt.Errorf("saving the recording that %s asks for: %w", Variable, err)
	}
	return nil
}
