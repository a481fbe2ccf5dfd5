package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/clis"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// The root module in testdata checks for itself that each of its credentials leads to the right account.
func TestRootsRoute(t *testing.T) {
	tier.Needs(t, tier.All)
	if os.Getenv("ESTATE_PROVIDER") == "" {
		t.Skip("needs the binary that make test builds")
	}
	corpus, err := filepath.Abs("testdata")
	must(t, err)
	t.Chdir(filepath.Join("..", "..", ".."))
	found, err := clis.Find(t.Context(), ".")
	must(t, err)
	if len(found) == 0 {
		t.Skip("needs Terraform or OpenTofu")
	}
	logs := t.TempDir()
	results, err := runCorpus(t.Context(), options{
		corpus: corpus, examples: []string{"shop"}, cli: found[0].Path, keep: logs,
		routes: []string{routeRoots}, jobs: 1, timeout: 10 * time.Minute,
	})
	must(t, err)
	equal(t, len(results), 1)
	results[0].cpuTime = 0
	const want = "| shop | 3 | 3 | 0 | 0 | same | right | 2 | 0 | whole |"
	if got := tables(results); !strings.Contains(strings.Join(strings.Fields(got), " "), want) {
		t.Fatalf("want the row %s in\n%s", want, got)
	}

	// A state that had survived would give the same row, but would keep its lineage.
	var lineages [2]struct{ Lineage string }
	for i, name := range []string{"lost.tfstate", "pushed.tfstate"} {
		paths, err := filepath.Glob(filepath.Join(routeDir(filepath.Join(logs, "*"), "shop", routeRoots), name))
		must(t, err)
		content, err := os.ReadFile(paths[0])
		must(t, err, decodeOutput(string(content), &lineages[i]))
	}
	if lineages[0] == lineages[1] {
		t.Error("the state was not lost")
	}
}

func TestAdaptSource(t *testing.T) {
	const settings, provider = "terraform {\n%s\n}", "provider \"aws\" {\n%s\n}"
	for _, c := range []struct{ block, body, want string }{
		{settings, `required_version = "1.2.3"`, ""},
		{settings, "backend \"http\" {}\ncloud {}", ""},
		{settings, `backend "s3" { endpoints = {} }`, `backend "s3" { use_path_style = true }`},
		{settings, `required_providers { a = "2" }`, `required_providers { a = ">= 0.0.0" }`},
		{settings, `required_providers { a = {version = 2, b = c.d} }`, `required_providers { a = {version = ">= 0.0.0", b = c.d} }`},
		{settings, "required_version invalid", "required_version invalid"},
		{provider, "version = 2\nprofile = 1\nendpoints {}", "profile = 1 s3_use_path_style = true"},
		{provider, "alias = 1", "alias = 1"},
		{provider, "s3_use_path_style = false", "s3_use_path_style = false"},
	} {
		got := adaptSource(fmt.Appendf(nil, c.block, c.body))
		equal(t, strings.Fields(string(got)), strings.Fields(fmt.Sprintf(c.block, c.want)))
	}
}

func TestReadManifest(t *testing.T) {
	for content, want := range map[string]string{
		"workspaces: a":           "field workspaces not found",
		"root: ../other":          "not inside the directory",
		"account: 7":              "12 digits",
		"profiles: {a: }":         "profile a",
		"left_out: [{what: WAF}]": "no count",
	} {
		_, err := readManifest(tree(t, map[string]string{manifestFile: content}))
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want an error with %q", content, err, want)
		}
	}
	m, err := readManifest(tree(t, map[string]string{manifestFile: "account: 012345670123"}))
	must(t, err)
	equal(t, m.Account, "012345670123")
}

func TestLastPlan(t *testing.T) {
	changed, broken := step{plan: plan{"a.b": {Action: "create"}}}, step{err: os.ErrInvalid}
	for _, c := range []struct {
		after   step
		listed  []string
		verdict string
		failed  bool
	}{
		{step{}, nil, "same", false},
		{changed, nil, "differs", true},
		{changed, []string{"a.b"}, "differs", false},
		{broken, nil, "fails", true},
		{broken, []string{"a.b"}, "fails", false},
	} {
		r := result{listed: c.listed}
		err := r.checkLastPlan(step{}, c.after)
		equal(t, r.lastPlan, c.verdict)
		equal(t, err != nil || r.outcome() == failed, c.failed)
	}
}

func TestDrillVerdict(t *testing.T) {
	var r result
	equal(t, r.drillVerdict(), notRun)
	for claimed, want := range map[string]string{instanceMissing: "right", instanceRecovered: "wrong"} {
		r.checkPrediction(map[string]string{"a.b": instanceMissing}, report{"a.b": {Outcome: claimed}})
		equal(t, r.drillVerdict(), want)
	}
}
