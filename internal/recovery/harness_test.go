package recovery

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/vmihailenco/msgpack/v5"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakecli"
)

// The locations of the state that is recovered, and of another one.
const here, elsewhere = "s3/default/aaaaaaaa", "s3/second/bbbbbbbb"

// project is a root module whose state is lost, with a fake CLI and a fake account.
type project struct {
	t   *testing.T
	aws *fakeaws.Account
	cli *fakecli.CLI
	// provider is the body of the provider block, and config the rest of the file. In both ";" is a line break.
	provider, config string
	Options
	bare bool
	// others are the installed providers apart from ours.
	others map[string]*upstream.Other
}

func newProject(t *testing.T, config string) *project {
	p := &project{t: t, aws: &fakeaws.Account{}, cli: new(fakecli.CLI).WithPlans(), provider: `estate = "shop"`, config: config}
	p.Owner = ownership.Owner{Estate: "shop", Location: location.Location{ID: here}}
	return p
}

// tagged returns ownership tags with a new binding. It omits an empty address.
func tagged(estate, address, at string) map[string]string {
	tags := map[string]string{markers.EstateKey: estate, markers.BindingKey: markers.NewBinding(at)}
	if address != "" {
		tags[markers.AddressKeys[0]] = markers.Escape(address)
	}
	return tags
}

// add creates a resource. Its arguments are written as NAME=VALUE.
func (p *project) add(typeName string, tags map[string]string, arguments ...string) string {
	values := map[string]string{}
	for _, argument := range arguments {
		name, value, _ := strings.Cut(argument, "=")
		values[name] = value
	}
	return p.aws.Add(typeName, values, tags).ID()
}

// own creates a resource that the lost state managed at an address in the root module.
func (p *project) own(address string, arguments ...string) string {
	typeName, _, _ := strings.Cut(address, ".")
	return p.add(typeName, tagged("shop", address, here), arguments...)
}

// remains sets the prior state, from pairs of an address and an ID.
func (p *project) remains(pairs ...string) {
	p.t.Helper()
	file := &tfstate.File{Header: tfstate.Header{Version: 4, Serial: 7, Lineage: "old"}}
	for pair := range slices.Chunk(pairs, 2) {
		a, err := markers.Parse(pair[0])
		p.check(err)
		r := p.aws.Find(a.Type, pair[1], "")
		o := tfstate.RawObject{Object: tfstate.Object{Address: a}, Provider: `provider["hashicorp/aws"]`, Fields: tfstate.Fields{}}
		o.Fields.Set("attributes", map[string]any{"id": r.ID(), "arn": r.Attributes["arn"], "tags_all": map[string]string{}})
		file.Objects = append(file.Objects, o)
	}
	text, err := file.Encode()
	p.check(err)
	p.Prior = text
}

func (p *project) check(err error) {
	p.t.Helper()
	if err != nil {
		p.t.Fatal(err)
	}
}

// write writes the configuration to a new directory.
func (p *project) write() string {
	dir, source := p.t.TempDir(), strings.ReplaceAll(`provider "aws" {;`+p.provider+";};"+p.config+";", ";", "\n")
	p.check(os.WriteFile(filepath.Join(dir, "main.tf"), []byte(source), 0o600))
	return dir
}

// recovered is the outcome of either output.
type recovered struct {
	t   *testing.T
	err error
	// ids has the ID of each instance that was recovered, and reasons the explanation for each other one.
	ids, reasons map[string]string
	warnings     []string
	// The rest is set only for a state.
	result *report.Result
	state  *tfstate.State
}

func (p *project) newRecovered() *recovered {
	return &recovered{t: p.t, ids: map[string]string{}, reasons: map[string]string{}}
}

// rebuildState runs a recovery whose output is a state.
func (p *project) rebuildState() *recovered {
	p.t.Helper()
	o := p.Options
	o.CLI, o.Environment = p.cli.In(p.write()), fakeaws.Environment{Account: p.aws, Bare: p.bare, OtherProviders: p.others}
	return p.recoveredFrom(Run(p.t.Context(), o))
}

func (p *project) recoveredFrom(result *report.Result, failure error) *recovered {
	p.t.Helper()
	out := p.newRecovered()
	out.result, out.err = result, failure
	if len(p.aws.Journal) > 0 {
		p.t.Errorf("the recovery wrote to AWS: %v", p.aws.Journal)
	}
	if out.err != nil {
		return out
	}
	var err error
	out.state, err = tfstate.Parse(out.result.State)
	p.check(err)
	out.warnings = out.result.Warnings
	for _, i := range out.result.Instances {
		out.reasons[i.Address] = i.Reason
	}
	for _, o := range out.state.Objects { // what counts is the state, not the report
		if out.instance(o.String()).Outcome != problem.Kept {
			out.ids[o.String()] = out.attribute(o.String(), "id")
		}
	}
	return out
}

// findImports runs a recovery whose output is import blocks.
func (p *project) findImports() *recovered {
	p.t.Helper()
	return p.findImportsWith(ImportOptions{})
}

