package recovery

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

const (
	robot = `resource "aws_iam_user" "u" { name = "u" };resource "aws_iam_access_key" "k" { user = aws_iam_user.u.name };`
	key   = "aws_iam_access_key.k"

	secret      = "q3Zt8/Lm0+Yx7RkVb2NwPd5HsJc9Fg1UeAo6TiXy"
	otherSecret = "Bn4Wc7Ke1+Qs8DmZy3/UhTr6LxAv0PgJf5NoEi2R"
	// These are their SMTP passwords in us-east-1, by the algorithm in the SES developer guide.
	password      = "BGfvQ/BMYwDUJrvvu6yYaPHr2WNGcH8iXB20QcN2T2uJ"
	otherPassword = "BOfUYp/axjsxngYoW5Lkwp1AGX8RkaEHgDxUKwdSfbOa"
	smtpPassword  = "ses_smtp_password_v4"
)

// stored is a parameter's expression and its live value, in which ID stands for the ID of the key.
type stored struct{ expression, live string }

func recoverKey(t *testing.T, parameters ...stored) *recovered {
	t.Helper()
	p := newProject(t, robot)
	p.own("aws_iam_user.u", "name=u")
	id := p.add("aws_iam_access_key", nil, "user=u")
	for n, s := range parameters {
		name := string(rune('a' + n))
		p.config += `resource "aws_ssm_parameter" "` + name + `" {; name = "/` + name + `"; value = ` + s.expression + "; };"
		p.own("aws_ssm_parameter."+name, "name=/"+name, "value="+strings.ReplaceAll(s.live, "ID", id))
	}
	r := p.rebuildState()
	p.check(r.err)
	report, _ := json.Marshal(r.result)
	if strings.Contains(string(report), secret) || strings.Contains(string(report), otherSecret) {
		t.Errorf("the report has a secret: %s", report)
	}
	return r
}

const pair = `jsonencode({ id = ` + key + `.id, secret = ` + key + `.secret })`

func TestSecretComesBackFromWhereItIsStored(t *testing.T) {
	t.Parallel()
	for name, parameters := range map[string][]stored{
		"whole":         {{key + ".secret", secret}},
		"in JSON":       {{pair, `{"id":"ID","secret":"` + secret + `"}`}},
		"in a template": {{`"key=${` + key + `.secret} region=x"`, "key=" + secret + " region=x"}},
		"in a URL":      {{`"s3://u:${urlencode(` + key + `.secret)}@h"`, "s3://u:q3Zt8%2FLm0%2BYx7RkVb2NwPd5HsJc9Fg1UeAo6TiXy@h"}},
		"both forms":    {{key + ".secret", secret}, {key + ".ses_smtp_password_v4", password}},
	} {
		t.Run(name, func(t *testing.T) {
			r := recoverKey(t, parameters...)
			if r.attribute(key, "secret") != secret || r.attribute(key, smtpPassword) != password || !r.result.Complete() {
				t.Errorf("got %+v", r.result.Instances)
			}
			if len(r.result.NextPlan.Actions) > 0 {
				t.Errorf("the next plan has %v", r.result.NextPlan.Actions)
			}
		})
	}
}

func TestSecretNeedsEvidence(t *testing.T) {
	t.Parallel()
	for name, parameters := range map[string][]stored{
		"not stored":             nil,
		"not a secret":           {{key + ".secret", "changeme"}},
		"hashed":                 {{"sha1(" + key + ".secret)", strings.Repeat("ab", 20)}},
		"two values":             {{key + ".secret", secret}, {key + ".secret", otherSecret}},
		"beside another ID":      {{pair, `{"id":"other","secret":"` + secret + `"}`}},
		"another ID elsewhere":   {{key + ".secret", secret}, {key + ".id", "other"}},
		"another SMTP password":  {{key + ".secret", secret}, {key + ".ses_smtp_password_v4", otherPassword}},
		"kept by ignore_changes": {{key + ".secret; lifecycle { ignore_changes = [value] }", secret}},
	} {
		t.Run(name, func(t *testing.T) {
			r := recoverKey(t, parameters...).reports(key, problem.Partial, problem.Secret)
			if r.attribute(key, "secret")+r.attribute(key, smtpPassword) != "" {
				t.Errorf("the state has %s", r.object(key).Attributes)
			}
		})
	}
}

func TestSMTPPasswordComesBackWithoutTheSecret(t *testing.T) {
	t.Parallel()
	r := recoverKey(t, stored{key + ".ses_smtp_password_v4", password}).reports(key, problem.Partial, problem.Secret).reports("aws_ssm_parameter.a", problem.Recovered, "")
	if r.attribute(key, smtpPassword) != password || r.attribute(key, "secret") != "" {
		t.Errorf("the state has %s", r.object(key).Attributes)
	}
}
