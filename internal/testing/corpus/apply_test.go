package main

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	tfjson "github.com/hashicorp/terraform-json"
)

const thingSchema = `{"format_version": "1.0", "provider_schemas": {"aws": {"resource_schemas": {"aws_x": {"block": {
	"attributes": {
		"id": {"optional": true, "computed": true}, "size": {"optional": true}, "parent": {"optional": true},
		"policy": {"optional": true}, "modified": {"computed": true}, "rules": {"optional": true, "computed": true},
		"password": {"optional": true, "sensitive": true}, "key": {"computed": true, "sensitive": true}
	},
	"block_types": {"disk": {"nesting_mode": "list", "block": {"attributes": {
		"size": {"optional": true}, "token": {"optional": true}, "volume_id": {"computed": true}
	}}}}
}}}}}}`

func decoded[T any](t *testing.T, text string) (value T) {
	t.Helper()
	if err := json.Unmarshal([]byte(text), &value); err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	return value
}

// thing is an instance in an apply. Its fields have the members of JSON objects. "-" is an instance that a state lacks.
type thing struct {
	actions, before, after, lost string
	planned                      string // The default is after.
	marks                        string // The rest of the plan's change.
	exists                       bool
}

func applyOf(t *testing.T, printed string, things map[string]thing) appliedPlan {
	t.Helper()
	a := appliedPlan{
		before: map[string]storedInstance{}, after: map[string]storedInstance{}, lost: map[string]storedInstance{}, printed: printed,
		schemas: decoded[tfjson.ProviderSchemas](t, thingSchema), exists: func(address string) bool { return things[address].exists },
	}
	for address, x := range things {
		resourceType, _, _ := strings.Cut(address, ".")
		store := func(state map[string]storedInstance, members string) {
			if members != "-" {
				state[address] = storedInstance{resourceType, decoded[map[string]any](t, "{"+members+"}")}
			}
		}
		store(a.before, x.before)
		store(a.after, x.after)
		store(a.lost, x.lost)
		if x.actions == "" {
			continue
		}
		c := &tfjson.ResourceChange{Address: address, Mode: tfjson.ManagedResourceMode, Type: resourceType, ProviderName: "aws"}
		c.Change = decoded[*tfjson.Change](t, "{"+x.marks+"}")
		if c.Change.After = a.after[address].attributes; x.planned != "" {
			c.Change.After = decoded[any](t, "{"+x.planned+"}")
		}
		for action := range strings.FieldsSeq(x.actions) {
			c.Change.Actions = append(c.Change.Actions, tfjson.Action(action))
		}
		a.changes = append(a.changes, c)
	}
	return a
}

