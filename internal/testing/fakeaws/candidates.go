package fakeaws

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
)

// This file has the calls that find resources whatever their tags.

// ListAll implements discovery.Source. A listing shows the attributes that force replacement, and EC2's also shows tags.
func (a Source) ListAll(ctx context.Context, typeName, region string, scope map[string]string) ([]discovery.Item, error) {
	if err := cmp.Or(a.count(ctx, "ListAll "+typeName), a.ListError); err != nil {
		return nil, err
	}
	items := slices.Repeat([]discovery.Item{{Omitted: true, Denied: true}}, a.Unlistable[typeName])
	for _, r := range a.listed() {
		if r.TypeName != typeName || !r.isIn(region) || r.IsManagedByAWS || !a.isInScope(r, scope) {
			continue
		}
		item := discovery.Item{
			ImportID: r.ID(), ARN: r.Attributes["arn"], Attributes: map[string]string{"id": r.ID()}, IsDefault: r.IsDefault,
		}
		for name := range fakeFlags()[typeName] {
			isShown := hasFlag(typeName, name, "replace") && !hasFlag(typeName, name, "unreadable")
			if isShown && name != "region" && !strings.HasSuffix(name, "_prefix") {
				item.Attributes[name] = r.Attributes[name]
			}
		}
		if strings.HasPrefix(Types[typeName].arn, "ec2:") {
			item.Tags = maps.Clone(r.Tags)
		}
		items = append(items, item)
	}
	return items, nil
}

func (a Source) isInScope(r *Resource, scope map[string]string) bool {
	for name, value := range scope {
		live := r.Attributes[name]
		switch {
		case value == discovery.DefaultVPC:
			if vpc := a.Find("aws_vpc", live, r.Attributes["region"]); live != "" && (vpc == nil || !vpc.IsDefault) {
				return false
			}
		case name == "key_prefix":
			if !strings.HasPrefix(r.Attributes["key"], value) {
				return false
			}
		case live != value:
			return false
		}
	}
	return true
}

// ListTagged implements discovery.Source.
func (a Source) ListTagged(ctx context.Context, typeName, region string, tags map[string]string) (map[string]map[string]string, error) {
	if err := cmp.Or(a.count(ctx, "ListTagged "+typeName), a.ListError, a.TagListError); err != nil {
		return nil, err
	}
	visible := slices.Clone(a.Deleted)
	if !a.Lagging {
		visible = append(visible, a.listed()...)
	}
	out := map[string]map[string]string{}
	for _, r := range visible {
		fits := r.TypeName == typeName && r.isIn(region) && r.Attributes["arn"] != "" && len(r.Tags) > 0
		for key, value := range tags {
			fits = fits && r.Tags[key] == value
		}
		if fits {
			out[r.Attributes["arn"]] = maps.Clone(r.Tags)
		}
	}
	return out, nil
}

// ReadTags implements discovery.Source.
func (a Source) ReadTags(ctx context.Context, typeName, region string, names []string) (map[string]map[string]string, error) {
	if err := cmp.Or(a.count(ctx, "ReadTags "+typeName), a.ListError, a.TagListError); err != nil {
		return nil, err
	}
	out := map[string]map[string]string{}
	for _, name := range names {
		out[name] = nil
	}
	for _, r := range a.Resources {
		for _, name := range []string{r.ID(), r.Attributes["arn"]} {
			if _, asked := out[name]; asked && r.TypeName == typeName && r.isIn(region) {
				out[name] = maps.Clone(r.Tags)
			}
		}
	}
	return out, nil
}

// IsManagedByAWS implements discovery.Source.
func (a Source) IsManagedByAWS(ctx context.Context, typeName, region, id string) (bool, error) {
	r := a.Find(typeName, id, region)
	return r != nil && r.IsManagedByAWS, cmp.Or(a.count(ctx, "IsManagedByAWS "+typeName), a.ReadErrors[typeName])
}

// IsDead implements discovery.Source.
func (a Source) IsDead(_ context.Context, typeName, region, id string) (bool, error) {
	r := a.Find(typeName, id, region)
	return r != nil && r.HasFailed, nil
}

// OwnsBucket implements discovery.Source.
func (a Source) OwnsBucket(_ context.Context, region, name string) (bool, error) {
	r := a.Find("aws_s3_bucket", name, region)
	return r == nil || !r.IsShared, nil
}

// visibleTags returns the tags that hashicorp/aws shows.
func (r *Resource) visibleTags() map[string]string {
	out := maps.Clone(r.Tags)
	maps.DeleteFunc(out, func(key, _ string) bool { return strings.HasPrefix(key, "aws:") })
	return out
}

// named returns the resource that has a name, or nil.
func (f *Account) named(typeName, name, region string) *Resource {
	for _, r := range f.Resources {
		if r.TypeName == typeName && r.Attributes["name"] == name && r.isIn(region) {
			return r
		}
	}
	return nil
}
