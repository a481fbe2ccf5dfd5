package acceptance

import (
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/service/ssm"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// A real CLI decides each of these: a template fails with a null, ignore_changes discards a planned value, and a data source waits for
// an update of what it depends on.
const (
	cacheUserModule = `
variable "password" {}

resource "aws_elasticache_user" "this" {
  count         = 1
  user_id       = "app"
  user_name     = "app"
  access_string = "on ~* +@all"
  engine        = "redis"
  passwords     = [var.password]
  #lifecycle { ignore_changes = [passwords] }
}

output "password" {
  value     = try(one(aws_elasticache_user.this[0].passwords), null)
  sensitive = true
}`
	relayedPasswords = `
resource "random_password" "app" {
  length           = 20
  override_special = "#&<"
}

module "cache" {
  source   = "./cache"
  password = random_password.app.result
}

data "aws_partition" "late" {
  depends_on = [module.cache]
}

resource "aws_ssm_parameter" "url" {
  name  = "/shop/${data.aws_partition.late.partition}/url"
  type  = "SecureString"
  value = "redis://app:${urlencode(module.cache.password)}@cache"
  #lifecycle { ignore_changes = [value] }
}`
)

func TestPasswordThroughAnArgument(t *testing.T) {
	tier.Needs(t, tier.CI)
	withCLI(t, func(t *testing.T, w *Workspace) {
		ctx, ignoring := t.Context(), strings.NewReplacer("#lifecycle", "lifecycle").Replace
		must(t, w.Write("cache/main.tf", cacheUserModule))
		startAWS(t, w, wrapped, AWSBlock(`estate = "shop"`), relayedPasswords)
		w.Apply(ctx).Must(t)
		mustDrill(t, w, map[string]string{})

		must(t, w.Write("cache/main.tf", ignoring(cacheUserModule)))
		lost := pullOutline(t, w)
		must(t, w.ForgetState())
		rebuildAndPush(t, w, 0)
		mustBeRestored(t, w, lost)

		// After a rotation, the password is lost. The rest follows the advice.
		const name, rotated = "/shop/aws/url", "redis://app:rotated@cache"
		_, err := w.AWS.SSM.PutParameter(ctx, &ssm.PutParameterInput{Name: new(name), Value: new(rotated), Overwrite: new(true)})
		must(t, err)
		must(t, w.Write("cache/main.tf", cacheUserModule))
		must(t, w.ForgetState())
		r := runRebuild(t, w, "-json").MustSay(t, "That updates aws_ssm_parameter.url.value, module.cache.aws_elasticache_user.this[0].passwords",
			"why the next plan replaces aws_ssm_parameter.url,")
		if strings.Contains(r.Stdout, "To keep the live values") {
			t.Errorf("ignore_changes is advised, although the data source would still have the parameter replaced:\n%s", r.Stdout)
		}
		direct := strings.NewReplacer("module.cache.password", "random_password.app.result", "[module.cache]", "[]").Replace(relayedPasswords)
		must(t, w.Write("main.tf", direct))
		runRebuild(t, w, "-json").MustSay(t, "ignore_changes: aws_ssm_parameter.url.value, module.cache.aws_elasticache_user.this[0].passwords. Then run")
		must(t, w.Write("main.tf", ignoring(direct)))
		must(t, w.Write("cache/main.tf", ignoring(cacheUserModule)))
		rebuildAndPush(t, w, 1)
		mark := w.Proxy.Mark()
		w.Apply(ctx).Must(t)
		w.MustNotWrite(t, mark)
	})
}
