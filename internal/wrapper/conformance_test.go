package wrapper

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/conformance"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
)

func TestConformance(t *testing.T) {
	for mode, saved := range map[string]bool{"direct": false, "saved": true} {
		t.Run(mode, func(t *testing.T) {
			conformance.Run(t, func(t *testing.T) conformance.Driver {
				d := newWorkdir(t, "")
				d.saved = saved
				return wrappedDriver{d, conformanceTypes}
			})
		})
	}
}

// Only the tagging API lists topics, and their create overwrites. They have no child here.
func TestConformanceWithStaleReads(t *testing.T) {
	listedByTags := maps.Clone(conformanceTypes)
	listedByTags[conformance.Named] = conformanceType{"aws_sns_topic", "display_name"}
	delete(listedByTags, conformance.Child)
	for name, types := range map[string]kindTypes{"listed by the service": conformanceTypes, "listed by tags": listedByTags} {
		t.Run(name, func(t *testing.T) {
			conformance.RunStale(t, func(t *testing.T) conformance.Driver {
				d := newWorkdir(t, "")
				d.aws.Lagging, d.aws.Lag = true, &conformance.Lag[*fakeaws.Resource]{}
				return wrappedDriver{d, types}
			})
		})
	}
}

// wrappedDriver runs the conformance suite through the fake CLI. Its State is a cliState.
type wrappedDriver struct {
	*workdir
	types kindTypes
}

// conformanceType is a resource type, and its argument that updates in place.
type conformanceType struct{ name, argument string }

type kindTypes map[conformance.Kind]conformanceType

var conformanceTypes = kindTypes{
	conformance.Assigned: {"aws_vpc", "instance_tenancy"},
	conformance.Named:    {"aws_iam_role", "description"},
	conformance.Child:    {"aws_iam_role_policy", "policy"},
}

func (d wrappedDriver) TypeName(k conformance.Kind) string { return d.types[k].name }

func (d wrappedDriver) Traits() conformance.Traits {
	return conformance.Traits{InfersAddresses: true, Overwrites: fakeaws.Types[d.TypeName(conformance.Named)].Overwrites}
}

func (d wrappedDriver) Apply(c conformance.Config, s conformance.State) conformance.Result {
	return d.command(c, s, (*workdir).apply)
}

func (d wrappedDriver) Import(c conformance.Config, s conformance.State, id string) conformance.Result {
	address := d.TypeName(c.Blocks[0].Kind) + "." + c.Blocks[0].Name
	return d.command(c, s, func(w *workdir) *cliResult { return w.importResource(address, id) })
}

// configured returns a directory with a configuration and a state.
func (d wrappedDriver) configured(c conformance.Config, s conformance.State) *workdir {
	w := d.checkout()
	state, _ := s.(cliState)
	w.state, w.env, w.noRefresh = slices.Clone(state), c.Env, c.NoRefresh
	w.location, w.test, w.saved = c.Location.ID, c.Location.Test, d.saved && !c.Location.Test
	w.editLocation = func(p *location.Location) {
		p.Unknown, p.UnknownCommand = c.Location.Unknown, c.Location.UnknownCommand
	}
	w.provider = hclArguments(map[string]any{
		"estate": c.Estate, "previous_estates": c.PreviousEstates, "on_existing": c.OnExisting,
	})
	w.config, w.replaceAll = d.blocks(c), c.Replace != 0
	return w
}

func (d wrappedDriver) command(c conformance.Config, s conformance.State, run func(*workdir) *cliResult) conformance.Result {
	w := d.configured(c, s)
	defer w.aws.Lag.EndCommand()
	r := run(w)
	return conformance.Result{
		State: w.state, Instances: len(w.state), TagWrites: len(r.writes) - len(r.effects()), OtherWrites: len(r.effects()),
		Errors: r.messages(tfplugin5.Diagnostic_ERROR), Warnings: r.messages(tfplugin5.Diagnostic_WARNING),
	}
}

// hclArguments renders the arguments whose value is not "".
func hclArguments(arguments map[string]any) (body string) {
	for name, value := range arguments {
		if value != "" {
			body += fmt.Sprintf("%s = %s;", name, must(json.Marshal(value)))
		}
	}
	return body
}

func (d wrappedDriver) blocks(c conformance.Config) (config string) {
	role := strconv.Quote(conformance.ResourceName)
	for _, b := range c.Blocks {
		t, ok := d.types[b.Kind]
		if !ok {
			d.t.Skipf("no type stands for the kind %s", b.Kind)
		}
		body := fmt.Sprintf("%s = %q;", t.argument, b.Value) + hclArguments(b.Arguments)
		if b.Kind != conformance.Assigned && !b.GeneratedName {
			body += fmt.Sprintf("name = %q;", conformance.ResourceName)
		}
		switch b.Kind {
		case conformance.Named:
			role = t.name + "." + b.Name + ".name"
		case conformance.Child:
			body += "role = " + role + ";"
		}
		if c.Replace == conformance.CreateFirst {
			body += "lifecycle { create_before_destroy = true };"
		}
		config += fmt.Sprintf("resource %q %q {;%s};", t.name, b.Name, body)
		if b.MovedFrom != "" {
			config += fmt.Sprintf("moved {; from = %s.%s; to = %[1]s.%[3]s; };", t.name, b.MovedFrom, b.Name)
		}
	}
	return config
}

func (wrappedDriver) EditPrivate(s conformance.State, edit func([]byte) []byte) conformance.State {
	state := slices.Clone(s.(cliState))
	for i := range state {
		state[i].Private = edit(state[i].Private)
	}
	return state
}

func (d wrappedDriver) Resources() (all []conformance.Resource) {
	for kind, t := range d.types {
		for _, r := range d.aws.Resources {
			if r.TypeName == t.name {
				all = append(all, conformance.Resource{Kind: kind, ID: r.ID(), Value: r.Attributes[t.argument], Tags: maps.Clone(r.Tags)})
			}
		}
	}
	return all
}

func (d wrappedDriver) SetTags(r conformance.Resource, tags map[string]string) {
	d.aws.Find(d.TypeName(r.Kind), r.ID, "").Tags = tags
}
