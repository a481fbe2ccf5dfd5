package engine

import (
	"context"
	"errors"
	"slices"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

// This file tests the options of ResourceType that the types in types_test.go do not use.

// settingType is a joint that AWS gives each gadget, with the policy "initial", and that cannot be deleted.
func settingType(w *world) Type {
	d := jointType(w)
	get := d.Get
	d.Get = func(ctx context.Context, s *awsclient.Session, k Key) (Live[joint], error) {
		l, err := get(ctx, s, k)
		l.IsInitial = l.Model.Policy.ValueString() == "initial"
		return l, err
	}
	d.List = nil
	d.Delete = func(context.Context, *awsclient.Session, Key, *joint) error { return ErrRemains }
	return Of(d)
}

func TestInitialSettingIsOverwrittenOnlyUnderAnOwnedParent(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		parent      map[string]string
		policy      string
		overwritten bool
	}{
		"initial":        {marked(atG, aBinding), "initial", true},
		"chosen":         {marked(atG, aBinding), "chosen", false},
		"unknown parent": {nil, "initial", false},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			c := newCore(t, w, Of(gadgetType(w)), settingType(w))
			w.addGadget("g", test.parent)
			w.addJoint("g", "j", test.policy)
			c.set(atJ, conf{"gadget": "g", "name": "j", "policy": "wanted"})
			if !test.overwritten {
				c.plan().wantError(t, "Existing resource differs")
				return
			}
			c.mustApply().wantQuiet(t)
			c.mustBeClean()
			c.destroy().wantQuiet(t)
			if w.wantIDs("joint", "g:j"); c.hasInstance(atJ) {
				t.Error("the setting is still in the state")
			}
		})
	}
}

func TestUpdateRecreates(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	d := jointType(w)
	d.UpdateRecreates = true
	c := newCore(t, w, Of(gadgetType(w)), Of(d))
	w.addGadget("g", nil)
	c.set(atJ, conf{"gadget": "g", "name": "j", "policy": "first"})
	c.mustApply()
	c.set(atJ, conf{"gadget": "g", "name": "j", "policy": "second"})
	p := c.plan()
	w.erase("joint", "g:j")
	c.apply(p).wantQuiet(t)
	c.mustBeClean()
}

func TestFixedPresence(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	d := widgetType(w)
	d.FixedPresence = []string{"label"}
	c := newCore(t, w, Of(d))
	for _, step := range []struct {
		label any
		want  action
	}{{"a", creates}, {"b", updates}, {nil, replaces}, {"a", replaces}} {
		c.set(atA, conf{"size": 1, "label": step.label})
		p := c.plan()
		p.want(atA, step.want)
		c.apply(p).wantNone(t)
	}
}

func TestValidateAndSeparate(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	d := widgetType(w)
	d.Validate = func(config *widget, unknown []string) error {
		if config.Size.ValueInt64() > 1 && !slices.Contains(unknown, "label") && config.Label.IsNull() {
			return errors.New("a large widget needs a label")
		}
		return nil
	}
	d.Separate = map[string]Separate{"ingress": {Type: "rule", Arguments: map[string]attr.Type{"port": types.Int64Type}, Example: []string{"port = 1"}}}
	c := newCore(t, w, Of(d))
	c.set(atA, conf{"size": 2})
	c.plan().wantError(t, "Invalid resource arguments", "needs a label")
	c.set(atA, conf{"size": 1, "ingress": []any{}})
	c.plan().wantError(t, "Inline rules are not supported", `resource "estate_rule" "NAME"`, "port = 1")

	c.set(atA, conf{"size": 1})
	id := w.addWidget(1, nil)
	moved := c.moveIn(atA, "registry.terraform.io/hashicorp/aws", "aws_widget", map[string]any{"id": id, "size": 1, "ingress": []any{map[string]any{"port": 1}}})
	moved.wantWarningOnly(t, "Inline rules are no longer managed", id, "estate_rule")
	c.mustApply()
	c.mustBeClean()
}
