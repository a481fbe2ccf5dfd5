package recovery

import (
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// This file limits the cost of a failed plan to what depends on the failure.

// failure is an error of a plan.
type failure struct {
	text string
	// at names what is declared where the error points, as configuration.Tree.DeclaredAt does. It may be empty.
	at []string
}

// position is how tfcli begins an error that has a source range.
var position = regexp.MustCompile(`^([^\n]+?):(\d+): `)

func (r *run) locate(errors []string) (out []failure) {
	for _, text := range errors {
		f := failure{text: text}
		if m := position.FindStringSubmatch(text); m != nil {
			line, _ := strconv.Atoi(m[2]) // it has only digits
			f.at = r.tree.DeclaredAt(m[1], line)
		}
		out = append(out, f)
	}
	return out
}

func (r *run) prerequisites(name string) map[string]bool {
	return memo.Value(&r.derived, "prerequisites "+name, func() map[string]bool { return r.references.Prerequisites(r.tree.Root, name) })
}

// blocking returns a failure that keeps a plan from reaching a block, and the name of what has failed. A failure whose
// place is not known may block anything.
func (r *run) blocking(failures []failure, block string) (_ *failure, name string) {
	var unplaced *failure
	for n, f := range failures {
		if at := slices.IndexFunc(f.at, func(name string) bool { return r.prerequisites(block)[name] }); at >= 0 {
			return &failures[n], f.at[at]
		} else if len(f.at) == 0 && unplaced == nil {
			unplaced = &failures[n]
		}
	}
	return unplaced, ""
}

// checkFailures returns the last plan's error if the recovery cannot go on without what has failed: if AWS cannot be
// reached, which could hide any resource, or if the plan has reached nothing.
func (r *run) checkFailures() error {
	if r.server.misconfigured.Load() {
		return r.last.err()
	}
	if failures := r.locate(r.last.errors); len(failures) > 0 && len(r.instances) == 0 {
		return fmt.Errorf("%w\n\nEvery resource depends on what has failed. %s, and run the command again", r.last.err(),
			failures[0].remedy(r.failedIn(failures[0])))
	}
	return nil
}

// unreached returns the instances that a failed plan has hidden, and the blocks of which it may have hidden some.
func (r *run) unreached() (out []*instance) {
	failures := r.locate(r.last.errors)
	if len(failures) == 0 {
		return nil
	}
	values, _ := configuration.ReadValues(r.tree, os.Environ(), r.CLI.Variables) // the CLI has accepted them
	listing := configuration.Evaluate(r.tree, configuration.Options{Values: values}).List()
	add := func(a markers.Address, name, block string) {
		i := &instance{name: name, block: block, problem: notReached()}
		i.Address = a
		out = append(out, i)
	}
	known := r.movePrior()
	for name := range r.instances {
		known[name] = true
	}
	for _, i := range r.planned {
		known[i.Address.Block().String()] = true
	}
	for _, i := range listing.Instances {
		if i.Mode == addrs.Managed && !known[i.Address.String()] {
			add(i.Address, i.Address.String(), configuration.BlockOf(i.Address))
		}
	}
	for _, u := range listing.Unexpanded {
		_, a, _ := addrs.ParseInstance(u.Block) // a module call has no type
		block := instanceKey.ReplaceAllString(u.Block, "")
		f, failed := r.blocking(failures, block)
		// A block can fail for some of its instances, and a module for some of its blocks. Without a failure, it is empty.
		if u.Mode == addrs.Managed && f != nil && (!known[u.Block] || failed == block) {
			add(a, u.Block, block)
			out[len(out)-1].problem.unexpanded = true
		}
	}
	return out
}

var instanceKey = regexp.MustCompile(`\[(\d+|"(\\.|[^"\\])*")\]`)

// remedy returns what lets a plan get past a failure that no lost value explains, as the start of a sentence.
func (f *failure) remedy(name string) string {
	isIn := func(kind string) bool { return strings.HasPrefix(name, kind) || strings.Contains(name, "."+kind) }
	switch {
	case name == "":
		return "Correct the error of the plan"
	case isIn("data.terraform_remote_state."):
		return "Restore or recover the state that " + name + " reads"
	case discovery.IsDenied(f.text):
		return "Allow the call that is denied to " + name
	case isIn("data."), isIn("ephemeral."):
		return "Make what " + name + " reads available"
	case isIn("provider."):
		return "Give " + name + " its credentials and a connection to its service"
	}
	return "Correct the error in " + name
}

// warnAboutFailures names each failure of the next plan that no lost value explains. The others are consequences.
func (r *run) warnAboutFailures(instances []Instance) {
	byName, followers := map[string]failure{}, map[string][]string{}
	for _, i := range instances {
		followers[i.FollowsFrom] = append(followers[i.FollowsFrom], i.Address)
	}
	for _, f := range slices.Backward(r.next.failures) {
		if name := r.failedIn(f); r.causeOfFailure(name) == nil {
			byName[name] = f
		}
	}
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		f, then := byName[name], "plan"
		cost := "No instance is left out for that. Outputs that use it are missing until the next apply."
		if name == "" {
			cost = "What depends on that is not in the state."
		} else if len(followers[name]) > 0 {
			cost, then = "That leaves out "+list(followers[name])+".", "run recover again"
		}
		r.warnAs("Plans fail", "Plans fail%s (%s). %s %s, and %s.", strings.TrimSuffix(" at "+name, " at "), f.headline(), cost,
			f.remedy(name), then)
	}
}

// headline returns the error without its position and its details.
func (f *failure) headline() string {
	text, _, _ := strings.Cut(position.ReplaceAllString(f.text, ""), ": ")
	text, _, _ = strings.Cut(text, "\n")
	return text
}

// failedIn returns the name of what has failed in the next plan, or "". Of the calls of one module, some may succeed.
func (r *run) failedIn(f failure) string {
	for _, name := range f.at {
		if !r.next.evaluated[name] {
			return name
		}
	}
	if len(f.at) == 0 {
		return ""
	}
	return f.at[0]
}
