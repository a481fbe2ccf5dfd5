package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/credentials"
	"github.com/aws/aws-sdk-go-v2/service/iam"
	"github.com/aws/aws-sdk-go-v2/service/iam/types"
	"github.com/aws/aws-sdk-go-v2/service/sts"
)

// What a configuration gets if its manifest names nothing else. The account is the emulator's default.
const (
	defaultAccount = "123456789012"
	defaultRegion  = "us-east-1"
)

// operatorRole is the role of every session.
const operatorRole = "operator"

// accounts gives access to the accounts of an emulator, which tells them apart by the access key.
type accounts struct {
	endpoint string
	// account and region are those of the environment.
	account, region string
	profiles        map[string]string
}

func newAccounts(endpoint string, m manifest) accounts {
	a := accounts{endpoint, cmp.Or(m.Account, defaultAccount), cmp.Or(m.Region, defaultRegion), map[string]string{}}
	maps.Copy(a.profiles, m.Profiles)
	return a
}

// login returns keys of an account. The emulator lets anyone assume any role, and its sessions do not expire.
func (a accounts) login(ctx context.Context, account string) (aws.Credentials, error) {
	anyone := aws.Credentials{AccessKeyID: "anyone", SecretAccessKey: "not-a-secret"}
	out, err := sts.NewFromConfig(a.config(anyone, defaultRegion)).AssumeRole(ctx, &sts.AssumeRoleInput{
		RoleArn: new("arn:aws:iam::" + account + ":role/" + operatorRole), RoleSessionName: new("corpus"),
	})
	if err != nil {
		return aws.Credentials{}, fmt.Errorf("getting keys of account %s: %w", account, err)
	}
	c := out.Credentials
	return aws.Credentials{AccessKeyID: *c.AccessKeyId, SecretAccessKey: *c.SecretAccessKey, SessionToken: *c.SessionToken}, nil
}

// createRole creates the role of the session, which the data source aws_iam_session_context reads.
func (a accounts) createRole(ctx context.Context, keys aws.Credentials) error {
	const trust = `{"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"AWS": "*"}}]}`
	_, err := iam.NewFromConfig(a.config(keys, defaultRegion)).CreateRole(ctx, &iam.CreateRoleInput{
		RoleName: new(operatorRole), AssumeRolePolicyDocument: new(trust),
	})
	if _, exists := errors.AsType[*types.EntityAlreadyExistsException](err); err != nil && !exists {
		return fmt.Errorf("creating the role %s: %w", operatorRole, err)
	}
	return nil
}

func (a accounts) config(keys aws.Credentials, region string) aws.Config {
	return aws.Config{BaseEndpoint: &a.endpoint, Region: region, Credentials: credentials.StaticCredentialsProvider{Value: keys}}
}

// environment writes the profiles to a file in dir, and returns the variables for that file and the environment's account.
func (a accounts) environment(ctx context.Context, dir string) ([]string, error) {
	var profiles []byte
	for _, name := range sortedKeys(a.profiles) {
		keys, err := a.login(ctx, a.profiles[name])
		if err != nil {
			return nil, err
		}
		profiles = fmt.Appendf(profiles, "[%s]\naws_access_key_id = %s\naws_secret_access_key = %s\naws_session_token = %s\n",
			name, keys.AccessKeyID, keys.SecretAccessKey, keys.SessionToken)
	}
	keys, err := a.login(ctx, a.account)
	if err != nil {
		return nil, err
	}
	if err := a.createRole(ctx, keys); err != nil {
		return nil, err
	}
	file := filepath.Join(dir, "credentials")
	return []string{
		"AWS_ACCESS_KEY_ID=" + keys.AccessKeyID, "AWS_SECRET_ACCESS_KEY=" + keys.SecretAccessKey,
		"AWS_SESSION_TOKEN=" + keys.SessionToken, "AWS_REGION=" + a.region, "AWS_SHARED_CREDENTIALS_FILE=" + file,
	}, os.WriteFile(file, profiles, 0o600)
}
