package codefix

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func twoFiles(t *testing.T) *project {
	live := map[string]string{"aws_x.a": `{name = "x", size = 2}`, "aws_x.b": "{size = 2}"}
	return newProject(t, live, "a.tf", resource(`name = "a"|size = 1`), "b.tf", named("b", "size = 1"))
}

func TestScopesAndUndo(t *testing.T) {
	p := twoFiles(t)
	p.check(os.Chmod(filepath.Join(p.dir, "a.tf"), 0o600))
	before, err := os.Stat(filepath.Join(p.dir, "a.tf"))
	p.check(err)
	proposal := p.propose()
	const want = "--- a/a.tf\n+++ b/a.tf\n@@ -1,4 +1,4 @@\n resource \"aws_x\" \"a\" {\n-  name = \"a\"\n+  name = \"x\"\n   size = 1\n }\n"
	if got := proposal.Diff(Replacements); got != want || proposal.Count(Replacements) != 1 || proposal.Count(All) != 3 {
		t.Errorf("the diff is\n%s", got)
	}
	files, undo, err := proposal.Apply(Replacements)
	p.check(err)
	after, err := os.Stat(filepath.Join(p.dir, "a.tf"))
	p.check(err)
	if !slices.Equal(files, []string{"a.tf"}) || p.read("a.tf") != resource(`name = "x"|size = 1`) || after.Mode() != before.Mode() {
		t.Errorf("%v, %v:\n%s", files, after.Mode(), p.read("a.tf"))
	}
	if p.check(undo()); p.read("a.tf") != resource(`name = "a"|size = 1`) {
		t.Errorf("after undo:\n%s", p.read("a.tf"))
	}
}

func TestChangedFileIsNotOverwritten(t *testing.T) {
	p := twoFiles(t)
	proposal, a, b := p.propose(), p.read("a.tf"), p.read("b.tf")
	p.write("b.tf", "# mine\n")
	if _, _, err := proposal.Apply(All); !errors.Is(err, ErrChanged) || p.read("a.tf") != a || p.read("b.tf") != "# mine\n" {
		t.Fatal(err)
	}
	p.write("b.tf", b)
	_, undo, err := proposal.Apply(All)
	p.check(err)
	p.write("b.tf", "# mine\n")
	if err := undo(); !errors.Is(err, ErrChanged) || p.read("b.tf") != "# mine\n" {
		t.Error(err)
	}
}

func TestFailedWriteRestoresEarlierFiles(t *testing.T) {
	p := twoFiles(t)
	a := p.propose().files[0]
	locked := filepath.Join(p.dir, "locked")
	p.write("locked/b.tf", "b")
	p.check(os.Chmod(locked, 0o555))
	t.Cleanup(func() { p.check(os.Chmod(locked, 0o755)) })
	if os.WriteFile(filepath.Join(locked, "probe"), nil, 0o600) == nil {
		t.Skip("this user can write to a read-only directory")
	}
	err := writeAll([]rewrite{{a, a.source, nil}, {&file{path: filepath.Join(locked, "b.tf")}, []byte("b"), nil}})
	if err == nil || p.read("a.tf") != string(a.source) {
		t.Errorf("%v:\n%s", err, p.read("a.tf"))
	}
}

func TestDiffHasNoSecret(t *testing.T) {
	for _, near := range []string{
		`password = "Zq3v"`, `url = "https://u:Zq3v@example.test"`, `environment { variables = { A = "Zq3v" } }`, "user_data = <<E|Zq3v ${1}|E",
		`tags = merge({ Token = "Zq3v" })`, `parameter {|value = "Zq3v"|name = "db_password"|}`,
		`condition {|values = ["Zq3v"]|variable = "sts:ExternalId"|}`,
		"}|variable \"v\" {|default = \"Zq3v\"|sensitive = true",
	} {
		diff := newProject(t, ofA("{a = 2}"), "main.tf", resource("a = 1|"+near)).propose().Diff(All)
		if strings.Contains(diff, "Zq3v") || !strings.Contains(diff, "appear here as (not shown)") || !strings.Contains(diff, "= 2") {
			t.Error(diff)
		}
	}
}
