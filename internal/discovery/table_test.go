package discovery

import (
	"errors"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
)

// hidesDenial has the types that are looked up although hashicorp/aws can report a denied read as absence. Their creates
// cannot make a duplicate.
var hidesDenial = map[string]bool{
	"aws_lakeformation_permissions": true, "aws_s3_bucket": true, "aws_sns_topic_data_protection_policy": true,
}

// TestTypeTable checks the type table, and what is derived from schemas, against the real hashicorp/aws.
func TestTypeTable(t *testing.T) {
	forEachVersion(t, func(t *testing.T, p *realProvider) {
		all, _ := p.Provider.Schemas.Load()
		for row := range awstypes.All() {
			if p.version6 && all.ResourceSchemas[row.Name] == nil && row.Name != "aws_ecs_daemon" { // which is newer than 6.46
				t.Errorf("%s has a row and no schema", row.Name)
			}
		}
		for _, name := range slices.Sorted(maps.Keys(all.ResourceSchemas)) {
			row, err := p.Derive(t.Context(), name)
			if err != nil {
				t.Fatal(err)
			}
			if row.Name != name {
				continue
			}
			taggable := p.Provider.Schemas.Taggable(name)
			if p.version6 {
				p.checkColumns(t, row)
			}
			if !taggable && row.HasLookup() && !hidesDenial[name] {
				p.checkLookup(t, row)
			}
			if taggable && !row.NoImport && !hidesDenial[name] {
				p.checkImportFromARN(t, row)
			}
			if taggable && row.TagUpdate == awstypes.Plain {
				p.checkPlainUpdate(t, row, false)
				p.checkPlainUpdate(t, row, true)
			}
			if t.Failed() && p.crashed(t) {
				p = startRealProvider(t, p.path)
			}
		}
	})
}

// givesARN reports whether the commands can tell from a state how to tag a resource, or that they cannot.
func (p *realProvider) givesARN(row awstypes.Type) bool {
	has := func(name string) bool { return p.Provider.Schemas.Attribute(row.Name, name) != nil }
	if has("arn") || row.TagARN != "" || row.NoARN || imports.OfEC2(row.Name) && has("id") ||
		row.TagUpdate == awstypes.Replaces || row.TagUpdate == awstypes.CreateOnly {
		return true
	}
	words := strings.Split(row.Name, "_")
	for i := 2; i < len(words); i++ {
		if has(strings.Join(words[i:], "_") + "_arn") {
			return true
		}
	}
	return false
}

// checkColumns verifies that a row names only attributes and types that exist.
func (p *realProvider) checkColumns(t *testing.T, row awstypes.Type) {
	schemas := p.Provider.Schemas
	all, _ := schemas.Load()
	if row.Untaggable() && row.ARNs == nil && schemas.Taggable(row.Name) {
		t.Errorf("%s takes tags", row.Name)
	}
	if row.Parent != "" && !schemas.Taggable(row.Parent) {
		t.Errorf("%s: its parent %s is not a taggable type", row.Name, row.Parent)
	}
	names := slices.Concat(row.LookupArguments(), awstypes.Placeholders(row.ParentID), []string{row.TagID, row.IDAlias, row.UniqueWith, row.Confidential})
	names = append(names, slices.DeleteFunc(awstypes.Placeholders(row.ListedID), func(name string) bool {
		return name == "arn" || name == "id"
	})...)
	names = append(names, awstypes.Placeholders(row.TagARN)...)
	how, _ := listerOf(row.Name)
	names = slices.Concat(names, slices.Concat(row.Unique...), row.Consumes, strings.Fields(how.scope+" "+how.needs+" "+how.place))
	if m, ok := marksOfAWS[row.Name]; ok {
		names = append(names, m.attribute)
	}
	for _, source := range row.Candidates {
		if slices.ContainsFunc(all.DataSourceSchemas[source.Name].GetBlock().GetAttributes(), (*tfplugin5.Schema_Attribute).GetSensitive) {
			t.Errorf("%s: the data source %s returns a secret, so it must not list candidates", row.Name, source.Name)
		}
		names = slices.AppendSeq(append(names, awstypes.Placeholders(source.Arguments)...), maps.Keys(source.Attributes))
		for _, name := range awstypes.Placeholders(slices.AppendSeq([]string{source.ImportID, source.ARN}, maps.Values(source.Attributes))...) {
			if !hasPath(all.DataSourceSchemas[source.Name].GetBlock(), name) {
				t.Errorf("%s: the data source %s has no attribute %s", row.Name, source.Name, name)
			}
		}
	}
	if schemas.Taggable(row.Name) && !p.givesARN(row) {
		t.Errorf("%s has no attribute with its ARN, so it needs tag_arn or no_arn", row.Name)
	}
	if row.ListedID != "" && !schemas.Taggable(row.Name) {
		t.Errorf("%s takes no tags, so it is never listed", row.Name)
	}
	if len(row.NamedBy) > 0 { // later formats may be for version 5
		names = append(names, awstypes.Placeholders(row.NamedBy[0])...)
	}
	for _, name := range tfvalue.Distinct(slices.AppendSeq(names, maps.Keys(row.Defaults))) {
		if name != "account" && name != "partition" && !hasPath(schemas.Block(row.Name), name) {
			t.Errorf("%s has no attribute %s", row.Name, name)
		}
	}
	if d := row.DataSource; d != nil {
		for _, name := range slices.AppendSeq(awstypes.Placeholders(d.ImportID), maps.Keys(d.Where)) {
			if !hasPath(all.DataSourceSchemas[d.Name].GetBlock(), name) {
				t.Errorf("%s: the data source %s has no attribute %s", row.Name, d.Name, name)
			}
		}
	}
}

