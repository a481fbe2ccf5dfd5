package match

import (
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file scores a resource by its own values. A score only orders candidates.

// The scores of an equal value that no other resource has. One that n resources have counts less, down to commonShare of that.
const (
	scoreOfName      = 6.0
	scoreOfRange     = 3.0
	scoreOfLabel     = 2.0
	scoreOfReference = 2.5
	scoreOfValue     = 0.6
	commonShare      = 0.25
	// scoreOfContent is for a resource that has every configured value, and scoreOfAddress for one that is named like the block.
	scoreOfContent = 4.0
	scoreOfAddress = 1.5
	// scoreOfOtherPlace and scoreOfOtherEnvironment are subtracted.
	scoreOfOtherPlace       = 1.5
	scoreOfOtherEnvironment = 5.0
)

// A resource is plausible from these shares of an instance's name or of its content.
const (
	plausibleLikeness = 0.45
	plausibleContent  = 0.6
)

// profile is what an instance is compared by.
type profile struct {
	*node
	values Scalars
	// names has the words of each of its names, address those of its block's name and key, and environment all that may name its
	// deployment.
	names                [][]string
	address, environment []string
	// content has the known values, without names and tags, by argument.
	content map[string]tfvalue.Leaves
}

func newProfile(n *node) *profile {
	p := &profile{node: n, values: Scalars{}}
	if n.Verdict != nil {
		maps.Copy(p.values, n.Verdict.Literals)
	}
	for name, text := range n.Configured() {
		if !n.hasRole(name, awstypes.RoleIncidental) {
			p.values[name] = text
		}
	}
	_, label, _ := strings.Cut(n.Address, n.Type+".")
	p.names, p.address = n.nameWords(p.values), wordsOf(label)
	p.environment = environmentWords(p.values, p.names)
	return p
}

// environmentWords returns the words of a resource's environment tags, or else those of its names.
func environmentWords(values Scalars, names [][]string) (out []string) {
	for name, text := range values {
		if isTag(name) && environmentTag.MatchString(name) {
			out = append(out, wordsOf(text)...)
		}
	}
	if len(out) == 0 {
		return slices.Concat(names...)
	}
	return out
}

// resemblance is how much the values of a resource suggest that it is an instance's.
type resemblance struct {
	score float64
	// reasons are sentences, each of which makes the resource plausible.
	reasons []string
	// isNamed is set if a name, a range or a description is among the reasons.
	isNamed            bool
	isOtherEnvironment bool
}

// resemble compares a candidate by what is known about it. index is that of the instance's listing.
func (s *solver) resemble(p *profile, c Candidate, index *valueIndex) (r resemblance) {
	live := c.scalars()
	var equal []string
	for _, name := range slices.Sorted(maps.Keys(p.values)) {
		text, score := p.values[name], p.scoreOf(name)
		switch {
		case live[name] == "" || p.isOwnName(name):
		case SameResource(text, live[name]):
			r.score += score * (commonShare + (1-commonShare)/math.Sqrt(float64(max(index.count(name, text), 1))))
			if isRange(name) && !strings.HasSuffix(text, "/0") && p.isTaggable() || p.hasRole(name, awstypes.RoleLabel) && index.count(name, text) <= maxShown {
				equal = append(equal, name)
			}
		case p.hasRole(name, awstypes.RolePlace) || p.hasRole(name, awstypes.RoleParent) || isRange(name):
			r.score -= scoreOfOtherPlace
		}
	}
	names, best, byAddress := p.nameWords(live), 0.0, 0.0
	weight := func(one string) float64 {
		return 1 / math.Sqrt(float64(max(index.count(wordKey, one), s.ranking.wordCounts[one], 1)))
	}
	for _, words := range names {
		byAddress = max(byAddress, likeness(p.address, words, weight))
		for _, configured := range p.names {
			best = max(best, likeness(configured, words, weight))
		}
	}
	r.score += scoreOfName*best*best + scoreOfAddress*byAddress
	if best >= plausibleLikeness {
		r.reasons = append(r.reasons, "The resource has a similar value for "+strings.Join(p.nameArguments(p.values), " or ")+".")
	} else if len(p.names) == 0 && byAddress >= plausibleContent {
		r.reasons = append(r.reasons, "The resource's name resembles the instance's address.")
	}
	if len(equal) > 0 {
		r.reasons = append(r.reasons, "It has the configured "+problem.Enumerate(equal)+".")
	}
	if r.isNamed = len(r.reasons) > 0; c.Resource != nil {
		s.addContent(p, c.Resource, &r)
	}
	if r.isOtherEnvironment = nameOtherEnvironments(p.environment, environmentWords(live, names)); r.isOtherEnvironment {
		r.score -= scoreOfOtherEnvironment
	}
	return r
}

// scoreOf returns the score of an equal value that is no name.
func (p *profile) scoreOf(name string) float64 {
	switch text := p.values[name]; {
	case isRange(name):
		return scoreOfRange
	case p.hasRole(name, awstypes.RoleLabel):
		return scoreOfLabel
	case len(p.Sources[name]) > 0 || IsARN(text) || ec2ID.MatchString(text):
		return scoreOfReference
	}
	return scoreOfValue
}

// contents returns the values that describe what an instance's resource does.
func (p *profile) contents() map[string]tfvalue.Leaves {
	if p.content == nil {
		p.content = map[string]tfvalue.Leaves{}
		for name, raw := range p.Known {
			leaves := tfvalue.LeavesOf(raw)
			leaves = leaves.Without(leaves.Containing(tfvalue.UnknownLeaf))
			maps.DeleteFunc(leaves, func(path string, _ []string) bool { return strings.HasSuffix(path, "#") })
			isSetting := p.hasRole(name, awstypes.RoleIncidental) || p.hasRole(name, awstypes.RoleProviderSetting)
			if len(leaves) > 0 && !isSetting && !p.isOwnName(name) && !p.hasRole(name, awstypes.RoleLabel) {
				p.content[name] = leaves
			}
		}
	}
	return p.content
}

// addContent adds how much of an instance's content a resource has. Every role has one of a few trust policies, and most flags
// have their defaults, so those count little.
func (s *solver) addContent(p *profile, live *Resource, r *resemblance) {
	var common, all float64
	for _, name := range slices.Sorted(maps.Keys(p.contents())) {
		configured, actual := p.content[name], tfvalue.LeavesOf(live.State[name])
		share, weight := shareOf(configured, actual), 1.0
		switch grants := tfvalue.PolicyGrants(p.Known.GetString(name)); {
		case name == "assume_role_policy", slices.Equal(configured[""], []string{"false"}), slices.Equal(configured[""], []string{"true"}):
			weight = commonShare
		case len(grants) > 0:
			share, weight = max(overlap(grants, tfvalue.PolicyGrants(live.State.GetString(name))), share*share), 4
		case len(actual) == 0: // AWS may not return it
			weight = commonShare
		}
		common, all = common+weight*share, all+weight
	}
	if all == 0 {
		return
	}
	r.score += scoreOfContent * common / all * min(all, 3) / 3
	shared := s.referentWhere(p.node, func(other referent) bool { return !other.isWeak && live.refersTo(other.node) })
	switch {
	case common/all < plausibleContent:
	case shared != nil && (common >= 2 || p.isTaggable()):
		r.reasons = append(r.reasons, "It refers to "+shared.Address+", and has most of the configured values.")
	case common >= 3:
		r.reasons = append(r.reasons, "It has most of the configured values.")
	}
}

// shareOf returns the share of some configured values that a live value has.
func shareOf(configured, live tfvalue.Leaves) float64 {
	var common, all float64
	for path, texts := range configured {
		for _, text := range texts {
			if all++; slices.ContainsFunc(live[path], func(other string) bool { return SameResource(text, other) }) {
				common++
			}
		}
	}
	return common / all
}

// overlap returns the share of the items of two lists that both have.
func overlap(a, b []string) float64 {
	common := len(slices.DeleteFunc(slices.Clone(a), func(one string) bool { return !slices.Contains(b, one) }))
	return 2 * float64(common) / float64(len(a)+len(b))
}
