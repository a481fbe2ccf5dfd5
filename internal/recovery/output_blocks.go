package recovery

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// This file describes a match for import blocks. They restore less than a state does: no argument that AWS does not return,
// no type without an import, and few random values.

// importedState returns the state that the import blocks would give, from the one that was rebuilt.
func (m *matcher) importedState(ctx context.Context, rebuilt *tfstate.File) (*tfstate.File, error) {
	s := &tfstate.File{Header: rebuilt.Header}
	for _, o := range rebuilt.Objects {
		i := m.instances[o.String()]
		switch {
		case o.Mode != addrs.Managed || o.Deposed != "" || i == nil || i.kept:
		case i.found != nil && (i.method == ByImport || !i.searcher().target(i, i.found).isZero()):
			bare := *i
			bare.resource, bare.stored = nil, nil
			e, err := i.request.session.restore(ctx, &bare)
			if err != nil {
				return nil, err
			}
			bare.setRestored(e)
			o.Fields = maps.Clone(o.Fields)
			maps.Copy(o.Fields, bare.entry)
			o.Fields.Set("sensitive_attributes", tfstate.EncodePaths(i.sensitiveBySchema()))
		case randomImportID(i) == "":
			continue
		}
		s.Objects = append(s.Objects, o)
	}
	return s, nil
}

// sensitiveBySchema returns the paths that are sensitive after an import. The next apply marks the others, as an update.
func (i *instance) sensitiveBySchema() []cty.Path {
	s, isAWS := i.request.session.(*awsSession) // no native type has a sensitive attribute
	return slices.DeleteFunc(slices.Clone(i.Sensitive), func(path cty.Path) bool {
		return !isAWS || !s.Provider.Schemas.IsSensitive(i.Address.Type, path)
	})
}

func (t Target) isZero() bool { return t.ImportID == "" && len(t.Identity) == 0 }

// randomImportID returns the ID that imports a solved value with all its arguments, or "" if there is none.
func randomImportID(i *instance) string {
	v := i.random
	if v == nil || i.entry == nil || len(tfvalue.LeavesOf(v.arguments["keepers"])) > 0 {
		return ""
	}
	id := fmt.Sprint(v.attributes(v.value)["id"])
	switch i.Address.Type {
	case "random_id":
		return strings.Join(tfvalue.Distinct([]string{v.arguments.GetString("prefix"), id}), ",")
	case "random_uuid", "random_uuid4", "random_uuid7":
		return id
	case randomInteger:
		id = fmt.Sprintf("%s,%d,%d,%s", id, tfvalue.Integer(v.arguments, "min"), tfvalue.Integer(v.arguments, "max"), v.arguments.GetString("seed"))
		return strings.TrimSuffix(id, ",")
	}
	return ""
}

const useState = "Use -state-out, which restores it."

// describeBlocks adapts a result whose next plan is that of importedState.
func (m *matcher) describeBlocks(result *Result) {
	result.State = nil
	imported := 0
	for n := range result.Instances {
		out := &result.Instances[n]
		switch i := m.instances[out.Address]; {
		case i == nil, i.kept, i.entry == nil:
		case m.describeBlock(out, i):
			imported++
		case (out.Action == Replace || out.Action == Update) && result.NextPlan != nil: // the plan had the block that is withheld
			result.NextPlan.Actions[Create]++
			if result.NextPlan.Actions[out.Action]--; result.NextPlan.Actions[out.Action] == 0 {
				delete(result.NextPlan.Actions, out.Action)
			}
			out.Action = Create
		}
	}
	if result.NextPlan != nil && imported > 0 {
		result.NextPlan.Actions[ImportAction] += imported
	}
}

// describeBlock reports whether the next plan imports an instance of the rebuilt state.
func (m *matcher) describeBlock(out *Instance, i *instance) (isImported bool) {
	isRepeatable := awstypes.Of(i.Address.Type).Idempotent() || strings.HasPrefix(i.Address.Type, "aws_default_")
	switch match := out.Match; {
	case match == nil:
		out.Outcome, out.Method, out.Reason, out.Consequence = Harmless, "", "It exists only in the state.", "The next apply creates it."
	case match.Declared:
		return true
	case match.isZero() && i.random != nil:
		match.NoBlock = "No import block restores its value, so the next apply would generate another. " + useState
	case match.isZero() && isRepeatable && (len(out.Detaches) > 0 || out.MembersNotCompared):
		match.NoBlock = whyNoImport(i) + ". The next plan would show only a create, although that apply or the one after it detaches " +
			"the members that the configuration does not list. " + useState
	case match.isZero() && isRepeatable:
		match.NoBlock, out.Outcome = whyNoImport(i)+". The next apply takes it over by creating it.", Harmless
		if e := i.restored; e != nil { // the plan of a create shows no differences
			out.Changes, out.Overwrites = tfvalue.Distinct(slices.Concat(e.replaces, e.changes, e.unknown)), e.failure != nil
		}
	case match.isZero():
		match.NoBlock = whyNoImport(i) + ", so the next apply would create it a second time. " + useState
	case out.Replace && i.restored != nil && len(i.restored.replaces)+len(i.waitsFor())+len(m.next.steps[i.name].replaces) == 0:
		match.NoBlock = "After an import block, the next apply would replace it, because that apply creates or changes an instance in " +
			"its replace_triggered_by. " + useState
	case out.Replace && i.restored != nil && len(i.restored.replaces) == 0 && len(i.waitsFor()) == 0:
		match.NoBlock = "After an import block, the next apply would replace it, for what an import cannot restore: " +
			list(m.next.steps[i.name].replaces) + ". " + useState
	case out.Replace && i.restored != nil && len(i.restored.replaces) == 0:
		match.NoBlock = "The next apply would replace it, because it depends on values that are not known: " + list(i.waitsFor()) +
			". Resolve those first."
		match.Waits = true
	case len(i.lostVersions(out.Changes)) > 0:
		match.NoBlock = "After an import block, the next apply would overwrite its secret, because an import cannot restore " +
			list(i.lostVersions(out.Changes)) + ". " + useState
	case len(m.next.overlooked[i.name].completed) > 0:
		match.NoBlock = "After an import block, the next apply would fail with an inconsistent final plan, because an import cannot " +
			"restore " + list(m.next.overlooked[i.name].completed) + ". " + useState
	default:
		return true
	}
	return false
}

// lostVersions returns those of the changes after an import that make the provider write a write-only value again. That value is
// often generated anew in each run. Some types are then replaced, which a plan with the argument marked write-only does not show.
func (i *instance) lostVersions(changes []string) []string {
	return slices.DeleteFunc(slices.Clone(changes), func(name string) bool {
		return !strings.HasSuffix(name, "_wo_version") || i.differsIn(name)
	})
}
