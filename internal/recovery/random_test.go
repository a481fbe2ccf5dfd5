package recovery

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/url"
	"strings"
	"testing"

	"github.com/vmihailenco/msgpack/v5"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

type values = map[string]any

func object(t *testing.T, v values) tfvalue.Object {
	t.Helper()
	raw, err := msgpack.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return tfvalue.AsObject(raw)
}

func newInstance(t *testing.T, address string) *instance {
	t.Helper()
	a, err := markers.Parse(address)
	if err != nil {
		t.Fatal(err)
	}
	i := &instance{name: address, block: configuration.BlockOf(a)}
	i.Address = a
	return i
}

// testUse is an argument: how the configuration derives it from an attribute, and what AWS returns, if anything.
type testUse struct {
	expression func(string) string
	live       string
}

func format(pattern string) func(string) string {
	return func(v string) string { return fmt.Sprintf(pattern, v) }
}

// solve runs the solver with the uses in place of a CLI. It returns the attribute's value, or "" if it stays unsolved.
func solve(t *testing.T, reference string, arguments values, uses ...testUse) string {
	t.Helper()
	typeName, attribute, _ := strings.Cut(reference, ".")
	source, planned := newInstance(t, typeName+".x"), object(t, arguments)
	planned[attribute] = tfvalue.Null
	r := &run{instances: map[string]*instance{source.name: source}, planned: []*instance{source}, uses: map[string][]use{}}
	r.last = &plan{}
	for n, u := range uses {
		i := newInstance(t, fmt.Sprintf("aws_x.x[%d]", n))
		i.found, i.evidence = &found{}, []tfvalue.Object{object(t, values{"a": u.live})}
		r.uses[source.block] = append(r.uses[source.block], use{i, "a"})
	}
	r.placeRandom(source, planned)
	for source.entry != nil {
		var attributes values
		if err := json.Unmarshal(source.entry["attributes"], &attributes); err != nil {
			t.Fatal(err)
		}
		value := fmt.Sprint(attributes[attribute])
		if len(r.changedValues) == 0 {
			return value
		}
		for n, u := range r.uses[source.block] {
			text := uses[n].expression(value)
			u.instance.request, u.instance.restored = &request{config: object(t, values{"a": text})}, &restored{}
			if uses[n].live != "" && uses[n].live != text {
				u.instance.restored.changes = []string{"a"}
			}
		}
		r.changedValues, source.written = nil, source.fingerprint()
		if err := r.advance(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	return ""
}

func TestSolve(t *testing.T) {
	const password, uuid = `a&b<C>9=%x`, "0f8fad5b-d9cb-469f-a165-70867728950e"
	id, pet, secret := values{"byte_length": 2}, values{"length": 2, "separator": "-"}, values{"length": len(password)}
	hash := func(v string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(v))) }
	script := func(v string) string { return base64.StdEncoding.EncodeToString([]byte("#!/bin/sh\nP=" + v + "\n")) }
	link := func(v string) string { return "pg://app:" + url.QueryEscape(v) + "@db" }
	for name, c := range map[string]struct {
		reference string
		arguments values
		uses      []testUse
		want      string
	}{
		"hex":        {"random_id.hex", id, []testUse{{format("data-%s"), "data-00ff"}}, "00ff"},
		"upper case": {"random_id.hex", id, []testUse{{strings.ToUpper, "00FF"}}, "00ff"},
		"decimal":    {"random_id.dec", id, []testUse{{format("n%s"), "n255"}}, "255"},
		"too large":  {"random_id.dec", id, []testUse{{format("n%s"), "n65536"}}, ""},
		"base64":     {"random_id.b64_std", id, []testUse{{unchanged, "+/8="}}, "+/8="},
		"prefix":     {"random_id.b64_url", values{"byte_length": 2, "prefix": "p-"}, []testUse{{unchanged, "p--_8"}}, "p--_8"},
		"uuid":       {"random_uuid.result", values{}, []testUse{{format("/%s/"), "/" + uuid + "/"}}, uuid},
		"truncated":  {"random_uuid.result", values{}, []testUse{{func(v string) string { return v[:8] }, uuid[:8]}}, ""},
		"pet":        {"random_pet.id", pet, []testUse{{format("a-%s-b"), "a-fond-cat-b"}}, "fond-cat"},
		"separator":  {"random_pet.id", pet, []testUse{{strings.NewReplacer("-", "_").Replace, "fond_cat"}}, "fond-cat"},
		"alphabet":   {"random_string.result", values{"length": 2, "numeric": false}, []testUse{{unchanged, "a1"}}, ""},
		"second candidate": {"random_string.result", values{"length": 2},
			[]testUse{{strings.ToLower, "ab"}, {strings.ToLower, "ab"}, {unchanged, "aB"}}, "aB"},
		"disagreement":     {"random_id.hex", id, []testUse{{unchanged, "00ff"}, {unchanged, "00ff"}, {unchanged, "1234"}}, ""},
		"hash agrees":      {"random_id.hex", id, []testUse{{unchanged, "00ff"}, {hash, hash("00ff")}}, "00ff"},
		"hash disagrees":   {"random_id.hex", id, []testUse{{unchanged, "00ff"}, {hash, hash("1234")}}, ""},
		"unrelated drift":  {"random_id.hex", id, []testUse{{format(`{"a":[%q],"b":1}`), `{"b":2,"a":"00ff"}`}}, "00ff"},
		"unused":           {"random_id.hex", id, nil, ""},
		"stored password":  {"random_password.result", secret, []testUse{{unchanged, ""}, {script, script(password)}}, password},
		"password in URL":  {"random_password.result", secret, []testUse{{link, link(password)}}, password},
		"lossy password":   {"random_password.result", secret, []testUse{{strings.ToLower, strings.ToLower(password)}}, ""},
		"unread password":  {"random_password.result", secret, []testUse{{unchanged, ""}}, ""},
		"unread integer":   {"random_integer.result", values{"min": 1, "max": 3}, []testUse{{unchanged, ""}}, ""},
		"constant integer": {"random_integer.result", values{"min": 3, "max": 3}, nil, "3"},
	} {
		t.Run(name, func(t *testing.T) {
			if got := solve(t, c.reference, c.arguments, c.uses...); got != c.want {
				t.Errorf("solved as %q, want %q", got, c.want)
			}
		})
	}
}