func (p *project) findImportsWith(o ImportOptions) *recovered {
	p.t.Helper()
	tree, diags := configuration.Load(p.write(), tfcli.OpenTofu)
	if diags.HasErrors() {
		p.t.Fatal(diags)
	}
	prior, err := tfstate.OrEmpty(tfstate.Parse(p.Prior))
	p.check(err)
	o.Owner, o.Tree, o.Evaluation, o.Prior = p.Owner, tree, configuration.Evaluate(tree, configuration.Options{}), prior
	o.Deployment = p.Deployment
	environment := fakeaws.Environment{Account: p.aws}
	for _, i := range o.Evaluation.List().Instances {
		environment.Declared = append(environment.Declared, inventory.StateResource{Address: i.Address, Taggable: true})
	}
	if o.List == nil {
		o.List = environment.OpenAndList
	}
	if strings.Contains(p.provider, `previous_estates = ["old"]`) {
		o.PreviousEstates = []string{"old"}
	}
	out := p.newRecovered()
	search, err := NewImportSearch(p.t.Context(), o)
	if out.err = err; err != nil {
		return out
	}
	imports, err := search.Find(p.t.Context())
	p.check(err)
	for _, notice := range search.Notices() {
		out.warnings = append(out.warnings, notice.Detail)
	}
	for _, i := range imports {
		if i.ID != "" {
			out.ids[i.Address] = i.ID
		} else {
			out.reasons[i.Address] = i.Why
		}
	}
	return out
}

// bothOutputs runs a test once for each output.
func bothOutputs(t *testing.T, config string, test func(p *project, run func() *recovered)) {
	t.Parallel()
	t.Run("state", func(t *testing.T) {
		p := newProject(t, config)
		test(p, p.rebuildState)
	})
	t.Run("import blocks", func(t *testing.T) {
		p := newProject(t, config)
		test(p, p.findImports)
	})
}

// has requires exactly these instances, as pairs of an address and an ID.
func (r *recovered) has(pairs ...string) *recovered {
	r.t.Helper()
	want := map[string]string{}
	for pair := range slices.Chunk(pairs, 2) {
		want[pair[0]] = pair[1]
	}
	if r.err != nil || !maps.Equal(r.ids, want) {
		r.t.Fatalf("got %v, want %v\nerror: %v\nreasons: %q", r.ids, want, r.err, r.reasons)
	}
	return r
}

// explains requires that the reason for an instance contains a text.
func (r *recovered) explains(address, text string) *recovered {
	r.t.Helper()
	if !strings.Contains(r.reasons[address], text) {
		r.t.Errorf("%s: got the reason %q, want %q in it", address, r.reasons[address], text)
	}
	return r
}

// warns requires a warning that contains a text.
func (r *recovered) warns(text string) {
	r.t.Helper()
	if !strings.Contains(strings.Join(r.warnings, "\n"), text) {
		r.t.Errorf("got the warnings %q, want %q in one", r.warnings, text)
	}
}

func (r *recovered) warnsOfNothing() {
	r.t.Helper()
	if len(r.warnings) > 0 {
		r.t.Errorf("got the warnings %q, want none", r.warnings)
	}
}

// fails requires an error that contains a text, and no output.
func (r *recovered) fails(text string) {
	r.t.Helper()
	if r.err == nil || !strings.Contains(r.err.Error(), text) || r.result != nil {
		r.t.Fatalf("got %v and the error %v, want an error with %q", r.ids, r.err, text)
	}
}

func (r *recovered) instance(address string) report.Instance {
	r.t.Helper()
	at := slices.IndexFunc(r.result.Instances, func(i report.Instance) bool { return i.Address == address })
	if at < 0 {
		r.t.Fatalf("%s is not in the report: %+v", address, r.result.Instances)
	}
	return r.result.Instances[at]
}

// reports requires an outcome and a cause in the report.
func (r *recovered) reports(address string, outcome problem.Outcome, cause problem.Cause) *recovered {
	r.t.Helper()
	if i := r.instance(address); i.Outcome != outcome || i.Cause != cause {
		r.t.Errorf("got %+v, want %s and %q", i, outcome, cause)
	}
	return r
}

func (r *recovered) object(address string) tfstate.Object {
	r.t.Helper()
	at := slices.IndexFunc(r.state.Objects, func(o tfstate.Object) bool { return o.String() == address })
	if at < 0 {
		r.t.Fatalf("%s is not in the state: %q", address, r.reasons)
	}
	return r.state.Objects[at]
}

func (r *recovered) attribute(address, name string) string {
	r.t.Helper()
	return stringAttributes(r.object(address)).GetString(name)
}

type attributes = map[string]any

func object(t *testing.T, v attributes) tfvalue.Object {
	t.Helper()
	raw, err := msgpack.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return tfvalue.AsObject(raw)
}

func newInstance(t *testing.T, address string) *graph.Instance {
	t.Helper()
	a, err := markers.Parse(address)
	if err != nil {
		t.Fatal(err)
	}
	return graph.New(a)
}
