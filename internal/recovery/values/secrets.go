package values

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"net/url"
	"regexp"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
)

// This file recovers secrets that AWS returns only once, from the resources in which the configuration stores them. The
// search is that for a random value, with an attribute of a recovered instance in place of a whole instance.

// The type and the attributes of an access key. The SMTP password is a function of the secret and a region.
const (
	accessKey    = "aws_iam_access_key"
	keySecret    = "secret"
	smtpPassword = "ses_smtp_password_v4" //nolint:gosec // G101: the name of an attribute.
)

// secretGenerator accepts only text of the form that AWS gives the secret, so that a value such as "changeme" is none.
func secretGenerator(i *graph.Instance, attribute string) generator {
	pattern := `\S{16,}`
	switch length := int(tfvalue.Integer(i.Restored().Value, "password_length")); {
	case i.Address.Type == accessKey && attribute == keySecret:
		pattern = `[A-Za-z0-9+/]{40}`
	case attribute == smtpPassword:
		pattern = `B[A-Za-z0-9+/]{43}`
	case attribute == "password" && length > 0:
		pattern = repeated(`\S`, length)
	}
	whole := regexp.MustCompile("^" + pattern + "$")
	possible := func(text string) string { return whole.FindString(text) }
	seed := sha256.Sum256([]byte(i.Name + "." + attribute))
	return generator{
		placeholder: "Q7/" + letters(seed[:], 37),
		spellings: []spelling{
			{pattern: pattern, format: unchanged, parse: possible},
			{pattern: `[\w%+.~-]+`, format: url.QueryEscape, parse: func(text string) string {
				value, _ := url.QueryUnescape(text) // "" after an error
				return possible(value)
			}},
		},
	}
}

// PlaceSecrets gives the unread secrets of newly restored instances a placeholder.
func (s *Solver) PlaceSecrets() {
	for _, i := range s.graph.Planned {
		if i.Restored() == nil || s.of(i).secretsOf == i.Restored().Value.ID() {
			continue
		}
		all := s.edit(i)
		all.secretsOf, all.stored = i.Restored().Value.ID(), nil
		for _, name := range i.Restored().UnreadSecrets {
			v := &randomValue{
				generator: secretGenerator(i, name), owner: i, attribute: name, votes: map[string]int{}, baseline: map[graph.Use]tfvalue.Leaves{},
			}
			all.stored = append(all.stored, v)
			s.setValue(v, v.placeholder)
		}
	}
}

// UsesOfSecret returns the arguments that may use one attribute of an instance, also through relays.
func (s *Solver) UsesOfSecret(owner *graph.Instance, attribute string) []graph.Use {
	return s.withUsesBehind(usesOfAttribute(s.graph.UsesOf(owner), owner.Block, attribute), s.isRelay)
}

// witnesses returns the uses whose live value is evidence. Under ignore_changes, and behind a relay under ignore_changes, a stored
// secret may be that of a resource that has since been replaced.
func (s *Solver) witnesses(v *randomValue) []graph.Use {
	if v.attribute == "" {
		return s.UsesOf(v.owner)
	}
	isIgnored := func(u graph.Use) bool { return u.Instance.Ignores(u.Argument) }
	direct := usesOfAttribute(s.graph.UsesOf(v.owner), v.owner.Block, v.attribute)
	return slices.DeleteFunc(s.withUsesBehind(direct, func(u graph.Use) bool { return !isIgnored(u) && s.isRelay(u) }), isIgnored)
}

// objectionTo returns evidence that a stored secret is another resource's, or "".
func (s *Solver) objectionTo(v *randomValue) string {
	i := v.owner
	if v.attribute == "" {
		return ""
	}
	for _, u := range s.UsesOfSecret(i, "id") {
		id, live := i.Restored().Value.ID(), u.Live()
		if u.Instance.IsIdentified() && len(live) > 0 && len(u.Planned().Containing(id)) > 0 && len(live.Containing(id)) == 0 {
			return u.String()
		}
	}
	secret, password := s.storedValue(i, keySecret), s.storedValue(i, smtpPassword)
	if secret != nil && password != nil && secret.stage == trying && password.stage == trying {
		if derived := smtpPasswordOf(i, secret.value); derived != "" && derived != password.value {
			return i.Name + "." + smtpPassword
		}
	}
	return ""
}

func (s *Solver) storedValue(i *graph.Instance, attribute string) *randomValue {
	if at := slices.IndexFunc(s.of(i).stored, func(v *randomValue) bool { return v.attribute == attribute }); at >= 0 {
		return s.of(i).stored[at]
	}
	return nil
}

// Secrets returns the secrets that the scratch state has for an instance, by attribute.
func (s *Solver) Secrets(i *graph.Instance) map[string]string {
	out := map[string]string{}
	if i.Restored() == nil || s.of(i).secretsOf != i.Restored().Value.ID() {
		return out
	}
	for _, v := range s.of(i).stored {
		if v.value != "" {
			out[v.attribute] = v.value
		}
	}
	if v := s.storedValue(i, keySecret); v != nil && v.stage == trying && s.storedValue(i, smtpPassword) != nil && out[smtpPassword] == "" {
		if derived := smtpPasswordOf(i, v.value); derived != "" {
			out[smtpPassword] = derived
		}
	}
	return out
}

// LostSecrets returns the attributes that the scratch state lacks.
func (s *Solver) LostSecrets(i *graph.Instance) (names []string) {
	values := s.Secrets(i)
	for _, v := range s.of(i).stored {
		if values[v.attribute] == "" {
			names = append(names, v.attribute)
		}
	}
	return names
}

// indexSecrets records, for each block and secret attribute, whether any instance lacks it.
func (s *Solver) indexSecrets() {
	s.lacksSecret = map[[2]string]bool{}
	for _, i := range s.graph.ByName {
		lost := s.LostSecrets(i)
		for _, v := range s.of(i).stored {
			key := [2]string{i.Block, v.attribute}
			s.lacksSecret[key] = s.lacksSecret[key] || slices.Contains(lost, v.attribute)
		}
	}
}

// smtpPasswordOf converts the secret of an access key for the provider's region. It returns "" if that is not known.
func smtpPasswordOf(i *graph.Instance, secret string) string {
	region := i.Request.Provider.Config().GetString("region")
	if region == "" {
		s, err := i.Request.Provider.Open()
		if err != nil {
			return ""
		}
		region = s.Region
	}
	return deriveSMTPPassword(secret, region)
}

// deriveSMTPPassword follows "Obtaining Amazon SES SMTP credentials" in the SES developer guide.
func deriveSMTPPassword(secret, region string) string {
	const version = 4
	key := []byte("AWS4" + secret)
	for _, part := range []string{"11111111", region, "ses", "aws4_request", "SendRawEmail"} {
		mac := hmac.New(sha256.New, key)
		mac.Write([]byte(part))
		key = mac.Sum(nil)
	}
	return base64.StdEncoding.EncodeToString(append([]byte{version}, key...))
}

// HasSecrets reports whether any secret of an instance is or was searched for.
func (s *Solver) HasSecrets(i *graph.Instance) bool { return len(s.of(i).stored) > 0 }

// Conflicts returns the uses that have contradicted a candidate for a secret.
func (s *Solver) Conflicts(i *graph.Instance, attribute string) []string {
	return s.storedValue(i, attribute).conflicts
}
