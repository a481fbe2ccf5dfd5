package acceptance

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
)

// The ordinary life of a configuration of hashicorp/aws in our wrapper. wrapped_days_test.go has the days on which states are new,
// old or lost, wrapped_killed_test.go those on which something dies.

const defaultTags = "default_tags {\n    tags = { Team = \"web\" }\n  }"

// startAWS initialises a workspace with one of the two programs and a configuration.
func startAWS(t *testing.T, w *Workspace, kind, provider, main string) {
	t.Helper()
	w.TakeAWS(kind)
	must(t, w.Write("provider.tf", provider))
	must(t, w.Write("main.tf", main))
	w.Init(t.Context()).Must(t)
}

// withWrapped is withCLI with hashicorp/aws in our wrapper, a configuration of it, and the estate "shop".
func withWrapped(t *testing.T, main string, f func(t *testing.T, w *Workspace)) {
	t.Helper()
	withCLI(t, func(t *testing.T, w *Workspace) {
		startAWS(t, w, wrapped, AWSBlock(`estate = "shop"`), main)
		f(t, w)
	})
}

// onlyOurs is the file of testdata/shop that hashicorp/aws alone would not understand.
const onlyOurs = "estate_override.tf"

// TestWrappedLife takes an estate of forty types through its life: it loses its state, has a module renamed, goes to hashicorp/aws alone
// and back, and is destroyed.
func TestWrappedLife(t *testing.T) {
	withCLI(t, func(t *testing.T, w *Workspace) {
		ctx := t.Context()
		must(t, w.CopyEstate(filepath.Join("testdata", "shop")))
		must(t, w.Write("provider.tf", AWSBlock(defaultTags)))
		must(t, w.Write("terraform.tfvars", fmt.Sprintf("name = %q", bucketName("shop"))))
		w.TakeAWS(wrapped)
		w.Init(ctx).Must(t)
		w.Apply(ctx).Must(t)
		w.Plan(ctx).MustBeEmpty(t)
		for address, i := range w.MustState(t) {
			if said, marked := i.Attributes["tofu_address"]; marked && said != address && i.Text("tofu_key") == "" {
				t.Errorf("%s has the address %v", address, said)
			}
		}
		loseState(t, w)

		main, err := os.ReadFile(filepath.Join(w.Dir, "main.tf"))
		must(t, err)
		must(t, w.Write("main.tf", strings.Replace(string(main), `module "site"`, `module "place"`, 1)+"moved {\n  from = module.site\n  to   = module.place\n}\n"))
		w.Run(ctx, "get").Must(t)
		mustWriteTags(t, w, w.Plan(ctx))
		ours, err := os.ReadFile(filepath.Join(w.Dir, onlyOurs))
		must(t, err)
		must(t, w.Remove(onlyOurs))
		w.TakeAWS(bare)
		alone := w.Plan(ctx)
		seen := alone.Values(t)
		// The bare provider resends some settings with a change of tags, so only its plan is checked.
		alone.MustOnly(t, Update, alone.With(Update)...)
		w.ApplyPlan(ctx).Must(t)
		mustBeMarked(t, w, seen)
		must(t, w.Write(onlyOurs, string(ours)))
		w.TakeAWS(wrapped)
		mustWriteTags(t, w, w.Plan(ctx))
		w.Plan(ctx).MustBeEmpty(t)

		if r := w.Destroy(ctx).Must(t); strings.Contains(r.Text(), "NOT destroyed") {
			t.Errorf("the destroy of an estate leaves something: %s", r.Text())
		}
	})
}

// loseState deletes the state and applies: the same objects come back.
func loseState(t *testing.T, w *Workspace) {
	t.Helper()
	before := w.MustState(t)
	must(t, w.ForgetState())
	mark := w.Proxy.Mark()
	w.Apply(t.Context()).Must(t)
	w.MustCall(t, mark, "delete", 0, Deletes())
	again := faultproxy.Action("iam:AttachRolePolicy") // which changes nothing where the policy is attached
	w.MustCall(t, mark, "create", 0, faultproxy.And(Creates(), faultproxy.Not(again)))
	for address, i := range w.MustState(t) {
		// An import makes a queue's URL from its ARN: hashicorp/aws knows no other host there, and the emulator answers to any.
		if id := before[address].ID(); path.Base(id) != path.Base(i.ID()) && i.Text("tofu_binding") != "" {
			t.Errorf("%s was %s and is %s", address, id, i.ID())
		}
	}
	w.Plan(t.Context()).MustBeEmpty(t)
}

// mustWriteTags applies a plan. It fails the test if that does anything but write tags.
func mustWriteTags(t *testing.T, w *Workspace, p Plan) {
	t.Helper()
	p.MustOnly(t, Update, p.With(Update)...)
	mark := w.Proxy.Mark()
	w.ApplyPlan(t.Context()).Must(t)
	w.MustCall(t, mark, "write more than tags", 0, faultproxy.And(faultproxy.Writes(), faultproxy.Not(TagWrites())))
}

// mustBeMarked fails the test unless each object carries the marker of its state entry, as the plan of hashicorp/aws alone has read it.
func mustBeMarked(t *testing.T, w *Workspace, alone map[string]Values) {
	t.Helper()
	for address, i := range w.MustState(t) {
		if i.Text("tofu_binding") == "" {
			continue
		}
		read, _ := alone[address].Before["tags_all"].(map[string]any)
		tags := map[string]string{}
		for key, value := range read {
			tags[key], _ = value.(string)
		}
		a, err := markers.Parse(address)
		must(t, err)
		class := markers.Classify(tags, markers.Query{Estates: []string{"shop"}, Address: a, Type: i.Type})
		if class.Observed.Binding != i.Text("tofu_binding") || i.Text("tofu_address") != "" && class.Kind != markers.Ours {
			t.Errorf("%s (%s), bound by %q, has the tags %v", address, i.ID(), i.Text("tofu_binding"), tags)
		}
	}
}
