package values

import (
	"cmp"
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
)

type stage int

const (
	searching stage = iota
	trying
	abandoned
	// keptAsDeclared is the stage of an import block's value that a use contradicts, if the search has found no better one.
	keptAsDeclared
)

// maxTrials limits the candidates that are tried for one value. Each takes a plan or two.
const maxTrials = maxEnumerated + 1

// randomValue is the search for the value of one instance, or for one secret of an AWS instance.
type randomValue struct {
	generator
	owner *graph.Instance
	// attribute names the secret. It is "" for a random_* instance, which has arguments.
	attribute string
	arguments tfvalue.Object
	stage     stage
	// value is in the scratch state: the placeholder, or the candidate being tried.
	value string
	// declared is the value that an import block gives, or "". It is the first candidate, and needs no use to confirm it.
	declared string
	// votes counts the uses that suggest each candidate.
	votes map[string]int
	tried []string
	// baseline is what each use planned with the placeholder.
	baseline map[graph.Use]tfvalue.Leaves
	// conflicts are the uses that contradicted a candidate.
	conflicts []string
	// confirmed is set once a use has shown the candidate in AWS. That use may become unknown in a later plan.
	confirmed bool
	// moved is set once an integer has had its second placeholder.
	moved bool
}

func (v *randomValue) isInteger() bool { return v.owner.Address.Type == randomInteger }

// isDeclared reports whether the value in the scratch state is that of an import block.
func (v *randomValue) isDeclared() bool { return v.declared != "" && v.value == v.declared }

// writeEntry gives the random_* instance its current value and arguments.
func (s *Solver) writeEntry(v *randomValue) {
	method := match.Solved
	if v.isDeclared() {
		method = match.ByImport
	}
	s.recreate(v.owner, v.arguments, v.attributes(v.value), method)
}

// texts returns all spellings of a value.
func (v *randomValue) texts(value string) []string {
	if v.isInteger() {
		return []string{value}
	}
	var out []string
	for _, s := range v.spellings {
		out = append(out, s.format(value))
	}
	return out
}

func (v *randomValue) propose(candidate string) {
	if candidate != "" {
		v.votes[candidate]++
	}
}

// placeRandom puts a random_* instance into the scratch state, and keeps its arguments up to date.
func (s *Solver) placeRandom(i *graph.Instance, arguments tfvalue.Object) {
	v := s.of(i).random
	switch {
	case v == nil:
		v = &randomValue{owner: i, arguments: arguments, votes: map[string]int{}, baseline: map[graph.Use]tfvalue.Leaves{}}
		v.generator, s.edit(i).random = newGenerator(i.Address.Type, i.Name, arguments), v
		v.declared = importedRandomValue(i)
		if v.isInteger() && tfvalue.Integer(arguments, "min") == tfvalue.Integer(arguments, "max") {
			v.stage, v.confirmed = trying, true
		} else if v.isInteger() && v.placeholder == v.declared { // its uses would show no effect, and so could not contradict it
			v.value = v.declared
			if others, _ := v.otherIntegers(); len(others) > 0 {
				v.placeholder = others[0]
			}
		}
		s.setValue(v, v.placeholder)
	case v.stage != abandoned && (i.Problem() != nil || !arguments.Identical(v.arguments)):
		v.arguments, v.attributes = arguments, newGenerator(i.Address.Type, i.Name, arguments).attributes
		s.writeEntry(v)
	}
}

// setValue changes a value in the scratch state. "" gives the search up, which removes the secret or the instance
// unless an import block has a value for it.
func (s *Solver) setValue(v *randomValue, value string) {
	s.changed = append(s.changed, v)
	s.release(v)
	if v.value = value; value == "" && v.declared != "" {
		v.stage, v.value, v.confirmed = keptAsDeclared, v.declared, true
	} else if value == "" {
		v.stage = abandoned
	}
	switch {
	case v.attribute != "":
		s.ledger.Rewrite(v.owner)
	case v.value == "":
		s.ledger.LeaveOut(v.owner, unsolved(v, s.graph.Last.Err() != nil))
	default:
		s.writeEntry(v)
	}
}

// ForgetStaleUses has instances looked up again whose entry may still reflect an earlier value: those that a rejected
// candidate identified, and those whose ignore_changes hides the new value from a plan.
// It reports whether a rejected candidate had identified a resource, through which others may have been found.
func (s *Solver) ForgetStaleUses() (hasMisled bool) {
	for _, v := range s.changed {
		rejected := len(v.tried) > 1 || len(v.tried) == 1 && v.stage == abandoned
		for _, u := range s.usesOfValue(v) {
			i := u.Instance
			stale := i.Ignores(u.Argument) || rejected && i.Method() == match.ByArguments
			if v.attribute != "" { // a plan without the secret may not reach the instance again
				stale = rejected && len(u.Live()) == 0
			}
			if stale && !i.IsKept() {
				hasMisled = hasMisled || rejected && i.Found() != nil && v.attribute == ""
				s.ledger.Forget(i)
			}
		}
	}
	return hasMisled
}

// valuesAt returns the random values at a stage that the last plan has seen.
func (s *Solver) valuesAt(at stage) []*randomValue {
	var out []*randomValue
	changed := map[*randomValue]bool{}
	for _, v := range s.changed {
		changed[v] = true
	}
	for _, i := range s.graph.Planned {
		for _, v := range s.valuesOf(i) {
			if i.Fields() != nil && v.stage == at && !changed[v] {
				out = append(out, v)
			}
		}
	}
	return out
}

