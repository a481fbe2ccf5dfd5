package match

import (
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/vmihailenco/msgpack/v5"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// The static references of a configuration name only blocks. To find out which instance refers to which, one plan gives each
// identifier of a new resource a token instead of an unknown value. The tokens then show up in the arguments that use them.

// A token for an ARN has the form of one, for expressions that split it.
const (
	tokenStem    = "estatetrace"
	tokenARNHead = "arn:aws:traced:traced:000000000000:traced/" //nolint:gosec // G101: it is no credential.
)

// Token matches a token. It captures the head of an ARN, and the index in Trace.Origins.
var Token = regexp.MustCompile(`(?i)(` + tokenARNHead + `)?` + tokenStem + `(\d+)x(?:\.invalid)?`)

// NewToken returns the token for an attribute that is at an index of Trace.Origins. It returns "" if other resources do not
// refer to a resource by that attribute.
func NewToken(typeName, attribute string, index int) string {
	switch text := tokenStem + strconv.Itoa(index) + "x"; {
	case IsARNAttribute(attribute):
		return tokenARNHead + text
	case awstypes.HasRole(typeName, attribute, awstypes.RoleEndpoint):
		return text + ".invalid" // another provider may be configured with it, and must reach no host
	case slices.Contains(OwnNames(typeName), attribute):
		return text
	}
	return ""
}

// Trace is the result of a plan with tokens. It outlasts ordinary plans.
type Trace struct {
	// Origins has what each token stands for.
	Origins []Origin
	// Referrers are the instances whose configuration contains a token.
	Referrers []Referrer

	configs map[string]tfvalue.Object
	// to has the links by the instance that they refer to, and from the instances that each one refers to.
	to   map[string][]link
	from map[string][]string
}

// Origin is an attribute of an instance. It is zero if only a part of the attribute is used.
type Origin struct{ Address, Attribute string }

// Referrer is an instance with its configuration in the plan with tokens.
type Referrer struct {
	Address string
	Config  tfvalue.Object
}

// link is a text with tokens, at a path in the leaves of a referrer's argument.
type link struct{ referrer, argument, path, text string }

// link indexes the trace, once.
func (t *Trace) link() {
	if t.configs != nil {
		return
	}
	t.configs, t.to, t.from = map[string]tfvalue.Object{}, map[string][]link{}, map[string][]string{}
	for _, u := range t.Referrers {
		t.configs[u.Address] = u.Config
		for _, argument := range slices.Sorted(maps.Keys(u.Config)) {
			if raw := u.Config[argument]; Token.Match(raw) {
				t.addLinks(u.Address, argument, tfvalue.LeavesOf(raw))
			}
		}
	}
}

func (t *Trace) addLinks(referrer, argument string, all tfvalue.Leaves) {
	for _, path := range slices.Sorted(maps.Keys(all)) {
		for _, text := range tfvalue.Distinct(all[path]) {
			for _, address := range t.addressesIn(text) {
				t.to[address] = append(t.to[address], link{referrer, argument, path, text})
				t.from[referrer] = append(t.from[referrer], address)
			}
		}
	}
}

// originOf returns what a token stands for.
func (t *Trace) originOf(text string) Origin {
	parts := Token.FindStringSubmatch(text)
	n, err := strconv.Atoi(parts[2])
	if err != nil || n >= len(t.Origins) || IsARNAttribute(t.Origins[n].Attribute) != (parts[1] != "") {
		return Origin{}
	}
	return t.Origins[n]
}

func (t *Trace) addressesIn(text string) (addresses []string) {
	for _, one := range Token.FindAllString(text, -1) {
		addresses = append(addresses, t.originOf(one).Address)
	}
	return tfvalue.Distinct(addresses)
}

// fill replaces the tokens of a text with the attributes of the resources that are known.
func (t *Trace) fill(text string, resource func(address string) tfvalue.Object) string {
	return Token.ReplaceAllStringFunc(text, func(one string) string {
		o := t.originOf(one)
		if value := resource(o.Address).GetString(o.Attribute); value != "" {
			return value
		}
		return one
	})
}

// valuesAt returns what a live value has where a link has the tokens of one instance. isLoose is set if it has more such
// values than the configuration, and isShared if the configuration has those of several instances.
func (s *solver) valuesAt(l link, source string, live tfvalue.Object) (values []AttributeValue, isLoose, isShared bool) {
	others := func(address string) tfvalue.Object {
		if address == source {
			return nil
		}
		return s.liveValue(address)
	}
	configured, actual := sameBlocks(l, s.graph.Trace.configs[l.referrer][l.argument], live[l.argument], func(text string) string {
		return s.graph.Trace.fill(text, others)
	})
	texts, expected := tfvalue.Distinct(tfvalue.LeavesOf(actual)[l.path]), 0
	for _, planned := range tfvalue.Distinct(tfvalue.LeavesOf(configured)[l.path]) {
		if planned = s.graph.Trace.fill(planned, others); Token.MatchString(planned) {
			expected++
		} else {
			texts = slices.DeleteFunc(texts, func(text string) bool { return text == planned })
		}
	}
	pattern, origins := s.graph.Trace.patternOf(s.graph.Trace.fill(l.text, others))
	fitting := 0
	for _, text := range texts {
		groups := pattern(text)
		if groups != nil {
			fitting++
		}
		for n, group := range groups {
			if origins[n].Address == source {
				values = append(values, AttributeValue{origins[n].Attribute, group})
			}
		}
	}
	return values, fitting > expected, expected > 1
}

// sameBlocks narrows a list of nested blocks to those with the other arguments of the one that has a link, such as the
// subnet beside an address. Leaves alone do not show which values belong together.
func sameBlocks(l link, configured, live []byte, fill func(string) string) (_, _ []byte) {
	known := func(block []byte) tfvalue.Leaves {
		out := tfvalue.Leaves{}
		for path, texts := range tfvalue.LeavesOf(block) {
			for _, text := range texts {
				if text = fill(text); !Token.MatchString(text) && text != tfvalue.UnknownLeaf && !strings.HasSuffix(path, "#") {
					out[path] = append(out[path], text)
				}
			}
		}
		return out
	}
	blocks := tfvalue.AsList(configured)
	at := slices.IndexFunc(blocks, func(block msgpack.RawMessage) bool { return slices.Contains(tfvalue.LeavesOf(block)[l.path], l.text) })
	if len(blocks) < 2 || at < 0 || l.path == "" {
		return configured, live
	}
	wanted := known(blocks[at])
	var planned, actual [][]byte
	for _, block := range blocks {
		if len(wanted.Without(known(block))) == 0 {
			planned = append(planned, block)
		}
	}
	for _, block := range tfvalue.AsList(live) {
		if len(wanted.Without(tfvalue.LeavesOf(block))) == 0 {
			actual = append(actual, block)
		}
	}
	if len(actual) == 0 {
		return configured, live
	}
	return tfvalue.EncodeList(planned...), tfvalue.EncodeList(actual...)
}

// patternOf returns a function that gives the values of a text's tokens in another text, or nil if that does not fit.
func (t *Trace) patternOf(text string) (match func(string) []string, origins []Origin) {
	for _, one := range Token.FindAllString(text, -1) {
		origins = append(origins, t.originOf(one))
	}
	between := Token.Split(text, -1)
	if slices.Equal(between, []string{"", ""}) {
		return func(live string) []string { return []string{live} }, origins
	}
	for n, part := range between {
		between[n] = regexp.QuoteMeta(part)
	}
	expression, err := regexp.Compile("(?is)^" + strings.Join(between, "(.+?)") + "$")
	return func(live string) []string {
		if err != nil { // too large
			return nil
		}
		if groups := expression.FindStringSubmatch(live); groups != nil {
			return groups[1:]
		}
		return nil
	}, origins
}
