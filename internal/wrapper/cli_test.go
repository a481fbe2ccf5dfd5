package wrapper

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/handoff"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfplan"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
)

// workdir is a root module with its state. Tests change its fields between commands.
type workdir struct {
	t           *testing.T
	aws, random *fakeaws.Account
	// provider is the body of the provider block, and config the rest of the file. In both ";" is a line break.
	provider, config  string
	state             cliState
	serial            uint64 // counts the applies
	location, dataDir string
	env               map[string]string
	variables         map[string]cty.Value
	// targets is -target. It does not add dependencies.
	targets []string
	// bare runs without the wrapper. saved applies each plan from a file. test runs as the test command.
	bare, saved, test, noRefresh bool
	// replaceAll is -replace for every instance.
	replaceAll bool
	// editLocation, if set, changes what the wrapper knows about the run.
	editLocation func(*location.Location)
	// stateErr is why the wrapper cannot read the state.
	stateErr error
	// configErr is why it cannot load the configuration. misread, if set, are the variables as it sees them.
	configErr error
	misread   map[string]cty.Value

	loaded *cliConfig
}

const shopEstate = `estate = "shop"`

func newWorkdir(t *testing.T, config string) *workdir {
	return &workdir{
		t: t, aws: &fakeaws.Account{}, random: &fakeaws.Account{}, provider: shopEstate, config: config,
		location: "s3/default/aaaaaaaa", dataDir: t.TempDir(), env: map[string]string{},
	}
}

// inBothModes runs a test with plain applies, and again with saved plans.
func inBothModes(t *testing.T, config string, test func(*testing.T, *workdir)) {
	for _, mode := range []string{"direct", "saved"} {
		t.Run(mode, func(t *testing.T) {
			d := newWorkdir(t, config)
			d.saved = mode == "saved"
			test(t, d)
		})
	}
}

// checkout returns another directory with the same configuration, backend and account, and a copy of the state.
func (d *workdir) checkout() *workdir {
	other := *d
	other.dataDir, other.env = d.t.TempDir(), maps.Clone(d.env)
	return &other
}

// workspace returns a directory with an empty state at another location.
func (d *workdir) workspace() *workdir {
	other := d.checkout()
	other.state, other.serial, other.location = nil, 0, "s3/second/bbbbbbbb"
	return other
}

func (d *workdir) edit(old, replacement string) {
	d.t.Helper()
	if !strings.Contains(d.config, old) {
		d.t.Fatalf("the configuration does not contain %q", old)
	}
	d.config = strings.ReplaceAll(d.config, old, replacement)
}

// live returns the one resource that was created for an address.
func (d *workdir) live(address string) *fakeaws.Resource {
	d.t.Helper()
	all := slices.DeleteFunc(slices.Clone(d.aws.Resources), func(r *fakeaws.Resource) bool { return r.Creator.Address != address })
	if len(all) != 1 {
		d.t.Fatalf("%s has %d live resources", address, len(all))
	}
	return all[0]
}

func (d *workdir) newLocation() location.Location {
	p := location.Location{ID: d.location, Tool: tfcli.Terraform, Test: d.test, Targeted: d.targets != nil, Memory: handoff.NewLocalMemory(d.dataDir)}
	if d.editLocation != nil {
		d.editLocation(&p)
	}
	return p
}

func (d *workdir) source() string {
	return strings.ReplaceAll(`provider "aws" {;`+d.provider+";};"+d.config+";", ";", "\n")
}

// start begins a command and its first phase.
func (d *workdir) start() *cliPhase {
	source := d.source()
	if d.loaded == nil || d.loaded.source != source {
		loaded, diags := loadCLIConfig(source)
		if diags.HasErrors() {
			d.t.Fatalf("%v\n%s", diags, source)
		}
		d.loaded = loaded
	}
	return d.startPhase(&cliCommand{
		cliConfig: d.loaded, here: d.newLocation(), variables: d.variables, stateErr: d.stateErr,
		configErr: d.configErr, misread: d.misread, serial: d.serial,
		prior: d.loaded.tree.Moved(&tfstate.State{Objects: d.state}).Objects,
	}, &cliResult{t: d.t})
}

func (d *workdir) plan() *cliResult    { return d.makePlan(false) }
func (d *workdir) apply() *cliResult   { return d.applyPlan(d.makePlan(false), d.saved) }
func (d *workdir) destroy() *cliResult { return d.applyPlan(d.makePlan(true), d.saved) }

func (d *workdir) makePlan(destroy bool) *cliResult {
	before := len(d.aws.Journal)
	p := d.start()
	switch {
	case p.result.failed():
	case destroy:
		p.result.changes = p.planAll(nil)
	default:
		p.result.changes = p.planAll(p.command.blocks)
	}
	if len(d.aws.Journal) > before {
		d.t.Fatalf("the plan wrote to AWS: %v", d.aws.Journal[before:])
	}
	p.result.plan = p
	return p.result
}

