package tfcli

import (
	"bytes"
	"encoding/json"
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
