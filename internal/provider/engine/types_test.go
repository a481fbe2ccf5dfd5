package engine

import (
	"context"
	"fmt"
	"iter"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema/booldefault"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema/stringdefault"
	"github.com/hashicorp/terraform-plugin-framework/types"
	"github.com/hashicorp/terraform-plugin-framework/types/basetypes"
	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// This file has the resource types of the tests, one for each case that the engine distinguishes:
//
//	widget   like a VPC: found by its tags, and duplicated by a second call
//	group    like a security group: a unique name beside the key, which the engine may generate, and steps after the create
//	lot      like a hosted zone: tags after the create, a token that the service remembers and shows, and blocks
//	gadget   like a role: found by its name, which may be generated
//	joint    like a role's policy: without tags, guarded by its gadget, its name may be generated

// inWorld adds the calls that read, create and delete resources in a world. named returns the planned key, and is nil
// if the service assigns it. made returns what the service creates from a plan.
func inWorld[M any](w *world, d ResourceType[M], named func(*M) Key, made func(*M) M) ResourceType[M] {
	kind := d.Name
	place := func(s *awsclient.Session) string {
		if d.Global {
			return ""
		}
		return s.Region
	}
	show := func(th *thing, k Key) Live[M] {
		l := liveOf[M](th)
		if l.Key = k; d.Tags == nil {
			l.Tags = nil
		}
		if d.TakesToken {
			l.Token = th.token
		}
		return l
	}
	d.Get = func(_ context.Context, s *awsclient.Session, k Key) (l Live[M], err error) {
		return l, w.call(kind+".Get", place(s), k.String(), func() error {
			th, err := w.findLocked(kind, place(s), k.String(), true)
			if err == nil {
				l = show(th, k)
			}
			return err
		})
	}
	d.List = func(_ context.Context, s *awsclient.Session, f markers.Filter) iter.Seq2[Live[M], error] {
		return func(yield func(Live[M], error) bool) {
			var lives []Live[M]
			op := kind + ".List"
			if f.Address != "" {
				op = kind + ".Find" // narrow, and about one instance
			}
			err := w.call(op, place(s), "", func() error {
				for _, th := range w.listLocked(kind, place(s)) {
					if d.Tags == nil || d.ListsAll || f.Matches(th.tags, false) || th.tags["over-deliver"] != "" { // as EC2's filters do
						lives = append(lives, show(th, strings.Split(th.id, ":")))
					}
				}
				return nil
			})
			for _, l := range lives {
				if !yield(l, nil) {
					return
				}
			}
			if err != nil {
				yield(Live[M]{}, err) // a lost response fails the listing after its first page
			}
		}
	}
	d.Create = func(_ context.Context, s *awsclient.Session, plan *M, tags markers.Tags, token Token) (k Key, err error) {
		if named != nil {
			k = named(plan)
		}
		return k, w.call(kind+".Create", place(s), k.String(), func() error {
			if _, taken := w.things[thingKey(kind, place(s), k.String())]; taken && k != nil && d.IsAlreadyExists != nil {
				return errExists
			}
			is := made(plan)
			th := &thing{kind: kind, region: place(s), id: k.String(), model: &is, tags: maps.Clone(tags), token: token}
			k = strings.Split(w.addLocked(th), ":")
			return nil
		})
	}
	d.Delete = func(_ context.Context, s *awsclient.Session, k Key, _ *M) error {
		return w.call(kind+".Delete", place(s), k.String(), func() error {
			if _, err := w.findLocked(kind, place(s), k.String(), false); err != nil {
				return err
			}
			delete(w.things, thingKey(kind, place(s), k.String()))
			return nil
		})
	}
	if d.Tags != nil {
		d.Tags = worldTagger{w: w, kind: kind, folds: d.Tags.FoldsCase(), place: place}
	}
	d.Service, d.Doc, d.IsRetryable = "Test", "A "+kind+".", isBusy
	return d
}

// liveOf returns a resource as a read shows it now.
func liveOf[M any](th *thing) Live[M] {
	state, reason := th.shown()
	return Live[M]{
		Key: strings.Split(th.id, ":"), Owner: th.owner, Tags: maps.Clone(th.tags), State: state, Reason: reason, Created: th.created, Model: *modelOf[M](th),
	}
}

// editing returns the Apply of an Update that changes a resource's model.
func editing[M any](w *world, kind, op string, change func(th *thing, is, plan *M)) func(context.Context, *awsclient.Session, Key, *M, *M) error {
	return func(_ context.Context, s *awsclient.Session, k Key, _, plan *M) error {
		return w.call(kind+"."+op, s.Region, k.String(), func() error {
			th := w.things[thingKey(kind, s.Region, k.String())]
			if th == nil {
				th = w.things[thingKey(kind, "", k.String())]
			}
			if th == nil {
				return ErrNotFound
			}
			is := *modelOf[M](th)
			change(th, &is, plan)
			th.model = &is
			return nil
		})
	}
}

// remodel changes a resource's model.
func remodel[M any](change func(*M)) func(*thing) {
	return func(th *thing) {
		is := *modelOf[M](th)
		change(&is)
		th.model = &is
	}
}

// modelOf is a thing's model.
func modelOf[M any](th *thing) *M {
	m, ok := th.model.(*M)
	if !ok {
		panic(fmt.Sprintf("%s holds a %T", th.id, th.model)) // a test that mixes up types
	}
	return m
}

func optional(doc string) schema.StringAttribute {
	return schema.StringAttribute{Optional: true, MarkdownDescription: doc + "."}
}

func computed(doc string) schema.StringAttribute {
	return schema.StringAttribute{Computed: true, MarkdownDescription: doc + "."}
}

func either(doc string) schema.StringAttribute {
	return schema.StringAttribute{Optional: true, Computed: true, MarkdownDescription: doc + "."}
}

func required(doc string) schema.StringAttribute {
	return schema.StringAttribute{Required: true, MarkdownDescription: doc + "."}
}

type widget struct {
	ARN         types.String `tfsdk:"arn"`
	Color       types.String `tfsdk:"color"`
	Fingerprint types.String `tfsdk:"fingerprint"`
	Force       types.Bool   `tfsdk:"force"`
	Hint        types.String `tfsdk:"hint"`
	Label       types.String `tfsdk:"label"`
	Late        types.Bool   `tfsdk:"late"`
	Rule        folded       `tfsdk:"rule"`
	Size        types.Int64  `tfsdk:"size"`
}

func widgetType(w *world) ResourceType[widget] {
	edit := func(op string, change func(is, plan *widget)) func(context.Context, *awsclient.Session, Key, *widget, *widget) error {
		return editing(w, "widget", op, func(_ *thing, is, plan *widget) { change(is, plan) })
	}
	return inWorld(w, ResourceType[widget]{
		Name: "widget", Tier: ByTags, Tags: worldTagger{},
		Attrs: map[string]schema.Attribute{
			"arn":         computed("ARN"),
			"color":       either("Color"),
			"fingerprint": computed("Changes with label"),
			"force": schema.BoolAttribute{
				Optional: true, Computed: true, Default: booldefault.StaticBool(false), MarkdownDescription: "Never told to AWS.",
			},
			"hint":  optional("Told to AWS and never shown"),
			"label": optional("Label"),
			"late":  schema.BoolAttribute{Optional: true, Computed: true, MarkdownDescription: "Set after create."},
			"rule":  schema.StringAttribute{Optional: true, CustomType: foldedType{}, MarkdownDescription: "Rule."},
			"size":  schema.Int64Attribute{Required: true, MarkdownDescription: "Size, immutable."},
		},
		ConfigOnly: []string{"force", "hint"},
		Timeouts:   Timeouts{Create: time.Minute, Update: time.Minute, Delete: time.Minute},
		Updates: []Update[widget]{
			{Attrs: []string{"color"}, Apply: edit("Color", func(is, plan *widget) { is.Color = plan.Color })},
			{Attrs: []string{"label"}, Recomputes: []string{"fingerprint"}, Apply: edit("Label", func(is, plan *widget) {
				is.Label, is.Fingerprint = plan.Label, types.StringValue("fp-"+plan.Label.ValueString())
			})},
			{Attrs: []string{"late"}, Apply: edit("Late", func(is, plan *widget) { is.Late = plan.Late })},
			{Attrs: []string{"rule"}, Apply: edit("Rule", func(is, plan *widget) { is.Rule = plan.Rule.normalized() })},
			{Attrs: []string{"hint"}, Apply: editing(w, "widget", "Hint", func(th *thing, _, plan *widget) { th.secret = plan.Hint.ValueString() })},
			{Attrs: []string{"force"}},
		},
	}, nil, func(plan *widget) widget {
		is := widget{
			Size: plan.Size, Color: plan.Color, Label: plan.Label, Rule: plan.Rule.normalized(), Late: types.BoolValue(false),
			ARN: types.StringValue(fmt.Sprintf("arn:widget/%d", w.serial+1)), Fingerprint: types.StringValue("fp-" + plan.Label.ValueString()),
		}
		if is.Color.IsNull() {
			is.Color = types.StringValue("grey")
		}
		return is
	})
}

type group struct {
	Name       types.String `tfsdk:"name"`
	NamePrefix types.String `tfsdk:"name_prefix"`
	Size       types.Int64  `tfsdk:"size"`
}

func groupType(w *world) ResourceType[group] {
	d := inWorld(w, ResourceType[group]{
		Name: "group", Tier: ByTags, Tags: worldTagger{}, IsAlreadyExists: alreadyExists,
		GeneratedName: &Part{Attr: "name", Prefix: "name_prefix"},
		Attrs: map[string]schema.Attribute{
			"name": either("Name"), "name_prefix": either("Prefix"),
			"size": schema.Int64Attribute{Optional: true, MarkdownDescription: "Size, immutable."},
		},
	}, nil, func(plan *group) group {
		return group{Name: plan.Name, NamePrefix: prefixIn(plan.Name.ValueString()), Size: plan.Size}
	})
	named := func(s *awsclient.Session, name types.String) *thing { // AWS knows its names before its listings do
		for _, th := range w.things {
			if th.kind == "group" && th.region == s.Region && modelOf[group](th).Name.Equal(name) {
				return th
			}
		}
		return nil
	}
	create := d.Create
	d.Create = func(ctx context.Context, s *awsclient.Session, plan *group, tags markers.Tags, token Token) (Key, error) {
		w.mu.Lock()
		taken := named(s, plan.Name) != nil
		w.mu.Unlock()
		if taken {
			return nil, w.call("group.Create", s.Region, plan.Name.ValueString(), func() error { return errExists })
		}
		return create(ctx, s, plan, tags, token)
	}
	d.FindConflict = func(_ context.Context, s *awsclient.Session, plan *group) (k Key, err error) {
		return k, w.call("group.Natural", s.Region, plan.Name.ValueString(), func() error {
			th := named(s, plan.Name)
			if th == nil || th.hidden > 0 {
				return ErrNotFound
			}
			k = Key{th.id}
			return nil
		})
	}
	d.Finish = func(_ context.Context, s *awsclient.Session, k Key, _ *group) error {
		return w.call("group.Finish", s.Region, k.String(), func() error { return nil })
	}
	return d
}

type lot struct {
	Name types.String `tfsdk:"name"`
	Nets []net        `tfsdk:"nets"`
	Size types.Int64  `tfsdk:"size"`
}

type net struct {
	Name folded       `tfsdk:"name"`
	Zone types.String `tfsdk:"zone"`
}

// netsFromService returns nets as the service stores them: it picks zones, and changes their order.
func netsFromService(plan *lot) lot {
	is := *plan
	is.Nets = nil
	for _, n := range slices.Backward(plan.Nets) {
		if n.Name = n.Name.normalized(); n.Zone.IsNull() {
			n.Zone = types.StringValue("z-" + n.Name.ValueString())
		}
		is.Nets = append(is.Nets, n)
	}
	return is
}

func lotType(w *world) ResourceType[lot] {
	d := inWorld(w, ResourceType[lot]{
		Name: "lot", Tier: ByTags, Tags: worldTagger{}, TakesToken: true, ListsAll: true, IsAlreadyExists: alreadyExists, SimilarBy: []string{"name"},
		Attrs: map[string]schema.Attribute{
			"name": optional("Name, immutable"), "size": schema.Int64Attribute{Optional: true, MarkdownDescription: "Size, immutable."},
		},
		Blocks: map[string]schema.Block{"nets": schema.SetNestedBlock{NestedObject: schema.NestedBlockObject{Attributes: map[string]schema.Attribute{
			"name": schema.StringAttribute{Required: true, CustomType: foldedType{}, MarkdownDescription: "Name."}, "zone": either("Zone"),
		}}}},
		Updates: []Update[lot]{{
			Attrs: []string{"nets"}, Apply: editing(w, "lot", "Nets", func(_ *thing, is, plan *lot) { is.Nets = netsFromService(plan).Nets }),
		}},
	}, nil, netsFromService)
	create := d.Create
	d.Create = func(ctx context.Context, s *awsclient.Session, plan *lot, _ markers.Tags, token Token) (Key, error) {
		w.mu.Lock()
		used := w.tokens[token]
		w.tokens[token] = true
		w.mu.Unlock()
		if used {
			return nil, w.call("lot.Create", s.Region, "", func() error { return errExists })
		}
		return create(ctx, s, plan, nil, token)
	}
	return d
}

type gadget struct {
	Name       types.String `tfsdk:"name"`
	NamePrefix types.String `tfsdk:"name_prefix"`
	Path       types.String `tfsdk:"path"`
	Purpose    types.String `tfsdk:"purpose"`
	UID        types.String `tfsdk:"uid"`
}

// gadgetType is global, its listing returns no model, and its service ignores the case of tag keys.
func gadgetType(w *world) ResourceType[gadget] {
	d := inWorld(w, ResourceType[gadget]{
		Name: "gadget", Tier: ByName, Global: true, Tags: worldTagger{folds: true}, IsAlreadyExists: alreadyExists,
		Identity: []Part{{Attr: "name", Prefix: "name_prefix"}},
		Attrs: map[string]schema.Attribute{
			"name": either("Name"), "name_prefix": either("Prefix"), "purpose": optional("Purpose"), "uid": computed("Unique id"),
			"path": schema.StringAttribute{
				Optional: true, Computed: true, Default: stringdefault.StaticString("/"), MarkdownDescription: "Path, immutable.",
			},
		},
		Updates: []Update[gadget]{{
			Attrs: []string{"purpose"}, Apply: editing(w, "gadget", "Purpose", func(_ *thing, is, plan *gadget) { is.Purpose = plan.Purpose }),
		}},
	}, func(plan *gadget) Key { return Key{plan.Name.ValueString()} }, func(plan *gadget) gadget {
		return gadget{
			Name: plan.Name, NamePrefix: prefixIn(plan.Name.ValueString()), Path: plan.Path, Purpose: plan.Purpose,
			UID: types.StringValue(fmt.Sprintf("uid-%d", w.serial+1)),
		}
	})
	list := d.List
	d.List = func(ctx context.Context, s *awsclient.Session, f markers.Filter) iter.Seq2[Live[gadget], error] {
		return func(yield func(Live[gadget], error) bool) {
			for l, err := range list(ctx, s, f) {
				if l.Partial, l.Model = true, (gadget{}); !yield(l, err) {
					return
				}
			}
		}
	}
	d.Fill = func(_ context.Context, _ *awsclient.Session, l *Live[gadget]) error {
		return w.call("gadget.Fill", "", l.Key[0], func() error {
			th, err := w.findLocked("gadget", "", l.Key[0], false)
			if err == nil {
				l.Model = *modelOf[gadget](th)
			}
			return err
		})
	}
	return d
}

// prefixIn is the prefix of a name that looks generated.
func prefixIn(name string) types.String {
	if n := len(name) - generatedLength; n > 0 && strings.HasSuffix(name[:n], "-") {
		return types.StringValue(name[:n])
	}
	return types.StringNull()
}

type joint struct {
	Gadget types.String `tfsdk:"gadget"`
	Name   types.String `tfsdk:"name"`
	Prefix types.String `tfsdk:"name_prefix"`
	Policy folded       `tfsdk:"policy"`
	Weight types.Int64  `tfsdk:"weight"`
}

// jointType overwrites an existing resource, like IAM, so it has no IsAlreadyExists.
func jointType(w *world) ResourceType[joint] {
	d := inWorld(w, ResourceType[joint]{
		Name: "joint", Tier: Untaggable, Global: true, ParentType: "gadget",
		Identity: []Part{{Attr: "gadget"}, {Attr: "name", Prefix: "name_prefix"}},
		Attrs: map[string]schema.Attribute{
			"gadget": required("Gadget"), "name": either("Name"), "name_prefix": either("Prefix"),
			"policy": schema.StringAttribute{Required: true, CustomType: foldedType{}, MarkdownDescription: "Policy."},
			"weight": schema.Int64Attribute{Optional: true, MarkdownDescription: "Weight, immutable."},
		},
		Updates: []Update[joint]{{
			Attrs: []string{"policy"}, Apply: editing(w, "joint", "Policy", func(_ *thing, is, plan *joint) { is.Policy = plan.Policy.normalized() }),
		}},
		Parents: func(_ context.Context, _ *awsclient.Session, k Key) (ps []Parent, err error) {
			return ps, w.call("joint.Parents", "", k[0], func() error {
				if th, err := w.findLocked("gadget", "", k[0], false); err == nil {
					ps = []Parent{{Type: "gadget", ID: k[0], Tags: maps.Clone(th.tags), FoldsCase: true}}
				}
				return nil
			})
		},
	}, func(plan *joint) Key { return Key{plan.Gadget.ValueString(), plan.Name.ValueString()} }, func(plan *joint) joint {
		is := *plan
		is.Policy, is.Prefix = plan.Policy.normalized(), prefixIn(plan.Name.ValueString())
		return is
	})
	return d
}

// folded is a string value whose case and white space do not matter. AWS returns it in lower case.
type folded struct{ basetypes.StringValue }

type foldedType struct{ basetypes.StringType }

var _ basetypes.StringValuableWithSemanticEquals = folded{}

func foldText(s string) string { return strings.ToLower(strings.Join(strings.Fields(s), "")) }

func (folded) Type(context.Context) attr.Type { return foldedType{} }

func (f folded) Equal(other attr.Value) bool {
	o, ok := other.(folded)
	return ok && f.StringValue.Equal(o.StringValue)
}

func (f folded) StringSemanticEquals(_ context.Context, other basetypes.StringValuable) (bool, diag.Diagnostics) {
	o, ok := other.(folded)
	return ok && foldText(f.ValueString()) == foldText(o.ValueString()), nil
}

func (foldedType) Equal(other attr.Type) bool { _, ok := other.(foldedType); return ok }

func (foldedType) ValueType(context.Context) attr.Value { return folded{} }

func (foldedType) ValueFromString(_ context.Context, v basetypes.StringValue) (basetypes.StringValuable, diag.Diagnostics) {
	return folded{v}, nil
}

func (t foldedType) ValueFromTerraform(ctx context.Context, raw tftypes.Value) (attr.Value, error) {
	v, err := t.StringType.ValueFromTerraform(ctx, raw)
	s, _ := v.(basetypes.StringValue)
	return folded{s}, err
}

// normalized returns the text as AWS does.
func (f folded) normalized() folded {
	if f.IsNull() || f.IsUnknown() {
		return folded{basetypes.NewStringNull()}
	}
	return folded{basetypes.NewStringValue(foldText(f.ValueString()))}
}

// worldTagger writes tags in a world.
type worldTagger struct {
	w     *world
	kind  string
	folds bool
	place func(*awsclient.Session) string
}

func (g worldTagger) FoldsCase() bool { return g.folds }

func (g worldTagger) Write(_ context.Context, s *awsclient.Session, k Key, set markers.Tags, remove []string) error {
	return g.w.call("tags.Write", g.place(s), k.String(), func() error {
		th, err := g.w.findLocked(g.kind, g.place(s), k[0], false)
		if err != nil {
			return err
		}
		th.tags = maps.Clone(th.tags) // the result of an earlier read keeps its own map
		for _, key := range remove {
			delete(th.tags, key)
		}
		if g.folds { // a key that differs only in case is replaced, as IAM does it
			maps.DeleteFunc(th.tags, func(have, _ string) bool {
				return slices.ContainsFunc(sortedKeys(set), func(key string) bool { return strings.EqualFold(have, key) })
			})
		}
		maps.Copy(th.tags, set)
		return nil
	})
}
