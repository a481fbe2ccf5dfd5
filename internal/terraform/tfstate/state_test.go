package tfstate

import (
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

const stateText = `{"version": 4, "resources": [
  {"mode": "managed", "type": "t", "name": "a", "provider": "provider[\"x/y/z\"]", "instances": [{"attributes": {"id": "1"}}, {"deposed": "abcd"}]},
  {"module": "module.m[\"a.b[0]\"].module.n[3]", "mode": "managed", "type": "t", "name": "b", "instances": [
    {"index_key": "k", "status": "tainted"}, {"index_key": "\"${", "skip_destroy": true}, {"index_key": 12}]},
  {"module": "module.m", "mode": "data", "type": "d", "name": "c", "instances": [{}]}
]}`

// TestParseState checks the fields that plans need, and the errors for files that are not states.
func TestParseState(t *testing.T) {
	s, err := Parse([]byte(stateText))
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, o := range s.Objects {
		got = append(got, fmt.Sprintf("%s %s %v %v", o, o.Deposed, o.Tainted, o.SkipDestroy))
	}
	if want := []string{
		`t.a  false false`, `t.a abcd false false`, `module.m["a.b[0]"].module.n[3].t.b["k"]  true false`,
		`module.m["a.b[0]"].module.n[3].t.b["\"$${"]  false true`, `module.m["a.b[0]"].module.n[3].t.b[12]  false false`, `module.m.data.d.c  false false`,
	}; !slices.Equal(got, want) {
		t.Errorf("objects\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
	for text, want := range map[string]string{
		"resource {": "this is not a state", "{}": "it has no version", `{"version": 3}`: "the state has version 3",
		`{"encrypted_data": "x"}`: "encrypted", `{"format_version": "1.0"}`: "show -json",
		`{"version": 4, "resources": [{"module": "module.a.t.b", "mode": "managed", "type": "t", "name": "a", "instances": [{}]}]}`: "not a valid address",
		`{"version": 4, "resources": [{"mode": "managed", "type": "t", "name": "a", "instances": [{"index_key": 1.5}]}]}`:           "the key 1.5",
	} {
		if _, err := Parse([]byte(text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v; want something about %q", text, err, want)
		}
	}
}

func TestStateEncodings(t *testing.T) {
	text := strings.NewReplacer("\n", "\r\n", `"k"`, `"größe 😀"`).Replace(stateText)
	want, err := Parse([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	for _, charset := range []encoding.Encoding{
		unicode.UTF8BOM, utf32.UTF32(utf32.LittleEndian, utf32.UseBOM), utf32.UTF32(utf32.BigEndian, utf32.UseBOM),
		unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM),
		unicode.UTF16(unicode.BigEndian, unicode.UseBOM), unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM),
	} {
		encoded, err := charset.NewEncoder().String(text)
		if err != nil {
			t.Fatal(err)
		}
		path := filepath.Join(t.TempDir(), "terraform.tfstate")
		if err := os.WriteFile(path, []byte(encoded), 0o600); err != nil {
			t.Fatal(err)
		}
		fromFile, fileErr := ReadFile(path)
		fromStream, streamErr := Read(strings.NewReader(encoded))
		if !reflect.DeepEqual(fromFile, want) || !reflect.DeepEqual(fromStream, want) {
			t.Errorf("%v: the states differ: %v, %v", charset, fileErr, streamErr)
		}
		if _, err := Parse([]byte(encoded[:len(encoded)-1])); err == nil {
			t.Errorf("%v: a truncated state is accepted", charset)
		}
	}
}

// blockOf returns an address without any instance keys.
func blockOf(a markers.Address) string {
	var block string
	for _, call := range a.Module {
		block += "module." + call.Name + "."
	}
	return block + a.Type + "." + a.Name
}

func FuzzParseState(f *testing.F) {
	for _, seed := range []string{
		"", "\xff\xfe{\x00}\x00", "\ufeff{\"version\":4}", `{"encrypted_data":"x"}`, `{"version":4,"resources":[null]}`,
		`{"version":4,"resources":[{"module":"module.m[0]","mode":"managed","type":"t","name":"n",` +
			`"instances":[{"index_key":"k","private":"aGk="},{"index_key":1,"deposed":"d"}]}]}`,
	} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		s, err := Parse(text)
		if err != nil {
			return
		}
		for _, o := range s.Objects {
			if mode, a, err := addrs.ParseInstance(o.String()); err != nil || mode != o.Mode || blockOf(a) != blockOf(o.Address) {
				t.Fatalf("%q parses to %q: %v", o, a, err)
			}
		}
	})
}
