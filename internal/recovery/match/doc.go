// Package match decides which live resource each instance of a configuration is. It is a pure function:
//
//	decisions, needs := match.Solve(graph, facts, policy)
//
// The Graph is what one plan has shown about the configuration, the Facts are what has been read from AWS, and the Policy is
// that of recover or of import. If a rule lacks a fact, Solve returns it as a Need. The caller fetches the needs, adds the
// answers to the facts, and calls Solve again. It then applies the decisions, which lets the next plan show more.
//
// Start with the table in rules.go. It has every rule and every veto in their order, and names the function for each. A
// rule gives an instance a resource or a verdict. A veto rejects a resource that a rule would take. Each decision lists the
// names of those that made it. Reports do not print those names, and the replay of a recording does.
//
// The package uses these words:
//
//   - An instance is open if no lookup could decide and the weaker rules still may. It is waiting while an argument is unknown.
//   - To the rules, an instance is identified if it has a resource. Its status is still "proposed" if it rests on a proposal.
//   - A round starts with accepted proposals, and the matches of an earlier round are settled: no rule withdraws them.
//   - A match is inferred if a reference or a fit has made it, and not a lookup.
//   - A referrer is an instance whose configuration refers to another. A link is where it does so.
//   - A candidate is a live resource that an instance may be. It fits if the next plan would change nothing in it.
//   - A trait is a configured name, label or place, by which a candidate can be ruled out without a plan.
//   - An anchor is an identified instance that an open one refers to, and that ties the open one to this deployment.
//   - A part is an instance that belongs to another one, such as the policy of a role.
//   - A verdict explains why an open instance has no resource, and lists its candidates.
//
// What the rules know about the arguments of a type is in types.yaml of package awstypes.
package match
