package importids

import (
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
)

// valve returns a made-up taggable type whose page describes its ID with a phrase and shows an example.
func valve(phrase, id string, identity ...string) Type {
	page := "# Valve\n\nTurn it using the `handle`.\n\n## Import\n\n" +
		"Use an [`import` block](https://example.com) for valves using " + phrase + ". For example:\n\n" +
		"```terraform\nimport {\n  to = aws_plumbing_valve.v\n  id = \"" + id + "\"\n}\n```\n\n## Later\n\nSort them by `size`.\n"
	t := Type{Name: "aws_plumbing_valve", Page: ParsePage(page), Schema: awstypes.Schema{
		Arguments: map[string]bool{"id": false, "name": true, "pipe_id": true, "pipe_name": false, "source_valve_id": true},
		Identity:  map[string]bool{"region": false},
		Taggable:  func(string) bool { return true },
	}}
	for _, name := range identity {
		t.Schema.Identity[name] = true
	}
	return t
}

const valveARN = "arn:aws:plumbing:eu-west-1:1:valve/v"

func TestCompare(t *testing.T) {
	const both = "the `pipe_id` and `name` separated by a comma (`,`)"
	for _, c := range []struct {
		typ    Type
		format string
		want   Verdict
	}{
		{valve(both, "p,v"), "{pipe_id},{name}", Verified},
		{valve(both, "p,v"), "{pipe_id},{name}[,{size}]", Verified},
		{valve(both, "p,v"), "{name},{pipe_id}", Contradicted},
		{valve(both, "p,v"), "{pipe_id}/{name}", Contradicted},
		{valve(both, "p,v"), "{name}", Contradicted},
		{valve(both, "p,v", "name"), "{name}", Contradicted},
		{valve(both, "p,v"), "{pipe_name},{name}", Unchecked},
		{valve("`PIPE-ID:VALVE-NAME`", "p:v"), "{pipe_id}:{name}", Verified},
		{valve("the identifier of the pipe, an underscore, and the valve's name", "p_v"), "{pipe_id}_{name}", Verified},
		{valve("the `name` or `name/pipe_id`", "v/p"), "{name}/{pipe_id}", Verified},
		{valve("`id/scope`", "v/REGIONAL"), "{id}/GLOBAL", Verified},
		{valve("the pipe's name", "p"), "{name}", Unchecked},
		{valve("the `id`", "v"), "{name}", Unchecked},
		{valve("the `id`", "v", "name"), "{name}", Verified},
		{valve("the `id`", valveARN), "{arn}", Verified},
		{valve("its ARN", valveARN), "{name}", Contradicted},
		{valve("its name", "v"), "{arn}", Contradicted},
		{valve("its name", "v", "arn"), "{arn}", Verified},
		{valve("the valve ID", "v"), "{source_valve_id}", Unchecked},
		{Type{}, "{name}", Unchecked},
	} {
		if got := c.typ.Compare(c.format); got != c.want {
			t.Errorf("%s against %+v: got %q, want %q", c.format, c.typ.Page, got, c.want)
		}
	}
}

func TestDocumented(t *testing.T) {
	for _, c := range [][3]string{
		{"its ARN", valveARN, "{arn}"},
		{"the valve ID", "v-1", "{id}"},
		{"the `id`", "p,v", ""},
		{"the AWS account ID and the valve name", "1:v", "{account}:{name}"},
		{"the `pipe_id` and `valve_id` joined by `|`", "p|v-1", "{pipe_id}|{id}"},
		{"the tank ID and the valve ID", "t/v", ""},
	} {
		if got := valve(c[0], c[1]).Documented(); got != c[2] {
			t.Errorf("%s: got %q, want %q", c[0], got, c[2])
		}
	}
}

func TestJudge(t *testing.T) {
	byID, byName, untaggable := valve("the `id`", "v-1"), valve("the `name`", "v"), valve("the `name`", "v")
	untaggable.Schema.Taggable = func(string) bool { return false }
	for name, c := range map[string]struct {
		typ  Type
		row  awstypes.Type
		want Verdict
	}{
		"a guess":             {byID, awstypes.Type{}, Assumed},
		"a known ARN":         {byID, awstypes.Type{ARNs: []*awstypes.ARN{{ImportID: "{id}"}}}, Verified},
		"no row":              {byName, awstypes.Type{}, Missing},
		"a row":               {byName, awstypes.Type{ListedID: "{name}"}, Verified},
		"a wrong second form": {byName, awstypes.Type{ListedID: "{name}", NamedBy: []string{"{pipe_id}/{name}"}}, Contradicted},
		"no tags":             {untaggable, awstypes.Type{}, NoFormat},
		"no import":           {Type{Schema: byID.Schema, NoImport: true}, awstypes.Type{}, NoImport},
	} {
		if got := c.typ.Judge(c.row); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestCommandExample(t *testing.T) {
	p := ParsePage("## Import\n\nUsing `terraform import`, import valves using `name`:\n\n% terraform import aws_plumbing_valve.v 'a|b'\n")
	if strings.Join(p.Examples, " ") != "a|b" || len(p.Descriptions) != 1 || p.Descriptions[0][0].Code != "name" {
		t.Errorf("got %+v", p)
	}
}
