package match

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// This file compares an instance with a resource by the values that say which resource is meant. That costs no call, and
// tells another resource from a changed one, which a plan does not.

type traitKind int

const (
	// place is where a resource is, such as its VPC or its port. Many others can have the same.
	place traitKind = iota
	// naming is a name, a prefix or a range.
	naming
	// label is a tag or a description. People change those.
	label
	// generatedDefault is the name that the provider generates if none is set. A resource that was made in another way may
	// still be the right one.
	generatedDefault
)

// Trait is a configured value. If it has a pattern, text is only the part that is not generated.
type Trait struct {
	kind       traitKind
	name, text string
	pattern    *regexp.Regexp
	// isSelective is set if listings are narrowed by it.
	isSelective bool
}

var (
	// generatedName matches the timestamp and the counter with which hashicorp/aws makes a name unique.
	generatedName = regexp.MustCompile(`[0-9]{14}|[[:alnum:]]{26}$`)
	wordCharacter = regexp.MustCompile(`[[:alnum:]]`)
)

// Configured returns the scalars of an instance's configuration, with the provider's default tags. The first call is not safe for
// concurrent use.
func (i *Instance) Configured() Scalars {
	if i.configured == nil {
		i.configured = Scalars{}
		if i.isTaggable() {
			i.configured.addTags(i.DefaultTags)
		}
		maps.Copy(i.configured, ScalarsOf(i.Config))
		delete(i.configured, tagPrefix)
	}
	return i.configured
}

// TraitValues calls a function for each configured value that is a trait.
func (i *Instance) TraitValues(visit func(name, text string, isPrefix bool)) {
	for name, text := range i.Configured() {
		if t, isTrait := i.newTrait(name, text); isTrait {
			visit(name, text, t.name != name)
		}
	}
}

// Traits returns the traits of an instance, sorted. The first call is not safe for concurrent use.
func (i *Instance) Traits() []Trait {
	if i.traits != nil {
		return i.traits
	}
	values := i.Configured()
	i.traits = []Trait{}
	for _, name := range slices.Sorted(maps.Keys(values)) {
		t, isTrait := i.newTrait(name, values[name])
		switch p := i.Patterns[name]; {
		case !isTrait:
			continue
		case p.HasPlaceholder:
			t.pattern, t.text = compile(p.Expression), p.Literal
		case slices.Contains(i.Masked, name):
			continue
		case t.name != name:
			t.pattern = compile(cmp.Or(p.Expression, "(?is)^"+regexp.QuoteMeta(t.text)))
		}
		t.isSelective = t.kind == place || i.hasRole(t.name, awstypes.RoleSelective)
		i.traits = append(i.traits, t)
	}
	for _, name := range awstypes.WithRole(i.Type, awstypes.RoleGenerated) {
		if prefix := i.Config[name+"_prefix"]; prefix != nil && tfvalue.IsNull(prefix) && tfvalue.IsNull(i.Config[name]) {
			i.traits = append(i.traits, Trait{kind: generatedDefault, name: name, pattern: generatedName})
		}
	}
	return i.traits
}

// literals returns what the names with a placeholder have besides that, or nil.
func (i *Instance) literals() (out Scalars) {
	for name, p := range i.Patterns {
		if p.HasPlaceholder && out == nil {
			out = Scalars{}
		}
		if p.HasPlaceholder {
			out[name] = p.Literal
		}
	}
	return out
}

// compile returns nil for an expression that is too large, or is not UTF-8.
func compile(expression string) *regexp.Regexp {
	compiled, _ := regexp.Compile(expression)
	return compiled
}

