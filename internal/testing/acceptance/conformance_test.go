package acceptance

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	location "github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/conformance"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// TestConformanceBehindProxy runs the conformance suite with a real CLI and the real providers, behind a proxy that serves
// stale reads and a lagging tagging API. CI runs the same rules in process, in TestConformanceWithStaleReads.
func TestConformanceBehindProxy(t *testing.T) {
	tier.Needs(t, tier.All)
	for name, c := range map[string]struct {
		provider string
		types    typeNames
		run      func(*testing.T, func(*testing.T) conformance.Driver)
	}{
		"native":  {"estate", roleTypes, conformance.RunOnce},
		"wrapped": {"aws", roleTypes, conformance.RunOnce},
		// A policy has a name that is not its key. A bucket's policy is a setting, of which there is one at most.
		"native policies": {"estate", typeNames{conformance.Named: policyType}, conformance.RunNamed},
		"native settings": {"estate", typeNames{conformance.Named: bucketType, conformance.Child: "s3_bucket_policy"}, conformance.RunChild},
		// VPCs and roles are listed by their own services, and topics by the tagging API.
		"wrapped topics": {"aws", typeNames{conformance.Named: topicType}, conformance.RunNamed},
	} {
		t.Run(name, func(t *testing.T) {
			withCLI(t, func(t *testing.T, w *Workspace) {
				c.run(t, func(t *testing.T) conformance.Driver {
					t.Parallel()
					return newCLIDriver(t, w.CLI, c.provider, c.types)
				})
			})
		})
	}
}

// typeNames are resource types without the provider's prefix.
type typeNames map[conformance.Kind]string

var roleTypes = typeNames{conformance.Assigned: "vpc", conformance.Named: "iam_role", conformance.Child: "iam_role_policy"}

const (
	topicType  = "sns_topic"
	policyType = "iam_policy"
	bucketType = "s3_bucket"
)

// listingLag is the number of listings that do not show a change of tags.
const listingLag = 3

var listings, createTopic = faultproxy.Action("tagging:GetResources"), faultproxy.Action("sns:CreateTopic")

// cliDriver runs the conformance suite through a CLI. Its State is the text of a state file, and each location of the suite
// is a workspace of the local backend.
type cliDriver struct {
	t *testing.T
	*Workspace
	// provider is "estate" or "aws".
	provider string
	types    typeNames
}

func newCLIDriver(t *testing.T, cli CLI, provider string, types typeNames) *cliDriver {
	t.Helper()
	d := &cliDriver{t, openSandbox(t).NewWorkspace(cli, t.TempDir()), provider, types}
	if provider == "aws" {
		d.TakeAWS(wrapped)
	}
	d.Proxy.On(listings, faultproxy.LagListing(listingLag))
	d.configure(conformance.Config{})
	d.Init(t.Context()).Must(t)
	return d
}

func (d *cliDriver) TypeName(k conformance.Kind) string {
	if d.types[k] == "" {
		d.t.Skipf("no type stands for the kind %s", k)
	}
	return d.provider + "_" + d.types[k]
}

func (d *cliDriver) usesTopics() bool { return d.types[conformance.Named] == topicType }

func (d *cliDriver) Traits() conformance.Traits {
	native := d.provider == "estate"
	return conformance.Traits{
		AdoptUnmarked: native, InfersAddresses: !native, Overwrites: d.usesTopics(), Location: d.location,
	}
}

func workspaceOf(name string) string { return strings.Split(name, "/")[1] }

func (d *cliDriver) location(name string) string {
	here, err := location.In(d.Dir)
	must(d.t, err)
	return here.WithBackend(location.Backend{Type: "local"}, workspaceOf(name)).ID
}

func (d *cliDriver) Apply(c conformance.Config, s conformance.State) conformance.Result {
	args := []string{fmt.Sprint("-refresh=", !c.NoRefresh)}
	for _, b := range c.Blocks {
		if c.Replace != 0 {
			args = append(args, "-replace="+d.address(b))
		}
	}
	return d.command(c, s, func(w *Workspace) Result { return w.Apply(d.t.Context(), args...) })
}

