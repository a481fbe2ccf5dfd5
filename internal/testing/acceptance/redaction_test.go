package acceptance

import (
	"encoding/base64"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
)

// secrets are planted where secrets enter the provider: in its block, in the environment, and in the address of a proxy.
var secrets = map[string]string{
	"secret_key": "canary+key/of=the-block", "token": "canary+token/of=the-block", "proxy_password": "canaryOfTheProxy",
	"AWS_SECRET_ACCESS_KEY": "canary+key/of=the-environment", "AWS_SESSION_TOKEN": "canary+token/of=the-environment",
}

// withSecrets is a second provider block; the first takes all from the environment.
const withSecrets = `
variable "secret_key" { sensitive = true }
variable "token" { sensitive = true }
variable "proxy_password" { sensitive = true }
variable "proxy" {}

provider "estate" {
  alias      = "keys"
  estate     = "redaction"
  access_key = "AKIAIOSFODNN7EXAMPLE"
  secret_key = var.secret_key
  token      = var.token
  http_proxy = "http://somebody:${var.proxy_password}@${var.proxy}"
}
`

// TestRedaction makes and changes objects with everything logged, has AWS quote the request in an error, and looks for the secrets in
// all that is left: output, log and state. How texts are cleared is tested in internal/aws/awsclient.
func TestRedaction(t *testing.T) {
	withCLI(t, func(t *testing.T, w *Workspace) {
		ctx := t.Context()
		w.Env = append(w.Env, "TF_LOG=TRACE", "TF_LOG_PATH="+filepath.Join(w.Dir, "everything.log"),
			"TF_VAR_proxy="+strings.TrimPrefix(w.Proxy.URL(), "http://"), "AWS_ENDPOINT_URL=http://aws.test")
		w.Env = append(w.Env, "HTTP_PROXY="+w.Proxy.URL())
		for name, secret := range secrets {
			if name == strings.ToLower(name) {
				name = "TF_VAR_" + name
			}
			w.Env = append(w.Env, name+"="+secret)
		}
		start(t, w, "redaction", withSecrets+aVpc()+aRole("redaction", "provider = estate.keys"))
		w.Apply(ctx).Must(t)
		used := w.Proxy.Count(func(c faultproxy.Call) bool { return c.Header.Get("X-Amz-Security-Token") == secrets["token"] })
		if used == 0 {
			t.Error("no call holds the token of the block: it cannot leak from one")
		}
		quoted := "The request was: X-Amz-Security-Token: " + secrets["token"] + "\nProxy-Authorization: Basic " +
			base64.StdEncoding.EncodeToString([]byte("somebody:"+secrets["proxy_password"]))
		w.Proxy.On(faultproxy.Action("iam:UpdateRole"), faultproxy.Answer(403, "SignatureDoesNotMatch", quoted)).Times(1)
		must(t, w.Write("main.tf", withSecrets+aVpc()+aRole("redaction", "provider = estate.keys", `description = "b"`)))
		failed := w.Apply(ctx).MustFail(t, "SignatureDoesNotMatch")
		must(t, w.Write("output", failed.Stdout+failed.Stderr))
		w.Destroy(ctx).Must(t)

		logged := false
		left := os.DirFS(w.Dir)
		must(t, fs.WalkDir(left, ".", func(path string, entry fs.DirEntry, err error) error {
			if err != nil || !entry.Type().IsRegular() {
				return err
			}
			content, err := fs.ReadFile(left, path)
			text := string(content)
			logged = logged || strings.Contains(text, "AWS call")
			for name, secret := range secrets {
				forms := []string{secret, url.QueryEscape(secret), base64.StdEncoding.EncodeToString([]byte("somebody:" + secret))}
				if slices.ContainsFunc(forms, func(form string) bool { return strings.Contains(text, form) }) {
					t.Errorf("%s stands in %s", name, path)
				}
			}
			return err
		}))
		if !logged {
			t.Error("no log has the lines of AWS calls")
		}
	})
}
