package recovery

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// This file compares an instance with a resource by the values that say which resource is meant. That costs no call, and
// tells another resource from a changed one, which a plan does not.

type traitKind int

const (
	// placement is where a resource is, such as its VPC or its port. Many others can have the same.
	placement traitKind = iota
	// naming is a name, a prefix or a range.
	naming
	// label is a tag or a description. People change those.
	label
	// habit is what the provider does if an argument is not set. A resource that was made otherwise may be the right one.
	habit
)

// trait is a configured value. If it has a pattern, text is only the part that is not generated.
type trait struct {
	kind       traitKind
	name, text string
	pattern    *regexp.Regexp
}

const tagPrefix = "tags."

var (
	placeArgument  = regexp.MustCompile(`^(availability_zone|port|from_port|to_port|priority)$`)
	namingArgument = regexp.MustCompile(`^(name|bucket|identifier|family|email|cidr_block|cidr_ipv4|path_part|\w+_(name|identifier))$`)
	anyEC2ID       = regexp.MustCompile(`^[a-z]+(-[a-z]+)*-([0-9a-f]{8}|[0-9a-f]{17})$`)
	// generatedName matches the timestamp and the counter with which hashicorp/aws makes a name unique.
	generatedName = regexp.MustCompile(`[0-9]{14}|[[:alnum:]]{26}$`)
	wordCharacter = regexp.MustCompile(`[[:alnum:]]`)
)

// scalars are the top-level strings and numbers of a value, and its tags. The key tagPrefix is set if the tags are known.
type scalars map[string]string

func scalarsOf(o tfvalue.Object) scalars {
	out := scalars{}
	for name, raw := range o {
		if text := scalarText(raw); text != "" {
			out[name] = text
		}
	}
	for _, name := range []string{allTags, "tags"} {
		out.addTags(o[name])
	}
	return out
}

func scalarText(raw []byte) string {
	if text := tfvalue.AsString(raw); text != "" || len(raw) > len("a short number") {
		return text
	}
	if tfvalue.IsUnknown(raw) {
		return ""
	}
	switch v := tfvalue.Decode(raw).(type) {
	case nil, bool, string, []any, map[string]any:
		return ""
	default:
		return strings.TrimPrefix(fmt.Sprint(v), "0") // the plugin SDK stores 0 for an unset number
	}
}

func (s scalars) addTags(raw []byte) {
	if tfvalue.IsNull(raw) || tfvalue.IsUnknown(raw) {
		return
	}
	s[tagPrefix] = "known"
	for key, value := range tfvalue.AsObject(raw) {
		if text := tfvalue.AsString(value); text != "" {
			s[tagPrefix+key] = text
		}
	}
}

// tags returns the tags among the values.
func (s scalars) tags() map[string]string {
	out := map[string]string{}
	for name, text := range s {
		if key, isTag := strings.CutPrefix(name, tagPrefix); isTag && key != "" {
			out[key] = text
		}
	}
	return out
}

// configured returns the scalars of an instance's configuration, with the provider's default tags.
func (i *instance) configured() scalars {
	out := scalars{}
	if i.request.config[allTags] != nil {
		out.addTags(i.argument(allTags))
	}
	maps.Copy(out, scalarsOf(i.request.config))
	delete(out, tagPrefix)
	return out
}

// traitsOf returns the traits of an instance, sorted. placeholders are the random values that it may use.
func traitsOf(i *instance, placeholders []*randomValue) (out []trait) {
	values := i.configured()
	for _, name := range slices.Sorted(maps.Keys(values)) {
		t, isTrait := newTrait(i, name, values[name])
		if !isTrait {
			continue
		}
		if pattern, holes, literal := patternWithHoles(t.text, placeholders, t.name != name); len(holes) > 0 {
			t.pattern, t.text = pattern, literal
		} else if slices.Contains(i.masked, name) {
			continue
		} else if t.name != name {
			t.pattern = pattern
		}
		out = append(out, t)
	}
	for _, name := range []string{"name", "bucket", "identifier", "key_name"} {
		if prefix := i.request.config[name+"_prefix"]; prefix != nil && tfvalue.IsNull(prefix) && tfvalue.IsNull(i.request.config[name]) {
			out = append(out, trait{kind: habit, name: name, pattern: generatedName})
		}
	}
	return out
}

