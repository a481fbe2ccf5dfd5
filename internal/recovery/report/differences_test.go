package report

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/vmihailenco/msgpack/v5"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/values"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// encoded returns an object from its JSON, in which ' is a quote, ~ a quote in a document, and "?" an unknown value.
func encoded(t *testing.T, text string) tfvalue.Object {
	t.Helper()
	var value any
	if err := json.Unmarshal([]byte(strings.NewReplacer("'", `"`, "~", `\"`).Replace(text)), &value); err != nil {
		t.Fatal(text, err)
	}
	raw, err := msgpack.Marshal(value)
	if err != nil {
		t.Fatal(err)
	}
	return tfvalue.AsObject([]byte(strings.ReplaceAll(string(raw), "\xa1?", string(tfvalue.Unknown))))
}

// taggingProvider has the default tag Team.
type taggingProvider struct {
	graph.Provider
	config tfvalue.Object
}

func (taggingProvider) ID() string               { return "1" }
func (taggingProvider) IgnoresSomeTags() bool    { return false }
func (p taggingProvider) Config() tfvalue.Object { return p.config }

// builderWith returns a builder and the first of its two instances. Only the second has sensitive values.
func builderWith(t *testing.T, config string, sensitive ...cty.Path) (*Builder, *graph.Instance) {
	t.Helper()
	provider, b := taggingProvider{config: encoded(t, `{'default_tags':[{'tags':{'Team':'shop'}}]}`)}, &Builder{}
	i, sibling := &graph.Instance{Name: "aws_x.a"}, &graph.Instance{Name: "aws_x.b"}
	i.Address.Type, sibling.Address.Type = "aws_x", "aws_x"
	i.Trust(encoded(t, config))
	i.Request = &graph.Request{Provider: provider, Config: i.Known}
	sibling.Request = &graph.Request{Provider: provider, Config: encoded(t, `{'pin':'hunter22'}`)}
	sibling.Sensitive = append(slices.Clone(sensitive), cty.GetAttrPath("pin"))
	b.Graph = &graph.Graph{ByName: map[string]*graph.Instance{i.Name: i, sibling.Name: sibling}}
	b.Values = values.New(b.Graph, nil, values.Options{})
	return b, i
}

func briefly(all []Difference) string {
	var out []string
	for _, d := range all {
		parts := d.Parts
		if len(parts) == 0 {
			parts = []Part{{Path: d.Argument, Values: d.Values}}
		}
		for _, p := range parts {
			text := fmt.Sprintf("%s: %v, %v", p.Path, p.Configured, p.Live)
			if p.Default != nil {
				text += fmt.Sprint(", default ", p.Default)
			}
			if d.Kind != OtherValue {
				text += ", " + string(d.Kind)
			}
			out = append(out, text)
		}
	}
	return strings.Join(out, "; ")
}

