package match

import (
	"iter"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// Solve applies the rules of the graph's stage. It returns either decisions, or the facts that it needs before it can decide.
// It performs no I/O, and the same arguments always give the same result.
func Solve(graph Graph, facts Facts, policy Policy) (Decisions, []Need) {
	return solve(table(), graph, facts, policy)
}

func solve(rows []row, graph Graph, facts Facts, policy Policy) (Decisions, []Need) {
	s := newSolver(rows, graph, facts, policy)
	for _, r := range s.rows {
		if !slices.Contains(r.stages, graph.Stage) || s.result.Restart {
			continue
		}
		s.rule, s.vetoed = r.name, map[*node][]string{}
		if r.apply(s); s.lacksFacts() {
			return Decisions{}, s.needs
		}
	}
	for _, n := range s.nodes {
		if n.isChanged {
			s.result.Changed[n.Address] = n.Decision
		}
	}
	s.result.HasProposals = len(s.proposals) > 0
	return s.result, nil
}

// solver has the working state of one call of Solve. A rule that lacks a fact goes on with the other instances, so that their
// needs are fetched together, and then returns. Solve discards what it has decided meanwhile.
type solver struct {
	graph  Graph
	facts  Facts
	policy Policy
	rows   []row

	nodes     []*node
	byAddress map[string]*node
	// claimed has the resources that are in the state or have been taken. named has the identified instances by the values
	// that others may refer to them with, as of the last call of index.
	claimed map[Key]bool
	named   map[string][]*node
	// isIndexed is unset if any instance has got or lost a resource since then.
	isIndexed bool

	// rule is the name of the running rule, and vetoed has the vetoes that it has met for each instance.
	rule   string
	vetoed map[*node][]string
	needs  []Need
	asked  map[Question]bool
	result Decisions

	// The rules of one stage share these.
	lookups   lookups
	search    search
	proposals map[*node]fit
	sensitive map[string]bool
	ranking   ranking
	// releasers is for releasedBy.
	releasers map[string]*node
}

// node is an instance with its current decision.
type node struct {
	*Instance
	Decision
	isChanged bool
}

func newSolver(rows []row, graph Graph, facts Facts, policy Policy) *solver {
	s := &solver{
		graph: graph, facts: facts, policy: policy, byAddress: make(map[string]*node, len(graph.Instances)), asked: map[Question]bool{},
		rows:   slices.DeleteFunc(slices.Clone(rows), func(r row) bool { return !r.isFor(policy) }),
		result: Decisions{Changed: map[string]Decision{}, Round: graph.Round},
	}
	if s.graph.Trace == nil {
		s.graph.Trace = &Trace{}
	}
	s.graph.Trace.link()
	nodes := make([]node, len(graph.Instances))
	s.nodes = make([]*node, 0, len(nodes))
	for n, i := range graph.Instances {
		nodes[n] = node{Instance: i, Decision: i.Earlier}
		s.nodes, s.byAddress[i.Address] = append(s.nodes, &nodes[n]), &nodes[n]
	}
	s.index()
	return s
}

// index brings claimed and named up to date.
func (s *solver) index() {
	if s.isIndexed {
		return
	}
	s.isIndexed = true
	s.claimed, s.named = make(map[Key]bool, len(s.nodes)), make(map[string][]*node, len(s.nodes))
	for _, key := range s.graph.Taken {
		s.claimed[key] = true
	}
	for _, n := range s.nodes {
		if n.Match != nil {
			s.claimed[n.Match.Resource.Key] = true
		}
		if r := n.live(); r != nil {
			for _, name := range r.Names {
				s.named[name] = append(s.named[name], n)
			}
		}
	}
}

// live returns the resource of an identified instance, and otherwise nil. n may be nil.
func (n *node) live() *Resource {
	switch {
	case n == nil:
		return nil
	case n.Match != nil:
		return n.Match.Resource
	}
	return n.Stored
}

func (n *node) hasResource() bool { return n.live() != nil }

// compared returns nil unless the instance has a match that has been compared. n may be nil.
func (n *node) compared() *Comparison {
	if n == nil || n.Match == nil {
		return nil
	}
	return n.Match.Comparison
}

// status disregards the ranking, so that a score never leads to a match.
func (n *node) status() Status {
	d := n.Decision
	d.Ranking = nil
	status, _ := d.Status(n.Config)
	return status
}

// liveValue returns the attributes of an identified instance's resource, and otherwise nil.
func (s *solver) liveValue(address string) tfvalue.Object {
	if r := s.byAddress[address].live(); r != nil {
		return r.State
	}
	return nil
}

func (s *solver) isOpen(n *node) bool { return n != nil && s.policy.isOpen(n.Instance, &n.Decision) }

func (s *solver) isUnfound(n *node) bool {
	return n != nil && s.policy.isUnfound(n.Instance, &n.Decision)
}

// where returns the instances that pass a test.
func (s *solver) where(passes func(*node) bool) (out []*node) {
	for _, n := range s.nodes {
		if passes(n) {
			out = append(out, n)
		}
	}
	return out
}

// anyHasResource reports whether any resource shows that the configuration is deployed in the account.
func (s *solver) anyHasResource() bool {
	return slices.ContainsFunc(s.nodes, func(n *node) bool { return n.hasResource() && !n.IsNamed && !n.isOnlyOccupant() })
}

// ask returns the answer to a question of an instance. If there is none yet, it notes the need and returns nil.
func (s *solver) ask(n *node, need Need) *Answer {
	if n != nil {
		need.Instance, need.Scope = n.Instance, n.Scope
	}
	if need.About != nil {
		need.Resource = need.About.Key
	}
	answer := s.facts[need.Question]
	if answer == nil && !s.asked[need.Question] {
		s.asked[need.Question], s.needs = true, append(s.needs, need)
	}
	return answer
}

func (s *solver) lacksFacts() bool { return len(s.needs) > 0 }

// read returns the answer to AskRead, which the listing may have.
func (s *solver) read(n *node, l *Listed) *Answer {
	if l.Resource != nil {
		return &Answer{Resource: l.Resource}
	}
	return s.ask(n, Need{Question: Question{Kind: AskRead, Name: l.Name}, Listed: l})
}

// similarTo returns the answer to AskSimilar. Both results are nil while that fact is missing.
func (s *solver) similarTo(n *node) (*Listing, *problem.Problem) {
	if answer := s.ask(n, Need{Question: Question{Kind: AskSimilar}}); answer != nil {
		return answer.Listing, answer.Problem
	}
	return nil, nil
}

// isTaken reports whether another instance has a listed resource, as far as that shows without a read.
func (s *solver) isTaken(n *node, l *Listed) bool {
	if l.Resource != nil {
		return s.claimed[l.Resource.Key]
	}
	isUniversal := IsARN(l.Name) || ec2ID.MatchString(l.Name) // an aws_default_vpc and an aws_vpc can have the same resource
	return slices.ContainsFunc(s.named[l.Name], func(other *node) bool {
		isAlike := other.typeGroup() == n.typeGroup() && other.Known.GetString("region") == n.Known.GetString("region")
		return other.hasResource() && (isAlike || isUniversal && other.isTaggable())
	})
}

func (s *solver) compare(n *node, r *Resource) *Answer {
	return s.ask(n, Need{Question: Question{Kind: AskComparison}, About: r})
}

// claim is what a veto judges: that an instance is a resource. The other fields are set where the rule has them.
type claim struct {
	*node
	fit
	assessment *assessment
	references *referenceResult
	holder     *problem.Holder
}

// objection is a veto's reason. The rule that has consulted the veto decides what becomes of the instance.
type objection struct {
	// text is a clause or a sentence, and problem the whole explanation. Many vetoes need neither.
	text    string
	problem *problem.Problem
	// candidates are resources to show. At ofLookup the first is the rejected one, whose parts are then rejected too.
	candidates []Candidate
}

// objectIf returns an objection without a reason, or nil.
func objectIf(condition bool) *objection {
	if condition {
		return &objection{}
	}
	return nil
}

// vetoes returns the vetoes of a checkpoint.
func (s *solver) vetoes(at checkpoint) iter.Seq[*row] {
	return func(yield func(*row) bool) {
		for n := range s.rows {
			if slices.Contains(s.rows[n].checkpoints, at) && !yield(&s.rows[n]) {
				return
			}
		}
	}
}

// veto returns the first objection of a checkpoint, or nil.
func (s *solver) veto(at checkpoint, c claim) *objection {
	for r := range s.vetoes(at) {
		if o := s.consult(r, c); o != nil {
			return o
		}
	}
	return nil
}

func (s *solver) consult(r *row, c claim) *objection {
	o := r.object(s, c)
	if o != nil && !slices.Contains(s.vetoed[c.node], r.name) {
		s.vetoed[c.node] = append(s.vetoed[c.node], r.name)
	}
	return o
}

// rulesFor returns the names that a decision on an instance records.
func (s *solver) rulesFor(n *node) []string { return append([]string{s.rule}, s.vetoed[n]...) }

// take gives an instance a resource that has been compared with its configuration.
func (s *solver) take(n *node, f fit, method Method, evidence string) {
	m := &Match{Resource: f.resource, Comparison: f.comparison, Method: method, Evidence: evidence, Rules: s.rulesFor(n)}
	m.Tolerated = n.differences(f)
	n.Decision, n.isChanged = Decision{Match: m, History: n.History}, true
	n.Verdict, s.claimed[f.resource.Key], s.isIndexed = nil, true, false
	s.noteHolders(n)
}

// leaveOut records why an instance has no resource.
func (s *solver) leaveOut(n *node, p *problem.Problem) {
	s.isIndexed = s.isIndexed && n.Match == nil
	n.Decision, n.isChanged = Decision{Problem: p, ProblemRules: s.rulesFor(n), History: n.History}, true
}