func TestSurprisesOfAnApply(t *testing.T) {
	const (
		namesAll = "  aws_x.a\n    size: 2\n    password: x\n    key: x\n    disk[0].size: 2\n    id: x\n"
		unnamed  = " changed, and the output does not name that"
		token    = `"after_sensitive": {"disk": [{"token": true}]}`
	)
	update := func(before, after string) thing { return thing{actions: "update", before: before, after: after} }
	unplanned := func(before, after string) thing { return thing{actions: "no-op", before: before, after: after} }
	for name, test := range map[string]struct {
		thing
		printed, want string
	}{
		"no change":            {unplanned(`"size": 1`, `"size": 1`), "", ""},
		"replaced":             {thing{actions: "delete create"}, namesAll, " was replaced"},
		"replaced, new first":  {thing{actions: "create delete"}, namesAll, " was replaced"},
		"destroyed":            {thing{actions: "delete", after: "-"}, namesAll, " was destroyed"},
		"gone without a plan":  {unplanned("", "-"), namesAll, " was destroyed"},
		"another id":           {unplanned(`"id": "1"`, `"id": "2"`), namesAll, " has another id"},
		"an id from an update": {update(`"id": "1", "size": 1`, `"id": "2", "size": 2`), "", ": size" + unnamed},
		"an unknown action":    {thing{actions: "melt"}, namesAll, " had the action [melt]"},
		"not in the plan":      {thing{}, namesAll, " is in the state, and not in the plan"},
		"an unplanned create":  {thing{before: "-"}, namesAll, " was created without a plan"},
		"duplicated":           {thing{actions: "create", before: "-", exists: true}, namesAll, " was duplicated"},
		"a named create":       {thing{actions: "create", before: "-"}, namesAll, ""},
		"an unnamed create":    {thing{actions: "create", before: "-"}, "aws_x.ab", " was created, and the output does not name it"},

		"a named update":        {update(`"size": 1`, `"size": 2`), namesAll, ""},
		"an unnamed update":     {update(`"size": 1`, `"size": 2`), "  aws_x.a\n    policy: x\n", ": size" + unnamed},
		"an unplanned change":   {unplanned(`"size": 1`, `"size": 2`), "", ": size" + unnamed},
		"an unknown attribute":  {update(`"new": 1`, `"new": 2`), "", ": new" + unnamed},
		"an ignored update":     {thing{actions: "update", before: `"size": 1`, planned: `"size": 2`, after: `"size": 1`}, "", ": size" + unnamed},
		"unknown, and the same": {thing{actions: "update", before: `"size": 1`, planned: " ", marks: `"after_unknown": {"size": true}`, after: `"size": 1`}, "", ""},
		"unknown, and another":  {thing{actions: "update", before: `"size": 1`, planned: " ", marks: `"after_unknown": {"size": true}`, after: `"size": 2`}, "", ": size" + unnamed},
		"tags":                  {update(`"tags": {"a": "1"}, "tags_all": {"a": "1"}`, `"tags": {"a": "2"}`), "", ""},
		"computed":              {update(`"modified": 1, "disk": [{"volume_id": "1"}]`, `"modified": 2, "disk": [{"volume_id": "2"}]`), "", ""},
		"in a block":            {update(`"disk": [{"size": 1}]`, `"disk": [{"size": 2}]`), "", ": disk" + unnamed},
		"null and zero":         {update(`"size": null, "rules": null`, `"size": 0, "rules": []`), "", ""},
		"a reformatted policy":  {update(`"policy": "{\"a\":1,\"b\":2}"`, `"policy": "{\"b\": 2, \"a\": 1}"`), "", ""},
		"another policy":        {update(`"policy": "{\"a\":[1,2]}"`, `"policy": "{\"a\":[1]}"`), "", ": policy" + unnamed},
		"a mirror gains":        {unplanned(`"rules": [1]`, `"rules": [2, 1]`), "", ""},
		"a mirror loses":        {unplanned(`"rules": [1]`, `"rules": [2]`), "", ": rules" + unnamed},
		"a planned gain":        {update(`"rules": [1]`, `"rules": [1, 2]`), "", ": rules" + unnamed},

		"a named secret":           {update(`"password": "a"`, `"password": "b"`), namesAll, ": the secret in password changed"},
		"a computed secret":        {unplanned(`"key": "a"`, `"key": "b"`), namesAll, ": the secret in key changed"},
		"a secret nobody compared": {update("", `"password": "b"`), namesAll, ": the secret in password changed"},
		"the lost secret":          {thing{actions: "update", lost: `"password": "a"`, after: `"password": "a"`}, "", ""},
		"not the lost secret":      {thing{actions: "update", lost: `"password": "a"`, after: `"password": "b"`}, namesAll, ": the secret in password changed"},
		"back to the lost secret": {
			thing{actions: "update", lost: `"password": "a"`, before: `"password": "b"`, after: `"password": "a"`}, namesAll, ": the secret in password changed",
		},
		"a secret in a block": {
			thing{actions: "update", before: `"disk": [{"token": "a"}]`, after: `"disk": [{"token": "b"}]`, marks: token}, namesAll, ": the secret in disk changed",
		},
		"beside a secret": {
			thing{actions: "update", before: `"disk": [{"token": "a"}]`, after: `"disk": [{"token": "a", "size": 2}]`, marks: token}, namesAll, "",
		},
	} {
		got := strings.Join(applyOf(t, test.printed, map[string]thing{"aws_x.a": test.thing}).surprises(), "\n")
		if strings.TrimPrefix(got, "aws_x.a") != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}

func TestOnlyAnUpdateOfAChildExcusesALossInItsParent(t *testing.T) {
	parent := thing{actions: "no-op", before: `"id": "p", "rules": [1]`, after: `"id": "p", "rules": [2]`}
	for _, test := range []struct {
		child thing
		want  int
	}{
		{thing{actions: "update", before: `"parent": "p", "size": 1`, after: `"parent": "p", "size": 2`}, 0},
		{thing{actions: "update", before: `"parent": "q", "size": 1`, after: `"parent": "q", "size": 2`}, 1},
		{thing{actions: "create", before: "-", after: `"parent": "p", "size": 2`}, 1},
	} {
		a := applyOf(t, "  aws_x.child  size  2\n", map[string]thing{"aws_x.parent": parent, "aws_x.child": test.child})
		if got := a.surprises(); len(got) != test.want {
			t.Errorf("%+v: %q", test.child, got)
		}
	}
}

func TestDriftIsNoRestoredValue(t *testing.T) {
	a := applyOf(t, "", map[string]thing{"aws_x.a": {actions: "update", lost: `"size": 1`, after: `"size": 1`}})
	if a.drift = (plan{"aws_x.a": {"update", []string{"size"}}}); len(a.surprises()) != 1 {
		t.Errorf("got %q", a.surprises())
	}
}

func TestANewRandomValueCountsWhereItArrives(t *testing.T) {
	got := applyOf(t, "", map[string]thing{
		"random_password.a": {actions: "create", before: "-", after: `"result": "new"`, exists: true},
		"aws_x.a":           {actions: "update", lost: `"password": "old"`, after: `"password": "new"`},
	}).surprises()
	if want := []string{"aws_x.a: the secret in password changed"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestOnlyStatusZeroMakesASurpriseAFailure(t *testing.T) {
	for status, want := range []string{failed, whole} {
		var r result
		r.written.Status = status
		if r.scoreApply([]string{"aws_x.a was replaced"}); r.outcome() != want || !strings.Contains(r.details(), "was replaced") {
			t.Errorf("status %d: %s", status, r.details())
		}
	}
}

func TestWhatTheOutputNames(t *testing.T) {
	long := `module.` + strings.Repeat("m", 80) + `.aws_x.a`
	transcript := `  main.tf:1  aws_x.edited  size  1; AWS has 2

Changed main.tf.

  main.tf:2  aws_x.row["a b"]  size  1; AWS has "name"
  aws_x.entry
  (main.tf:3)
    disk[0].size: ` + strings.Repeat("1", 62) + `
1; AWS has 2
    parent: It depends on aws_x.other, which an apply creates.
  main.tf:4  aws_x.next
    name: "a"; AWS has "b"
  ` + long[:78] + "\n  " + long[78:] + `
    size: 1; AWS has 2

    policy: of nothing
  The apply also changes these values of aws_x.harmed:
    size: 1
It sets aws_x.prose.size_limit.
`
	for _, test := range []struct {
		address, argument string
		want              bool
	}{
		{`aws_x.row["a b"]`, "size", true}, {"aws_x.entry", "disk", true}, {"aws_x.entry", "parent", true}, {long, "size", true},
		{"aws_x.prose", "size_limit", true}, {"aws_x.prose", "size", false}, {"aws_x.edited", "size", false}, {"aws_x.row", "size", false},
		{`aws_x.row["a b"]`, "name", false}, {"aws_x.entry", "size", false}, {"aws_x.entry", "name", false}, {"aws_x.other", "parent", false},
		{"aws_x.a", "size", false}, {long, "policy", false}, {"aws_x.harmed", "size", true},
	} {
		if got := namesArgument(transcript, test.address, test.argument); got != test.want {
			t.Errorf("%s of %s: got %t", test.argument, test.address, got)
		}
	}
}
