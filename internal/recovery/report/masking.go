package report

import (
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
)

// This file keeps secrets out of the values of a difference. Nothing marks a live value, so its place decides.

// Placeholder stands for a value that a report does not have.
type Placeholder string

// The placeholders.
const (
	// Sensitive stands for a value that the schema or the plan marks.
	Sensitive Placeholder = "(sensitive value)"
	// Withheld stands for a value at a place where people often put secrets.
	Withheld Placeholder = "(not shown)"
	// Unread stands for a live value that the service does not return.
	Unread Placeholder = "(not returned)"
	// Unknown stands for a value that depends on the apply.
	Unknown Placeholder = "(known after apply)"
)

// secrecy is how much of a value is hidden. It also applies to all that is inside the value.
type secrecy int

const (
	nothingHidden secrecy = iota
	// textsHidden leaves switches, numbers and ARNs, as in minimum_password_length and secret_arn.
	textsHidden
	// valuesHidden leaves the keys.
	valuesHidden
	wholeHidden
)

// place is where a value is in a resource.
type place struct {
	// path is for the user. names joins the names and keys with dots, as the lists of sensitive paths do.
	path, names string
	steps       []Step
	secrecy     secrecy
	// isTags is set for a map of tags. inDocument is set for a JSON document and all that is in it.
	isTags, inDocument bool
}

// after returns the place with one more step, and its text in the path.
func (p place) after(text string, step Step) place {
	p.path, p.steps = strings.TrimPrefix(p.path+text, "."), append(slices.Clip(p.steps), step)
	return p
}

// masker hides the secrets in the values of one resource type.
type masker struct {
	typeName string
	// marked has the names of the sensitive places.
	marked map[string]bool
	redact func(string) string
	// masks counts the values that have been replaced.
	masks int
}

// maskerOf returns the masker of a type. A place that is sensitive in one instance counts for all instances of the type,
// because the candidate of one instance can be the resource of another.
func (b *Builder) maskerOf(typeName string) *masker {
	return memo.Value(&b.derived, "masker "+typeName, func() *masker {
		var bySchema, byPlan []string
		for _, i := range b.Graph.ByName {
			if i.Address.Type != typeName {
				continue
			}
			if len(bySchema) == 0 {
				bySchema = source.SensitivePaths(i)
			}
			if len(i.Sensitive) > 0 {
				byPlan = append(byPlan, i.ForMatcher().Sensitive...)
			}
		}
		m := &masker{typeName: typeName, marked: map[string]bool{}, redact: b.Redact}
		for _, names := range append(bySchema, byPlan...) {
			m.marked[names], m.marked[strings.TrimSuffix(names, "_wo")] = true, true // an import reads value_wo into value
		}
		return m
	})
}

var (
	plainKey = regexp.MustCompile(`^[A-Za-z_][\w-]*$`)
	// credential matches a URL with a user, a query or a key in its path, the URL of a webhook, and an assignment to a name such as "password".
	credential = regexp.MustCompile(`(?i)://[^/\s]*@|://\S*\?\S*=|://\S*hooks?[./]|https?://\S*/[[:alnum:]]{20,}(/|$)|(password|passwd|pwd|secret|token|api.?key)\s*=`)
)

// enter returns the place of an attribute or a key, given the values that any side has there.
func (m *masker) enter(outer place, name string, values ...any) place {
	at := outer
	at.names, at.isTags = strings.TrimPrefix(outer.names+"."+name, "."), !outer.isTags && !outer.inDocument && strings.HasSuffix(name, "tags")
	if shown := m.redact(name); plainKey.MatchString(shown) {
		at = at.after("."+shown, Step{Name: shown})
	} else {
		at = at.after("["+strconv.Quote(shown)+"]", Step{Name: shown})
	}
	switch {
	case m.marked[at.names], strings.HasSuffix(name, "_wo"), IsSecretPlace(m.typeName, at.names):
		at.secrecy = wholeHidden
	case manifests.MatchString(m.typeName + " " + at.names): // nothing tells which texts of a custom resource are secret
		at.secrecy, at.inDocument = textsHidden, true
		return at
	case !outer.isTags && mayHoldSecretInKubernetes(m.typeName, name):
		at.secrecy = max(at.secrecy, valuesHidden)
	case outer.secrecy < valuesHidden && isPublicInKubernetes(m.typeName, name):
		at.secrecy, at.isTags = nothingHidden, true
	case outer.secrecy != wholeHidden && awstypes.HasRole(m.typeName, at.names, awstypes.RoleNoSecret):
		at.secrecy, at.inDocument = nothingHidden, true
	case !outer.isTags && awstypes.HasRole(m.typeName, name, awstypes.RoleMayHoldSecret):
		at.secrecy = max(at.secrecy, valuesHidden)
	case outer.inDocument && m.isSecretKey(name): // such as the condition sts:ExternalId, which may be a number
		at.secrecy = max(at.secrecy, valuesHidden)
	case m.isSecretKey(name):
		at.secrecy = max(at.secrecy, textsHidden)
	}
	// A map or a document has whatever its author has put there. Only tags and policies are meant to be read by others.
	for _, value := range values {
		isDocument := document(value) != nil
		isFreeMap := isBlock(value) && !outer.inDocument && !at.isTags && name != "timeouts"
		if isFreeMap || isDocument && !awstypes.HasRole(m.typeName, name, awstypes.RolePolicy) {
			at.secrecy = max(at.secrecy, valuesHidden)
		}
		at.inDocument = at.inDocument || isDocument
	}
	return at
}

