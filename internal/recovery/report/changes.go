package report

import (
	"bytes"
	"errors"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfplan"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// This file gives the changes of a scratch plan and of the user's own plan one form, in which no value is a secret.

// Move is the action of a plan that only gives an instance another address.
const Move Action = "move"

// Change is what a plan does to one object.
type Change struct {
	Address, Type string
	// Action is the CLI's own word if this build does not know the action.
	Action Action
	// Deposed is the key of a deposed object, and MovedFrom the address before a move. Either may be "".
	Deposed, MovedFrom string
	IsImported         bool
	// Replacing are the arguments that force a replacement.
	Replacing []string
	// Differences has every argument that an update changes. Their configured values are the planned ones, with the provider's defaults.
	Differences []Difference
	// IsUncompared is set for an update whose values could not be read.
	IsUncompared bool
	// SetArguments are the arguments that are not empty after an update.
	SetArguments []string
	// Texts has the known texts of a create's arguments, which are only for comparisons. A list gives its elements.
	Texts map[string][]string
	// Unrestored are the arguments whose planned value has the placeholder that a rebuilt state has for a lost value.
	Unrestored []string
}

// cliActions has the action for each list of words that the CLIs use.
var cliActions = map[string]Action{
	"create": Create, "update": Update, "delete": Destroy, "forget": Forget,
	"delete create": Replace, "create delete": Replace, "forget create": Replace, "create forget": Replace,
}

// ChangesOf describes the entries of a plan against the result's state or import blocks.
func (r *Result) ChangesOf(entries []tfplan.Entry) []Change {
	out := make([]Change, len(entries))
	for n, e := range entries {
		c := Change{Address: Canonical(e.Address), Type: e.Type, Deposed: e.Deposed, IsImported: e.IsImported, Replacing: e.Replacing}
		if e.PreviousAddress != e.Address {
			c.MovedFrom = e.PreviousAddress
		}
		switch words := strings.Join(e.Actions, " "); {
		case cliActions[words] != "":
			c.Action = cliActions[words]
		case words == "no-op" && e.IsImported:
			c.Action = ImportAction
		case words == "no-op":
			c.Action = Move
		default:
			c.Action = Action(`"` + words + `"`)
		}
		if c.Action == Update {
			r.builder.compareUpdate(&c, e)
		}
		if c.Action == Create || c.Action == Update {
			c.notePlanned(tfvalue.AsObject(e.After))
		}
		out[n] = c
	}
	return out
}

// notePlanned sets Texts and Unrestored.
func (c *Change) notePlanned(planned tfvalue.Object) {
	c.Texts = map[string][]string{}
	for _, name := range slices.Sorted(maps.Keys(planned)) {
		if bytes.Contains(planned[name], []byte(source.NotRestored)) {
			c.Unrestored = append(c.Unrestored, name)
		}
		for _, element := range elements(decode(planned[name])) {
			if text, _ := element.(string); text != "" && c.Action == Create {
				c.Texts[name] = append(c.Texts[name], text)
			}
		}
	}
}

// Canonical returns an address with its keys quoted as package configuration does.
func Canonical(address string) string {
	if mode, a, err := addrs.ParseInstance(address); err == nil {
		return tfstate.Object{Mode: mode, Address: a}.String()
	}
	return address
}

// entryOf returns an instance of a scratch plan as `show -json` would.
func entryOf(p graph.Planned, action Action) tfplan.Entry {
	words := map[Action][]string{Replace: {"delete", "create"}, Destroy: {"delete"}, ImportAction: {"no-op"}}[action]
	if words == nil {
		words = []string{string(action)}
	}
	e := tfplan.Entry{
		Address: p.Address.String(), Type: p.Address.Type, Actions: words, IsImported: p.Imported, Replacing: p.Replacing, Before: p.Before, After: p.After,
	}
	if p.Request == nil { // neither this process nor the plan file knows what the provider's schema marks
		e.Sensitive = []string{""}
	}
	return e
}

// predictedEntries returns the entries of the last scratch plan. That plan has also imported the instances whose import block is withheld,
// and has moved those of renamed blocks.
func (b *Builder) predictedEntries(result *Result) []tfplan.Entry {
	isCreated, isMoved := map[string]bool{}, map[string]bool{}
	var unmoved []tfplan.Entry
	for _, i := range result.Instances {
		if isCreated[i.Address], isMoved[i.Address] = i.Action == Create, i.MovedFrom != ""; i.MovedFrom != "" {
			unmoved = append(unmoved, tfplan.Entry{Address: i.MovedFrom, Type: i.Type, Actions: []string{"delete"}},
				tfplan.Entry{Address: i.Address, Type: i.Type, Actions: []string{string(Create)}})
		}
	}
	entries := append(slices.DeleteFunc(slices.Clone(b.next.entries), func(e tfplan.Entry) bool { return isMoved[e.Address] }), unmoved...)
	for n, e := range entries {
		if isCreated[e.Address] {
			entries[n].Actions = []string{string(Create)}
		}
	}
	return entries
}

// isMissingFile reports whether a kept instance is a file that this machine lacks, as a new clone does.
func (b *Builder) isMissingFile(i *graph.Instance) bool {
	name := tfvalue.AsObject(i.After).GetString("filename")
	if !i.IsKept() || i.Address.Type != "local_file" && i.Address.Type != "local_sensitive_file" || name == "" {
		return false
	}
	_, err := os.Lstat(tfcli.Resolve(b.CLI.Dir, name))
	return errors.Is(err, fs.ErrNotExist)
}

// ExistsOnlyInState reports whether the instances of a type manage nothing but their own entry in the state.
func ExistsOnlyInState(typeName string) bool {
	provider, _, _ := strings.Cut(typeName, "_")
	return slices.Contains([]string{"random", "tls", "time", "null", "terraform"}, provider)
}