// One value of each range is the placeholder itself.
func TestSolveEveryInteger(t *testing.T) {
	zone := func(v string) string { return "eu-west-1" + string('a'+rune(v[0]-'0')) }
	for highest, expression := range map[int]func(string) string{20: format("10.%s.0.0/16"), 2: zone} {
		for n := range highest + 1 {
			want := fmt.Sprint(n)
			got := solve(t, "random_integer.result", values{"min": 0, "max": highest}, testUse{expression, expression(want)})
			if got != want {
				t.Errorf("%s is solved as %q", expression(want), got)
			}
		}
	}
}

func TestUnsolvedValueNamesAFailedPlan(t *testing.T) {
	for _, failures := range [][]string{nil, {"Invalid index"}} {
		i, r := newInstance(t, "random_pet.x"), &run{last: &plan{errors: failures}}
		r.placeRandom(i, object(t, values{"length": 2, "separator": "-"}))
		r.setValue(i.random, "")
		if strings.Contains(i.problem.reason, "the plan failed") != (failures != nil) {
			t.Errorf("with the errors %q, the reason is %q", failures, i.problem.reason)
		}
	}
}

func TestUnidentifiedInstanceSuggestsOnlyOneValue(t *testing.T) {
	for live, want := range map[string]int{"alias/x7k2 alias/other": 1, "alias/x7k2 alias/prod": 0} {
		i := newInstance(t, "random_string.x")
		new(run).placeRandom(i, object(t, values{"length": 4}))
		matchText("alias/"+i.random.placeholder, strings.Fields(live), []*randomValue{i.random}, true)
		if len(i.random.votes) != want {
			t.Errorf("%s suggests %v", live, i.random.votes)
		}
	}
}