// newTrait classifies a configured value. The trait of a prefix has the name of the argument that it begins.
func newTrait(i *instance, name, text string) (t trait, isTrait bool) {
	t = trait{name: name, text: text}
	switch begins, isPrefix := strings.CutSuffix(name, "_prefix"); {
	case strings.HasPrefix(name, tagPrefix):
		t.kind = label
		return t, !i.ignoresTag(strings.TrimPrefix(name, tagPrefix))
	case name == "description", name == "comment":
		t.kind = label
	case isPrefix && namingArgument.MatchString(begins):
		t.kind, t.name = naming, begins
	case namingArgument.MatchString(name):
		t.kind = naming
	case placeArgument.MatchString(name), strings.HasSuffix(name, "_id") && anyEC2ID.MatchString(text):
		return t, !i.ignores(name) && !strings.HasPrefix(text, "-")
	default:
		return t, false
	}
	return t, true
}

// ignoresTag reports whether ignore_changes names one tag. If it names them all, they still tell deployments apart.
func (i *instance) ignoresTag(key string) bool {
	return i.resource != nil && slices.ContainsFunc(i.resource.IgnoredPaths, func(path cty.Path) bool {
		return slices.ContainsFunc([]string{"tags", allTags}, func(name string) bool {
			return path.Equals(cty.GetAttrPath(name).IndexString(key)) || path.Equals(cty.GetAttrPath(name).GetAttr(key))
		})
	})
}

// addedTags returns a function that names the tags of a resource that the next plan would remove, as far as that is certain.
func (i *instance) addedTags() func(scalars) []string {
	configured := i.configured()
	isCertain := !i.ignores("tags") && !i.ignores(allTags) && len(tfvalue.LeavesOf(i.request.session.providerConfig()["ignore_tags"])) == 0 &&
		len(tfvalue.LeavesOf(i.argument("tags")).Containing(tfvalue.UnknownLeaf))+len(tfvalue.LeavesOf(i.argument(allTags)).Containing(tfvalue.UnknownLeaf)) == 0 &&
		i.request.config[allTags] != nil && !i.usesPlaceholder
	for _, variable := range ignoreTagVariables {
		isCertain = isCertain && os.Getenv(variable) == ""
	}
	return func(live scalars) (names []string) {
		for name := range live {
			key, isTag := strings.CutPrefix(name, tagPrefix)
			if isCertain && isTag && key != "" && configured[name] == "" && !markers.IsKey(key, true) {
				names = append(names, name)
			}
		}
		slices.Sort(names)
		return names
	}
}

// isDistinctive reports whether a trait can set the resource of one deployment apart from another's.
func (t trait) isDistinctive() bool {
	return (t.kind == naming || t.kind == label) && wordCharacter.MatchString(t.text)
}

func (t trait) describe() string {
	if t.pattern != nil {
		return "the pattern of its " + t.name
	}
	return "its " + t.name
}

// allows reports whether a live value is not known to be another. A name and an ARN cannot be compared.
func (t trait) allows(live string) bool {
	switch {
	case t.pattern != nil:
		return t.pattern.MatchString(live)
	case t.kind == label:
		return live == t.text
	}
	return sameName(t.text, live) || arn.IsARN(t.text) != arn.IsARN(live)
}

// sameName disregards what AWS normalizes: case, and the final dot of a domain.
func sameName(a, b string) bool { return canonicalName(a) == canonicalName(b) }

func canonicalName(name string) string { return strings.ToLower(strings.TrimSuffix(name, ".")) }

// contrast is how a resource differs from the traits of an instance. Each list has their names.
type contrast struct {
	// other are the places and names that make it another resource, and relabeled the labels that have another value.
	other, relabeled []string
	// lacking are the tags that it does not have, and the habits that it does not follow.
	lacking []string
}

func contrastOf(traits []trait, live scalars) (c contrast) {
	for _, t := range traits {
		switch value := live[t.name]; {
		case value == "" && strings.HasPrefix(t.name, tagPrefix) && live[tagPrefix] != "":
			c.lacking = append(c.lacking, t.name)
		case value == "", t.allows(value):
		case t.kind == habit:
			c.lacking = append(c.lacking, t.name)
		case t.kind == label:
			c.relabeled = append(c.relabeled, t.name)
		default:
			c.other = append(c.other, t.name)
		}
	}
	return c
}