// Propose collects candidates, and starts to try the best one of each value.
func (s *Solver) Propose() {
	values, usedIn := s.valuesAt(searching), map[graph.Use][]*randomValue{}
	for _, v := range values {
		for _, u := range s.witnesses(v) {
			usedIn[u] = append(usedIn[u], v)
		}
	}
	for u, used := range usedIn {
		// Until an instance is identified, its evidence is that of all resources that it may be.
		identified := u.Instance.IsIdentified()
		planned, live := u.Planned(), u.Live()
		used = withoutSiblings(used, planned)
		unmatched := live.Without(planned)
		for path, texts := range planned.Without(live) {
			for _, text := range texts {
				matchText(text, unmatched[path], used, !identified)
				for _, v := range used {
					if v.isInteger() && (identified || len(tfvalue.Distinct(unmatched[path])) == 1) {
						v.matchInteger(text, unmatched[path])
					}
				}
			}
		}
		for _, v := range used {
			v.baseline[u] = planned
		}
	}
	for _, v := range values {
		if v.declared != "" && len(v.tried) == 0 {
			v.stage, v.tried, v.confirmed = trying, []string{v.declared}, true
			s.setValue(v, v.declared)
		} else if len(v.votes) > 0 {
			s.tryNext(v)
		}
	}
}

// withoutSiblings drops the values of which an argument shows another instance instead. References name blocks only.
func withoutSiblings(values []*randomValue, planned tfvalue.Leaves) []*randomValue {
	shown, blocks := map[*randomValue]bool{}, map[string]bool{}
	for _, v := range values {
		if len(planned.Containing(v.texts(v.placeholder)...)) > 0 {
			shown[v], blocks[v.owner.Block] = true, true
		}
	}
	return slices.DeleteFunc(values, func(v *randomValue) bool { return !shown[v] && blocks[v.owner.Block] })
}

// tryNext tries the remaining candidate with the most votes, or gives the value up.
func (s *Solver) tryNext(v *randomValue) {
	left := slices.DeleteFunc(slices.Sorted(maps.Keys(v.votes)), func(c string) bool { return slices.Contains(v.tried, c) })
	if len(left) == 0 || len(v.tried) == maxTrials {
		s.setValue(v, "")
		return
	}
	best := slices.MaxFunc(left, func(a, b string) int { return cmp.Compare(v.votes[a], v.votes[b]) })
	v.stage, v.tried, v.confirmed = trying, append(v.tried, best), false
	s.setValue(v, best)
}

// RejectCandidates moves on from each candidate that a use contradicts, or that none confirms.
// The plan must have settled.
func (s *Solver) RejectCandidates() {
	var rejected []*randomValue
	for _, v := range s.valuesAt(trying) {
		contradicted := false
		for _, u := range s.witnesses(v) {
			effect, live := v.effectOn(u), u.Live()
			switch {
			case len(effect) == 0, len(effect.Containing(tfvalue.UnknownLeaf)) > 0, !u.Instance.IsIdentified():
			case len(effect.Without(live)) == 0:
				v.confirmed = true
			case u.Instance.DiffersIn(u.Argument):
				contradicted, v.conflicts = true, append(v.conflicts, u.String())
			case !v.isInteger(): // AWS has normalized the text around it, or does not return it
				v.confirmed = v.confirmed || len(live.Containing(v.texts(v.value)...)) > 0
			}
		}
		if objection := s.objectionTo(v); objection != "" {
			contradicted, v.conflicts = true, append(v.conflicts, objection)
		}
		if contradicted || !v.confirmed {
			rejected = append(rejected, v)
		}
	}
	for _, v := range rejected { // only now, because two secrets can contradict each other
		if v.isDeclared() { // the resources that have been found since may suggest candidates
			v.stage, v.confirmed = searching, false
			s.setValue(v, v.placeholder)
		} else {
			s.tryNext(v)
		}
	}
}

// effectOn returns the parts of an argument that come from the candidate, so that drift elsewhere in it does not count.
func (v *randomValue) effectOn(u graph.Use) tfvalue.Leaves {
	if baseline, ok := v.baseline[u]; ok && len(baseline.Containing(tfvalue.UnknownLeaf)) == 0 {
		return u.Planned().Without(baseline)
	}
	if v.isInteger() && v.baseline[u] == nil {
		return nil // digits occur by chance
	}
	return u.Planned().Containing(v.texts(v.value)...)
}

// GuessIntegers continues the search for integers that no use has suggested.
func (s *Solver) GuessIntegers() {
	for _, v := range s.valuesAt(searching) {
		if !v.isInteger() {
			continue
		}
		others, all := v.otherIntegers()
		differs := false
		for u, planned := range v.baseline {
			differs = differs || u.Instance.IsIdentified() && len(u.Live()) > 0 && len(planned.Without(u.Live())) > 0
		}
		switch {
		case differs && all:
			for _, candidate := range others {
				v.propose(candidate)
			}
			s.tryNext(v)
		case !v.moved && len(others) > 0: // the placeholder may happen to be the value
			v.moved, v.placeholder = true, others[0]
			s.setValue(v, v.placeholder)
		}
	}
}

// Abandon gives up the values that no use has suggested, and the secrets that a failed plan has left unconfirmed.
func (s *Solver) Abandon() {
	for _, i := range s.graph.ByName {
		for _, v := range s.valuesOf(i) {
			if v.stage == searching || v.stage == trying && !v.confirmed && v.attribute != "" {
				s.setValue(v, "")
			}
		}
	}
}
