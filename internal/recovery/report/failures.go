package report

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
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

func (b *Builder) locate(errors []string) (out []failure) {
	for _, text := range errors {
		f := failure{text: text}
		if parts := position.FindStringSubmatch(text); parts != nil {
			line, _ := strconv.Atoi(parts[2]) // it has only digits
			f.at = b.Graph.Tree.DeclaredAt(parts[1], line)
		}
		out = append(out, f)
	}
	return out
}

// blocking returns a failure that keeps a plan from reaching a block, and the name of what has failed. A failure whose
// place is not known may block anything.
func (b *Builder) blocking(failures []failure, block string) (_ *failure, name string) {
	var unplaced *failure
	for n, f := range failures {
		if at := slices.IndexFunc(f.at, func(name string) bool { return b.Graph.Prerequisites(block)[name] }); at >= 0 {
			return &failures[n], f.at[at]
		} else if len(f.at) == 0 && unplaced == nil {
			unplaced = &failures[n]
		}
	}
	return unplaced, ""
}

// CheckProgress returns the last plan's error if that plan has reached nothing.
func (b *Builder) CheckProgress() error {
	if failures := b.locate(b.Graph.Last.Errors); len(failures) > 0 && len(b.Graph.ByName) == 0 {
		return fmt.Errorf("%w\n\nEvery resource depends on what has failed. %s, and run the command again", b.Graph.Last.Err(),
			failures[0].remedy(b.failedIn(failures[0])))
	}
	return nil
}

// Hidden is an instance that a failed plan has not reached, or a block of which it may have hidden some instances.
type Hidden struct {
	Address     markers.Address
	Name, Block string
	IsBlock     bool
}

// Hidden returns the instances that a failed plan has hidden, and the blocks of which it may have hidden some.
func (b *Builder) Hidden() (out []Hidden) {
	failures := b.locate(b.Graph.Last.Errors)
	if len(failures) == 0 {
		return nil
	}
	variables, _ := configuration.ReadValues(b.Graph.Tree, os.Environ(), b.CLI.Variables) // the CLI has accepted them
	listing := configuration.Evaluate(b.Graph.Tree, configuration.Options{Values: variables}).List()
	known := b.Graph.MovePrior()
	for name := range b.Graph.ByName {
		known[name] = true
	}
	for _, i := range b.Graph.Planned {
		known[i.Address.Block().String()] = true
	}
	for _, i := range listing.Instances {
		if i.Mode == addrs.Managed && !known[i.Address.String()] {
			out = append(out, Hidden{Address: i.Address, Name: i.Address.String(), Block: configuration.BlockOf(i.Address)})
		}
	}
	for _, u := range listing.Unexpanded {
		_, a, _ := addrs.ParseInstance(u.Block) // a module call has no type
		block := instanceKey.ReplaceAllString(u.Block, "")
		f, failed := b.blocking(failures, block)
		// A block can fail for some of its instances, and a module for some of its blocks. Without a failure, it is empty.
		if u.Mode == addrs.Managed && f != nil && (!known[u.Block] || failed == block) {
			out = append(out, Hidden{Address: a, Name: u.Block, Block: block, IsBlock: true})
		}
	}
	return out
}

var instanceKey = regexp.MustCompile(`\[(\d+|"(\\.|[^"\\])*")\]`)

// remedy returns what lets a plan get past a failure that no lost value explains, as the start of a sentence.
func (f *failure) remedy(name string) string {
	isIn := func(kind string) bool { return strings.HasPrefix(name, kind) || strings.Contains(name, "."+kind) }
	switch isUnreachable := strings.Contains(f.text, "dial tcp"); {
	case strings.Contains(f.text, upstream.Crashed):
		return "Select a version of hashicorp/aws that does not crash at " + cmp.Or(name, "that request")
	case name == "" && isUnreachable:
		return "Give each provider a connection to its server"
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
	case isUnreachable:
		return "Give the provider of " + name + " a connection to its server"
	}
	return "Correct the error in " + name
}

// warnAboutFailures names each failure of the next plan that no lost value explains. The others are consequences.
func (b *Builder) warnAboutFailures(instances []Instance) {
	byName, followers := map[string]failure{}, map[string][]string{}
	unread := map[string]bool{} // the report has the cause of a failure in these blocks already
	for _, i := range b.Graph.Where(isUnread) {
		unread[i.Block] = true
	}
	for _, i := range instances {
		followers[i.FollowsFrom] = append(followers[i.FollowsFrom], i.Address)
	}
	for _, f := range slices.Backward(b.next.failures) {
		if name := b.failedIn(f); b.causeOfFailure(name) == nil && !unread[name] {
			byName[name] = f
		}
	}
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		f, then := byName[name], "plan"
		cost := "No instance is left out for that. Outputs that use it are missing until the next apply."
		if name == "" {
			cost = "What depends on that is not in the state."
		} else if len(followers[name]) > 0 {
			cost, then = "That leaves out "+problem.List(followers[name])+".", "run "+advice.ThisCommand+" again"
		}
		b.WarnAs("Plans fail", "Plans fail%s (%s). %s %s, and %s.", strings.TrimSuffix(" at "+name, " at "), f.headline(), cost,
			f.remedy(name), then)
	}
}

// headline returns the error without its position and its details.
func (f *failure) headline() string {
	text := position.ReplaceAllString(f.text, "")
	if at := strings.Index(text, upstream.Crashed); at >= 0 { // the panic is all that there is to go by
		text = text[at:]
	} else {
		text, _, _ = strings.Cut(text, ": ")
	}
	text, _, _ = strings.Cut(text, "\n")
	return text
}

// failedIn returns the name of what has failed in the next plan, or "". Of the calls of one module, some may succeed.
func (b *Builder) failedIn(f failure) string {
	for _, name := range f.at {
		if !b.next.evaluated[name] {
			return name
		}
	}
	if len(f.at) == 0 {
		return ""
	}
	return f.at[0]
}