// conflicts returns the traits that suggest that the resource is not the instance's.
func (c contrast) conflicts() []string { return slices.Concat(c.other, c.relabeled) }

func (c contrast) all() []string { return slices.Concat(c.other, c.relabeled, c.lacking) }

// maxTraitsShown limits the values that describe a candidate, maxContentsShown those from one document, and maxTraitLength each.
const maxTraitsShown, maxContentsShown, maxTraitLength = 5, 3, 80

// describeTraits returns the values that help a user to recognize a resource, those that differ first.
func (m *matcher) describeTraits(live scalars, differences []string) (out []string) {
	rank := func(name string) int {
		switch {
		case slices.Contains(differences, name) && live[name] != "" && (strings.HasPrefix(name, tagPrefix) || isTelling(name)):
			return 0
		case name == tagPrefix+"Name", namingArgument.MatchString(name) && !strings.Contains(name, "dns"):
			return 1
		case isTelling(name):
			return 2
		case strings.HasPrefix(name, tagPrefix) && name != tagPrefix && !strings.HasPrefix(name, tagPrefix+"tofu-"):
			return 3
		}
		return -1
	}
	names := slices.DeleteFunc(slices.Sorted(maps.Keys(live)), func(name string) bool { return rank(name) < 0 })
	slices.SortStableFunc(names, func(a, b string) int { return cmp.Compare(rank(a), rank(b)) })
	for _, name := range names[:min(len(names), maxTraitsShown)] {
		if m.view.sensitive[name] || m.view.sensitive["tags"] && strings.HasPrefix(name, tagPrefix) {
			out = append(out, name+" = (sensitive value)")
		} else {
			out = append(out, fmt.Sprintf("%s = %.*q", name, maxTraitLength, live[name]))
		}
	}
	return out
}

// tellingDocuments are the structured arguments that show whose a resource is, at a tellingPath. Other paths, such as an HTTP
// header or the condition of a policy, may have secrets that no plan marks.
var (
	tellingDocuments = []string{"assume_role_policy", "condition", "policy", "vpc"}
	tellingPath      = regexp.MustCompile(`^\.((host_header|path_pattern)\.values|Statement\.(Resource|Principal\.AWS)|vpc_id)$`)
)

// describeContents returns the values at those paths that a resource has and the configuration lacks.
func (m *matcher) describeContents(i *instance, l lookalike) (out []string) {
	for _, name := range tellingDocuments {
		isSensitive := slices.ContainsFunc(i.sensitiveScalars(), func(path string) bool { return strings.HasPrefix(path+".", name+".") })
		planned := tfvalue.LeavesOf(i.request.config[name])
		if isSensitive || m.view.sensitive[name] || len(planned.Containing(tfvalue.UnknownLeaf)) > 0 {
			continue
		}
		var texts []string
		for path, added := range tfvalue.LeavesOf(l.found.State[name]).Without(planned) {
			if tellingPath.MatchString(path) && (slices.Contains(l.differences, name) || path == ".vpc_id") {
				texts = append(texts, added...)
			}
		}
		texts = tfvalue.Distinct(slices.Sorted(slices.Values(texts)))
		for _, text := range texts[:min(len(texts), maxContentsShown)] {
			out = append(out, fmt.Sprintf("%s has %.*q", name, maxTraitLength, text))
		}
	}
	return out
}

// sensitiveScalars returns the names of an instance's sensitive arguments and tags. A candidate may have an earlier value in them.
func (i *instance) sensitiveScalars() (names []string) {
	for _, path := range i.Sensitive {
		var parts []string
		for _, step := range path {
			if attribute, ok := step.(cty.GetAttrStep); ok {
				parts = append(parts, strings.Replace(attribute.Name, allTags, "tags", 1))
			} else if index, ok := step.(cty.IndexStep); ok && index.Key.Type() == cty.String {
				parts = append(parts, index.Key.AsString())
			}
		}
		names = append(names, strings.Join(parts, "."))
	}
	return names
}

// tellingAttribute has further attributes that describe a resource. None is sensitive in any type.
var tellingAttribute = regexp.MustCompile(`^(description|comment|vpc_id|subnet_id|public_ip|private_ip|create(d|_time|d_date))$`)

func isTelling(name string) bool {
	return tellingAttribute.MatchString(name) || placeArgument.MatchString(name) || namingArgument.MatchString(name)
}
