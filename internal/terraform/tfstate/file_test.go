package tfstate

import (
	"encoding/json"
	"errors"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestStateKeepsWhatItDoesNotKnow(t *testing.T) {
	const text = `{"version": 4, "terraform_version": "1.11.5", "serial": 7, "lineage": "l", "outputs": {}, "resources": [
		{"module": "module.a[\"x.y\"]", "mode": "managed", "type": "aws_vpc", "name": "v", "provider": "p", "instances": [
			{"index_key": "0", "status": "tainted", "attributes": {"id": "a"}, "later": true},
			{"index_key": "0", "deposed": "00000001", "attributes": {"id": "b"}}]},
		{"module": "module.a[\"x.y\"]", "mode": "data", "type": "aws_vpc", "name": "v",
			"instances": [{"index_key": 0, "provider": "p[\"k\"]"}]}]}`
	s, err := ParseFile([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	written, err := s.Encode()
	var want, got any
	if err != nil || json.Unmarshal([]byte(text), &want) != nil || json.Unmarshal(written, &got) != nil {
		t.Fatalf("%s: %v", written, err)
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestEmptyIsNotDamaged(t *testing.T) {
	for _, text := range []string{"", " \n", "\ufeff"} {
		_, err := Parse([]byte(text))
		if s, orEmpty := OrEmpty(nil, err); !errors.Is(err, ErrNoState) || orEmpty != nil || len(s.Objects) != 0 {
			t.Errorf("%q: %v", text, err)
		}
	}
	for _, text := range []string{"{", "{}", "null", "\x00", `{"version":3}`, `{"version":4,"resources":7}`, `{"encrypted_data":"x"}`} {
		s, err := OrEmpty(Parse([]byte(text)))
		_, fileErr := ParseFile([]byte(text))
		for _, err := range []error{err, fileErr} {
			if _, unusable := errors.AsType[*UnusableError](err); !unusable || s != nil {
				t.Errorf("%q: %v, %v", text, s, err)
			}
		}
		if errors.Is(err, ErrEncrypted) != strings.Contains(text, "encrypted") {
			t.Errorf("%q: %v", text, err)
		}
	}
}
