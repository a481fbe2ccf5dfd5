package report

import (
	"cmp"
	"slices"
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
)

// MinSecretLength keeps sensitive values such as "1" and "true" from garbling every message.
const MinSecretLength = 6

// Redact removes solved secrets and sensitive arguments from a text. IDs and the errors of providers can quote them.
// It is for the end of a run: it collects the secrets at its first call.
func (b *Builder) Redact(text string) string {
	if b.redactor == nil {
		var secrets []string
		for _, i := range b.Graph.ByName {
			secrets = append(secrets, b.Values.Sensitive(i)...)
			secrets = append(secrets, sensitiveArguments(i)...)
		}
		b.redactor = replacerOf(secrets)
	}
	return b.redactor.Replace(text)
}

// redactFailure is Redact for the error of a provider. It also removes each line of a value at a secret place. Other texts keep
// those, because a Kubernetes secret often stores names too, such as that of a database.
func (b *Builder) redactFailure(text string) string {
	return b.Redact(memo.Value(&b.derived, "secret places", func() *strings.Replacer {
		var lines []string
		for _, i := range b.Graph.ByName {
			if !i.IsNamed() {
				continue
			}
			for name, raw := range i.Request.Config {
				for line := range strings.Lines(strings.Join(secretsIn(i.Address.Type, name, decode(raw)), "\n")) {
					if line = strings.TrimSpace(line); len(line) >= MinSecretLength {
						lines = append(lines, line)
					}
				}
			}
		}
		return replacerOf(lines)
	}).Replace(text))
}

// replacerOf returns a replacer that prefers the longest of some secrets.
func replacerOf(secrets []string) *strings.Replacer {
	slices.SortFunc(secrets, func(x, y string) int { return cmp.Compare(len(y), len(x)) })
	var pairs []string
	for _, secret := range secrets {
		pairs = append(pairs, secret, string(Sensitive))
	}
	return strings.NewReplacer(pairs...)
}

func sensitiveArguments(i *graph.Instance) (out []string) {
	if i.Request == nil {
		return out
	}
	for _, path := range i.Sensitive {
		if text := tfvalue.AsString(valueAt(i.Request.Config.Encode(), path)); len(text) >= MinSecretLength {
			out = append(out, text)
		}
	}
	return out
}

// valueAt returns a part of an encoded value, or nil.
func valueAt(raw []byte, path cty.Path) []byte {
	for _, step := range path {
		switch step := step.(type) {
		case cty.GetAttrStep:
			raw = tfvalue.AsObject(raw)[step.Name]
		case cty.IndexStep:
			if step.Key.Type() == cty.String {
				raw = tfvalue.AsObject(raw)[step.Key.AsString()]
				continue
			}
			items := tfvalue.AsList(raw)
			n, _ := step.Key.AsBigFloat().Int64()
			if raw = nil; n < int64(len(items)) {
				raw = items[n]
			}
		}
	}
	return raw
}
