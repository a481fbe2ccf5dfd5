package acceptance

import (
	"crypto/md5" //nolint:gosec // G501: the S3 backend's checksum.
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/credentials"
	"github.com/aws/aws-sdk-go-v2/service/dynamodb"
	dynamotypes "github.com/aws/aws-sdk-go-v2/service/dynamodb/types"
	"github.com/aws/aws-sdk-go-v2/service/s3"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// s3Backend is a workspace whose state is in S3, with the means to damage it.
type s3Backend struct {
	*scenario
	dynamoDB *dynamodb.Client
	// key is that of the state's object, and vpc the ID that every recovery must find.
	key, vpc        string
	table, lockFile bool
}

const (
	withTable    = "dynamodb_table = \"locks\"\n"
	withLockFile = "use_lockfile = true\n"
	// inWorkspace makes the test select the workspace prod.
	inWorkspace = "workspace_key_prefix = \"all/envs\"\n"
)

func newS3Backend(t *testing.T, w *Workspace, settings, more string) *s3Backend {
	t.Helper()
	ctx := t.Context()
	b := &s3Backend{
		scenario: &scenario{Workspace: w, t: t}, key: "shop.tfstate",
		table: strings.Contains(settings, withTable), lockFile: strings.Contains(settings, withLockFile),
		dynamoDB: dynamodb.New(dynamodb.Options{
			Region: Region, BaseEndpoint: &w.account.URL, Credentials: credentials.NewStaticCredentialsProvider("a", "b", ""),
		}),
	}
	b.createBucket("state")
	_, err := b.dynamoDB.CreateTable(ctx, &dynamodb.CreateTableInput{
		TableName: aws.String("locks"), BillingMode: dynamotypes.BillingModePayPerRequest,
		KeySchema:            []dynamotypes.KeySchemaElement{{AttributeName: aws.String("LockID"), KeyType: dynamotypes.KeyTypeHash}},
		AttributeDefinitions: []dynamotypes.AttributeDefinition{{AttributeName: aws.String("LockID"), AttributeType: "S"}},
	})
	must(t, err)
	start(t, w, "shop", stepsNetwork+fmt.Sprintf(`
terraform {
  backend "s3" {
    bucket         = %q
    key            = %q
    use_path_style = true
    %s
  }
  %s
}`, b.bucket("state"), b.key, settings, more))
	if strings.Contains(settings, inWorkspace) {
		w.Run(ctx, "workspace", "new", "prod").Must(t)
		b.key = "all/envs/prod/" + b.key
	}
	w.Apply(ctx).Must(t)
	b.vpc = b.storedVPC()
	return b
}

func (b *s3Backend) storedVPC() string {
	for _, r := range pullOutline(b.t, b.Workspace).Resources {
		if r.Type == "estate_vpc" {
			return fmt.Sprint(r.Instances[0].Attributes.ID)
		}
	}
	return ""
}

// get returns the state's object, or "" if there is none.
func (b *s3Backend) get() string {
	out, err := b.AWS.S3.GetObject(b.t.Context(), &s3.GetObjectInput{Bucket: aws.String(b.bucket("state")), Key: &b.key})
	if err != nil {
		return ""
	}
	defer out.Body.Close()
	text, err := io.ReadAll(out.Body)
	must(b.t, err)
	return string(text)
}

func (b *s3Backend) put(suffix, text string) {
	_, err := b.AWS.S3.PutObject(b.t.Context(), &s3.PutObjectInput{
		Bucket: aws.String(b.bucket("state")), Key: aws.String(b.key + suffix), Body: strings.NewReader(text),
	})
	must(b.t, err)
}

func (b *s3Backend) putItem(suffix, attribute, value string) {
	if !b.table {
		return
	}
	_, err := b.dynamoDB.PutItem(b.t.Context(), &dynamodb.PutItemInput{TableName: aws.String("locks"), Item: map[string]dynamotypes.AttributeValue{
		"LockID":  &dynamotypes.AttributeValueMemberS{Value: b.bucket("state") + "/" + b.key + suffix},
		attribute: &dynamotypes.AttributeValueMemberS{Value: value},
	}})
	must(b.t, err)
}

// store writes a state as the CLI does.
func (b *s3Backend) store(text string) {
	b.put("", text)
	b.putItem("-md5", "Digest", fmt.Sprintf("%x", md5.Sum([]byte(text)))) //nolint:gosec // G401: the S3 backend's checksum.
}

func (b *s3Backend) deleteState() {
	_, err := b.AWS.S3.DeleteObject(b.t.Context(), &s3.DeleteObjectInput{Bucket: aws.String(b.bucket("state")), Key: &b.key})
	must(b.t, err)
}

func (b *s3Backend) lock(info string) {
	if b.putItem("", "Info", info); b.lockFile {
		b.put(".tflock", info)
	}
}

// mustRecover follows the printed steps to an empty plan. They must keep a copy of the stored state.
func (b *s3Backend) mustRecover(options string, phrases ...string) {
	b.t.Helper()
	stored := b.get()
	r := recoverInShell(b.t, b.Workspace, options).MustSay(b.t, phrases...)
	if r.Exit != 0 {
		r = followSteps(b.t, b.Workspace, r.MustSay(b.t, "Backend must be repaired first")).Must(b.t)
		r.Stdout = r.Stdout[strings.LastIndex(r.Stdout, "\nWrote "):]
	}
	followSteps(b.t, b.Workspace, r).Must(b.t).MustSay(b.t, "No changes.")
	if saved := takeCopy(b.t, b.Workspace); saved != stored {
		b.t.Errorf("the backend held\n%s\nand the copy is\n%s", stored, saved)
	}
	if got := b.storedVPC(); got != b.vpc {
		b.t.Errorf("the state has the VPC %q, want %s", got, b.vpc)
	}
}

func (b *s3Backend) recoverFromEachDamage() {
	b.put("", b.get()[:500])
	b.mustRecover("", "is truncated")
	b.store(unrelatedState)
	b.mustRecover("", "another configuration's")
	b.lock(staleLock)
	b.mustRecover("", "ci@runner", "force-unlock")
	b.deleteState()
	b.lock(staleLock)
	if b.table {
		b.mustRecover("", "ci@runner", "DynamoDB still has its digest")
		b.put("", b.get()+"\n")
		b.mustRecover("", "not the one that the CLI wrote last", "already in the state")
	} else {
		b.mustRecover("", "ci@runner")
	}
}

var lockings = map[string]string{"DynamoDB": withTable, "lock file": withLockFile + inWorkspace}

func TestStepsOverADamagedS3Backend(t *testing.T) {
	tier.Needs(t, tier.CI)
	for name, settings := range lockings {
		t.Run(name, func(t *testing.T) {
			eachCLI(t, func(t *testing.T, w *Workspace) { newS3Backend(t, w, settings, "").recoverFromEachDamage() })
		})
	}
}

const encryptedWithVariable = `
  encryption {
    key_provider "pbkdf2" "main" {
      passphrase = var.passphrase
      iterations = 200000
    }
    method "aes_gcm" "main" {
      keys = key_provider.pbkdf2.main
    }
    state {
      method = method.aes_gcm.main
    }
  }
}

variable "passphrase" {
  default = "the passphrase that was lost"`

func TestStepsAfterALostKey(t *testing.T) {
	tier.Needs(t, tier.CI)
	for name, settings := range lockings {
		t.Run(name, func(t *testing.T) {
			withAbleCLI(t, func(cli CLI) bool { return cli.Command() == "tofu" }, func(t *testing.T, w *Workspace) {
				b := newS3Backend(t, w, settings, encryptedWithVariable)
				if b.table { // the key is not lost, but the CLI does not get as far as using it
					b.putItem("-md5", "Digest", strings.Repeat("0", 32))
					b.mustRecover("", "Only the CLI can read")
				}
				stored := b.get()
				must(t, w.Write("new.tfvars", `passphrase = "the passphrase from now on"`))
				r := recoverInShell(t, w, "-var-file=new.tfvars").Must(t).MustSay(t, "a wrong passphrase gives the same error")
				followSteps(t, w, r).Must(t).MustSay(t, "No changes.")
				if now := b.get(); takeCopy(t, w) != stored || now == stored || !strings.Contains(now, "encrypted_data") {
					t.Errorf("the copy is not what was stored, or the backend holds\n%s", now)
				}
			})
		})
	}
}

// Only the backend's own settings lead to the bucket, and it locks in both places.
func TestStepsUseTheBackendsSettings(t *testing.T) {
	tier.Needs(t, tier.All)
	eachCLI(t, func(t *testing.T, w *Workspace) {
		must(t, w.Write("credentials", "[states]\naws_access_key_id = AKIAIOSFODNN7EXAMPLE\naws_secret_access_key = states\n"))
		b := newS3Backend(t, w, withTable+withLockFile+inWorkspace+fmt.Sprintf(`
    region                   = %q
    encrypt                  = true
    profile                  = "states"
    shared_credentials_files = [%q]
    endpoints                = { s3 = %[3]q, dynamodb = %[3]q, sts = %[3]q }
    assume_role              = { role_arn = "arn:aws:iam::%s:role/states", external_id = "shop", tags = { Team = "a b" } }`,
			Region, filepath.Join(w.Dir, "credentials"), w.Proxy.URL(), w.Account), "")
		b.recoverFromEachDamage()

		b.lock("{")
		b.mustRecover("", "does not name its holder")
		b.put(".tflock", staleLock)
		b.mustRecover("", "ci@runner")

		denial := w.Proxy.On(faultproxy.Action("s3:GetObject", "s3:HeadObject"), faultproxy.Deny())
		recoverInShell(t, w, "").MustFail(t, "does not show that the state is damaged")
		denial.Remove()

		// In a new clone, init fails on the damaged state.
		b.store(b.get()[:500])
		must(t, os.RemoveAll(filepath.Join(w.Dir, ".terraform")))
		w.Env = append(w.Env, "TF_WORKSPACE=prod")
		w.Init(t.Context()).MustFail(t)
		b.mustRecover("", "is truncated")
	})
}
