package interview

import (
	"os"
	"reflect"
	"runtime"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
)

func TestKeptAnswersBelongToTheirScope(t *testing.T) {
	k := nothingKept(t)
	for _, s := range []step{
		{Address: "aws_key.a", Answer: recovery.Answer{ID: "key-1", Target: source.Target{Identity: map[string]string{"id": "key-1"}}}},
		{Address: "aws_key.b", Answer: recovery.Answer{IsNew: true}},
		{Address: "aws_key.c", isSkip: true},
	} {
		if err := k.add(s); err != nil {
			t.Fatal(err)
		}
	}
	if got := load(t, k.path, "scope").Answers(); len(got) != 2 || !reflect.DeepEqual(got, k.Answers()) {
		t.Errorf("read %v, want %v", got, k.Answers())
	}
	if info, err := os.Stat(k.path); err != nil || runtime.GOOS != "windows" && info.Mode().Perm() != 0o600 {
		t.Errorf("the file is not private: %v, %v", info, err)
	}
	if got := load(t, k.path, "pushed").Answers(); len(got) > 0 {
		t.Errorf("another scope has %v", got)
	}
	if err := k.Rescope("pushed"); err != nil {
		t.Fatal(err)
	}
	if got := describe(load(t, k.path, "pushed").Answers()); got != "b=new" {
		t.Errorf("after the push: %q", got)
	}
	if err := k.drop("aws_key.b"); err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(k.path); err == nil {
		t.Error("a file without answers is left")
	}
}

func TestAnUnusableFileSaysWhatToDo(t *testing.T) {
	for text, want := range map[string]string{
		``: "damaged", `{"version": 1, "answers": [`: "damaged", `{}`: "damaged", `{"version": 2, "answers": 0}`: "later version",
		`{"version": 1, "answers": [{"address": "aws_key.a"}]}`:                         "damaged",
		`{"version": 1, "answers": [{"address": "aws_key.a", "id": "a", "new": true}]}`: "damaged",
	} {
		path := t.TempDir() + "/answers.json"
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		_, err := Load(path, "")
		if err == nil || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), path) || !strings.Contains(err.Error(), "delete") {
			t.Errorf("%s: %v", text, err)
		}
	}
}
