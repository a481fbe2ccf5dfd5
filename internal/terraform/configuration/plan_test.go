package configuration_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	tfjson "github.com/hashicorp/terraform-json"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// planned returns the lines of our plan, without what the CLIs do not show.
func planned(t *testing.T, x tree, dir string, s *tfstate.State) []string {
	t.Helper()
	plan, diags := x.evaluated(t, dir).Plan(s)
	if diags.HasErrors() {
		t.Fatal(diags)
	}
	var out []string
	for _, c := range plan.Changes {
		c.Implied = false
		out = append(out, c.String())
	}
	return inOrder(out)
}

// want returns what a CLI plans for a refactoring.
func (x tree) want(tool string) []string {
	if _, ok := x.files["plan."+tool]; ok {
		return inOrder(x.lines("plan." + tool))
	}
	return inOrder(x.lines("plan"))
}

// TestPlan plans each refactoring by the rules of both CLIs, from the state that an apply would leave. The file "plan" has
// the expected lines, and "plan.Terraform" those for Terraform if they differ. "tainted" and "deposed" list the instances
// that are tainted or have a deposed object.
func TestPlan(t *testing.T) {
	for _, x := range trees(t, "refactorings") {
		for _, tool := range []string{"OpenTofu", "Terraform"} {
			if !x.isFor(tool) {
				continue
			}
			x.tool = map[string]tfcli.Tool{"Terraform": tfcli.Terraform}[tool]
			t.Run(x.name+"/"+tool, func(t *testing.T) {
				before, after := x.write(t, t.TempDir(), "before/"), x.write(t, t.TempDir(), "after/")
				s := x.evaluated(t, before).StateOf()
				for n, o := range s.Objects {
					s.Objects[n].Tainted = slices.Contains(x.lines("tainted"), o.String())
					if slices.Contains(x.lines("deposed"), o.String()) {
						o.Deposed = "00000001"
						s.Objects = append(s.Objects, o)
					}
				}
				if got := planned(t, x, after, s); !slices.Equal(got, x.want(tool)) {
					t.Errorf("plan\n  %s\nwant\n  %s", strings.Join(got, "\n  "), strings.Join(x.want(tool), "\n  "))
				}
			})
		}
	}
}

// show plans with the CLI, and returns the changes in the format of our plan.
func (c cli) show(t *testing.T, x tree, dir string) []string {
	t.Helper()
	c.must(t, dir, "init", "-no-color")
	c.must(t, dir, append([]string{"plan", "-out=p", "-no-color"}, x.lines("arguments")...)...)
	var shown tfjson.Plan
	if err := json.Unmarshal([]byte(c.must(t, dir, "show", "-json", "p")), &shown); err != nil {
		t.Fatal(err)
	}
	var out []string
	for _, s := range shown.ResourceChanges {
		ours := configuration.Change{Address: s.Address, Previous: s.PreviousAddress, Deposed: s.DeposedKey, Action: configuration.Action(s.Change.Actions[0])}
		switch {
		case s.Change.Importing != nil:
			ours.Action = configuration.Adopt
		case s.Change.Actions.Update():
			ours.Action = configuration.Keep
		case s.Change.Actions.Replace():
			ours.Action = configuration.Replace
		}
		if s.Mode == "managed" && (ours.Action != configuration.Keep || ours.Previous != "") {
			out = append(out, ours.String())
		}
	}
	return inOrder(out)
}

// replaceFiles replaces the configuration in dir, and keeps the CLI's own files.
func (x tree) replaceFiles(t *testing.T, dir, by string) {
	t.Helper()
	entries, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range entries {
		if strings.HasPrefix(e.Name(), ".terraform") || strings.HasPrefix(e.Name(), "terraform.tfstate") {
			continue
		}
		if err := os.RemoveAll(filepath.Join(dir, e.Name())); err != nil {
			t.Fatal(err)
		}
	}
	x.write(t, dir, by)
}

// TestToolsPlan applies each "before" with the real CLIs, and has them plan the "after".
func TestToolsPlan(t *testing.T) {
	eachTool(t, "refactorings", func(t *testing.T, c cli, x tree, dir string) {
		if x.lines("deposed") != nil {
			t.Skip("only a failed replacement leaves such an object")
		}
		c.apply(t, x, x.write(t, dir, "before/"))
		for _, address := range x.lines("tainted") {
			c.must(t, dir, "taint", "-no-color", address)
		}
		x.replaceFiles(t, dir, "after/")
		if got := c.show(t, x, dir); !slices.Equal(got, x.want(c.Name)) {
			t.Errorf("the tool plans\n  %s", strings.Join(got, "\n  "))
		}
	})
}

func propose(t *testing.T, x tree, before, after string) *configuration.Proposal {
	t.Helper()
	old := x.evaluated(t, before)
	p, diags := configuration.Propose(old, x.evaluated(t, after), old.StateOf())
	if diags.HasErrors() {
		t.Fatal(diags)
	}
	return p
}