// enterNamed returns the place of a block that has a label, in a list.
func (m *masker) enterNamed(list place, block any) place {
	fields, _ := block.(map[string]any) // only a map has a label
	at := list.after("[*]", Step{labelKey(fields), string(Withheld)})
	if shown, isShown := m.maskLabel(list, fields).(string); isShown {
		at = list.after("["+strconv.Quote(shown)+"]", Step{labelKey(fields), shown})
	}
	if m.isSecretKey(label(block)) {
		at.secrecy = max(at.secrecy, valuesHidden)
	}
	return at
}

// maskLabel returns the label of a block. The label counts as a key, and so is hidden only if it is marked.
func (m *masker) maskLabel(list place, block map[string]any) any {
	at := m.enter(list, labelKey(block))
	if at.secrecy != wholeHidden {
		at.secrecy = nothingHidden
	}
	return m.mask(at, label(block))
}

func (m *masker) isSecretKey(name string) bool {
	return awstypes.IsSecretKey(m.typeName, name)
}

// values returns what a report may show of the values at a place.
func (m *masker) values(at place, t triple) Values {
	before := m.masks
	out := Values{Configured: m.mask(at, t.config), Live: m.mask(at, t.live)}
	if t.config == nil && !isZero(t.wanted) && !isUnknown(t.wanted) {
		out.Default = m.mask(at, t.wanted)
	}
	out.Masked = m.masks > before
	return out
}

// member returns what a report may show of an element that only the configuration or only the live resource has.
func (m *masker) member(list place, configured, live any) Part {
	before := m.masks
	out := Values{Configured: m.maskElement(list, configured), Live: m.maskElement(list, live)}
	out.Masked = m.masks > before
	return Part{Path: list.path, Member: true, Values: out, Steps: list.steps[1:]}
}

// mask returns a copy of a value, with a placeholder for each part that is hidden or unknown.
func (m *masker) mask(at place, value any) any {
	switch {
	case value == nil, value == "":
		return value
	case isUnknown(value):
		return m.hide(Unknown)
	case at.secrecy == wholeHidden:
		return m.hide(Sensitive)
	}
	switch v := value.(type) {
	case []any:
		out := make([]any, len(v))
		for n, element := range v {
			out[n] = m.maskElement(at, element)
		}
		return out
	case map[string]any:
		return m.maskFields(at, v)
	case string:
		return m.maskText(at, v)
	}
	if at.secrecy == valuesHidden {
		return m.hide(Withheld)
	}
	return value
}

func (m *masker) maskFields(at place, fields map[string]any) map[string]any {
	out := map[string]any{}
	for name, part := range fields {
		out[m.redactText(name)] = m.mask(m.enter(at, name, part), part)
	}
	return out
}

// maskElement is mask for an element of a list. It keeps the label of a block.
func (m *masker) maskElement(list place, element any) any {
	block, _ := element.(map[string]any) // any other element has no label
	key := labelKey(block)
	if key == "" || list.secrecy == wholeHidden {
		return m.mask(list, element)
	}
	rest := maps.Clone(block)
	delete(rest, key)
	out := m.maskFields(m.enterNamed(list, block), rest)
	out[key] = m.maskLabel(list, block)
	return out
}

// maskText keeps the text of a document, unless a part of the document is hidden. A text of several lines is a script, a
// configuration file or a key.
func (m *masker) maskText(at place, text string) any {
	if content := document(text); content != nil {
		if !at.inDocument { // an element of a list
			at.secrecy, at.inDocument = max(at.secrecy, valuesHidden), true
		}
		before := m.masks
		if masked := m.mask(at, content); m.masks > before {
			encoded, _ := json.Marshal(masked) // it was decoded from JSON
			text = string(encoded)
		}
		return m.redactText(text)
	}
	if at.secrecy == valuesHidden || at.secrecy == textsHidden && !strings.HasPrefix(text, "arn:") ||
		strings.Contains(strings.TrimSpace(text), "\n") || credential.MatchString(text) {
		return m.hide(Withheld)
	}
	if text = m.redactText(text); text == string(Sensitive) {
		return Sensitive
	}
	return text
}

// maskTrait hides the value in a trait of a candidate, such as `tags.Token = "x"`, if a difference would hide that value.
func (m *masker) maskTrait(trait string) string {
	name, quoted, _ := strings.Cut(trait, " = ")
	value, err := strconv.Unquote(quoted)
	if err != nil {
		return m.redact(trait)
	}
	var at place
	for _, step := range strings.SplitN(name, ".", 2) {
		at = m.enter(at, step, value)
	}
	if masked := m.mask(at, value); masked != any(value) {
		return m.redact(fmt.Sprint(name, " = ", masked))
	}
	return m.redact(trait)
}

func (m *masker) redactText(text string) string {
	redacted := m.redact(text)
	if redacted != text {
		m.masks++
	}
	return redacted
}

func (m *masker) hide(with Placeholder) Placeholder {
	m.masks++
	return with
}
