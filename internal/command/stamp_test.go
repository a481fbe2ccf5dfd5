package command

import (
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// holds fails the test unless the folder has these files and no others.
func holds(t *testing.T, want map[string]string) {
	t.Helper()
	got := map[string]string{}
	err := fs.WalkDir(os.DirFS("."), ".", func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		text, err := fs.ReadFile(os.DirFS("."), path)
		got[path] = string(text)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	for name := range maps.Keys(got) {
		if got[name] != want[name] {
			t.Errorf("%s is\n%s\nwant\n%s", name, got[name], want[name])
		}
	}
	if len(got) != len(want) {
		t.Errorf("there are %d files, want %d", len(got), len(want))
	}
}

// TestStamp stamps each archive: shown, written, and once more. Its folders are "before" and "after", its file "warnings" what is said.
func TestStamp(t *testing.T) {
	eachArchive(t, "stamp", func(t *testing.T, files map[string]string) {
		warnings, arguments := taken(files, "warnings"), taken(files, "arguments")
		before, after, changed := map[string]string{}, map[string]string{}, []string{}
		for name, text := range files {
			if name, ok := strings.CutPrefix(name, "before/"); ok {
				before[name], after[name] = text, text
			}
		}
		for name, text := range files {
			if name, ok := strings.CutPrefix(name, "after/"); ok {
				after[name], changed = text, append(changed, name)
			}
		}
		slices.Sort(changed)
		enter(t, before)
		status := Fine
		if len(changed) > 0 {
			status = Findings
		}
		if diff, _ := must(t, status, append([]string{"stamp"}, arguments...)...); strings.Count(diff, "\n+++ b/") != len(changed) {
			t.Errorf("the diff is not of %q\n%s", changed, diff)
		}
		holds(t, before)
		write := append([]string{"stamp", "-write"}, arguments...)
		out, errs := must(t, Fine, write...)
		if listed := strings.Fields(out); !slices.Equal(slices.Sorted(slices.Values(listed)), changed) {
			t.Errorf("it lists %q, want %q", listed, changed)
		}
		holds(t, after)
		for _, w := range warnings {
			if !strings.Contains(errs, w) {
				t.Errorf("it does not say %q: %s", w, errs)
			}
		}
		if len(warnings) == 0 && errs != "" {
			t.Errorf("it says %s", errs)
		}
		if again, _ := must(t, Fine, write...); again != "" {
			t.Errorf("once more it writes %s", again)
		}
	})
}

const unstampedVPC = `resource "estate_vpc" "main" {
  cidr_block = "10.0.0.0/16"
}`

// TestStampWritesThroughLinks keeps a link, and the mode of what it points to.
func TestStampWritesThroughLinks(t *testing.T) {
	enter(t, map[string]string{"real.txt": unstampedVPC})
	if err := os.Symlink("real.txt", "main.tf"); err != nil {
		t.Skip(err)
	}
	if err := os.Chmod("real.txt", 0o640); err != nil {
		t.Fatal(err)
	}
	must(t, Fine, "stamp", "-write")
	if info, err := os.Lstat("main.tf"); err != nil || info.Mode()&os.ModeSymlink == 0 {
		t.Errorf("the link is gone: %v", err)
	}
	if info, err := os.Stat("real.txt"); err != nil || info.Mode().Perm() != 0o640 || info.Size() <= int64(len(unstampedVPC)) {
		t.Errorf("the file is %v: %v", info, err)
	}
}

// TestStampRefuses returns 2 for what cannot be evaluated, and writes nothing.
func TestStampRefuses(t *testing.T) {
	for text, want := range map[string]string{
		"resource {": "Missing type for resource",
		"resource \"estate_vpc\" \"main\" {\n  for_each = 7\n}":                                    "Invalid for_each argument",
		`resource "estate_eip" "e" { count = var.no }`:                                             "There is no var.no here",
		"module \"m\" {\n  source      = \"example/m/estate\"\n  tofu_module = \"module.m.\"\n}\n": `has no variable "tofu_module"`,
	} {
		files := map[string]string{
			"main.tf":                         text,
			".terraform/modules/modules.json": `{"Modules":[{"Key":"m","Dir":".terraform/modules/m"}]}`,
			".terraform/modules/m/main.tf":    "output \"a\" {\n  value = 1\n}\n",
		}
		enter(t, files)
		if _, errs := must(t, Failed, "stamp", "-write"); !strings.Contains(errs, want) {
			t.Errorf("it says %s\nwant %q", errs, want)
		}
		holds(t, files)
	}
}

// TestStampLeavesTheExamples has nothing to say of the estates that are published.
func TestStampLeavesTheExamples(t *testing.T) {
	dirs, err := filepath.Glob("../../examples/estates/*")
	if err != nil || len(dirs) == 0 {
		t.Fatalf("no examples: %v", err)
	}
	for _, dir := range dirs {
		if out, errs := must(t, Fine, "stamp", dir); out+errs != "" {
			t.Errorf("%s: %s%s", dir, out, errs)
		}
	}
}

// BenchmarkStamp is one file of 4,000 blocks. It shall take about a second, and twice as long for twice as many.
func BenchmarkStamp(b *testing.B) {
	enter(b, map[string]string{"main.tf": unmarked(4000)})
	for b.Loop() {
		must(b, Findings, "stamp")
	}
}

// TestStampOverwritesNoFile leaves a file of the user's that has the name of a generated one.
func TestStampOverwritesNoFile(t *testing.T) {
	files := map[string]string{"main.tf": "module \"m\" {\n  source = \"./m\"\n}\n", "m/estate.tf": unstampedVPC}
	enter(t, files)
	if _, errs := must(t, Failed, "stamp", "-override", "-write"); !strings.Contains(errs, "m/estate.tf is a file of yours") {
		t.Errorf("it says %s", errs)
	}
	holds(t, files)
}

func TestStampKeepsLineEndingsInJSON(t *testing.T) {
	const start, end = "{\"resource\": {\"estate_eip\": {\"a\": {\r\n", "  \"domain\": \"vpc\"\r\n}}}}"
	enter(t, map[string]string{"main.tf.json": start + end})
	must(t, Fine, "stamp", "-write")
	holds(t, map[string]string{"main.tf.json": start + "  \"tofu_address\": \"estate_eip.a\",\r\n" + end})
}
