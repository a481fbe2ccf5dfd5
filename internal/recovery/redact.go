package recovery

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// minSecretLength keeps sensitive values such as "1" and "true" from garbling every message.
const minSecretLength = 6

// redact removes solved secrets and sensitive arguments from a text. IDs and the errors of providers can quote them.
// It is for the end of a run: it collects the secrets at its first call.
func (r *run) redact(text string) string {
	if r.redactor == nil {
		var secrets, pairs []string
		for _, i := range r.instances {
			secrets = append(secrets, i.secrets()...)
		}
		slices.SortFunc(secrets, func(a, b string) int { return cmp.Compare(len(b), len(a)) })
		for _, secret := range secrets {
			pairs = append(pairs, secret, "(sensitive value)")
		}
		r.redactor = strings.NewReplacer(pairs...)
	}
	return r.redactor.Replace(text)
}

func (i *instance) secrets() (out []string) {
	for _, v := range i.values() {
		for _, candidate := range v.tried {
			if v.attribute != "" || i.Address.Type == "random_password" {
				out = append(out, v.texts(candidate)...)
			}
		}
	}
	out = slices.AppendSeq(out, maps.Values(i.secretValues()))
	if i.request == nil {
		return out
	}
	for _, path := range i.Sensitive {
		if text := tfvalue.AsString(valueAt(i.request.config.Encode(), path)); len(text) >= minSecretLength {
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
