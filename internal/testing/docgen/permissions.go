package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/permissions"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/functions"
)

// Where the guide's template leaves room for what the lists of actions say.
const (
	permissionsLookups  = "<!-- lookup actions -->"
	permissionsMatching = "<!-- matching actions -->"
	permissionsTable    = "<!-- table of actions -->"
	permissionsPolicies = "<!-- policies by type -->"
)

const exampleEstate = "prod"

// permissionsGuide fills the guide with the actions and policies of every type.
func permissionsGuide(pages string) error {
	var rows, policies strings.Builder
	for _, t := range provider.Types() {
		typ := "estate_" + t.Name()
		needs := permissions.Types()[typ]
		if len(needs) == 0 {
			return fmt.Errorf("internal/aws/permissions/actions.yaml has no %s", typ)
		}
		writeRow(&rows, typ, needs)
		if err := writeSection(&policies, typ, needs); err != nil {
			return fmt.Errorf("permissions of %s: %w", typ, err)
		}
	}
	return fillGuide(pages, "permissions.md", map[string]string{
		permissionsLookups:  codes(permissions.Discovery()),
		permissionsMatching: codes(permissions.Matching()),
		permissionsTable:    rows.String(),
		permissionsPolicies: policies.String(),
	})
}

// statement is one of a policy of IAM. arguments are those that ask for it.
type statement struct {
	Sid, Effect string
	Action      []string
	Resource    string
	arguments   []string
}

// statements are the policy of a type: what a plan needs, what an apply needs beside it, and one for each set of arguments that asks for more.
func statements(needs []permissions.Need) []statement {
	all := []statement{{Sid: "Read"}, {Sid: "Write"}}
	for _, need := range needs {
		for _, action := range strings.Fields(need.Actions) {
			sid := "Write"
			if len(need.For) > 0 {
				sid = camel(need.For)
			} else if permissions.Reads(action) {
				sid = "Read"
			}
			n := slices.IndexFunc(all, func(s statement) bool { return s.Sid == sid })
			if n < 0 {
				n, all = len(all), append(all, statement{Sid: sid, arguments: need.For})
			}
			all[n].Effect, all[n].Resource, all[n].Action = "Allow", "*", append(all[n].Action, action)
		}
	}
	for _, s := range all {
		slices.Sort(s.Action)
	}
	slices.SortFunc(all[2:], func(a, b statement) int { return strings.Compare(a.Sid, b.Sid) })
	return all
}

// camel makes a Sid, which takes letters and digits alone.
func camel(words []string) string {
	var b strings.Builder
	for _, word := range strings.FieldsFunc(strings.Join(words, " "), func(r rune) bool { return r == '_' || r == ' ' || r == '.' }) {
		b.WriteString(strings.ToUpper(word[:1]) + word[1:])
	}
	return b.String()
}

// writeRow adds a type's row: reads, writes, and what arguments ask for.
func writeRow(b *strings.Builder, typ string, needs []permissions.Need) {
	all := statements(needs)
	var more []string
	for _, s := range all[2:] {
		more = append(more, codes(s.arguments)+": "+codes(s.Action))
	}
	fmt.Fprintf(b, "| [`%s`](#%s) | %s | %s | %s |\n", typ, typ, codes(all[0].Action), codes(all[1].Action), strings.Join(more, "; "))
}

func codes(names []string) string { return "`" + strings.Join(names, "`, `") + "`" }

// special are the statements that no argument asks for.
var special = map[string]string{
	"Fallback": "it is needed only where S3 Control does not support bucket tags",
	"Messages": "with it, a rejected destroy names the dependent resources, and stops early if they are not being deleted",
}

// writeSection adds what the guide says of a type: its policy, what asks for which statement, what was not seen, and the policy that holds its
// actions to one estate, where its service lets policies look at tags.
func writeSection(b *strings.Builder, typ string, needs []permissions.Need) error {
	all := statements(needs)
	fmt.Fprintf(b, "### %s\n\n", typ)
	if err := writeJSON(b, struct {
		Version   string
		Statement []statement
	}{"2012-10-17", all}); err != nil {
		return err
	}
	for _, s := range all[2:] {
		if words, ok := special[s.Sid]; ok {
			fmt.Fprintf(b, "- `%s` is optional: %s.\n", s.Sid, words)
		} else {
			fmt.Fprintf(b, "- `%s` is for %s.\n", s.Sid, codes(s.arguments))
		}
	}
	var actions []string
	for _, n := range needs {
		names := strings.Fields(n.Actions)
		if actions = append(actions, names...); n.Why != "" {
			fmt.Fprintf(b, "- %s, not observed in tests: %s.\n", codes(names), n.Why)
		}
	}
	if len(all) > 2 {
		b.WriteString("\n")
	}
	policy, err := functions.Grant(exampleEstate, actions)
	if blind := functions.NoTagConditionsError(""); errors.As(err, &blind) {
		return nil
	} else if err != nil {
		return err
	}
	b.WriteString("With conditions, for the estate `" + exampleEstate + "`:\n\n")
	return writeJSON(b, json.RawMessage(policy))
}

func writeJSON(b *strings.Builder, policy any) error {
	text, err := json.MarshalIndent(policy, "", "  ")
	fmt.Fprintf(b, "```json\n%s\n```\n\n", text)
	return err
}
