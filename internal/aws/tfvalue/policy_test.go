package tfvalue

import (
	"slices"
	"strings"
	"testing"
)

func TestSamePolicy(t *testing.T) {
	policy := func(statements ...string) string {
		return `{"Version":"2012-10-17","Statement":[{` + strings.Join(statements, "},{") + `}]}`
	}
	const (
		allow = `"Effect":"Allow",`
		get   = allow + `"Action":"s3:GetObject","Resource":"a"`
		put   = allow + `"Action":"s3:PutObject","Resource":"b"`
	)
	for name, c := range map[string]struct {
		a, b string
		want bool
	}{
		"order of statements": {policy(get, put), policy(put, get), true},
		"Sid, Id, and one statement without a list": {
			policy(get), ` {"Id":"x", "Statement": {"Sid":"VisualEditor0",` + get + `,"Condition":{}}}`, true,
		},
		"list of one, and case of actions": {policy(get), policy(allow + `"Action":["S3:getobject"],"Resource":["a"]`), true},
		"split statements": {
			policy(allow + `"Action":["s3:PutObject","s3:GetObject"],"Resource":["b","a"]`),
			policy(get, put, allow+`"Action":"s3:GetObject","Resource":"b"`, allow+`"Action":"s3:PutObject","Resource":"a"`), true,
		},
		"account and its root": {
			policy(get + `,"Principal":{"AWS":"123456789012"}`), policy(get + `,"Principal":{"AWS":["arn:aws-cn:iam::123456789012:root"]}`), true,
		},
		"everyone": {policy(get + `,"Principal":"*"`), policy(get + `,"Principal":{"AWS":"*"}`), true},
		"spelling of conditions": {
			policy(get + `,"Condition":{"Bool":{"aws:SecureTransport":false},"StringEquals":{"aws:SourceAccount":[123456789012,"2"]}}`),
			policy(get + `,"Condition":{"StringEquals":{"AWS:SourceAccount":["2","123456789012"]},"Bool":{"aws:SecureTransport":["false"]}}`), true,
		},
		"a merge that grants more": {policy(get, put), policy(allow + `"Action":["s3:GetObject","s3:PutObject"],"Resource":["a","b"]`), false},
		"split NotAction": {
			policy(allow + `"NotAction":["a:b","c:d"]`), policy(allow+`"NotAction":"a:b"`, allow+`"NotAction":"c:d"`), false,
		},
		"effect":             {policy(get), policy(strings.Replace(get, "Allow", "Deny", 1)), false},
		"case of a resource": {policy(get), policy(strings.Replace(get, `"a"`, `"A"`, 1)), false},
		"a condition":        {policy(get), policy(get + `,"Condition":{"Bool":{"aws:SecureTransport":"true"}}`), false},
		"kind of principal":  {policy(get + `,"Principal":"*"`), policy(get + `,"Principal":{"Service":"*"}`), false},
		"variables in the older language": {
			policy(allow + `"Resource":"${aws:username}"`), `{"Statement":{` + allow + `"Resource":"${aws:username}"}}`, false,
		},
		"no policies": {`{"a":1}`, `{"b":2}`, false},
	} {
		if got := SamePolicy(c.a, c.b); got != c.want {
			t.Errorf("%s: SamePolicy is %t for\n%q\n%q", name, got, PolicyGrants(c.a), PolicyGrants(c.b))
		}
	}
}

func TestPolicyGrants(t *testing.T) {
	got := PolicyGrants(`{"Statement":{"Effect":"Allow","Action":["b:B","a:A","a:a"],"Resource":"*"}}`)
	if want := []string{`Action="a:a" Effect="Allow" Resource="*"`, `Action="b:b" Effect="Allow" Resource="*"`}; !slices.Equal(got, want) {
		t.Errorf("the grants are %q, want %q", got, want)
	}
	for _, text := range []string{"", "text", `{"a":"Statement"}`, `{"Statement":["a"]}`, `{"Statement":[{}]}`, `{"Statement":[]} more`} {
		if got := PolicyGrants(text); got != nil {
			t.Errorf("%q is not a policy, but has the grants %q", text, got)
		}
	}
}
