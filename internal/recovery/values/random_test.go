package values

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
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

type attributes = map[string]any

func object(t *testing.T, v attributes) tfvalue.Object {
	t.Helper()
	raw, err := msgpack.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return tfvalue.AsObject(raw)
}

func newInstance(t *testing.T, address string) *graph.Instance {
	t.Helper()
	a, err := markers.Parse(address)
	if err != nil {
		t.Fatal(err)
	}
	return graph.New(a)
}

// directLedger writes the statuses, as the loop of a recovery does.
type directLedger struct{ Ledger }

func (directLedger) Recreate(i *graph.Instance, computed map[string]any, method match.Method) {
	fields := tfstate.Fields{}
	fields.Set("attributes", computed)
	i.SetRecreated(fields, method)
}

func (directLedger) LeaveOut(i *graph.Instance, p *problem.Problem) { i.SetLeftOut(p) }

// solve runs the solver with the uses in place of a CLI. It returns the attribute's value, or "" if it stays unsolved.
func solve(t *testing.T, reference string, arguments attributes, uses ...testUse) string {
	t.Helper()
	typeName, attribute, _ := strings.Cut(reference, ".")
	source, planned := newInstance(t, typeName+".x"), object(t, arguments)
	planned[attribute] = tfvalue.Null
	g := &graph.Graph{ByName: map[string]*graph.Instance{source.Name: source}, Planned: []*graph.Instance{source}, Last: &graph.Plan{}}
	for n, u := range uses {
		i := newInstance(t, fmt.Sprintf("aws_x.x[%d]", n))
		i.Request, i.Evidence = &graph.Request{}, []tfvalue.Object{object(t, attributes{"a": u.live})}
		i.Sources = graph.NewSources(map[string][]configuration.Source{"a": {{Block: source.Block}}})
		i.SetMatched(&graph.Found{})
		g.Planned = append(g.Planned, i)
	}
	g.IndexUses()
	s := New(g, directLedger{}, Options{})
	for s.placeRandom(source, planned); source.Fields() != nil; {
		var computed attributes
		if err := json.Unmarshal(source.Fields()["attributes"], &computed); err != nil {
			t.Fatal(err)
		}
		value := fmt.Sprint(computed[attribute])
		if !s.HasChanged() {
			return value
		}
		for n, i := range g.Planned[1:] {
			text, e := uses[n].expression(value), &graph.Entry{}
			if i.Request.Config = object(t, attributes{"a": text}); uses[n].live != "" && uses[n].live != text {
				e.Changes = []string{"a"}
			}
			i.SetRestored(e, nil)
		}
		s.changed = nil
		for _, step := range []func(){s.Propose, s.RejectCandidates, s.GuessIntegers, s.Abandon} {
			if !s.HasChanged() {
				step()
			}
		}
	}
	return ""
}

func TestUnsolvedValueNamesAFailedPlan(t *testing.T) {
	for _, failures := range [][]string{nil, {"Invalid index"}} {
		i, s := newInstance(t, "random_pet.x"), New(&graph.Graph{Last: &graph.Plan{Errors: failures}}, directLedger{}, Options{})
		s.placeRandom(i, object(t, attributes{"length": 2, "separator": "-"}))
		s.setValue(s.of(i).random, "")
		if reason := i.Problem().Reason; strings.Contains(reason, "the plan failed") != (failures != nil) {
			t.Errorf("with the errors %q, the reason is %q", failures, reason)
		}
	}
}

// testUse is an argument: how the configuration derives it from an attribute, and what AWS returns, if anything.
type testUse struct {
	expression func(string) string
	live       string
}

func format(pattern string) func(string) string {
	return func(v string) string { return fmt.Sprintf(pattern, v) }
}

func TestSolve(t *testing.T) {
	const password, uuid = `a&b<C>9=%x`, "0f8fad5b-d9cb-469f-a165-70867728950e"
	id, pet, secret := attributes{"byte_length": 2}, attributes{"length": 2, "separator": "-"}, attributes{"length": len(password)}
	two := attributes{"length": 2}
	hash := func(v string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(v))) }
	script := func(v string) string { return base64.StdEncoding.EncodeToString([]byte("#!/bin/sh\nP=" + v + "\n")) }
	link := func(v string) string { return "pg://app:" + url.QueryEscape(v) + "@db" }
	for name, c := range map[string]struct {
		reference string
		arguments attributes
		uses      []testUse
		want      string
	}{
		"hex":        {"random_id.hex", id, []testUse{{format("data-%s"), "data-00ff"}}, "00ff"},
		"upper case": {"random_id.hex", id, []testUse{{strings.ToUpper, "00FF"}}, "00ff"},
		"decimal":    {"random_id.dec", id, []testUse{{format("n%s"), "n255"}}, "255"},
		"too large":  {"random_id.dec", id, []testUse{{format("n%s"), "n65536"}}, ""},
		"base64":     {"random_id.b64_std", id, []testUse{{unchanged, "+/8="}}, "+/8="},
		"prefix":     {"random_id.b64_url", attributes{"byte_length": 2, "prefix": "p-"}, []testUse{{unchanged, "p--_8"}}, "p--_8"},
		"bytes":      {"random_bytes.base64", two, []testUse{{format("k=%s"), "k=+/8="}}, "+/8="},
		"text bytes": {"random_bytes.base64", two, []testUse{{unchanged, "Z3A="}}, "Z3A="},
		"hex bytes":  {"random_bytes.hex", two, []testUse{{format("n-%s"), "n-00ff"}}, "00ff"},
		"URL bytes":  {"random_bytes.base64", two, []testUse{{link, link("+/8=")}}, "+/8="},
		"more bytes": {"random_bytes.base64", two, []testUse{{unchanged, "AAAA"}}, ""},
		"uuid":       {"random_uuid.result", attributes{}, []testUse{{format("/%s/"), "/" + uuid + "/"}}, uuid},
		"truncated":  {"random_uuid.result", attributes{}, []testUse{{func(v string) string { return v[:8] }, uuid[:8]}}, ""},
		"pet":        {"random_pet.id", pet, []testUse{{format("a-%s-b"), "a-fond-cat-b"}}, "fond-cat"},
		"separator":  {"random_pet.id", pet, []testUse{{strings.NewReplacer("-", "_").Replace, "fond_cat"}}, "fond-cat"},
		"alphabet":   {"random_string.result", attributes{"length": 2, "numeric": false}, []testUse{{unchanged, "a1"}}, ""},
		"second candidate": {"random_string.result", attributes{"length": 2},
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
		"unread integer":   {"random_integer.result", attributes{"min": 1, "max": 3}, []testUse{{unchanged, ""}}, ""},
		"constant integer": {"random_integer.result", attributes{"min": 3, "max": 3}, nil, "3"},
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
			got := solve(t, "random_integer.result", attributes{"min": 0, "max": highest}, testUse{expression, expression(want)})
			if got != want {
				t.Errorf("%s is solved as %q", expression(want), got)
			}
		}
	}
}

func TestUnidentifiedInstanceSuggestsOnlyOneValue(t *testing.T) {
	for live, want := range map[string]int{"alias/x7k2 alias/other": 1, "alias/x7k2 alias/prod": 0} {
		i, s := newInstance(t, "random_string.x"), New(&graph.Graph{}, directLedger{}, Options{})
		s.placeRandom(i, object(t, attributes{"length": 4}))
		matchText("alias/"+s.of(i).random.placeholder, strings.Fields(live), []*randomValue{s.of(i).random}, true)
		if len(s.of(i).random.votes) != want {
			t.Errorf("%s suggests %v", live, s.of(i).random.votes)
		}
	}
}
