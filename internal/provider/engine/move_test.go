package engine

import (
	"maps"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

const awsProvider = "registry.terraform.io/hashicorp/aws"

// A resource of hashicorp/aws is moved with its ownership tags, without a configured provider.
func TestMoveFromAWS(t *testing.T) {
	t.Parallel()
	for name, tt := range map[string]struct {
		tags map[string]string
		want markers.Expectation
		// binding is the resource's, which another state wrote.
		refused bool
	}{
		"marked by hashicorp/aws": {tags: marked("aws_widget.a", ""), want: markers.Expectation{Estate: testEstate, Address: "aws_widget.a"}},
		"marked, and bound": {
			tags: marked("aws_widget.a", aBinding),
			want: markers.Expectation{Estate: testEstate, Address: "aws_widget.a", Seen: aBinding},
		},
		"unmarked":           {tags: map[string]string{}, want: markers.Expectation{}},
		"another instance's": {tags: marked("aws_widget.other", ""), want: markers.Expectation{Estate: testEstate, Address: "aws_widget.other"}},
		"another estate's": {
			tags: map[string]string{"tofu-estate": "dev", "tofu-address": "aws_widget.a"}, want: markers.Expectation{Estate: "dev", Address: "aws_widget.a"}, refused: true,
		},
	} {
		t.Run(name, func(t *testing.T) {
			w, c := widgets(t, nil)
			tags := maps.Clone(tt.tags)
			tags["Name"] = "a"
			id := w.addWidget(1, tags)
			c.moveIn(atA, awsProvider, "aws_widget", map[string]any{
				"id": id, "size": 1, "color": "grey", "region": testRegion, "tags": tags, "tags_all": tags, "timeouts": nil, "unheard_of": []string{"x"},
			}).wantNone(t)
			if e := c.expectation(atA); e == nil || e.Expectation != tt.want {
				t.Fatalf("expected is %+v, wanted %+v", e, tt.want)
			}
			for _, attr := range []string{attrTags, attrTagsAll} {
				if got := knownTags(c.attr(atA, attr)); len(got) != 1 || got["Name"] != "a" {
					t.Errorf("%s: %v", attr, got)
				}
			}
			if !c.attr(atA, attrBinding).IsNull() {
				t.Error("a move brings a binding")
			}
			c.set(atA, conf{"size": 1, "tags": conf{"Name": "a"}})
			p := c.plan()
			if tt.refused {
				p.wantError(t, "Resource owned by another estate", id, `"dev"`)
				w.wantNoWrites()
				return
			}
			p.wantNone(t)
			p.want(atA, updates)
			c.apply(p).wantNone(t)
			if got := w.writes(); len(got) != 1 || got[0] != "tags.Write" {
				t.Fatalf("calls: %v", got)
			}
			if w.tag("widget", id, "tofu-address") != atA {
				t.Error("the address was not rewritten")
			}
			c.wantOwn(atA, "widget", id)
			c.mustBeClean()
		})
	}
}

// What hashicorp/aws saves for unset arguments must not show as a change: "" and 0, an attribute that its version
// lacked, and empty timeouts. Configured values must be kept.
func TestMoveNormalizesUnsetValues(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		state map[string]any
		says  conf
	}{
		"nothing said":         {map[string]any{"force": nil, "label": "", "rule": "", "hint": "", "timeouts": map[string]any{"create": nil, "delete": nil}}, conf{}},
		"the version has less": {map[string]any{}, conf{}},
		"everything said": {
			map[string]any{"force": true, "label": "x", "rule": "A b", "hint": "h", "timeouts": map[string]any{"create": "5m", "update": nil, "read": "9m"}},
			conf{"force": true, "label": "x", "rule": "A b", "hint": "h", "timeouts": conf{"create": "5m"}},
		},
		"other shapes": {map[string]any{"label": []any{"x"}, "late": "maybe", "timeouts": []any{}, "ingress": []any{map[string]any{}}}, conf{}},
	} {
		for _, refresh := range []bool{true, false} {
			t.Run(name, func(t *testing.T) {
				w, c := widgets(t, nil)
				tags := tagsWith(marked("aws_widget.a", ""), "Name", "a")
				id := w.addWidget(1, tags)
				if label, ok := test.says["label"].(string); ok {
					w.edit("widget", id, remodel(func(m *widget) {
						m.Label, m.Fingerprint, m.Rule = types.StringValue(label), types.StringValue("fp-"+label), folded{types.StringValue("ab")}
					}))
				}
				state := map[string]any{"id": id, "size": 1, "color": "grey", "arn": "arn:widget/found", "late": false, "tags": tags, "tags_all": tags}
				maps.Copy(state, test.state)
				c.moveIn(atA, awsProvider, "aws_widget", state).wantNone(t)
				arguments := maps.Clone(test.says)
				arguments["size"], arguments["tags"] = 1, conf{"Name": "a"}
				c.set(atA, arguments)
				c.refresh = refresh
				p := c.plan()
				p.wantNone(t)
				p.want(atA, updates)
				for name, v := range attrsOf(p.changes[atA].value) {
					was := attrsOf(p.entries[atA].current.value)[name]
					if !strings.HasPrefix(name, "tofu_") && v.IsKnown() && !was.IsNull() && !v.Equal(was) {
						t.Errorf("refresh %t: %s changes from %s to %s", refresh, name, was, v)
					}
				}
				c.apply(p).wantNone(t)
				if got := w.writes(); len(got) != 1 || got[0] != "tags.Write" {
					t.Errorf("refresh %t: calls %v", refresh, got)
				}
				if got := c.text(atA, attrRegion); got != testRegion {
					t.Errorf("refresh %t: the region is %q", refresh, got)
				}
				c.refresh = true
				c.plan().want(atA, noop)
				c.wantOwn(atA, "widget", id)
			})
		}
	}
}