func (d *cliDriver) Import(c conformance.Config, s conformance.State, id string) conformance.Result {
	return d.command(c, s, func(w *Workspace) Result { return w.Import(d.t.Context(), d.address(c.Blocks[0]), id) })
}

func (d *cliDriver) command(c conformance.Config, s conformance.State, run func(*Workspace) Result) conformance.Result {
	if c.Location.Test || c.Location.Unknown != "" {
		d.t.Skip("a CLI cannot be given this location; see TestBehindALauncher")
	}
	w, workspace, file := *d.Workspace, workspaceOf(c.Location.ID), stateFile
	if workspace != "default" {
		file = filepath.Join(stateFile+".d", workspace, stateFile)
	}
	w.Env = append(slices.Clone(w.Env), "TF_WORKSPACE="+workspace)
	for name, value := range c.Env {
		w.Env = append(w.Env, name+"="+value)
	}
	state, _ := s.(string)
	must(d.t, w.Write(file, state))
	d.configure(c)

	isLost := d.usesTopics() && state == "" && len(d.topics()) > 0
	mark, stale := d.Proxy.Mark(), d.Proxy.On(d.laggingCalls(), faultproxy.StaleReads(1, 2, 4))
	r := run(&w)
	stale.Remove()
	// As in the fake accounts, a write that AWS rejects does not count.
	writes := faultproxy.Select(d.Proxy.Since(mark), func(c faultproxy.Call) bool { return c.Write && c.Status < http.StatusBadRequest })
	if slices.ContainsFunc(writes, createTopic) { // hashicorp/aws completes the create with a call for each attribute
		writes = slices.DeleteFunc(writes, faultproxy.Action("sns:SetTopicAttributes"))
	}
	d.t.Logf("%s exited with %d after these writes:\n%s", r.Command, r.Exit, faultproxy.Format(writes))

	if isLost && len(writes) > 0 && !slices.ContainsFunc(d.Proxy.Since(mark), omitsTopic) {
		d.t.Error("the recovery met no listing that omits the topic, so the lag was not tested")
	}

	text, err := os.ReadFile(filepath.Join(w.Dir, file))
	must(d.t, err)
	result := conformance.Result{
		State: string(text), Errors: joinDiagnostics(r.Errors()), Warnings: joinDiagnostics(r.Warnings()),
		TagWrites: len(faultproxy.Select(writes, TagWrites())),
	}
	result.OtherWrites = len(writes) - result.TagWrites
	if r.Err != nil && result.Errors == "" {
		result.Errors = r.Text()
	}
	d.editInstances(string(text), func(map[string]any) { result.Instances++ })
	return result
}

// laggingCalls selects the calls of one command that can be stale. It leaves out the reads that end a create of hashicorp/aws,
// which fails by itself if they do not know the resource yet.
func (d *cliDriver) laggingCalls() faultproxy.Match {
	all := faultproxy.Action("ec2:*", "iam:*", "sns:*")
	if d.provider != "aws" {
		return all
	}
	var created atomic.Bool
	afterCreateTopic := func(c faultproxy.Call) bool {
		if createTopic(c) {
			created.Store(true)
		}
		return created.Load() && !c.Write
	}
	return faultproxy.And(all, faultproxy.Not(afterCreateTopic),
		faultproxy.Not(faultproxy.Action("iam:ListRolePolicies", "iam:ListAttachedRolePolicies")))
}

func omitsTopic(c faultproxy.Call) bool {
	return listings(c) && c.Status == http.StatusOK && !strings.Contains(string(c.ResponseBody), "arn:aws:sns:")
}

func joinDiagnostics(all []Diagnostic) (text string) {
	for _, d := range all {
		text += d.String() + "\n"
	}
	return text
}

func (d *cliDriver) EditPrivate(s conformance.State, edit func([]byte) []byte) conformance.State {
	state, _ := s.(string)
	return d.editInstances(state, func(instance map[string]any) {
		encoded, _ := instance["private"].(string)
		private, err := base64.StdEncoding.DecodeString(encoded)
		must(d.t, err)
		instance["private"] = edit(private)
	})
}