// newTrait classifies a configured value. The trait of a prefix has the name of the argument that it begins.
func (i *Instance) newTrait(argument, text string) (t Trait, isTrait bool) {
	t = Trait{name: argument, text: text}
	switch begins, isPrefix := strings.CutSuffix(argument, "_prefix"); {
	case isTag(argument):
		// If ignore_changes names all tags, they still tell deployments apart.
		t.kind = label
		return t, !slices.Contains(i.IgnoredTags, strings.TrimPrefix(argument, tagPrefix))
	case i.hasRole(argument, awstypes.RoleLabel):
		t.kind = label
	case isPrefix && i.hasRole(begins, awstypes.RoleName):
		t.kind, t.name = naming, begins
	case i.hasRole(argument, awstypes.RoleName):
		t.kind = naming
	case strings.HasPrefix(text, "ami-"): // the newest image is another one every week
		return t, false
	case i.hasRole(argument, awstypes.RolePlace), strings.HasSuffix(argument, "_id") && ec2ID.MatchString(text):
		return t, !i.ignores(argument) && !strings.HasPrefix(text, "-")
	default:
		return t, false
	}
	return t, true
}

// addedTags returns a function that names the tags of a resource that the next plan would remove, as far as that is certain.
func (i *Instance) addedTags() func(Scalars) []string {
	configured := i.Configured()
	hasUnknown := func(raw []byte) bool { return len(tfvalue.LeavesOf(raw).Containing(tfvalue.UnknownLeaf)) > 0 }
	isCertain := i.isTaggable() && !i.UsesPlaceholder && !i.ignores("tags") && !i.ignores(allTags) && !i.IgnoresSomeTags &&
		!hasUnknown(i.Config["tags"]) && !hasUnknown(i.DefaultTags)
	return func(live Scalars) (names []string) {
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

// IsLabel reports whether a trait is a tag or a description.
func (t Trait) IsLabel() bool { return t.kind == label }

// isDistinctive reports whether a trait can set the resource of one deployment apart from another's.
func (t Trait) isDistinctive() bool {
	return (t.kind == naming || t.kind == label) && wordCharacter.MatchString(t.text)
}

func (i *Instance) hasDistinctiveTrait() bool {
	return slices.ContainsFunc(i.Traits(), Trait.isDistinctive)
}

func (t Trait) describe() string {
	if t.pattern != nil {
		return "the pattern of its " + t.name
	}
	return "its " + t.name
}

// allows reports whether a live value is not known to be another. A name and an ARN cannot be compared.
func (t Trait) allows(live string) bool {
	switch {
	case t.pattern != nil:
		return t.pattern.MatchString(live)
	case t.kind == label:
		return live == t.text
	}
	return sameName(t.text, live) || isWholeARN(t.text) != isWholeARN(live)
}

// Contrast is how a resource differs from the traits of an instance. Each list has their names.
type Contrast struct {
	// Other are the places and names that make it another resource, and Relabeled the labels that have another value.
	Other, Relabeled []string
	// Lacking are the tags that it does not have, and the names that the provider has not generated.
	Lacking []string
}

// ContrastOf compares the values of a resource with traits.
func ContrastOf(traits []Trait, live Scalars) (c Contrast) {
	for _, t := range traits {
		switch value := live[t.name]; {
		case value == "" && isTag(t.name) && live.HasTags():
			c.Lacking, c.Relabeled = append(c.Lacking, t.name), append(c.Relabeled, t.otherEnvironment(live)...)
		case value == "", t.allows(value):
		case t.kind == generatedDefault:
			c.Lacking = append(c.Lacking, t.name)
		case t.kind == label:
			c.Relabeled = append(c.Relabeled, t.name)
		default:
			c.Other = append(c.Other, t.name)
		}
	}
	return c
}

// otherEnvironment returns the tags that name another deployment than a trait does, under another key: a resource with
// Environment = "staging" is not that of Env = "prod".
func (t Trait) otherEnvironment(live Scalars) (names []string) {
	if environments[strings.ToLower(t.text)] == "" || !environmentTag.MatchString(t.name) {
		return nil
	}
	for name, text := range live {
		if isTag(name) && environmentTag.MatchString(name) && nameOtherEnvironments(wordsOf(t.text), wordsOf(text)) {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// Conflicts returns the traits that suggest that the resource is not the instance's.
func (c Contrast) Conflicts() []string { return slices.Concat(c.Other, c.Relabeled) }

func (c Contrast) all() []string { return slices.Concat(c.Other, c.Relabeled, c.Lacking) }

func (i *Instance) contrast(r *Resource) Contrast { return ContrastOf(i.Traits(), r.Scalars()) }
