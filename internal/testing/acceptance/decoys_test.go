package acceptance

import (
	"bytes"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/service/s3"
	s3types "github.com/aws/aws-sdk-go-v2/service/s3/types"
	"github.com/aws/aws-sdk-go-v2/service/secretsmanager"
	"github.com/aws/aws-sdk-go-v2/service/ssm"
	ssmtypes "github.com/aws/aws-sdk-go-v2/service/ssm/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// decoyName is a part of the name of each decoy, and of nothing else.
const decoyName = "payroll-decoy"

// plantDecoys gives the account another team's secret, parameter and object, and returns the bucket of that object. The test fails
// if any call through the proxy names a decoy.
func plantDecoys(t *testing.T, w *Workspace) (bucket string) {
	t.Helper()
	ctx, name, value := t.Context(), "shop/"+decoyName, "example-only"
	bucket = "shared-" + w.Account
	_, err := w.AWS.Secrets.CreateSecret(ctx, &secretsmanager.CreateSecretInput{Name: &name, SecretString: &value})
	must(t, err)
	_, err = w.AWS.SSM.PutParameter(ctx, &ssm.PutParameterInput{Name: new("/" + name), Value: &value, Type: ssmtypes.ParameterTypeSecureString})
	must(t, err)
	_, err = w.AWS.S3.CreateBucket(ctx, &s3.CreateBucketInput{
		Bucket: &bucket, CreateBucketConfiguration: &s3types.CreateBucketConfiguration{LocationConstraint: Region},
	})
	must(t, err)
	_, err = w.AWS.S3.PutObject(ctx, &s3.PutObjectInput{Bucket: &bucket, Key: &name, Body: strings.NewReader(value)})
	must(t, err)
	t.Cleanup(func() {
		calls := faultproxy.Select(w.Proxy.Journal(), func(c faultproxy.Call) bool {
			return strings.Contains(c.Path, decoyName) || bytes.Contains(c.RequestBody, []byte(decoyName))
		})
		if len(calls) > 0 {
			t.Errorf("a decoy was read:\n%s", faultproxy.Format(calls))
		}
	})
	return bucket
}

// The names here have a random part, so that only a listing finds them, and that listing has the decoys too.
func TestImportReadsOnlyWhatCouldBeOurs(t *testing.T) {
	tier.Needs(t, tier.CI)
	withCLI(t, func(t *testing.T, w *Workspace) {
		startAWS(t, w, bare, AWSBlock(), `
resource "random_id" "own" {
  for_each    = toset(["parameter", "secret", "object"])
  byte_length = 4
}

resource "aws_ssm_parameter" "flag" {
  name  = "/shop/${random_id.own["parameter"].hex}"
  type  = "SecureString"
  value = "on"
}

resource "aws_secretsmanager_secret" "db" {
  name = "shop/${random_id.own["secret"].hex}"
}

resource "aws_secretsmanager_secret_version" "db" {
  secret_id     = aws_secretsmanager_secret.db.id
  secret_string = "example-only"
}

resource "aws_s3_object" "page" {
  bucket  = "`+plantDecoys(t, w)+`"
  key     = "shop/${random_id.own["object"].hex}"
  content = "hello"
  tags    = { Name = "page" }
}

resource "aws_cognito_user_pool" "main" {
  name = "shop"
}

resource "aws_cognito_user_pool_client" "web" {
  user_pool_id = aws_cognito_user_pool.main.id
  name         = "web"
}

resource "aws_sns_topic" "orders" {
  name = "orders"
}`)
		must(t, w.Write("other.tf", `
resource "aws_cognito_user_pool_client" "other" {
  user_pool_id    = aws_cognito_user_pool.main.id
  name            = "payroll"
  generate_secret = true
}`))
		w.Apply(t.Context()).Must(t)
		want := ids(t, w)
		otherClient := want["aws_cognito_user_pool_client.other"]
		delete(want, "aws_cognito_user_pool_client.other")
		must(t, w.Remove("other.tf"))
		must(t, w.ForgetState())

		mark := w.Proxy.Mark()
		readOnly(t, w, 0, "terraform-provider-estate import -accept-proposals -state-out terraform.tfstate")
		mustHaveIDs(t, w, want)
		w.MustCall(t, mark, "read the other client", 0, func(c faultproxy.Call) bool { return c.Params.Get("ClientId") == otherClient })
		w.MustCall(t, mark, "list the clients", 1, faultproxy.Action("cognito-idp:ListUserPoolClients"))
		w.MustCall(t, mark, "list the topics", 0, faultproxy.Action("sns:ListTopics"))
		w.MustCall(t, mark, "list objects outside the known prefix", 0, func(c faultproxy.Call) bool {
			return c.Action == "ListObjectsV2" && c.Params.Get("prefix") != "shop/"
		})
	})
}
