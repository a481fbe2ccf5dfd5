package report

import (
	"cmp"
	"slices"
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
)

// MinSecretLength keeps sensitive values such as "1" and "true" from garbling every message.
const MinSecretLength = 6

// Redact removes solved secrets and sensitive arguments from a text. IDs and the errors of providers can quote them.
// It is for the end of a run: it collects the secrets at its first call.
func (b *Builder) Redact(text string) string {
	if b.redactor == nil {
		var secrets, pairs []string
		for _, i := range b.Graph.ByName {
			secrets = append(secrets, b.Values.Sensitive(i)...)
			secrets = append(secrets, sensitiveArguments(i)...)
		}
		slices.SortFunc(secrets, func(x, y string) int { return cmp.Compare(len(y), len(x)) })
		for _, secret := range secrets {
			pairs = append(pairs, secret, string(Sensitive))
		}
		b.redactor = strings.NewReplacer(pairs...)
	}
	return b.redactor.Replace(text)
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