// A move ignores the case of tag keys as IAM does, and uses the name if there is no ID. A state from before tags_all
// must not count as an import, which would reset its ConfigOnly attributes.
func TestMoveOfANamedType(t *testing.T) {
	t.Parallel()
	w, c := gadgets(t, nil)
	tags := map[string]string{"Tofu-Estate": testEstate, "TOFU-ADDRESS": "aws_gadget.g", "tofu-Binding": aBinding, "Tofu-Pending": "create", "team": "x"}
	w.addGadget("g", tags)
	c.moveIn(atG, awsProvider, "aws_gadget", map[string]any{"name": "g", "name_prefix": "", "path": "/", "tags": tags}).wantNone(t)
	if c.id(atG) != "g" {
		t.Errorf("the id is %q", c.id(atG))
	}
	for _, attr := range []string{attrTags, attrTagsAll} {
		if got := knownTags(c.attr(atG, attr)); !maps.Equal(got, map[string]string{"team": "x"}) {
			t.Errorf("%s: %v", attr, got)
		}
	}
	if e := c.expectation(atG); e == nil || e.Estate != testEstate || e.Address != "aws_gadget.g" || e.Binding != "" {
		t.Errorf("expected is %+v", e)
	}
	c.set(atG, conf{"name": "g", "tags": conf{"team": "x"}})
	p := c.plan()
	p.wantNone(t)
	p.want(atG, updates)
	c.apply(p).wantNone(t)
	if got := w.writes(); len(got) != 1 {
		t.Errorf("calls: %v", got)
	}
	c.mustBeClean()
}

