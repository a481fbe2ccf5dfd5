package named

import (
	"encoding/json"
	"maps"
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// releaseValue returns a helm_release with the attributes of a JSON object, in which "?" is unknown.
func releaseValue(t *testing.T, attributes string) tfvalue.Object {
	t.Helper()
	tree := chartValues{
		"chart": "web", "repository": nil, "description": nil, "metadata": nil,
		helmValues: nil, helmSet: nil, helmSetList: nil, helmSetSensitive: nil, helmSetWriteOnly: nil, helmRevision: nil,
	}
	if err := json.Unmarshal([]byte(attributes), &tree); err != nil {
		t.Fatalf("%s: %v", attributes, err)
	}
	for _, argument := range []string{helmSet, helmSetSensitive, helmSetWriteOnly} {
		entries, _ := tree[argument].([]any)
		for _, entry := range entries {
			if attributes := entry.(chartValues); attributes["type"] == nil {
				attributes["type"] = map[string]any{helmSet: ""}[argument]
			}
		}
	}
	raw := strings.ReplaceAll(string(encodeChartValue(tree)), string(tfvalue.EncodeString("?")), string(tfvalue.Unknown))
	return tfvalue.AsObject([]byte(raw))
}

func importedRelease(t *testing.T, values string) tfvalue.Object {
	t.Helper()
	imported := releaseValue(t, `{"description": "Install complete"}`)
	imported["metadata"] = encodeChartValue(chartValues{"chart": "web", "values": values})
	return imported
}

// checkRestoredRelease takes ignore_changes from the attribute "ignored", and the argument that is ephemeral from "ephemeral".
func checkRestoredRelease(t *testing.T, configured, live, changes string) {
	t.Helper()
	config, want := releaseValue(t, configured), releaseValue(t, configured)
	c := Configured{
		Arguments:   config,
		Ignores:     func(argument string) bool { return config.GetString("ignored") == argument },
		IsEphemeral: func(argument string) bool { return config.GetString("ephemeral") == argument },
		ReadFile:    fstest.MapFS{"local/api/Chart.yaml": {Data: []byte("name: web")}, "local/web/Chart.yaml": {Data: []byte("name: api")}}.ReadFile,
	}
	var changed map[string]any
	if err := json.Unmarshal([]byte(changes), &changed); err != nil {
		t.Fatal(err)
	}
	for name := range changed {
		want[name] = releaseValue(t, changes)[name]
	}
	want[helmSetWriteOnly] = tfvalue.Null
	seed := maps.Clone(config)
	seed[helmSetWriteOnly] = tfvalue.Null
	got := restoreRelease(seed, importedRelease(t, live), c)
	if diff := cmp.Diff(tfvalue.DecodeObject(want), tfvalue.DecodeObject(got)); diff != "" {
		t.Errorf("the state (-want +got):\n%s", diff)
	}
}

func TestUnchangedReleaseKeepsItsArguments(t *testing.T) {
	for name, c := range map[string]struct{ config, live string }{
		"no values":   {`{"values": ["", null, "# nothing"], "set": []}`, `{}`},
		"later files": {`{"values": ["a: {b: 1, c: [1, 2]}", "a: {c: [3], d: null}"]}`, `{"a": {"b": 1, "c": [3], "d": null}}`},
		"YAML 1.1": {
			`{"values": ["a: yes\nb: 'no'\nc: 2024-01-02\n80: 0755\non: 1.0\nd: 1\nd: 2\n---\ne: 1"]}`,
			`{"a": true, "b": "no", "c": "2024-01-02", "80": 493, "true": 1, "d": 2}`,
		},
		"anchors": {
			`{"values": ["a: &x {k: 1, l: 1}\nb: {k: 2, <<: [*x, {k: 3}], <<: {m: 1}, l: 2}"]}`,
			`{"a": {"k": 1, "l": 1}, "b": {"k": 1, "l": 2, "m": 1}}`,
		},
		"merge order": {
			`{"values": ["{a: 0, b: 0, c: 0, d: 0}"], "set": [{"name": "a", "value": "1,b=1,c=1,d=1"}],
			"set_list": [{"name": "b", "value": ["2"]}, {"name": "c", "value": ["2"]}],
			"set_sensitive": [{"name": "c", "value": "3,d=3"}], "set_wo": [{"name": "d", "value": "4"}], "set_wo_revision": 1}`,
			`{"a": 1, "b": [2], "c": 3, "d": 4}`,
		},
		"names": {
			`{"values": ["l: [{k: 1}]"], "set": [{"name": "a.b\\.c/d", "value": "x"}, {"name": "l[0].m", "value": "x"},
			{"name": "l[2][0]", "value": "x"}]}`,
			`{"a": {"b.c/d": "x"}, "l": [{"k": 1, "m": "x"}, null, ["x"]]}`,
		},
		"types": {
			`{"set": [{"name": "a", "value": "TRUE,b=null,c=007,d=1.5,e=-3,f={1,x},g=x\\,y=z,h="}, {"name": "i", "value": "1", "type": "string"},
			{"name": "j.k", "value": "[1.5]", "type": "literal"}], "set_list": [{"name": "l", "value": []}, {"name": "m", "value": ["x", "", null]}]}`,
			`{"a": true, "b": null, "c": "007", "d": "1.5", "e": -3, "f": [1, "x"], "g": "x,y=z", "h": "", "i": "1", "j.k": [1.5], "l": [""],
			"m": ["x", ""]}`,
		},
		"reuse_values":                   {`{"values": ["a: 1"], "reuse_values": true}`, `{"a": 1, "earlier": 2}`},
		"repository":                     {`{"repository": "https://charts.example.com"}`, `{}`},
		"OCI reference":                  {`{"chart": "oci://example.com:5000/charts/web:1.0.0"}`, `{}`},
		"directory":                      {`{"chart": "api", "repository": "./local"}`, `{}`},
		"archive":                        {`{"chart": "https://example.com/web-1.2.3-rc-1.0.0.tgz"}`, `{}`},
		"archive without a chart's name": {`{"chart": "local/chart.tgz"}`, `{}`},
		"ephemeral password":             {`{"set_wo": [{"name": "a", "value": "new"}], "set_wo_revision": 1, "ephemeral": "set_wo"}`, `{"a": "old"}`},
		"same description":               {`{"description": "Install complete"}`, `{}`},
	} {
		t.Run(name, func(t *testing.T) { checkRestoredRelease(t, c.config, c.live, `{}`) })
	}
}

func TestChangedReleaseGetsTheLiveValues(t *testing.T) {
	for name, c := range map[string]struct{ config, live, changes string }{
		"one file": {
			`{"values": ["{a: 1}", "{b: 1, c: 1}", "{d: 1}"]}`, `{"a": 1, "b": 20000000, "c": "on", "d": 1}`,
			`{"values": ["{a: 1}", "b: 20000000\nc: \"on\"\n", "{d: 1}"]}`,
		},
		"added value":   {`{"values": ["{a: 1}"], "set": []}`, `{"a": 1, "b": {}}`, `{"values": ["{a: 1}", "b: {}\n"]}`},
		"removed value": {`{"values": ["a: 1"], "set": [{"name": "b", "value": "1"}]}`, `{}`, `{"values": null, "set": null}`},
		"list order":    {`{"values": ["a: [1, 2]"]}`, `{"a": [2, 1]}`, `{"values": ["a:\n  - 2\n  - 1\n"]}`},
		"entries": {
			`{"values": [], "set": [{"name": "a", "value": "1"}, {"name": "b", "value": "1"}, {"name": "c", "value": "1"}],
			"set_list": [{"name": "d", "value": ["x"]}]}`,
			`{"a": 1, "b": "1", "c": "x,y", "d": ["x", "y"]}`,
			`{"set": [{"name": "a", "value": "1"}, {"name": "b", "value": "1", "type": "string"}, {"name": "c", "value": "x\\,y"}],
			"set_list": [{"name": "d", "value": ["x", "y"]}]}`,
		},
		"entry in a list of a file": {
			`{"values": ["l: [{k: 1}]"], "set": [{"name": "l[0].m", "value": "x"}]}`, `{"l": [{"k": 1, "m": "z"}]}`,
			`{"set": [{"name": "l[0].m", "value": "z"}]}`,
		},
		"no syntax for it": {`{"set": [{"name": "a", "value": "1"}]}`, `{"a": 1.5}`, `{"set": null, "values": ["a: 1.5\n"]}`},
		"unknown parts": {
			`{"values": ["?"], "set": [{"name": "a", "value": "?"}], "set_list": "?"}`, `{"a": "x", "b": 1}`,
			`{"values": ["b: 1\n"], "set": [{"name": "a", "value": "x"}], "set_list": null}`,
		},
		"invalid file":                 {`{"values": ["a: [", "a: &x {<<: *x}"]}`, `{}`, `{"values": null}`},
		"invalid entry":                {`{"set": [{"name": "a", "value": "x,y"}]}`, `{"a": "x"}`, `{"set": [{"name": "a", "value": "x"}]}`},
		"reuse_values":                 {`{"values": ["a: 1"], "reuse_values": true}`, `{"a": 2}`, `{"values": ["a: 2\n"]}`},
		"another chart":                {`{"chart": "api", "repository": "oci://example.com/charts"}`, `{}`, `{"chart": "web"}`},
		"chart in a directory":         {`{"chart": "./local/web"}`, `{}`, `{"chart": "web"}`},
		"chart in an archive":          {`{"chart": "./api-1.0.0.tgz"}`, `{}`, `{"chart": "web"}`},
		"chart in an added repository": {`{"chart": "stable/api"}`, `{}`, `{"chart": "web"}`},
		"missing ephemeral password":   {`{"set_wo": [{"name": "a", "value": "new"}], "set_wo_revision": 2, "ephemeral": "set_wo"}`, `{}`, `{"set_wo_revision": 1}`},
		"ignored difference beside set_wo": {
			`{"set_wo": [{"name": "a", "value": "x"}], "set_wo_revision": 1, "ignored": "values"}`, `{"a": "x", "b": 1}`, `{"values": ["b: 1\n"]}`,
		},
		"description": {`{"description": "Second"}`, `{}`, `{"description": "Install complete"}`},
	} {
		t.Run(name, func(t *testing.T) { checkRestoredRelease(t, c.config, c.live, c.changes) })
	}
}

func TestChangedReleaseKeepsSecretsSensitive(t *testing.T) {
	const withheld = `"value": "` + withheldValue + `"`
	for name, c := range map[string]struct{ config, live, changes string }{
		"another secret": {
			`{"set_sensitive": [{"name": "db.password", "value": "second"}], "set": [{"name": "db.password", "value": "default"}]}`,
			`{"db": {"password": "first!", "port": 1}}`,
			`{"set_sensitive": [{"name": "db.password", "value": "first!"}], "set": null, "values": ["db:\n  port: 1\n"]}`,
		},
		"in a list": {
			`{"set_sensitive": [{"name": "env[0].value", "value": "secret"}]}`, `{"env": [{"name": "A", "value": "secret"}]}`,
			`{"values": ["env:\n  - name: A\n"]}`,
		},
		"renamed entry": {
			`{"set_sensitive": [{"name": "new", "value": "secret"}]}`, `{"old": "secret"}`,
			`{"set_sensitive": [{"name": "old", "value": "secret"}]}`,
		},
		"no syntax for it": {
			`{"set_sensitive": [{"name": "a", "value": "x"}]}`, `{"a": {"b": "secret"}}`, `{"set_sensitive": [{"name": "a", ` + withheld + `}]}`,
		},
		"unknown names": {
			`{"set_sensitive": "?", "values": ["a: {b: 1}"]}`, `{"a": {"b": 1, "c": "secret"}}`, `{"set_sensitive": [{"name": "a.c", ` + withheld + `}]}`,
		},
		"write-only": {
			`{"set_wo": [{"name": "a", "value": "second"}], "set_wo_revision": 3}`, `{"a": "first!"}`, `{"set_wo_revision": 2}`,
		},
		"write-only inside a value that another entry sets": {
			`{"set_wo": [{"name": "a", "value": "second"}], "set_wo_revision": 3, "set_sensitive": [{"name": "a", "value": "other!"}]}`, `{"a": "first!"}`,
			`{"set_wo_revision": 2, "set_sensitive": null}`,
		},
		"write-only at the first revision": {
			`{"set_wo": [{"name": "a.l[0]", "value": "secret"}], "set_wo_revision": 1}`, `{"a": {"l": ["secret"]}, "b": 1, "c": "secret"}`,
			`{"set_wo_revision": 0, "values": ["b: 1\n"], "set_sensitive": [{"name": "c", ` + withheld + `}, {"name": "a.l", ` + withheld + `}]}`,
		},
	} {
		t.Run(name, func(t *testing.T) { checkRestoredRelease(t, c.config, c.live, c.changes) })
	}
	if got := parseSet("a="+withheldValue, false); got != nil {
		t.Errorf("an update could send the withheld value as %v", got)
	}
}

func TestVersion2DropsEmptyListElements(t *testing.T) {
	config := releaseValue(t, `{"set_list": [{"name": "a", "value": ["x", ""]}]}`)
	delete(config, helmSetWriteOnly)
	if diff := cmp.Diff(chartValues{"a": []any{"x"}}, parseReleaseArguments(config).merged()); diff != "" {
		t.Error(diff)
	}
}

func TestReleaseContentIsComparable(t *testing.T) {
	const live = `{"db": {"password": "a,b", "port": 20000000, "hosts": ["x"]}}`
	asBlock := importedRelease(t, live) // version 2 of the provider
	asBlock["metadata"], asBlock[helmSet] = tfvalue.EncodeList(asBlock["metadata"]), tfvalue.EncodeList()
	config := releaseValue(t, `{"values": ["db: {password: 'a,b'}", "?"], "set": [{"name": "db.port", "value": "20000000"}],
		"set_list": [{"name": "db.hosts", "value": ["x"]}], "set_sensitive": [{"name": "db.password", "value": "?"}],
		"set_wo": [{"name": "db.password", "value": "a\\,c"}], "chart": "api"}`)
	for argument, want := range map[string]tfvalue.Leaves{
		helmValues: {"": {tfvalue.UnknownLeaf}}, helmSet: {}, helmSetList: {}, helmSetSensitive: {".db.password": {tfvalue.UnknownLeaf}},
		helmSetWriteOnly: {".db.password": {"a,c"}}, "chart": {"": {"api"}},
	} {
		for _, imported := range []tfvalue.Object{importedRelease(t, live), asBlock} {
			planned := tfvalue.LeavesOf(releaseContent(config, argument))
			if got := planned.Without(tfvalue.LeavesOf(releaseContent(imported, argument))); len(planned) == 0 || !cmp.Equal(got, want) {
				t.Errorf("%s has %q, of which the release lacks %q, want %q", argument, planned, got, want)
			}
		}
	}
}

func TestImportBlockHarm(t *testing.T) {
	for _, c := range []struct{ typeName, config, differing, want string }{
		{"helm_release", `{"values": ["a: 1"]}`, "version", ""},
		{"helm_release", `{}`, helmValues, "other values"},
		{"helm_release", `{"set_sensitive": [{"name": "a", "value": "x"}]}`, "", "print the secrets"},
		{"helm_release", `{"set_wo": "?"}`, "", "print the secrets"},
		{"example_setting", `{}`, helmValues, ""},
	} {
		got := ImportBlockHarm(c.typeName, releaseValue(t, c.config), func(argument string) bool { return argument == c.differing })
		if !strings.Contains(got, c.want) || c.want == "" && got != "" {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}

func TestReleaseOfAnotherChartIsDoubted(t *testing.T) {
	for _, c := range []struct {
		chart             string
		isIgnored, doubts bool
	}{{"repo/grafana", false, true}, {"repo/grafana", true, false}, {"repo/web", false, false}, {"./unreadable", false, false}} {
		why := InTable("helm_release").Doubt(importedRelease(t, "{}"), Configured{
			Arguments: releaseValue(t, `{"chart": "`+c.chart+`"}`), Ignores: func(string) bool { return c.isIgnored },
			ReadFile: func(string) ([]byte, error) { return nil, os.ErrNotExist },
		})
		if (why != "") != c.doubts {
			t.Errorf("%+v: got %q", c, why)
		}
	}
}
