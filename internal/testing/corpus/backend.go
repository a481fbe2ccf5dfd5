package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"github.com/aws/aws-sdk-go-v2/service/dynamodb"
	dynamodbtypes "github.com/aws/aws-sdk-go-v2/service/dynamodb/types"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	s3types "github.com/aws/aws-sdk-go-v2/service/s3/types"
	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
)

// backend is an S3 backend on the emulator.
type backend struct {
	bucket, key, table, region string
	s3                         *s3.Client
	dynamodb                   *dynamodb.Client
}

// openBackend returns the S3 backend of a root module, with the access that its block describes, or nil if the state is local.
func openBackend(ctx context.Context, a accounts, dir string, m manifest) (*backend, error) {
	settings, err := readBackend(dir)
	if err != nil || settings == nil {
		return nil, err
	}
	maps.Copy(settings, m.BackendConfig)
	b := &backend{bucket: settings["bucket"], key: settings["key"], table: settings["dynamodb_table"]}
	if b.bucket == "" || b.key == "" {
		return nil, fmt.Errorf("the backend in %s has no bucket or no key: set backend_config in %s", dir, manifestFile)
	}
	if m.Workspace != "" && m.Workspace != "default" {
		b.key = cmp.Or(settings["workspace_key_prefix"], "env:") + "/" + m.Workspace + "/" + b.key
	}
	account := a.account
	if profile := settings["profile"]; profile != "" {
		if account = a.profiles[profile]; account == "" {
			return nil, fmt.Errorf("the backend in %s uses profile %s: add it to profiles in %s", dir, profile, manifestFile)
		}
	}
	if role, err := arn.Parse(settings["role_arn"]); err == nil {
		account = role.AccountID
	}
	keys, err := a.login(ctx, account)
	if err != nil {
		return nil, err
	}
	b.region = cmp.Or(settings["region"], a.region)
	b.s3 = s3.NewFromConfig(a.config(keys, b.region), func(o *s3.Options) { o.UsePathStyle = true })
	b.dynamodb = dynamodb.NewFromConfig(a.config(keys, b.region))
	return b, nil
}

// addBackend gives a root module an S3 backend with a lock table, unless it has an S3 backend.
func addBackend(dir, region string) error {
	if settings, err := readBackend(dir); err != nil || settings != nil {
		return err
	}
	const block = `terraform {
  backend "s3" {
    bucket         = "corpus-states"
    key            = "corpus.tfstate"
    region         = %q
    dynamodb_table = "corpus-locks"
    use_path_style = true
  }
}
`
	return os.WriteFile(filepath.Join(dir, "corpus_backend.tf"), fmt.Appendf(nil, block, region), 0o644)
}

// serves reports whether a call is for the backend's bucket or lock table. A local state has no calls.
func (b *backend) serves(c faultproxy.Call) bool {
	return b != nil && (c.Service == "s3" && strings.HasPrefix(c.Path, "/"+b.bucket+"/") ||
		c.Service == "dynamodb" && b.table != "" && c.Params.Get("TableName") == b.table)
}

// readBackend returns the string arguments of a root module's S3 backend, with those of assume_role, or nil if it has none.
func readBackend(dir string) (map[string]string, error) {
	for _, name := range configurationFiles(dir) {
		source, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			return nil, err
		}
		for _, settings := range blocks(parse(source), "terraform") {
			for _, block := range blocks(settings.Body, "backend") {
				if slices.Contains(block.Labels, "s3") {
					return stringArguments(block.Body), nil
				}
			}
		}
	}
	return nil, nil
}

func stringArguments(body *hclsyntax.Body) map[string]string {
	found := map[string]string{}
	add := func(name string, expression hcl.Expression) {
		if value, diagnostics := expression.Value(nil); !diagnostics.HasErrors() && value.Type() == cty.String {
			found[name] = value.AsString()
		}
	}
	for name, attribute := range body.Attributes {
		add(name, attribute.Expr)
		if pairs, _ := hcl.ExprMap(attribute.Expr); name == "assume_role" {
			for _, pair := range pairs {
				add(hcl.ExprAsKeyword(pair.Key), pair.Value)
			}
		}
	}
	for _, block := range blocks(body, "assume_role") {
		maps.Copy(found, stringArguments(block.Body))
	}
	return found
}

// create creates the bucket and the lock table, unless a prerequisite has.
func (b *backend) create(ctx context.Context) error {
	if _, err := b.s3.HeadBucket(ctx, &s3.HeadBucketInput{Bucket: &b.bucket}); err != nil {
		input := &s3.CreateBucketInput{Bucket: &b.bucket}
		if b.region != "us-east-1" { // S3 rejects that one as a constraint.
			input.CreateBucketConfiguration = &s3types.CreateBucketConfiguration{
				LocationConstraint: s3types.BucketLocationConstraint(b.region),
			}
		}
		if _, err := b.s3.CreateBucket(ctx, input); err != nil {
			return fmt.Errorf("creating the backend's bucket: %w", err)
		}
	}
	if b.table == "" {
		return nil
	}
	key := aws.String("LockID")
	_, err := b.dynamodb.CreateTable(ctx, &dynamodb.CreateTableInput{
		TableName: &b.table, BillingMode: dynamodbtypes.BillingModePayPerRequest,
		AttributeDefinitions: []dynamodbtypes.AttributeDefinition{{AttributeName: key, AttributeType: "S"}},
		KeySchema:            []dynamodbtypes.KeySchemaElement{{AttributeName: key, KeyType: dynamodbtypes.KeyTypeHash}},
	})
	if _, exists := errors.AsType[*dynamodbtypes.ResourceInUseException](err); err != nil && !exists {
		return fmt.Errorf("creating the backend's lock table: %w", err)
	}
	return nil
}

// deleteAnyState is deleteState for a backend that may have none.
func (b *backend) deleteAnyState(ctx context.Context) error {
	err := b.deleteState(ctx)
	if _, none := errors.AsType[*s3types.NotFound](err); none {
		return nil
	}
	return err
}

// deleteState deletes the state and its digest. S3 would also report success for a wrong key, so it looks first.
func (b *backend) deleteState(ctx context.Context) error {
	_, err := b.s3.HeadObject(ctx, &s3.HeadObjectInput{Bucket: &b.bucket, Key: &b.key})
	if err == nil {
		_, err = b.s3.DeleteObject(ctx, &s3.DeleteObjectInput{Bucket: &b.bucket, Key: &b.key})
	}
	if err == nil && b.table != "" {
		digest := &dynamodbtypes.AttributeValueMemberS{Value: b.bucket + "/" + b.key + "-md5"}
		_, err = b.dynamodb.DeleteItem(ctx, &dynamodb.DeleteItemInput{
			TableName: &b.table, Key: map[string]dynamodbtypes.AttributeValue{"LockID": digest},
		})
	}
	if err != nil {
		return fmt.Errorf("deleting s3://%s/%s: %w", b.bucket, b.key, err)
	}
	return nil
}