// The ARN supplies the account and region if the state has neither. An instance of another account is rejected, and one
// of another region is read there.
func TestMoveByARN(t *testing.T) {
	t.Parallel()
	arn := func(region, account string) string { return "arn:aws:test:" + region + ":" + account + ":widget/w" }
	for name, test := range map[string]struct {
		arn, region string
		words       []string
	}{
		"here":            {arn(testRegion, testAccount), testRegion, nil},
		"another region":  {arn(otherPlace, testAccount), otherPlace, []string{"Changed provider region", otherPlace, testRegion}},
		"another account": {arn(testRegion, "999999999999"), testRegion, []string{"Wrong AWS account", "999999999999"}},
		"AWS's own":       {arn(testRegion, "aws"), testRegion, nil},
		"no region":       {arn("", testAccount), testRegion, nil},
		"no ARN":          {"widget/w", testRegion, nil},
	} {
		t.Run(name, func(t *testing.T) {
			w, c := widgets(t, nil)
			id := w.add(thing{kind: "widget", region: test.region, model: &widget{
				Size: types.Int64Value(1), Color: types.StringValue("grey"), Late: types.BoolValue(false), ARN: types.StringValue(test.arn),
			}})
			c.moveIn(atA, awsProvider, "aws_widget", map[string]any{"id": id, "size": 1, "arn": test.arn, "tags_all": map[string]string{}}).wantNone(t)
			c.set(atA, conf{"size": 1})
			p := c.plan()
			if test.words != nil {
				p.wantError(t, test.words...)
				return
			}
			p.wantNone(t)
			p.want(atA, updates)
			c.apply(p).wantNone(t)
			c.wantOwn(atA, "widget", id)
		})
	}
}

// If the state has no region, a resource that is missing from the provider's region does not count as deleted. The next
// apply would create a duplicate.
func TestMoveToTheWrongRegion(t *testing.T) {
	t.Parallel()
	w, c := widgets(t, nil)
	id := w.add(thing{kind: "widget", region: otherPlace, model: &widget{Size: types.Int64Value(1)}})
	state := map[string]any{"id": id, "size": 1, "tags_all": map[string]string{}}
	c.moveIn(atA, awsProvider, "aws_widget", state).wantNone(t)
	c.set(atA, conf{"size": 1})
	c.plan().wantError(t, "Resource not found after a move", id, testRegion, "a provider of that region")

	// Nor does a destroy forget it.
	c.refresh = false
	if c.destroy().wantError(t, "Resource not found after a move", id); !c.hasInstance(atA) {
		t.Error("it was forgotten")
	}

	// Without a refresh, the configured region is taken as the resource's.
	c.set(atA, conf{"size": 1, "region": otherPlace})
	p := c.plan()
	p.wantNone(t)
	p.want(atA, updates)
	c.apply(p).wantNone(t)
	c.wantOwn(atA, "widget", id)

	// If the state has the region, the resource counts as deleted.
	state["region"] = testRegion
	c.refresh = true
	c.moveIn(atA, awsProvider, "aws_widget", state).wantNone(t)
	c.set(atA, conf{"size": 1})
	c.plan().want(atA, creates)
}

// A moved instance is replaced with create_before_destroy in its first apply. The create adopts the same resource,
// which the old instance, without a binding, must give up. So must one whose resource another state has bound since.
func TestMovedInIsFenced(t *testing.T) {
	t.Parallel()
	for _, binding := range []string{"", aBinding} {
		w, c := widgets(t, conf{"size": 1})
		id := w.addWidget(1, marked(atA, binding))
		all := map[string]any{}
		for k, v := range w.thing("widget", id).tags {
			all[k] = v
		}
		state := map[string]any{"id": id, "region": testRegion, "size": 1, "tags": all, "tags_all": all}
		c.moveIn(atA, awsProvider, "aws_widget", state).wantNone(t)
		moved := maps.Clone(c.entries)

		c.cbd[atA], c.force[atA] = true, true
		c.apply(c.plan())
		w.wantIDs("widget", id)
		c.force = map[string]bool{}
		c.mustBeClean()

		c.entries = moved
		c.remove(atA)
		c.apply(c.plan()).wantWarningOnly(t, "NOT destroyed")
		w.wantIDs("widget", id)
	}
}
