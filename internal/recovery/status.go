package recovery

import (
	"crypto/sha256"
	"encoding/json"
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// maxRewrites is how many plans in a row may change an entry before it counts as different in every plan.
const maxRewrites = 2

// ledger writes the status of each instance, and knows what the last plan and the last lookups have seen of it. It implements
// values.Ledger.
type ledger struct {
	graph *graph.Graph
	// secrets returns those that have been found for a restored instance.
	secrets func(*graph.Instance) map[string]string
	// held returns the arguments in which the scratch state has placeholders for a restored instance.
	held    func(*graph.Instance) tfvalue.Object
	records map[*graph.Instance]*record
	// histories has, by address, what the matcher has concluded about the instances that a plan has lacked.
	histories       map[string]match.History
	withoutStandIns bool
	answers         Answers
}

// record is what the ledger knows about one instance.
type record struct {
	// planned is the fingerprint that the last plan saw, and rewrites the number of consecutive plans that changed it.
	planned  string
	rewrites int
	// searchedWith and restoredWith are the inputs of the last lookup and the last restore.
	searchedWith, restoredWith inputs
}

// inputs are what a lookup or a restore depends on.
type inputs struct {
	provider graph.Provider
	scope    string
	// known is the encoded configuration. To save memory, it is kept only for identityChanged and confirmAssumptions, which
	// need it for a type with a key and for a configuration with unknown arguments.
	known    []byte
	isMasked bool
}

func inputsOf(i *graph.Instance) inputs {
	in := inputs{provider: i.Request.Provider, scope: i.Scope(), isMasked: len(i.Masked) > 0}
	if awstypes.Of(i.Address.Type).Key != "" || len(i.Known.UnknownAttributes()) > 0 {
		in.known = i.Known.Encode()
	}
	return in
}

// areOf reports whether an instance still has these inputs.
func (in inputs) areOf(i *graph.Instance) bool {
	return in.scope == i.Scope() && in.isMasked == (len(i.Masked) > 0)
}

func newLedger(g *graph.Graph) *ledger {
	return &ledger{graph: g, records: map[*graph.Instance]*record{}, histories: map[string]match.History{}}
}

func (l *ledger) of(i *graph.Instance) *record {
	if l.records[i] == nil {
		l.records[i] = &record{}
	}
	return l.records[i]
}

// updateInstances makes the graph's instances those of its last plan. isSolved tells the confirmed random values.
func (l *ledger) updateInstances(isSolved func(*graph.Instance) bool) {
	g := l.graph
	inPrior, isPlanned := g.MovePrior(), map[*graph.Instance]bool{}
	g.Planned = nil
	for _, p := range g.Last.Instances {
		name := p.Address.String()
		i := g.ByName[name]
		if p.Removed { // unless it is in the prior state, its key came from a placeholder
			l.remove(i)
			continue
		} else if i == nil {
			i = graph.New(p.Address)
			i.Resource, g.ByName[name] = g.References.Resource(p.Address), i
			i.SetReasons(match.Decision{History: l.histories[name]})
		}
		i.Change, i.Request = p.Change, p.Request.Decode()
		if i.Answer = nil; !p.Imported { // an import block overrules an earlier answer
			i.Answer = l.answers.about(name)
		}
		if inPrior[name] || inPrior[p.PreviousAddress] {
			i.SetKept()
		}
		if i.IsKept() && i.Request != nil {
			i.Evidence = []tfvalue.Object{i.Request.Prior}
		} else if i.Request != nil && !p.Imported {
			i.Request.Prior = nil // a copy of our own entry
		}
		g.Planned, isPlanned[i] = append(g.Planned, i), true
	}
	slices.SortFunc(g.Planned, graph.ByName)
	// Of what a failed plan did not reach, only what AWS has confirmed stays. The rest may come from placeholders.
	for _, i := range g.ByName {
		if !isPlanned[i] && (len(g.Last.Errors) == 0 || i.Found() == nil && !isSolved(i)) {
			l.remove(i)
		}
	}
}

func (l *ledger) remove(i *graph.Instance) {
	if i != nil {
		l.histories[i.Name] = i.Decision().History
		delete(l.graph.ByName, i.Name)
		delete(l.records, i)
	}
}

// fingerprint is a hash of what a plan can see of an instance's entry.
func fingerprint(i *graph.Instance) string {
	if i.Fields() == nil {
		return ""
	}
	paths, _ := json.Marshal(tfstate.EncodePaths(i.Sensitive)) // its parts are JSON
	sum := sha256.Sum256(append(paths, i.Fields()["attributes"]...))
	return string(sum[:])
}

// notePlanned records the entries that a plan has seen. hasNewValues is set if a random value explains why some have changed.
func (l *ledger) notePlanned(hasNewValues bool) {
	for _, i := range l.graph.ByName {
		r, now := l.of(i), fingerprint(i)
		if r.rewrites++; now == r.planned || now == "" || r.planned == "" || hasNewValues {
			r.rewrites = 0
		}
		r.planned = now
	}
}

// hasChanged reports whether any entry differs from the one that the last plan saw.
func (l *ledger) hasChanged() bool {
	for _, i := range l.graph.ByName {
		if r, now := l.of(i), fingerprint(i); now != r.planned && (now == "" || r.rewrites < maxRewrites) {
			return true
		}
	}
	return false
}

// apply records a decision of the matcher.
func (l *ledger) apply(i *graph.Instance, d match.Decision) {
	switch {
	case d.Match != nil && i.Found() == nil:
		i.SetMatched(source.FoundOf(i, d.Match))
		if i.Evidence = i.Found().Evidence(); d.Match.Comparison == nil {
			break
		}
		// A resource with ownership tags is restored again, because its entry records the address in those.
		if l.restore(i, source.EntryOf(d.Match.Comparison)); d.Match.Method != match.ByTag {
			l.of(i).restoredWith = inputsOf(i)
		}
	case d.Problem != i.Problem():
		i.SetLeftOut(d.Problem)
		if l.of(i).searchedWith = inputsOf(i); d.Rejected != nil || d.Problem.IsOpen { // the same lookup would find the same
			i.Evidence = nil
		}
	}
	i.SetReasons(d)
}

// restore gives an instance with a live resource its entry. It may be called for several instances at a time.
func (l *ledger) restore(i *graph.Instance, e *graph.Entry) {
	i.SetRestored(e, fieldsOf(e, nil))
	if secrets, held := l.secrets(i), l.held(i); len(secrets)+len(held) > 0 {
		shown := *e
		shown.Value = maps.Clone(e.Value)
		shown.Value.Merge(held)
		i.SetRestored(e, fieldsOf(&shown, secrets))
	}
}

// fieldsOf returns an entry as a state has it.
func fieldsOf(e *graph.Entry, secrets map[string]string) tfstate.Fields {
	fields, value := tfstate.Fields{}, tfvalue.Object{}
	value.Merge(e.Value)
	for name, secret := range secrets {
		value[name] = tfvalue.EncodeString(secret)
	}
	fields.Set("schema_version", e.SchemaVersion)
	if fields.Set("attributes", tfvalue.DecodeObject(value)); len(e.Private) > 0 {
		fields.Set("private", e.Private)
	}
	return fields
}

// Rewrite implements values.Ledger.
func (l *ledger) Rewrite(i *graph.Instance) {
	if i.Restored() != nil {
		l.restore(i, i.Restored())
	}
}

// Recreate implements values.Ledger.
func (*ledger) Recreate(i *graph.Instance, attributes map[string]any, method match.Method) {
	fields := tfstate.Fields{}
	fields.Set("attributes", attributes)
	i.SetRecreated(fields, method)
}

// StandIn implements values.Ledger.
func (l *ledger) StandIn(i *graph.Instance, p *problem.Problem) {
	if i.SetStandIn(i.Fields(), p); l.withoutStandIns {
		i.SetStandIn(nil, p)
	}
}

func (l *ledger) removeStandIns() {
	l.withoutStandIns = true
	for _, i := range l.graph.ByName {
		if i.Status() == graph.StandIn {
			i.SetStandIn(nil, i.Problem())
		}
	}
}

// LeaveOut implements values.Ledger.
func (*ledger) LeaveOut(i *graph.Instance, p *problem.Problem) { i.SetLeftOut(p) }

// Flag implements values.Ledger.
func (*ledger) Flag(i *graph.Instance, p *problem.Problem) { i.SetProblem(p) }

// Forget implements values.Ledger.
func (l *ledger) Forget(i *graph.Instance) {
	i.SetPending()
	l.of(i).searchedWith, l.of(i).restoredWith = inputs{}, inputs{}
}

// found gives an instance a resource that the matcher has not decided on: an orphan, or one that an import block names.
func (*ledger) found(i *graph.Instance, f *graph.Found) { i.SetMatched(f) }