func hasPath(b *tfplugin5.Schema_Block, path string) bool {
	typ, _ := upstream.ImpliedType(b)
	for name := range strings.SplitSeq(path, ".") {
		if typ.IsCollectionType() {
			typ = typ.ElementType()
		}
		if !typ.IsObjectType() || !typ.HasAttribute(name) {
			return false
		}
		typ = typ.AttributeType(name)
	}
	return true
}

// checkLookup verifies that a lookup ends in the server's denial. So the provider accepts the ID, and reports neither a
// resource nor its absence without asking AWS.
func (p *realProvider) checkLookup(t *testing.T, row awstypes.Type) {
	used := append(row.LookupArguments(), "region")
	config := p.example(t, row.Name, false, func(name string) bool {
		optional := regexp.MustCompile(`\{` + name + `(\.\w+)?\}\]`).MatchString(row.ImportID)
		return p.Provider.Schemas.Attribute(row.Name, name).GetRequired() || validValues[row.Name+"."+name] != "" ||
			!optional && slices.ContainsFunc(used, func(path string) bool { return strings.HasPrefix(path+".", name+".") })
	})
	for _, name := range used {
		if strings.Contains(row.ImportID, "{"+name+"=}") {
			config[name] = plain(t, map[string]any{name: ""})[name]
		}
	}
	l := p.LookUpUntaggable(t.Context(), Query{Type: row.Name, Config: config, Planned: config})
	if row.Search != "" && errors.Is(l.Doubt, ErrNoIdentity) {
		return // searches do not use the provider
	}
	if !p.version6 && l.Doubt != nil && strings.Contains(l.Doubt.Error(), "doesn't support import") {
		return
	}
	if l.Doubt == nil || !IsDenied(l.Doubt.Error()) {
		t.Errorf("%s: a denied lookup found %d resources, with the error %v", row.Name, len(l.Matches), l.Doubt)
	}
}

// checkImportFromARN verifies that the provider accepts the import ID that each format of an ARN gives.
func (p *realProvider) checkImportFromARN(t *testing.T, row awstypes.Type) {
	values := func(name string) (string, bool) { return exampleString(row.Name, name), true }
	if row.Version5ARN != "" {
		p.checkChangedImportID(t, row)
	} else if id := imports.Listed(row.Name, regional("service", "kind/id"), values).ID; id != "" && row.ListedID != "{arn}" {
		// Its absence is never relied on, so only a rejection of the ID is a fault.
		if f, err := p.Import(t.Context(), row.Name, id, ""); f != nil || err != nil && !IsDenied(err.Error()) {
			t.Errorf("%s: a denied import of %q gave the error %v", row.Name, id, err)
		}
	}
	for _, f := range row.ARNs {
		id, err := imports.Of(row.Name, regional(f.Service(), awstypes.Fill(f.Resource(), values)))
		if err != nil {
			id = awstypes.Fill(f.ImportID, values)
		}
		if _, err := p.Import(t.Context(), row.Name, id, ""); err == nil || !IsDenied(err.Error()) {
			t.Errorf("%s: a denied import of %q gave the error %v", row.Name, id, err)
		}
	}
}

// checkChangedImportID verifies that a type whose import ID depends on the provider's version is read from AWS, both by
// its arguments and by its ARN.
func (p *realProvider) checkChangedImportID(t *testing.T, row awstypes.Type) {
	config := p.example(t, row.Name, false, func(name string) bool { return slices.Contains(row.ArgumentsInListedID(), name) })
	q := Query{Type: row.Name, Config: config}
	if _, err := p.fromArguments(t.Context(), q); err == nil || !IsDenied(err.Error()) {
		t.Errorf("%s: a denied read by its arguments gave the error %v", row.Name, err)
	}
	name := awstypes.Fill(row.Version5ARN, p.values(row, "", config))
	if _, err := p.ReadListed(t.Context(), q, name); err == nil || !IsDenied(err.Error()) {
		t.Errorf("%s: a denied read of %s gave the error %v", row.Name, name, err)
	}
}

// checkPlainUpdate verifies that an update in which only tags differ writes tags and nothing else, up to its first read.
// It misses writes that depend on a particular string, such as those of aws_lb_target_group.
func (p *realProvider) checkPlainUpdate(t *testing.T, row awstypes.Type, flag bool) {
	prior := p.example(t, row.Name, flag, func(name string) bool { return !strings.HasSuffix(name, "_wo") })
	prior["tags"], prior["tags_all"] = tfvalue.Object{}.Encode(), tfvalue.Object{}.Encode()
	planned := prior.WithTags(map[string]string{"tofu-estate": "shop"})
	config, err := p.Provider.Schemas.AsConfig(row.Name, planned)
	if err != nil {
		t.Fatal(err)
	}
	p.takeCalls()
	err = p.Provider.Do(t.Context(), "ApplyResourceChange", &tfplugin5.ApplyResourceChange_Request{
		TypeName: row.Name, PriorState: upstream.DynamicValue(prior), PlannedState: upstream.DynamicValue(planned), Config: upstream.DynamicValue(config),
	}, &tfplugin5.ApplyResourceChange_Response{})
	writes := slices.DeleteFunc(p.takeCalls(), readCall.MatchString)
	onlyTags := len(writes) > 0 && !slices.ContainsFunc(writes, func(call string) bool { return !tagCall.MatchString(call) })
	if !onlyTags || err != nil && !IsDenied(err.Error()) {
		t.Errorf("%s: an update of tags wrote %q, with the error %v", row.Name, writes, err)
	}
}
