// Package report describes a finished recovery: what became of each instance, the root cause of each problem, what the next plan
// does about it, and the advice. Result is what the commands print. A Builder makes one from the graph, and changes no instance.
//
// The placeholders in advice are filled here, last, when the names of the CLI, the command and the instance are known.
package report