// applyPlan applies a plan unless it failed. A saved plan is applied by a new command, which has only the plan file.
func (d *workdir) applyPlan(plan *cliResult, saved bool) *cliResult {
	if plan.failed() {
		return plan
	}
	result, c, before := *plan, *plan.plan.command, len(d.aws.Journal)
	if saved {
		c.here, c.prior, c.changes, c.stateErr = d.newLocation(), plan.plan.state, []tfplan.Change{}, nil
		c.here.Saved, c.here.Targeted = true, false
		for _, change := range plan.changes {
			if change.action == "no-op" || change.action == "read" || change.deposed != "" {
				continue
			}
			stored := tfplan.Change{Address: change.address, Replace: change.action == "replace", Private: change.private}
			if stored.Create = stored.Replace || change.action == "create"; change.action != "delete" {
				stored.After = fakeaws.ToWire(change.after).Msgpack
			}
			c.changes = append(c.changes, stored)
		}
	}
	p := d.startPhase(&c, &result)
	if p.state = slices.Clone(plan.plan.state); !result.failed() {
		p.applyAll(plan.changes)
	}
	d.serial++
	d.state, d.aws.CrashIn, result.writes = p.state, 0, d.aws.Journal[before:]
	return &result
}

func (d *workdir) importResource(address, id string) *cliResult {
	p, c, out := d.start(), &cliChange{address: must(markers.Parse(address))}, &tfplugin5.ImportResourceState_Response{}
	if p.call("ImportResourceState", &tfplugin5.ImportResourceState_Request{TypeName: c.address.Type, Id: id}, out) {
		p.store(c, fakeaws.FromWire(out.ImportedResources[0].State, p.schema(c.address.Type)), out.ImportedResources[0].Private)
		if p.refresh(c) && c.before.IsNull() {
			d.t.Fatalf("cannot import %s: %s does not exist", address, id)
		}
		if !p.result.failed() {
			d.state = p.state
		}
	}
	return p.result
}

// cliResult is what a command planned, reported and wrote. Its assertions end the test if they fail.
type cliResult struct {
	t           *testing.T
	plan        *cliPhase
	changes     []*cliChange
	diagnostics []*tfplugin5.Diagnostic
	writes      []fakeaws.Write
	log         bytes.Buffer
}

func (r *cliResult) failed() bool { return upstream.HasErrors(r.diagnostics) }

func (r *cliResult) actions() (out []string) {
	for _, c := range r.changes {
		if c.action != "no-op" {
			out = append(out, c.action+" "+c.address.String())
		}
	}
	return out
}

// effects returns the writes other than those of ownership tags.
func (r *cliResult) effects() (out []string) {
	for _, w := range r.writes {
		if w.Action != "tag" {
			out = append(out, w.String())
		}
	}
	return out
}

func (r *cliResult) messages(severity tfplugin5.Diagnostic_Severity) string {
	var b strings.Builder
	for _, d := range r.diagnostics {
		if d.Severity == severity {
			fmt.Fprintf(&b, "%s: %s: %s\n", severity, d.Summary, d.Detail)
		}
	}
	return b.String()
}

func (r *cliResult) String() string {
	return fmt.Sprintf("planned: %q\nwrote: %q\n%s%s", r.actions(), r.writes, r.messages(tfplugin5.Diagnostic_ERROR), r.messages(tfplugin5.Diagnostic_WARNING))
}

func (r *cliResult) require(ok bool, format string, args ...any) *cliResult {
	r.t.Helper()
	if !ok {
		r.t.Fatalf("want %s\n%s", fmt.Sprintf(format, args...), r)
	}
	return r
}

func (r *cliResult) succeeds() *cliResult {
	r.t.Helper()
	return r.require(!r.failed(), "no error")
}

// isEmpty requires a plan without changes and without diagnostics.
func (r *cliResult) isEmpty() {
	r.t.Helper()
	r.require(len(r.actions())+len(r.diagnostics) == 0, "an empty plan without diagnostics")
}

// writesOnly requires success, and exactly these writes besides those of ownership tags.
func (r *cliResult) writesOnly(want ...string) *cliResult {
	r.t.Helper()
	return r.succeeds().require(slices.Equal(r.effects(), want), "the writes %q, besides ownership tags", want)
}

func (r *cliResult) writesNothing() *cliResult {
	r.t.Helper()
	return r.require(len(r.writes) == 0, "no write")
}

// stops requires an error before any write.
func (r *cliResult) stops(texts ...string) *cliResult {
	r.t.Helper()
	return r.writesNothing().require(r.failed(), "an error").reports(tfplugin5.Diagnostic_ERROR, texts...)
}

func (r *cliResult) warns(texts ...string) *cliResult {
	r.t.Helper()
	return r.reports(tfplugin5.Diagnostic_WARNING, texts...)
}

func (r *cliResult) reports(severity tfplugin5.Diagnostic_Severity, texts ...string) *cliResult {
	r.t.Helper()
	for _, want := range texts {
		r.require(strings.Contains(r.messages(severity), want), "%s with %q", severity, want)
	}
	return r
}

// must unwraps a result whose error is a fault of the test.
func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}
