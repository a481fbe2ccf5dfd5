package recovery

import (
	"strings"
	"testing"
)

func TestAssumedArgumentsAreNamed(t *testing.T) {
	p := untaggedProject(t).declare("aws_db_instance.db", `identifier = "db"`, `instance_class = "small"`, `password = "Zq3vK8mW1xTb"`)
	p.declare("aws_s3_bucket.b", `bucket = "b"`, `force_destroy = "true"`)
	p.add("aws_db_instance", nil, "identifier=db", "instance_class=small")
	p.add("aws_s3_bucket", nil, "bucket=b")
	for _, hash := range []string{"same", "other"} {
		p.declare("aws_lambda_function."+hash, `function_name = "`+hash+`"`, `filename = "f.zip"`, `source_code_hash = "`+hash+`"`, "publish = true")
		p.add("aws_lambda_function", nil, "function_name="+hash, "code_sha256=same")
	}
	result := p.rebuildState().result
	const want = "  aws_db_instance.db: password\n  aws_lambda_function.other: filename, source_code_hash"
	if got := DescribeAssumed(result.Instances); len(got) != 2 || got[1] != want || !result.Complete() || !result.Matched() {
		t.Errorf("got %q, want %q in a complete result", got, want)
	}
	if got := DescribeAssumed(p.forImportBlocks().result.Instances); got != nil {
		t.Errorf("import blocks assume nothing, but got %q", got)
	}
}

func TestAssumedArgumentOfANestedBlockHasItsPath(t *testing.T) {
	t.Parallel()
	users := []any{map[string]any{"name": "a", "password": "secret", "admin": true, "tags": map[string]any{"key": "value"}, "note": ""}}
	if got := strings.Join(textPaths("user", users, true), " "); got != "user.name user.password user.tags" {
		t.Errorf("got %q", got)
	}
}

// The fingerprints are from ssh-keygen and openssl.
const (
	edKey, edFingerprint   = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIPcW29tcAXsa3Qh+rdQINmKn0MZ5hdB/yC92bnpyk9Nz", "53afflLUmpqpxpFBouzYYyuwz0n+fzFwQFJItxBgAIw="
	rsaKey, rsaFingerprint = "ssh-rsa AAAAB3NzaC1yc2EAAAADAQABAAAAgQDL8Q9b4kM5a7xmEfTm4mrMxhs+pNXhTetFuKnzONFZAsXxWQD5LJRhntwAU/6wqyacMLXWochYZuMzNvh+yXzli2MJZJ7z9IggEOAOfPvvESsh5m1bYNCWB+6TGD8ESBNm3ypKQDg0wnSk0bM5AZVJba+4U4hWYiIXDJsUqwk5cw==", "ef:73:8a:0b:ad:15:38:2c:94:96:cd:31:65:27:d4:68"
)

func TestPublicKeyIsComparedWithTheFingerprint(t *testing.T) {
	for name, c := range map[string]struct {
		key, fingerprint string
		want             keyComparison
	}{
		"same ED25519":  {edKey, edFingerprint, sameKey},
		"same RSA":      {rsaKey, rsaFingerprint, sameKey},
		"other ED25519": {edKey, strings.Repeat("x", 42) + "A=", otherKey},
		"other RSA":     {rsaKey, strings.Repeat("ab:", 15) + "ab", otherKey},
		"other type":    {edKey, strings.Repeat("ab:", 19) + "ab", otherKey},
		"made by EC2":   {rsaKey, strings.Repeat("ab:", 19) + "ab", keyNotCompared},
		"other format":  {"---- BEGIN SSH2 PUBLIC KEY ----", rsaFingerprint, keyNotCompared},
	} {
		t.Run(name, func(t *testing.T) {
			p := untaggedProject(t).declare("aws_key_pair.k", `key_name = "k"`, `public_key = "`+c.key+`"`)
			p.add("aws_key_pair", nil, "key_name=k", "fingerprint="+c.fingerprint)
			i := p.rebuildState().has("aws_key_pair.k", "k").instance("aws_key_pair.k")
			if i.Replace != (c.want == otherKey) || i.NeedsAttention() != i.Replace || len(i.Assumed) > 0 != (c.want == keyNotCompared) {
				t.Errorf("got %+v", i)
			}
		})
	}
}
