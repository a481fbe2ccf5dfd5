package tfcli

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
)

func TestDocumentAmongWarnings(t *testing.T) {
	if got, err := document([]byte("\nWarning: x {\n\n{\"a\":1}\nmore")); err != nil || string(got) != `{"a":1}` {
		t.Errorf("%q, %v", got, err)
	}
	for _, out := range []string{"Usage: tofu", `{"a":`} {
		if _, err := document([]byte(out)); err == nil {
			t.Errorf("%q is accepted", out)
		}
	}
}

func FuzzDocument(f *testing.F) {
	for _, seed := range []string{"", "Warning: x\n", "Warning: {\n{\"version\":4}\nmore", "{", "Error"} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, out []byte) {
		if text, err := document(out); err == nil && text != nil && (!json.Valid(text) || !bytes.Contains(out, text)) {
			t.Fatalf("extracted %q", text)
		}
	})
}

// failingWithVariables fails with its text if it gets any, and otherwise prints a state.
type failingWithVariables string

func (f failingWithVariables) Run(_ context.Context, c Command) ([]byte, error) {
	if slices.Contains(c.Args, "-var=key=prod") {
		return nil, &RunError{Err: errors.New("exit status 1"), Stderr: string(f)}
	}
	return []byte("{}"), nil
}

func TestVariablesAreLeftOutOnlyIfRejected(t *testing.T) {
	for stderr, reads := range map[string]bool{"flag provided but not defined: -var": true, "decryption failed": false} {
		cli := CLI{Variables: []Option{{Name: "var", Value: "key=prod"}}, Runner: failingWithVariables(stderr)}
		if _, err := cli.PullState(t.Context()); (err == nil) != reads {
			t.Errorf("after %q, the error is %v", stderr, err)
		}
	}
}

func TestFailureAsASentenceOrInParagraphs(t *testing.T) {
	long := strings.Repeat("denied ", 20)
	cli := CLI{
		Dir: t.TempDir(), Variables: []Option{{Name: "var", Value: "key=prod"}},
		Runner: failingWithVariables("Error: No access\n\n  on main.tf line 2:\n" + long + "here"),
	}
	const start = "running `state pull`: exit status 1"
	if _, err := cli.PullState(t.Context()); fmt.Sprint(err) != start+": Error: No access on main.tf line 2: "+long+"here" {
		t.Errorf("as a sentence: %v", err)
	}
	want := start + "\n\n  Error: No access\n\n    on main.tf line 2:\n  " + long[:97] + "\n  " + long[98:] + "here"
	if _, err := cli.PullExistingState(t.Context()); fmt.Sprint(err) != want {
		t.Errorf("in paragraphs:\n%v\nwant\n%s", err, want)
	}
}

func TestWorkspacesAreListedWithTheVariablesOfTheBackend(t *testing.T) {
	cli := CLI{Workspace: "prod", Variables: []Option{{Name: "var", Value: "schema=shop"}}, Runner: respond(func(c Command) (string, error) {
		if !slices.Contains(c.Args, "-var=schema=shop") { // the default leads to another schema
			return "  default\n* prod\n", nil
		}
		return "  default\n", nil
	})}
	if !cli.LacksWorkspace(t.Context()) {
		t.Error("the workspace is taken to exist")
	}
}
