package recovery

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// This file recovers secrets that AWS returns only once, from the resources in which the configuration stores them. The
// search is that for a random value, with an attribute of a recovered instance in place of a whole instance.

// The type and the attributes of an access key. The SMTP password is a function of the secret and a region.
const (
	accessKey    = "aws_iam_access_key"
	keySecret    = "secret"
	smtpPassword = "ses_smtp_password_v4" //nolint:gosec // G101: the name of an attribute.
)

func isSecretName(name string) bool {
	return strings.Contains(name, "secret") || strings.Contains(name, "password")
}

// unreadSecrets returns the attributes of a restored instance that only its create has returned.
func (i *instance) unreadSecrets() (names []string) {
	s, isAWS := i.request.session.(*awsSession)
	if row := awstypes.Of(i.Address.Type); !isAWS || !row.Secret && !row.GeneratedSecrets {
		return nil
	}
	for _, a := range s.Provider.Schemas.Block(i.Address.Type).GetAttributes() {
		isEncrypted := strings.HasPrefix(a.Name, "encrypted_")
		if a.Computed && !a.Optional && string(a.Type) == `"string"` && (a.Sensitive || isSecretName(a.Name)) &&
			i.restored.value.GetString(a.Name) == "" && isEncrypted == (i.restored.value.GetString("pgp_key") != "") {
			names = append(names, a.Name)
		}
	}
	return names
}

// secretGenerator accepts only text of the form that AWS gives the secret, so that a value such as "changeme" is none.
func secretGenerator(i *instance, attribute string) generator {
	pattern := `\S{16,}`
	switch length := int(tfvalue.Integer(i.restored.value, "password_length")); {
	case i.Address.Type == accessKey && attribute == keySecret:
		pattern = `[A-Za-z0-9+/]{40}`
	case attribute == smtpPassword:
		pattern = `B[A-Za-z0-9+/]{43}`
	case attribute == "password" && length > 0:
		pattern = repeated(`\S`, length)
	}
	whole := regexp.MustCompile("^" + pattern + "$")
	possible := func(text string) string { return whole.FindString(text) }
	seed := sha256.Sum256([]byte(i.name + "." + attribute))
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

// placeSecrets gives the unread secrets of newly restored instances a placeholder.
func (r *run) placeSecrets() {
	for _, i := range r.planned {
		if i.restored == nil || i.secretsOf == i.restored.value.ID() {
			continue
		}
		i.secretsOf, i.stored = i.restored.value.ID(), nil
		for _, name := range i.unreadSecrets() {
			v := &randomValue{
				generator: secretGenerator(i, name), owner: i, attribute: name, votes: map[string]int{}, baseline: map[use]tfvalue.Leaves{},
			}
			i.stored = append(i.stored, v)
			r.setValue(v, v.placeholder)
		}
	}
}

// usesOfSecret returns the arguments that may use one attribute of an instance.
func (r *run) usesOfSecret(owner *instance, attribute string) []use {
	return slices.DeleteFunc(r.usesOf(owner), func(u use) bool {
		return !slices.ContainsFunc(r.sourcesOf(u), func(s configuration.Source) bool {
			return s.Block == owner.block && (s.Attribute == attribute || s.Attribute == "")
		})
	})
}

// witnesses returns the uses whose live value is evidence. Under ignore_changes, a stored secret may be that of a resource
// that has since been replaced.
func (r *run) witnesses(v *randomValue) []use {
	return slices.DeleteFunc(r.usesOfValue(v), func(u use) bool { return v.attribute != "" && u.instance.ignores(u.argument) })
}

// objectionTo returns evidence that a stored secret is another resource's, or "".
func (r *run) objectionTo(v *randomValue) string {
	i := v.owner
	if v.attribute == "" {
		return ""
	}
	for _, u := range r.usesOfSecret(i, "id") {
		id, live := i.restored.value.ID(), u.live()
		if u.instance.isIdentified() && len(live) > 0 && len(u.planned().Containing(id)) > 0 && len(live.Containing(id)) == 0 {
			return u.String()
		}
	}
	secret, password := i.storedValue(keySecret), i.storedValue(smtpPassword)
	if secret != nil && password != nil && secret.stage == trying && password.stage == trying {
		if derived := i.smtpPassword(secret.value); derived != "" && derived != password.value {
			return i.name + "." + smtpPassword
		}
	}
	return ""
}

func (i *instance) storedValue(attribute string) *randomValue {
	if at := slices.IndexFunc(i.stored, func(v *randomValue) bool { return v.attribute == attribute }); at >= 0 {
		return i.stored[at]
	}
	return nil
}

// secretValues returns the secrets that the scratch state has for an instance, by attribute.
func (i *instance) secretValues() map[string]string {
	out := map[string]string{}
	if i.restored == nil || i.secretsOf != i.restored.value.ID() {
		return out
	}
	for _, v := range i.stored {
		if v.value != "" {
			out[v.attribute] = v.value
		}
	}
	if v := i.storedValue(keySecret); v != nil && v.stage == trying && i.storedValue(smtpPassword) != nil && out[smtpPassword] == "" {
		if derived := i.smtpPassword(v.value); derived != "" {
			out[smtpPassword] = derived
		}
	}
	return out
}

// lostSecrets returns the attributes that the scratch state lacks.
func (i *instance) lostSecrets() (names []string) {
	values := i.secretValues()
	for _, v := range i.stored {
		if values[v.attribute] == "" {
			names = append(names, v.attribute)
		}
	}
	return names
}

// indexSecrets records, for each block and secret attribute, whether any instance lacks it.
func (r *run) indexSecrets() {
	r.lacksSecret = map[[2]string]bool{}
	for _, i := range r.instances {
		lost := i.lostSecrets()
		for _, v := range i.stored {
			key := [2]string{i.block, v.attribute}
			r.lacksSecret[key] = r.lacksSecret[key] || slices.Contains(lost, v.attribute)
		}
	}
}

// smtpPassword converts the secret of an access key for the provider's region. It returns "" if that is not known.
func (i *instance) smtpPassword(secret string) string {
	region := i.request.session.providerConfig().GetString("region")
	if region == "" {
		s, err := i.request.session.open()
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

// writeAttributes sets the attributes in the entry of a restored instance, with its secrets.
func (i *instance) writeAttributes() {
	if i.restored == nil {
		return
	}
	value := tfvalue.Object{}
	value.Merge(i.restored.value)
	for name, secret := range i.secretValues() {
		value[name] = tfvalue.EncodeString(secret)
	}
	i.entry.Set("attributes", tfvalue.DecodeObject(value))
}
