package main

import (
	"fmt"
	"slices"
	"strings"

	tfjson "github.com/hashicorp/terraform-json"
)

// This file judges an apply. It uses no code of the product, whose verdict it checks.

// notCompared are the tags, and the attributes that only the provider sets although their schemas call them optional.
var notCompared = []string{"tags", "tags_all", "id", "version_id"}

// appliedPlan is the evidence about one apply.
type appliedPlan struct {
	// before and after are refreshed states, so they have what the emulator returns.
	before, after map[string]storedInstance
	// lost is the state before its loss, or nil. It has the secrets that AWS does not return.
	lost map[string]storedInstance
	// drift is the plan before the loss. For the attributes that it changes, lost does not have the live values.
	drift plan
	// changes are those of the plan. The emulator ignores some updates that AWS would make.
	changes []*tfjson.ResourceChange
	schemas tfjson.ProviderSchemas
	exists  func(address string) bool
	// printed is the output of import -write.
	printed string
}

// surprises lists what the apply has replaced, destroyed or duplicated, the secrets that it has changed, and each other change
// that the output does not name. It never shows a value.
func (a appliedPlan) surprises() (found []string) {
	changes := map[string]*tfjson.ResourceChange{}
	for _, c := range a.changes {
		if c.Mode == tfjson.ManagedResourceMode {
			changes[c.Address] = c
		}
	}
	for _, address := range sortedKeys(a.before) {
		if changes[address] == nil {
			found = append(found, address+" is in the state, and not in the plan")
		}
	}
	for _, address := range sortedKeys(a.after) {
		if _, existed := a.before[address]; !existed && changes[address] == nil {
			found = append(found, address+" was created without a plan")
		}
	}
	for _, address := range sortedKeys(changes) {
		for _, text := range a.judge(changes[address]) {
			found = append(found, address+text)
		}
	}
	return found
}

// judge returns the ends of sentences that begin with the instance's address.
func (a appliedPlan) judge(c *tfjson.ResourceChange) []string {
	before := a.before[c.Address].attributes
	after, remains := a.after[c.Address]
	switch actions := c.Change.Actions; {
	case actions.Create() && isStateOnly(c.Type):
		return nil // A new value matters where it reaches a resource, and is seen there.
	case actions.Create() && a.exists(c.Address):
		return []string{" was duplicated"}
	case actions.Create() && !mentions(rejoin(a.printed, c.Address), c.Address):
		return []string{" was created, and the output does not name it"}
	case actions.Create():
		return nil
	case actions.Replace():
		return []string{" was replaced"}
	case actions.Delete() || !remains:
		return []string{" was destroyed"}
	case !actions.Update() && !actions.NoOp():
		return []string{fmt.Sprintf(" had the action %v", actions)}
	case actions.NoOp() && !isSame(before["id"], after.attributes["id"]): // An update gives an association a new id.
		return []string{" has another id"}
	}
	return a.judgeAttributes(c, before, after.attributes)
}

func (a appliedPlan) judgeAttributes(c *tfjson.ResourceChange, before, after map[string]any) (found []string) {
	schema := a.schemaOf(c)
	for _, name := range sortedKeys(before, after) {
		was, is := configurable(schema, name, before[name]), configurable(schema, name, after[name])
		isPlanned := c.Change.Actions.Update() && !hasMark(member(c.Change.AfterUnknown, name)) &&
			!isSame(was, configurable(schema, name, member(c.Change.After, name)))
		if slices.Contains(notCompared, name) || !isPlanned && isSame(was, is) {
			continue
		}
		if isSame(was, is) {
			is = configurable(schema, name, member(c.Change.After, name))
		}
		// A value that AWS does not return is empty after an import. The apply may then send the one that the resource has.
		original, wasKnown := a.lost[c.Address].attributes[name]
		isRestored := wasKnown && isEmpty(was) && isSame(configurable(schema, name, original), is) &&
			!slices.Contains(a.drift[c.Address].Attributes, name)
		switch {
		case isRestored:
		case isSecretChanged(c, schema, name, was, is):
			found = append(found, ": the secret in "+name+" changed")
		case !isPlanned && isOptionalComputed(schema, name) && a.mirrors(c, was, is):
		case !namesArgument(a.printed, c.Address, name):
			found = append(found, ": "+name+" changed, and the output does not name that")
		}
	}
	return found
}

// isSecretChanged looks only at the sensitive parts of an attribute, because a block can have others too.
func isSecretChanged(c *tfjson.ResourceChange, schema *tfjson.SchemaBlock, name string, was, is any) bool {
	if attribute := schema.Attributes[name]; attribute != nil && attribute.Sensitive {
		return true
	}
	return slices.ContainsFunc([]any{c.Change.BeforeSensitive, c.Change.AfterSensitive}, func(marks any) bool {
		return !isSame(marked(was, member(marks, name)), marked(is, member(marks, name)))
	})
}

// mirrors reports whether an attribute that the plan left to the provider only shows the change of another instance, as a
// role's inline_policy shows an aws_iam_role_policy. A create may only add to such an attribute. An update is judged itself.
func (a appliedPlan) mirrors(c *tfjson.ResourceChange, was, is any) bool {
	id := a.before[c.Address].attributes["id"]
	return onlyGains(was, is) || slices.ContainsFunc(a.changes, func(other *tfjson.ResourceChange) bool {
		refers := func(name string) bool { return !isEmpty(id) && isSame(a.before[other.Address].attributes[name], id) }
		return other != c && other.Change.Actions.Update() && slices.ContainsFunc(sortedKeys(a.before[other.Address].attributes), refers)
	})
}

// schemaOf returns an empty schema for an unknown type, so that all its attributes count.
func (a appliedPlan) schemaOf(c *tfjson.ResourceChange) *tfjson.SchemaBlock {
	if provider := a.schemas.Schemas[c.ProviderName]; provider != nil && provider.ResourceSchemas[c.Type] != nil {
		return provider.ResourceSchemas[c.Type].Block
	}
	return &tfjson.SchemaBlock{}
}

// isStateOnly reports whether a type has no remote resource.
func isStateOnly(resourceType string) bool {
	provider, _, _ := strings.Cut(resourceType, "_")
	return slices.Contains([]string{"archive", "local", "null", "random", "terraform", "time", "tls"}, provider)
}
