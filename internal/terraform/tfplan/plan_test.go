package tfplan

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"google.golang.org/protobuf/encoding/protowire"
)

func field(n protowire.Number, parts ...string) string {
	return string(protowire.AppendString(protowire.AppendTag(nil, n, protowire.BytesType), strings.Join(parts, "")))
}

func change(address, action, more string) string {
	return field(3, field(13, address), field(9, "\x08"+action), more)
}

func writeFile(t *testing.T, content []byte) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "plan")
	if err := os.WriteFile(path, content, 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// readPlan reads a plan file that contains a tfplan message.
func readPlan(t *testing.T, message string) (*Plan, error) {
	t.Helper()
	var archive bytes.Buffer
	w := zip.NewWriter(&archive)
	if err := errors.Join(w.AddFS(fstest.MapFS{"tfplan": {Data: []byte(message)}, "tfstate": {}}), w.Close()); err != nil {
		t.Fatal(err)
	}
	file, err := ReadFile(writeFile(t, archive.Bytes()))
	if err != nil {
		return nil, err
	}
	return file.Plan()
}

func isUnusable(err error) bool {
	_, unusable := errors.AsType[*UnusableError](err)
	return unusable && !errors.Is(err, ErrNoPlan)
}

func TestMissingIsNotDamaged(t *testing.T) {
	for _, path := range []string{filepath.Join(t.TempDir(), "missing"), writeFile(t, nil)} {
		if _, err := ReadFile(path); !errors.Is(err, ErrNoPlan) {
			t.Errorf("%s: %v", path, err)
		}
	}
	if _, err := ReadFile(writeFile(t, []byte(`{"encrypted_data":"x"}`))); !isUnusable(err) {
		t.Errorf("an encrypted plan: %v", err)
	}
}

func TestReplacementsThatForget(t *testing.T) {
	for _, action := range []string{"\x09", "\x0a"} {
		p, err := readPlan(t, "\x08\x03"+change("a.b", action, ""))
		if err != nil || len(p.Changes) != 1 || !p.Changes[0].Create || !p.Changes[0].Replace || p.Changes[0].Removed {
			t.Errorf("action %q: %+v, %v", action, p, err)
		}
	}
}

func TestUnknownActionIsAnError(t *testing.T) {
	if _, err := readPlan(t, "\x08\x03"+change("a.b", "\x20", "")); !isUnusable(err) || !strings.Contains(err.Error(), "a.b") {
		t.Errorf("plan file: %v", err)
	}
	for actions, known := range map[string]bool{
		`["forget","create"]`: true, `["no-op"]`: true, `["archive"]`: false, `["no-op","archive"]`: false, `[]`: false,
	} {
		const text = `{"format_version":"1.2","resource_changes":[{"address":"a.b","mode":"managed","change":{"actions":%s,"after":{}}}]}`
		if _, err := ParseJSON(fmt.Appendf(nil, text, actions)); (err == nil) != known {
			t.Errorf("show -json with %s: %v", actions, err)
		}
	}
}

func TestShownStateKeepsLargeNumbers(t *testing.T) {
	const values = `{"n":9007199254740993}`
	p, err := ParseJSON([]byte(`{"format_version":"1.2","prior_state":{"values":{"root_module":{"child_modules":[{"resources":[
		{"address":"module.m.a.b","values":` + values + `}]}]}}}}`))
	if err != nil {
		t.Fatal(err)
	}
	if s, err := p.PriorState(); err != nil || len(s.Objects) != 1 || string(s.Objects[0].Attributes) != values {
		t.Errorf("%+v, %v", s, err)
	}
}

// These are the parts of the format that terraform_data does not produce.
func TestPlanFileFormat(t *testing.T) {
	plan := "\x08\x03" + change("a.b", "\x07", field(10, "hi")) + change("a.b", "\x05", field(7, "deposed")) +
		change("data.a.b", "\x02", "") + change("ephemeral.a.b", "\x09", "")
	if p, err := readPlan(t, plan); err != nil || len(p.Changes) != 1 || string(p.Changes[0].Private) != "hi" || !p.Changes[0].Replace {
		t.Errorf("%+v, %v", p, err)
	}
	for _, unknown := range []string{"\x08\x04", plan[:len(plan)-1], plan + change("a.c", "\x20", ""), plan + change("", "\x01", "")} {
		if _, err := readPlan(t, unknown); !isUnusable(err) {
			t.Errorf("%q: %v", unknown, err)
		}
	}
}