// editInstances returns a state after edit was called with each of its instances.
func (d *cliDriver) editInstances(text string, edit func(map[string]any)) string {
	if text == "" {
		return ""
	}
	var state map[string]any
	must(d.t, json.Unmarshal([]byte(text), &state))
	resources, _ := state["resources"].([]any)
	for _, r := range resources {
		for _, instance := range r.(map[string]any)["instances"].([]any) {
			edit(instance.(map[string]any))
		}
	}
	edited, err := json.Marshal(state)
	must(d.t, err)
	return string(edited)
}

func (d *cliDriver) address(b conformance.Block) string { return d.TypeName(b.Kind) + "." + b.Name }

// configure writes the configuration.
func (d *cliDriver) configure(c conformance.Config) {
	settings := map[string]any{"estate": c.Estate, "on_existing": c.OnExisting}
	maps.DeleteFunc(settings, func(_ string, value any) bool { return value == "" })
	if c.PreviousEstates != nil {
		settings["previous_estates"] = c.PreviousEstates
	}
	source, resources, moved := "tofu-estate/estate", map[string]any{}, []any{}
	if d.provider == "aws" {
		source, settings["skip_credentials_validation"] = "hashicorp/aws", true
	}
	role := conformance.ResourceName
	for _, b := range c.Blocks {
		arguments := d.arguments(b, role)
		arguments["lifecycle"] = map[string]any{"create_before_destroy": c.Replace == conformance.CreateFirst}
		resources[d.TypeName(b.Kind)] = map[string]any{b.Name: arguments}
		if b.MovedFrom != "" {
			moved = append(moved, map[string]any{"from": d.TypeName(b.Kind) + "." + b.MovedFrom, "to": d.address(b)})
		}
		role = "${" + d.address(b) + ".id}"
	}
	file := map[string]any{
		"terraform": map[string]any{"required_providers": map[string]any{d.provider: map[string]any{"source": source}}},
		"provider":  map[string]any{d.provider: settings},
		"moved":     moved,
	}
	if len(resources) > 0 {
		file["resource"] = resources
	}
	text, err := json.Marshal(file)
	must(d.t, err)
	must(d.t, d.Write("main.tf.json", string(text)))
}

func (d *cliDriver) arguments(b conformance.Block, role string) map[string]any {
	arguments := map[conformance.Kind]map[string]any{
		conformance.Assigned: {"cidr_block": "10.0.0.0/16", "enable_dns_hostnames": b.Value == "second"},
		conformance.Named:    {"name": conformance.ResourceName, "assume_role_policy": trustPolicy, "description": b.Value},
		conformance.Child: {"name": conformance.ResourceName, "role": role, "policy": `{"Version":"2012-10-17",` +
			`"Statement":[{"Sid":"` + b.Value + `","Effect":"Allow","Action":"s3:GetObject","Resource":"*"}]}`},
	}[b.Kind]
	switch named := d.types[conformance.Named]; {
	case named == topicType:
		arguments = map[string]any{"name": conformance.ResourceName, "display_name": b.Value}
	case named == policyType:
		arguments = map[string]any{"name": conformance.ResourceName, "policy": denial(b.Value, `"Resource":"*"`)}
	case named == bucketType && b.Kind == conformance.Named:
		arguments = map[string]any{"bucket": conformance.ResourceName + "-" + d.Account}
	case named == bucketType && b.GeneratedName:
		d.t.Skip("a setting has no name")
	case named == bucketType:
		if role == conformance.ResourceName { // the bucket is not in this configuration
			role += "-" + d.Account
		}
		arguments = map[string]any{"bucket": role, "policy": denial(b.Value, `"Principal":"*","Resource":"arn:aws:s3:::`+role+`/*"`)}
	}
	if b.GeneratedName {
		delete(arguments, "name")
	}
	if d.provider == "estate" && b.Kind != conformance.Child && d.types[conformance.Named] != policyType { // that one is inferred
		arguments["tofu_address"] = d.address(b)
	}
	maps.Copy(arguments, b.Arguments)
	return arguments
}
