package acceptance

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclwrite"
	"github.com/zclconf/go-cty/cty"
)

// row is a resource of testdata, and what came of it.
type row struct {
	address, typeName string
	source            *hclwrite.Block
	// refers are the rows that the block refers to.
	refers []*row

	// alone, wrapped and lost are what came of it with hashicorp/aws alone, in our wrapper, and there without the state.
	alone, wrapped, lost outcome
	// carries tells whether the type has tags. arn and identity are those of the wrapped object, tags what hashicorp/aws alone reads on it.
	carries       bool
	arn, identity string
	tags          map[string]string
	// by is what led to the object after the state was lost, again what the table says of that.
	by, again string
}

// outcome is why a row went no further, "" for one that did, and what the plan after its apply does, "" for nothing.
type outcome struct{ failed, plan string }

// address finds what a block refers to.
var address = regexp.MustCompile(`\baws_\w+\.\w+`)

// readBlocks reads the resources of a folder: those of some types with all that they refer to, or all.
func readBlocks(t *testing.T, dir, only string) []*row {
	files, err := filepath.Glob(filepath.Join(dir, "*.tf"))
	must(t, err)
	var all []*row
	byAddress := map[string]*row{}
	for _, name := range files {
		text, err := os.ReadFile(name)
		must(t, err)
		file, diags := hclwrite.ParseConfig(text, name, hcl.InitialPos)
		if diags.HasErrors() {
			t.Fatal(diags)
		}
		for _, b := range file.Body().Blocks() {
			r := &row{address: strings.Join(b.Labels(), "."), typeName: b.Labels()[0], source: b}
			all, byAddress[r.address] = append(all, r), r
		}
	}
	for _, r := range all {
		for _, other := range address.FindAllString(string(r.source.BuildTokens(nil).Bytes()), -1) {
			if byAddress[other] != nil {
				r.refers = append(r.refers, byAddress[other])
			}
		}
	}
	if only == "all" {
		return all
	}
	chosen := map[*row]bool{}
	var choose func(r *row)
	choose = func(r *row) {
		chosen[r] = true
		for _, other := range r.refers {
			choose(other)
		}
	}
	for _, r := range all {
		if slices.Contains(strings.Split(only, ","), r.typeName) {
			choose(r)
		}
	}
	if len(chosen) == 0 {
		t.Fatalf("testdata has no %s", only)
	}
	return slices.DeleteFunc(all, func(r *row) bool { return !chosen[r] })
}

// goesOn tells whether a row can be planned, and all that it refers to.
func (r *row) goesOn() bool {
	return r.lives() && r.lost.failed == "" && !slices.ContainsFunc(r.refers, func(other *row) bool { return !other.goesOn() })
}

// lives tells whether a row has an object.
func (r *row) lives() bool { return r.alone.failed+r.wrapped.failed == "" }

// configuration writes those rows that keep chooses. Where they are to be marked, each says its own address, so that the table shows what
// becomes of a marked object and not whether an address was found.
func (s *survey) configuration(keep func(*row) bool, marked bool) string {
	out := hclwrite.NewEmptyFile()
	for _, r := range s.rows {
		if !keep(r) {
			continue
		}
		body := r.source.Body()
		body.RemoveAttribute("tofu_address")
		if marked && r.carries {
			if len(body.Attributes())+len(body.Blocks()) == 0 {
				body.AppendNewline()
			}
			body.SetAttributeValue("tofu_address", cty.StringVal(r.address))
		}
		out.Body().AppendBlock(r.source)
	}
	return string(out.Bytes())
}
