package stamp

import (
	"encoding/json"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/txtar"

	"github.com/tofu-estate/terraform-provider-estate/internal/provider/offline"
)

// enter writes files into a temporary directory, and makes it the working directory.
func enter(t *testing.T, files map[string]string) {
	t.Helper()
	t.Chdir(t.TempDir())
	for name, text := range files {
		if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

// plan runs Plan in the working directory.
func plan(opts Options) (Result, error) {
	opts.Dir, opts.Types, opts.Functions = ".", offline.Types(), offline.Functions
	return Plan(opts)
}

func mustPlan(t *testing.T, opts Options) Result {
	t.Helper()
	result, err := plan(opts)
	if err != nil || result.Diagnostics.HasErrors() {
		t.Fatalf("Plan failed: %v\n%s", err, messages(result))
	}
	return result
}

func mustWrite(t *testing.T, result Result) {
	t.Helper()
	for _, change := range result.Changes {
		if err := change.Write(); err != nil {
			t.Fatal(err)
		}
	}
}

// messages returns the diagnostics as one line.
func messages(result Result) string {
	var words []string
	for _, d := range result.Diagnostics {
		words = append(words, strings.Fields(d.Error())...)
	}
	return strings.Join(words, " ")
}

// wantFiles fails the test unless the working directory has these files and no others.
func wantFiles(t *testing.T, want map[string]string) {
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

// testCase is an archive in testdata. Its directory "before" is the configuration, and "after" has the files that change.
// The file "options" contains Options as JSON, and each line of "warnings" must appear in the diagnostics.
type testCase struct {
	opts            Options
	before, changed map[string]string
	warnings        []string
}

func readCase(t *testing.T, path string) testCase {
	t.Helper()
	archive, err := txtar.ParseFile(path)
	if err != nil {
		t.Fatal(err)
	}
	c := testCase{before: map[string]string{}, changed: map[string]string{}}
	for _, f := range archive.Files {
		switch first, name, _ := strings.Cut(f.Name, "/"); first {
		case "before":
			c.before[name] = string(f.Data)
		case "after":
			c.changed[name] = string(f.Data)
		case "warnings":
			c.warnings = strings.Split(strings.TrimSpace(string(f.Data)), "\n")
		case "options":
			if err := json.Unmarshal(f.Data, &c.opts); err != nil {
				t.Fatal(err)
			}
		default:
			t.Fatalf("unexpected file %s", f.Name)
		}
	}
	return c
}

// TestStamp plans and writes each case, and checks that a second plan is empty.
func TestStamp(t *testing.T) {
	archives, err := filepath.Glob(filepath.Join("testdata", "*.txtar"))
	if err != nil || len(archives) == 0 {
		t.Fatalf("no archives: %v", err)
	}
	for _, path := range archives {
		t.Run(strings.TrimSuffix(filepath.Base(path), ".txtar"), func(t *testing.T) {
			c := readCase(t, path)
			enter(t, c.before)
			result := mustPlan(t, c.opts)
			wantFiles(t, c.before)

			var files []string
			for _, change := range result.Changes {
				files = append(files, filepath.ToSlash(change.File))
				if !strings.Contains(change.Diff, "\n+++ b/"+filepath.ToSlash(change.File)+"\n") {
					t.Errorf("the diff of %s is\n%s", change.File, change.Diff)
				}
			}
			if slices.Sort(files); !slices.Equal(files, slices.Sorted(maps.Keys(c.changed))) {
				t.Errorf("changed %q, want %q", files, slices.Sorted(maps.Keys(c.changed)))
			}
			got := messages(result)
			for _, want := range c.warnings {
				if !strings.Contains(got, want) {
					t.Errorf("no warning contains %q: %s", want, got)
				}
			}
			if len(c.warnings) == 0 && got != "" {
				t.Errorf("unexpected warnings: %s", got)
			}

			mustWrite(t, result)
			after := maps.Clone(c.before)
			maps.Copy(after, c.changed)
			wantFiles(t, after)
			for _, change := range mustPlan(t, c.opts).Changes {
				t.Errorf("a second plan has a change:\n%s", change.Diff)
			}
		})
	}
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
	mustWrite(t, mustPlan(t, Options{}))
	if info, err := os.Lstat("main.tf"); err != nil || info.Mode()&os.ModeSymlink == 0 {
		t.Errorf("the link is gone: %v", err)
	}
	if info, err := os.Stat("real.txt"); err != nil || info.Mode().Perm() != 0o640 || info.Size() <= int64(len(unstampedVPC)) {
		t.Errorf("the file is %v: %v", info, err)
	}
}

// TestStampRejectsInvalidConfigurations gets errors, and no changes to write.
func TestStampRejectsInvalidConfigurations(t *testing.T) {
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
		result, err := plan(Options{})
		if err != nil || !result.Diagnostics.HasErrors() || result.Changes != nil || !strings.Contains(messages(result), want) {
			t.Errorf("got %v, %v and %s\nwant the error %q", result.Changes, err, messages(result), want)
		}
		wantFiles(t, files)
	}
}

// TestStampOverwritesNoFile leaves a file of the user's that has the name of a generated one.
func TestStampOverwritesNoFile(t *testing.T) {
	files := map[string]string{"main.tf": "module \"m\" {\n  source = \"./m\"\n}\n", "m/estate.tf": unstampedVPC}
	enter(t, files)
	result, err := plan(Options{Override: true})
	if err == nil || !strings.Contains(err.Error(), "m/estate.tf already exists") || result.Changes != nil {
		t.Errorf("got %v and %v", result.Changes, err)
	}
	wantFiles(t, files)
}

func TestStampKeepsLineEndingsInJSON(t *testing.T) {
	const start, end = "{\"resource\": {\"estate_eip\": {\"a\": {\r\n", "  \"domain\": \"vpc\"\r\n}}}}"
	enter(t, map[string]string{"main.tf.json": start + end})
	mustWrite(t, mustPlan(t, Options{}))
	wantFiles(t, map[string]string{"main.tf.json": start + "  \"tofu_address\": \"estate_eip.a\",\r\n" + end})
}
