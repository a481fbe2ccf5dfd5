package engine

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/handoff"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// ignore gives every block this ignore_changes.
func (c *core) ignore(list string) {
	dir := c.t.TempDir()
	err := os.WriteFile(filepath.Join(dir, "main.tf"), []byte("resource a b {\nlifecycle { ignore_changes = "+list+" }\n}"), 0o600)
	tree, diags := configuration.Load(dir, tfcli.OpenTofu)
	if err != nil || diags.HasErrors() {
		c.t.Fatal(err, diags)
	}
	c.provider.Ignoring = func(string, map[string]string) []*configuration.Resource {
		return []*configuration.Resource{tree.Root.Resources["a.b"]}
	}
}

func TestAdoptionHonorsIgnoreChanges(t *testing.T) {
	t.Parallel()
	for list, changes := range map[string]bool{`[size, label, hint, tags["kept"]]`: true, "all": false} {
		w := newWorld(t)
		c := newCore(t, w)
		declare := func(size int, v string) {
			c.set(atA, conf{"size": size, "label": v, "hint": v, "color": v, "tags": conf{"kept": v, "set": v}})
		}
		declare(1, "live")
		c.mustApply()
		id := c.id(atA)
		c.lose(atA)
		w.forget()
		declare(2, "configured")
		c.ignore(list)
		p := c.plan()
		if changes {
			p.wantWarning(t, "Adoption changes "+atA, "values:\n  - color\n  - tags[\"set\"]\n\n")
		} else if has(p.warnings(), "Adoption changes") {
			t.Errorf("%s: %v", list, p.warnings())
		}
		c.apply(p).wantNone(t)
		w.wantIDs("widget", id)
		w.wantNever("widget.Label")
		w.wantNever("widget.Hint")
		if w.tag("widget", id, "kept") != "live" || (w.tag("widget", id, "set") != "live") != changes || (w.count("widget.Color") > 0) != changes {
			t.Errorf("%s: wrote %v, tags %v", list, w.writes(), w.thing("widget", id).tags)
		}
	}
}

func TestIgnoredConfigOnlyIsNotRemoved(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	d := widgetType(w)
	for i, u := range d.Updates {
		if u.Attrs[0] == "hint" {
			d.Updates[i].Attrs = []string{"hint", "force"}
		}
	}
	d.Updates = d.Updates[:len(d.Updates)-1] // that of force
	c := newCore(t, w, Of(d))
	id := w.addWidget(1, marked(atA, ""))
	c.set(atA, conf{"size": 1, "hint": "h"})
	c.ignore("[hint]")
	if c.mustApply(); w.thing("widget", id).secret != "h" {
		t.Error("the update was sent without the ignored attribute")
	}
}

func TestIgnoreChangesOfUntaggableTypes(t *testing.T) {
	t.Parallel()
	w, c := living(t)
	c.lose(atJ)
	c.config[atJ]["policy"] = "other"
	c.ignore("[policy]")
	c.mustApply()
	w.wantNoWrites()

	w, c = jointWorld(t) // no tagged parent
	w.addJoint("g", "j", "other")
	c.ignore("[policy]")
	c.plan().wantError(t, "Existing resource differs")
}

func TestReplacementDoesNotIgnoreChanges(t *testing.T) {
	t.Parallel()
	_, c, id := appliedWidget(t)
	c.config[atA]["size"], c.cbd[atA] = 99, true
	c.taint(atA)
	c.ignore("[size]")
	c.provider.Location.Memory = handoff.NewLocalMemory(t.TempDir())
	p := c.plan()
	c.provider.Location.Memory = c.provider.Location.Memory.Fork()
	if c.apply(p).wantNone(t); c.id(atA) == id {
		t.Error("the old resource was adopted")
	}
}