// TestPropose compares the proposed blocks and the remaining changes with each archive's "proposal".
func TestPropose(t *testing.T) {
	for _, x := range trees(t, "proposals") {
		t.Run(x.name, func(t *testing.T) {
			after := x.write(t, t.TempDir(), "after/")
			p := propose(t, x, x.write(t, t.TempDir(), "before/"), after)
			var got []string
			for _, f := range p.Files {
				name, err := filepath.Rel(after, f.Dir)
				if err != nil {
					t.Fatal(err)
				}
				line := "in " + filepath.ToSlash(name)
				if len(f.Modules) > 0 {
					line += " for " + strings.Join(f.Modules, " and ")
				}
				got = append(got, line)
				for _, b := range f.Blocks {
					got = append(got, b.From+" -> "+b.To)
				}
			}
			for _, l := range p.Unmatched {
				got = append(got, "left "+l.Change.String()+": "+l.Reason)
			}
			if got = append(got, p.After.String()); !slices.Equal(got, x.lines("proposal")) {
				t.Errorf("proposal\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(x.lines("proposal"), "\n"))
			}
		})
	}
}

// TestToolsTakeProposals checks that the real CLIs plan the same changes with the proposed blocks.
func TestToolsTakeProposals(t *testing.T) {
	eachTool(t, "proposals", func(t *testing.T, c cli, x tree, dir string) {
		before := x.write(t, t.TempDir(), "before/")
		c.apply(t, x, x.write(t, dir, "before/"))
		x.replaceFiles(t, dir, "after/")
		p := propose(t, x, before, dir)
		for _, f := range p.Files {
			if err := os.WriteFile(filepath.Join(f.Dir, "moved.tf"), []byte(f.Text), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		var want []string
		for _, change := range p.Plan.Changes {
			change.Implied = false
			want = append(want, change.String())
		}
		if got := c.show(t, x, dir); !slices.Equal(got, inOrder(want)) {
			t.Errorf("the tool plans\n%s\nand we\n%s", strings.Join(got, "\n"), strings.Join(inOrder(want), "\n"))
		}
	})
}

// randomConfiguration writes modules and resources, with and without keys. Each instance gets a distinct argument: one
// from left, or a new one.
func randomConfiguration(t *testing.T, r *rand.Rand, left []string) string {
	t.Helper()
	take := func() string {
		if len(left) == 0 {
			return fmt.Sprint("new ", r.IntN(1<<30))
		}
		n := r.IntN(len(left))
		out := left[n]
		left = slices.Delete(left, n, n+1)
		return out
	}
	// given maps each of the keys by which a module knows its instance, with what is added to them, to an argument.
	given := func(keys []string, add ...string) string {
		var b strings.Builder
		for _, key := range keys {
			for _, more := range add {
				fmt.Fprintf(&b, "%q = %q, ", key+more, take())
			}
		}
		return "{" + b.String() + "}"
	}
	files := map[string]string{}
	var module func(path string, depth int, keys []string)
	module = func(path string, depth int, keys []string) {
		text := "variable \"k\" {\n  default = \"\"\n}\n"
		for _, name := range []string{"a", "b", "c"} {
			switch r.IntN(4) {
			case 0:
				text += fmt.Sprintf("resource \"terraform_data\" %q {\n  input = %s[var.k]\n}\n", name, given(keys, ""))
			case 1:
				text += fmt.Sprintf("resource \"terraform_data\" %q {\n  for_each = toset([\"k\", \"1.2\"])\n  input = %s[\"${var.k}${each.key}\"]\n}\n", name, given(keys, "k", "1.2"))
			}
		}
		for _, name := range []string{"m", "n"} {
			if depth == 0 || r.IntN(3) == 0 {
				continue
			}
			inner, repeat := keys, "k = var.k"
			if r.IntN(2) == 0 {
				inner, repeat = nil, "for_each = toset([\"x\", \"y\"])\n  k = \"${var.k}/${each.key}\""
				for _, key := range keys {
					inner = append(inner, key+"/x", key+"/y")
				}
			}
			text += fmt.Sprintf("module %q {\n  source = \"./%s\"\n  %s\n}\n", name, name, repeat)
			module(path+name+"/", depth-1, inner)
		}
		files[path+"main.tf"] = text
	}
	module("", 2, []string{""})
	return tree{files: files}.write(t, t.TempDir(), "")
}

// TestProposeRandom generates refactorings that put the same instances in other modules, with other names and keys.
// Propose must find them again, and never confuse two.
func TestProposeRandom(t *testing.T) {
	inputs := func(dir string) map[string]string {
		out := map[string]string{}
		for _, r := range (tree{}).evaluated(t, dir).List().Instances {
			value, _ := r.Module.Argument(r.Resource, r.Repetition, "input")
			out[r.String()] = value.AsString()
		}
		return out
	}
	found := 0
	for seed := range uint64(30) {
		r := rand.New(rand.NewPCG(seed, 0)) //nolint:gosec // G404: the same ones each time.
		before := randomConfiguration(t, r, nil)
		old := inputs(before)
		var left []string
		for address := range old {
			left = append(left, old[address])
		}
		after := randomConfiguration(t, r, inOrder(left))
		current, there := inputs(after), map[string]string{}
		for address, input := range current {
			there[input] = address
		}
		p := propose(t, tree{}, before, after)
		for _, c := range p.Plan.Changes {
			if _, stays := old[c.Address]; c.Action == configuration.Keep && !stays {
				if found++; old[c.Previous] != current[c.Address] {
					t.Errorf("%d: %s with %q becomes %s with %q", seed, c.Previous, old[c.Previous], c.Address, current[c.Address])
				}
			}
		}
		for _, l := range p.Unmatched {
			to, ok := there[old[l.Address]]
			if _, stays := old[to]; ok && !stays && l.Action == configuration.Destroy {
				t.Errorf("%d: %s is not found again at %s: %s", seed, l.Address, to, l.Reason)
			}
		}
	}
	if found < 100 {
		t.Errorf("%d objects are found again; too few to tell anything", found)
	}
}
