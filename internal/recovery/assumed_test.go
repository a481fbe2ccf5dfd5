package recovery

import (
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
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
	if got := report.DescribeAssumed(result.Instances); len(got) != 2 || got[1] != want || !result.Complete() || !result.Matched() {
		t.Errorf("got %q, want %q in a complete result", got, want)
	}
	if got := report.DescribeAssumed(p.forImportBlocks().result.Instances); got != nil {
		t.Errorf("import blocks assume nothing, but got %q", got)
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
		want             string
	}{
		"same ED25519":  {edKey, edFingerprint, "same"},
		"same RSA":      {rsaKey, rsaFingerprint, "same"},
		"other ED25519": {edKey, strings.Repeat("x", 42) + "A=", "other"},
		"other RSA":     {rsaKey, strings.Repeat("ab:", 15) + "ab", "other"},
		"other type":    {edKey, strings.Repeat("ab:", 19) + "ab", "other"},
		"made by EC2":   {rsaKey, strings.Repeat("ab:", 19) + "ab", "not compared"},
		"other format":  {"---- BEGIN SSH2 PUBLIC KEY ----", rsaFingerprint, "not compared"},
	} {
		t.Run(name, func(t *testing.T) {
			p := untaggedProject(t).declare("aws_key_pair.k", `key_name = "k"`, `public_key = "`+c.key+`"`)
			p.add("aws_key_pair", nil, "key_name=k", "fingerprint="+c.fingerprint)
			i := p.rebuildState().has("aws_key_pair.k", "k").instance("aws_key_pair.k")
			if i.Replace != (c.want == "other") || i.NeedsAttention() != i.Replace || len(i.Assumed) > 0 != (c.want == "not compared") {
				t.Errorf("got %+v", i)
			}
		})
	}
}
