// Package codefix shows where the code differs from the live resources, by file and line, and edits the code to match.
//
// It edits only literal and missing arguments in the user's own files, and only where that changes no other instance. For every
// other difference it names the value that is needed, and the line that the value comes from. It needs no provider and no network.
package codefix

import (
	"cmp"
	"os"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// Scope selects edits.
type Scope int

const (
	// All selects every edit.
	All Scope = iota
	// Replacements selects the edits of arguments that force a replacement.
	Replacements
)

// Finding is a value in which the code differs from a resource, or another cause of a replacement. No field contains a secret.
type Finding struct {
	Address string `json:"address"`
	// File is relative to the root module. Line is that of the value, or of the block that lacks it. Both are zero if no block
	// declares the instance.
	File string `json:"file,omitempty"`
	Line int    `json:"line,omitempty"`
	// Path begins with Argument, as in tags.Name. Both are "" for a replacement that no argument is known to force.
	Argument string `json:"argument,omitempty"`
	Path     string `json:"path,omitempty"`
	Replaces bool   `json:"forces_replacement"`
	// Detail has both sides in words, such as "not set; AWS has true".
	Detail string `json:"detail"`
	report.Values
	// Editable is set if the diff has the edit. Otherwise Advice is a sentence or two about what to change, and where.
	Editable bool   `json:"editable"`
	Advice   string `json:"advice,omitempty"`
	typeName string
	// isAddedByDefault is set for a tag that the apply adds from default_tags.
	isAddedByDefault bool
	// isConsequence is set for a value that is unknown because of another finding.
	isConsequence bool
	// isUnknown is set for any value that is not known before the apply.
	isUnknown bool
}

// Proposal has the differences of a result, and the edits that remove them.
type Proposal struct {
	// Findings are in the order of the code, with those that force a replacement first, and their causes before the consequences.
	Findings []Finding
	// files are those with an edit, by name.
	files []*file
}

// Count returns the number of findings that a scope edits.
func (p *Proposal) Count(scope Scope) (count int) {
	for _, f := range p.Findings {
		if f.isIn(scope) {
			count++
		}
	}
	return count
}

// Services names what has the live values that a scope writes into the code, such as "AWS".
func (p *Proposal) Services(scope Scope) string {
	return servicesOf(slices.DeleteFunc(slices.Clone(p.Findings), func(f Finding) bool { return !f.isIn(scope) }))
}

func (f Finding) isIn(scope Scope) bool { return f.Editable && (scope == All || f.Replaces) }

func servicesOf(findings []Finding) string {
	var types []string
	for _, f := range findings {
		types = append(types, f.typeName)
	}
	return report.Services(types)
}

// instance is an instance of the result, with its block. resource is nil if no block declares it.
type instance struct {
	*report.Instance
	address  markers.Address
	module   *configuration.Module
	resource *configuration.Resource
}

// proposer has what Propose works with.
type proposer struct {
	*workspace
	tree      *configuration.Tree
	variables []tfcli.Option
	instances []*instance
	// byBlock has the instances by the place of their block. All calls of a module share that place.
	byBlock map[position][]*instance
	// The rest is computed on demand.
	evaluation *configuration.Evaluation
	uses       map[attribute][]use
	causes     map[use][]*change
}

// Propose finds the differences of a result in the configuration from which it was computed. dir is the root module, and
// variables are the -var and -var-file options. Nothing is written.
func Propose(tree *configuration.Tree, dir string, result *report.Result, variables ...tfcli.Option) *Proposal {
	p := &proposer{workspace: newWorkspace(tree, dir), tree: tree, variables: variables, byBlock: map[position][]*instance{}}
	var changes []*change
	for n := range result.Instances {
		i := find(tree, result.Instances[n].Address)
		i.Instance, p.instances = &result.Instances[n], append(p.instances, i)
		if i.resource != nil {
			at := p.positionOf(i.resource.Range)
			p.byBlock[at] = append(p.byBlock[at], i)
		}
		changes = append(changes, changesOf(i)...)
	}
	// The edits for Replacements are a prefix of all. A removal comes first, because it can make room for a conflicting argument.
	slices.SortStableFunc(changes, func(a, b *change) int {
		return cmp.Or(trueFirst(a.Replaces, b.Replaces), trueFirst(a.removes(), b.removes()))
	})
	p.editAll(changes)
	out := &Proposal{Findings: []Finding{}, files: p.editedFiles()}
	for _, c := range changes {
		out.Findings = append(out.Findings, p.findingsOf(c, changes)...)
	}
	slices.SortStableFunc(out.Findings, func(a, b Finding) int {
		return cmp.Or(trueFirst(a.Replaces, b.Replaces), trueFirst(b.isConsequence, a.isConsequence),
			strings.Compare(a.File, b.File), cmp.Compare(a.Line, b.Line))
	})
	return out
}

// Locate returns the file and line of an instance's block, such as "main.tf:23", or "" if no block declares it.
func Locate(tree *configuration.Tree, dir, address string) string {
	if i := find(tree, address); i.resource != nil {
		return newWorkspace(tree, dir).line(i.resource.Range)
	}
	return ""
}

// find returns the block of an address.
func find(tree *configuration.Tree, address string) *instance {
	mode, a, err := addrs.ParseInstance(address)
	i := &instance{address: a, module: tree.Root}
	for _, call := range a.Module {
		if i.module != nil {
			i.module = i.module.Children[call.Name]
		}
	}
	if err == nil && i.module != nil {
		i.resource = i.module.Resources[addrs.Reference(mode, a.Type, a.Name)]
	}
	return i
}

// evaluate returns the evaluation of the configuration with the user's variables.
func (p *proposer) evaluate() *configuration.Evaluation {
	if p.evaluation == nil {
		values, _ := configuration.ReadValues(p.tree, os.Environ(), p.variables) // the plans have reported any error
		p.evaluation = configuration.Evaluate(p.tree, configuration.Options{Values: values})
	}
	return p.evaluation
}

func trueFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return -1
	}
	return 1
}
