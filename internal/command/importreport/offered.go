package importreport

import (
	"maps"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
)

// This file finds what earlier runs have appended to the configuration. A block that is there twice would be uncommented twice,
// and the CLI rejects two import blocks for one instance.

// Remember gives the report the files of the root module, by their paths, so that Blocks repeats none of their comments.
func (r *Report) Remember(files map[string]string) {
	r.earlier = map[string]string{}
	for path, text := range files {
		r.earlier[path] = words(text)
	}
}

// Declared returns a function that reports whether one of some files has an import block, and not only in a comment.
func Declared(files map[string]string) func(block string) bool {
	declared := map[string]bool{}
	for path, text := range files {
		file, _ := hclsyntax.ParseConfig([]byte(text), path, hcl.InitialPos) // the configuration has been loaded before
		body, ok := file.Body.(*hclsyntax.Body)
		if !ok {
			continue
		}
		for _, block := range body.Blocks {
			if block.Type == "import" {
				declared[words(string(block.Range().SliceBytes(file.Bytes)))] = true
			}
		}
	}
	return func(block string) bool { return declared[words(block)] }
}

// words returns a text without comment signs and layout, which an editor may have changed.
func words(text string) string {
	var all []string
	for line := range strings.Lines(text) {
		all = append(all, strings.Fields(strings.TrimLeft(line, " \t#/"))...)
	}
	return " " + strings.Join(all, " ") + " "
}

// filesWith returns the remembered files that have a text.
func (r *Report) filesWith(text string) []string {
	text = words(text)
	return slices.DeleteFunc(slices.Sorted(maps.Keys(r.earlier)), func(path string) bool { return !strings.Contains(r.earlier[path], text) })
}

func (r *Report) has(text string) bool { return len(r.filesWith(text)) > 0 }

// hasOffer reports whether the configuration has the import block for a target.
func (r *Report) hasOffer(address string, target source.Target) bool {
	return isSet(target) && r.has(Block(address, target))
}

func (r *Report) hasDecision(d Decision) bool {
	if isSet(d.Match.Target) {
		return r.hasOffer(d.Address, d.Match.Target)
	}
	return r.has(comment(d.ID+" may be "+d.Address+".")) || r.has(comment("If "+d.ID+" is "+d.Address+","))
}

// newCandidates returns the candidates of an instance that the configuration does not have.
func (r *Report) newCandidates(i report.Instance) []report.Candidate {
	return slices.DeleteFunc(slices.Clone(i.Match.Candidates), func(c report.Candidate) bool {
		return r.hasOffer(i.Address, c.Target) || !isSet(c.Target) && r.has(comment(i.Address+" is")) && r.has(comment("Candidate "+c.ID+"."))
	})
}

// HasNewChoices reports whether Blocks has a proposal or a candidate for the user to uncomment.
func (r *Report) HasNewChoices() bool {
	return slices.ContainsFunc(r.Decisions, func(d Decision) bool { return !r.hasDecision(d) }) ||
		slices.ContainsFunc(r.unresolved, func(i report.Instance) bool {
			return hasFreeCandidate(i) && slices.ContainsFunc(r.newCandidates(i), isFree)
		})
}

// Choices returns the instances for which the user can uncomment a block, and the files in which earlier runs have left such blocks.
func (r *Report) Choices() (addresses, files []string) {
	add := func(address string, target source.Target) {
		if addresses = append(addresses, address); isSet(target) {
			files = append(files, r.filesWith(Block(address, target))...)
		}
	}
	for _, d := range r.Decisions {
		add(d.Address, d.Match.Target)
	}
	for _, i := range r.unresolved {
		for _, c := range i.Match.Candidates {
			if isFree(c) && hasFreeCandidate(i) {
				add(i.Address, c.Target)
			}
		}
	}
	return slices.Compact(addresses), slices.Compact(slices.Sorted(slices.Values(files)))
}
