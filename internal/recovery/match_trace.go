package recovery

import (
	"context"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/vmihailenco/msgpack/v5"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// This file finds out which instance refers to which. The static references name only blocks.

// trace is the result of a tracing plan. It names instances by address, because it outlasts ordinary plans.
type trace struct {
	// origins has what each token stands for.
	origins []origin
	// configs has the configurations that contain tokens.
	configs map[string]tfvalue.Object
	// to has the links by the instance that they refer to.
	to map[string][]link
	// from has the instances that each one refers to.
	from map[string][]string
	// covered has the instances that had no resource at the time.
	covered map[string]bool
}

// origin is an attribute of an instance. It is zero if only a part of the attribute is used.
type origin struct{ address, attribute string }

// link is a text with tokens, at a path in the leaves of an instance's argument.
type link struct{ user, argument, path, text string }

// updateTrace runs a tracing plan if an open instance is used, and the last one did not cover it.
func (m *matcher) updateTrace(ctx context.Context) error {
	if !slices.ContainsFunc(m.open(), func(i *instance) bool { return !m.trace.covered[i.name] && len(m.usesOf(i)) > 0 }) {
		return nil
	}
	state, err := m.scratchState(ctx)
	if err != nil {
		return err
	}
	misconfigured := m.server.misconfigured.Load()
	m.server.tracing.Store(true)
	p, err := m.planAgainst(ctx, state) // what fails with a token only lacks links
	m.server.tracing.Store(false)
	m.server.misconfigured.Store(misconfigured)
	if p == nil {
		return err
	}
	m.trace = newTrace(p, m.server.traced)
	m.server.traced = nil
	for _, i := range m.planned {
		m.trace.covered[i.name] = !i.isIdentified()
	}
	return nil
}

func newTrace(p *plan, traced []tracedAttribute) trace {
	t := trace{configs: map[string]tfvalue.Object{}, to: map[string][]link{}, from: map[string][]string{}, covered: map[string]bool{}}
	addresses := map[*request]string{}
	for _, c := range p.instances {
		addresses[c.request] = c.Address.String()
	}
	for _, a := range traced {
		t.origins = append(t.origins, origin{addresses[a.request], a.name})
	}
	for _, c := range p.instances {
		if c.request == nil {
			continue
		}
		for _, argument := range slices.Sorted(maps.Keys(c.request.config)) {
			if raw := c.request.config[argument]; token.Match(raw) {
				t.configs[c.Address.String()] = c.request.config
				t.addLinks(c.Address.String(), argument, tfvalue.LeavesOf(raw))
			}
		}
	}
	return t
}

func (t trace) addLinks(user, argument string, all tfvalue.Leaves) {
	for _, path := range slices.Sorted(maps.Keys(all)) {
		for _, text := range tfvalue.Distinct(all[path]) {
			for _, address := range t.addressesIn(text) {
				t.to[address] = append(t.to[address], link{user, argument, path, text})
				t.from[user] = append(t.from[user], address)
			}
		}
	}
}

// originOf returns what a token stands for.
func (t trace) originOf(text string) origin {
	parts := token.FindStringSubmatch(text)
	n, err := strconv.Atoi(parts[2])
	if err != nil || n >= len(t.origins) || isARNAttribute(t.origins[n].attribute) != (parts[1] != "") {
		return origin{}
	}
	return t.origins[n]
}

func (t trace) addressesIn(text string) (addresses []string) {
	for _, one := range token.FindAllString(text, -1) {
		addresses = append(addresses, t.originOf(one).address)
	}
	return tfvalue.Distinct(addresses)
}

// fill replaces the tokens of a text with the attributes of the resources that are known.
func (t trace) fill(text string, resource func(address string) tfvalue.Object) string {
	return token.ReplaceAllStringFunc(text, func(one string) string {
		o := t.originOf(one)
		if value := resource(o.address).GetString(o.attribute); value != "" {
			return value
		}
		return one
	})
}

// spelled is an attribute's value as another resource has it.
type spelled struct{ attribute, text string }

// valuesAt returns what a live value has where a link has the tokens of one instance. isLoose is set if it has more such
// values than the configuration, and isShared if the configuration has those of several instances.
func (m *matcher) valuesAt(l link, source string, live tfvalue.Object) (values []spelled, isLoose, isShared bool) {
	others := func(address string) tfvalue.Object {
		if address == source {
			return nil
		}
		return m.liveValue(address)
	}
	configured, actual := sameBlocks(l, m.trace.configs[l.user][l.argument], live[l.argument], func(text string) string {
		return m.trace.fill(text, others)
	})
	texts, expected := tfvalue.Distinct(tfvalue.LeavesOf(actual)[l.path]), 0
	for _, planned := range tfvalue.Distinct(tfvalue.LeavesOf(configured)[l.path]) {
		if planned = m.trace.fill(planned, others); token.MatchString(planned) {
			expected++
		} else {
			texts = slices.DeleteFunc(texts, func(text string) bool { return text == planned })
		}
	}
	pattern, origins := m.trace.patternOf(m.trace.fill(l.text, others))
	fitting := 0
	for _, text := range texts {
		groups := pattern(text)
		if groups != nil {
			fitting++
		}
		for n, group := range groups {
			if origins[n].address == source {
				values = append(values, spelled{origins[n].attribute, group})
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
				if text = fill(text); !token.MatchString(text) && text != tfvalue.UnknownLeaf && !strings.HasSuffix(path, "#") {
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
func (t trace) patternOf(text string) (match func(string) []string, origins []origin) {
	for _, one := range token.FindAllString(text, -1) {
		origins = append(origins, t.originOf(one))
	}
	between := token.Split(text, -1)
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

// configWith returns the configuration that an instance would have if another had a resource. It returns nil if that
// leaves an argument unknown.
func (m *matcher) configWith(user *instance, source string, resource tfvalue.Object) tfvalue.Object {
	live := func(address string) tfvalue.Object {
		if address == source {
			return resource
		}
		return m.liveValue(address)
	}
	config := maps.Clone(user.trusted)
	for _, name := range config.UnknownAttributes() {
		traced := m.trace.configs[user.name][name]
		text := m.trace.fill(tfvalue.AsString(traced), live)
		if text == "" || token.MatchString(text) || slices.Contains(user.masked, name) {
			return nil
		}
		config[name] = tfvalue.EncodeString(text)
	}
	return config
}