func TestDifferencesGoDownToTheValue(t *testing.T) {
	for name, c := range map[string]struct{ argument, config, planned, live, want string }{
		"default": {"a", `null`, `'x'`, `'y'`, "a: <nil>, y, default x"},
		"tags": {"tags", `{'Name':'a','Same':'s'}`, ``, `{'Name':'b','Same':'s','x/y':'z','aws:x':'y','tofu-estate':'e'}`,
			`tags.Name: a, b; tags.Team: <nil>, <nil>, default shop; tags["x/y"]: <nil>, z`},
		"members":         {"a", `['x','y']`, ``, `['z','x']`, "a: y, <nil>; a: <nil>, z"},
		"order":           {"a", `['x','y']`, ``, `['y','x']`, "a: [x y], [y x]"},
		"block":           {"a", `[{'size':8,'iops':null}]`, ``, `[{'size':30,'iops':100}]`, "a[0].size: 8, 30"},
		"planned block":   {"a", `[{'x':null,'id':null}]`, `[{'x':true,'id':'?'}]`, `[{'x':false,'id':'i'}]`, "a[0].x: <nil>, false, default true"},
		"named by AWS":    {"a", `[{'size':8,'name':null}]`, ``, `[{'size':30,'name':'n'}]`, "a[0].size: 8, 30"},
		"named blocks":    {"a", `[{'name':'p','v':1},{'name':'q','v':2}]`, ``, `[{'name':'q','v':3},{'name':'p','v':1}]`, `a["q"].v: 2, 3`},
		"rules":           {"a", `[{'port':1,'self':null}]`, ``, `[{'port':2},{'port':1,'self':false}]`, "a: <nil>, map[port:2]"},
		"only rules":      {"ingress", `[{'port':1}]`, ``, `[{'port':2}]`, "ingress: map[port:1], <nil>; ingress: <nil>, map[port:2]"},
		"setting":         {"force_destroy", `true`, ``, `false`, "force_destroy: true, <nil>, not_returned"},
		"unread switch":   {"a", `null`, `false`, `null`, "a: <nil>, <nil>, default false, not_returned"},
		"stored timeout":  {"idle_timeout", `5`, ``, `0`, "idle_timeout: 5, 0"},
		"unknown":         {"a", `'?'`, `'?'`, `'x'`, "a: (known after apply), x, not_known"},
		"unknown member":  {"a", `['?','x']`, ``, `['x','y']`, "a: [(known after apply) x], [x y], not_known"},
		"partly unknown":  {"a", `[{'id':'?','size':1}]`, ``, `[{'id':'i','size':2}]`, "a[0].size: 1, 2"},
		"computed":        {"a", `null`, `'?'`, `'x'`, ""},
		"policy document": {"policy", `'{~Statement~:[{~Action~:~get~}]}'`, ``, `'{~Statement~:{~Action~:[~put~,~get~]}}'`, "policy.Statement[0].Action: <nil>, put"},
	} {
		of := func(value string) string { return `{'` + c.argument + `':` + value + `}` }
		b, i := builderWith(t, of(c.config))
		s := sides{config: i.Known, live: encoded(t, of(c.live))}
		if c.planned != "" {
			s.planned = encoded(t, of(c.planned))
		}
		if got := briefly(b.compare(i, s, []string{c.argument}, nil)); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestDifferencesHaveNoSecret(t *testing.T) {
	marked := []cty.Path{cty.GetAttrPath("marked"), cty.GetAttrPath("login").IndexInt(1).GetAttr("name"), cty.GetAttrPath("tags_all").IndexString("Pin")}
	// Each % is a secret, and another one on each side.
	for _, c := range []struct{ argument, value, wantKey string }{
		{"marked", `{'%':'%'}`, "marked"},
		{"login", `[{'name':'%','port':1}]`, "login"},
		{"tags", `{'Pin':'%','API-Token':'%'}`, "tags.API-Token"},
		{"description", `'hunter22 hunter22'`, "description"},
		{"user_data", `'%'`, "user_data"},
		{"master_password", `'%'`, "master_password"},
		{"environment", `[{'variables':{'DB':'%','name':'%','value':'%'}}]`, "environment[0].variables.DB"},
		{"container_definitions", `'[{~name~:~web~,~environment~:[{~name~:~DB~,~value~:~%~}]}]'`, `[\"web\"].environment[\"DB\"].value`},
		{"origin", `[{'custom_header':[{'name':'X-From','value':'%'}]}]`, `custom_header[\"X-From\"].value`},
		{"parameter", `[{'name':'db_password','value':'%'}]`, `parameter[\"db_password\"].value`},
		{"policy", `'{~Condition~:{~StringEquals~:{~aws:Referer~:~%~}}}'`, "aws:Referer"},
		{"policy", `'{~Condition~:{~StringEquals~:{~sts:ExternalId~:[~%~]}}}'`, "sts:ExternalId"},
		{"any_map", `{'k':'%'}`, "any_map.k"},
		{"any_document", `'{~k~:[~%~]}'`, "any_document.k"},
		{"any_documents", `['{~k~:~%~}']`, "any_documents"},
		{"any_text", `'a\n%'`, "any_text"},
		{"endpoint", `'https://user:%@example.test'`, "endpoint"},
		{"endpoint", `'https://example.test/integration/0123456789abcdef0123/%'`, "endpoint"},
	} {
		of := func(secret string) string {
			return `{'` + c.argument + `':` + strings.ReplaceAll(strings.Replace(c.value, "hunter22", secret[4:], 1), "%", secret) + `}`
		}
		for n, config := range []string{of("Zq3vA"), `{}`} {
			b, i := builderWith(t, config, marked...)
			all := b.compare(i, sides{config: i.Known, live: encoded(t, of("Zq3vB"))}, []string{c.argument}, nil)
			text, _ := json.Marshal(all)
			if got := string(text); len(all) != 1 || !all[0].Masked || strings.Contains(got, "Zq3v") || strings.Contains(got, "hunter22") ||
				n == 0 && !strings.Contains(got, c.wantKey) {
				t.Errorf("%s: got %s", c.argument, got)
			}
		}
	}
}

func TestConditionShowsWhatIsNoSecret(t *testing.T) {
	for key, isSecret := range map[string]bool{
		"aws:MultiFactorAuthPresent": false, "token.actions.githubusercontent.com:aud": false, "aws:SourceArn": false,
		"sts:ExternalId": true, "aws:UserAgent": true, "kms:EncryptionContext:pin": true,
	} {
		of := func(value string) string {
			return `{"Statement":[{"Condition":{"StringEquals":{"` + key + `":` + value + `}}}]}`
		}
		if d, _ := Compare("aws_iam_role", "assume_role_policy", of("1234"), of("1234"), of("5678")); d.Masked != isSecret {
			t.Errorf("%s: %s", key, briefly([]Difference{d}))
		}
	}
}

func TestTraitsHaveNoSecret(t *testing.T) {
	b, i := builderWith(t, `{}`)
	c, m := match.Candidate{Listed: &match.Listed{}, ShownValues: []string{`tags.Environment = "prod"`, `tags.db_password = "Zq3v"`}}, &Match{}
	b.addCandidates(m, i, []match.Candidate{c}, 0)
	if got := strings.Join(m.Candidates[0].Traits, ", "); got != `tags.Environment = "prod", tags.db_password = (not shown)` {
		t.Error(got)
	}
}

func TestCandidateHasTheValuesThatAreKnown(t *testing.T) {
	b, i := builderWith(t, `{'size':1,'zone':'a','tags':{'Name':'a'}}`)
	listed := match.Candidate{Differences: []string{"size", "tags.Name"}}
	listed.Listed = &match.Listed{Values: encoded(t, `{'tags_all':{'Name':'b','Team':'shop'}}`)}
	if got := briefly(b.candidateDifferences(i, listed)); got != "tags.Name: a, b" {
		t.Errorf("the listed one has %s", got)
	}
	compared := match.Candidate{Resource: &match.Resource{}}
	compared.Comparison = &match.Comparison{
		Changes: []string{"size"}, Replaces: []string{"zone"}, Handle: &graph.Entry{Value: encoded(t, `{'size':2,'zone':'b'}`)},
	}
	if all := b.candidateDifferences(i, compared); briefly(all) != "zone: a, b; size: 1, 2" || !all[0].Replaces || all[1].Replaces {
		t.Errorf("the compared one has %+v", all)
	}
}

func TestContainerShowsWhatIsNoSecret(t *testing.T) {
	of := func(text string) string {
		return `[{"name":"web","image":"` + text + `","environment":[{"name":"A","value":"Zq3v` + text + `"}],` +
			`"logConfiguration":{"options":{"awslogs-group":"` + text + `","splunk":"Zq3v` + text + `"}}}]`
	}
	d, _ := Compare("aws_ecs_task_definition", "container_definitions", of("a"), of("a"), of("b"))
	got, _ := json.Marshal(d)
	if text := briefly([]Difference{d}); !strings.Contains(text, "image: a, b") || !strings.Contains(text, "awslogs-group: a, b") ||
		strings.Contains(string(got), "Zq3v") {
		t.Errorf("%s", got)
	}
}

func TestOtherNameOfAListedCandidate(t *testing.T) {
	for _, c := range []struct{ typeName, configured, live, want string }{
		{"aws_ssm_parameter", "/a", "/b", "[name] true"},
		{"aws_route53_record", "www", "www.example.test", "[] false"},
		{"aws_route53_record", "WWW.example.test.", "www.example.test", "[] false"},
		{"aws_route53_record", "www", "www.dev.example.test", "[name] false"},
	} {
		b, i := builderWith(t, `{'zone_id':'Z','name':'`+c.configured+`'}`)
		zone := tfstate.RawObject{Fields: tfstate.Fields{"attributes": []byte(`{"id":"Z","name":"example.test"}`)}}
		i.Address.Type, zone.Address.Type = c.typeName, "aws_route53_zone"
		b.Graph.Last = &graph.Plan{}
		b.Graph.Last.Prior = &tfstate.File{Objects: []tfstate.RawObject{zone}}
		m, listed := &Match{}, &match.Listed{Values: encoded(t, `{'name':'`+c.live+`'}`)}
		b.addCandidates(m, i, []match.Candidate{{Listed: listed, Differences: []string{"name"}}}, 0)
		one := m.Candidates[0]
		if got := fmt.Sprint(one.Differences, len(one.Values) > 0 && one.Values[0].Replaces); got != c.want {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}
