package backend

import (
	"context"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"regexp"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/dynamodb"
	dynamotypes "github.com/aws/aws-sdk-go-v2/service/dynamodb/types"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/input"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
)

// The S3 backend derives the names of its digest and its lock file from that of the state.
const (
	digestSuffix   = "-md5"
	lockFileSuffix = ".tflock"
)

// s3Store is one workspace of an S3 backend.
type s3Store struct {
	settings
	bucket, key, table string
	isDefault          bool
	open               func(context.Context, cty.Value) (*awsclient.Session, error)
	session            *awsclient.Session
}

func newS3Store(b location.Backend, workspace string, open func(context.Context, cty.Value) (*awsclient.Session, error)) *s3Store {
	return &s3Store{
		settings: currentSettings(b.Config), bucket: b.Setting("bucket"), key: b.S3Key(workspace),
		table: b.Setting("dynamodb_table"), isDefault: workspace == "default", open: open,
	}
}

// path is also the ID of the lock in DynamoDB.
func (s *s3Store) path() string { return s.bucket + "/" + s.key }

var validDigest = regexp.MustCompile(`^[0-9a-f]{32}$`)

func (s *s3Store) read(ctx context.Context) (c contents) {
	succeeded := func(what string, err error) bool {
		if err != nil {
			c.unchecked = append(c.unchecked, fmt.Sprintf("Could not check %s: %s.", what, strings.TrimRight(awsclient.Message(err), ". ")))
		}
		return err == nil
	}
	if s.session == nil && !succeeded("the backend's digest and locks", s.connect(ctx)) {
		return c
	}
	state, etag, exists, err := s.getObject(ctx, s.key)
	if c.known = succeeded("the state's object", err); c.known {
		c.state, c.etag, c.missingWorkspace = state, etag, !exists && !s.isDefault
	}
	if s.table != "" {
		digest, _, err := s.getItem(ctx, s.path()+digestSuffix, "Digest")
		if succeeded("the digest in DynamoDB", err) && validDigest.MatchString(digest) { // the CLI ignores any other
			c.digest = digest
		}
		if info, exists, err := s.getItem(ctx, s.path(), "Info"); succeeded("the lock in DynamoDB", err) && exists {
			c.locks = append(c.locks, s.lockItem(parseLock([]byte(info), "the DynamoDB table "+s.table)))
		}
	}
	if s.flag("use_lockfile") {
		key := s.key + lockFileSuffix
		if info, etag, exists, err := s.getObject(ctx, key); succeeded("the lock file", err) && exists {
			c.locks = append(c.locks, s.lockFile(parseLock(info, "s3://"+s.bucket+"/"+key), etag))
		}
	}
	return c
}

func (s *s3Store) connect(ctx context.Context) error {
	block, err := s.providerBlock()
	if err == nil {
		s.session, err = s.open(ctx, block)
	}
	return err
}

// getObject takes only NoSuchKey for absence. A missing bucket may be mistyped, and a denial may hide the object.
func (s *s3Store) getObject(ctx context.Context, key string) (data []byte, etag string, exists bool, err error) {
	client := awsclient.Client(s.session, "s3", func(c aws.Config) *s3.Client {
		return s3.NewFromConfig(c, func(o *s3.Options) { o.UsePathStyle = s.session.PathStyle() })
	})
	in := &s3.GetObjectInput{Bucket: &s.bucket, Key: &key}
	if secret := s.customerKey(); secret != "" {
		in.SSECustomerAlgorithm, in.SSECustomerKey, in.SSECustomerKeyMD5 = aws.String("AES256"), &secret, aws.String(keyDigest(secret))
	}
	out, err := client.GetObject(ctx, in)
	if awsclient.HasCode(err, "NoSuchKey") {
		return nil, "", false, nil
	} else if err != nil {
		return nil, "", false, err
	}
	defer out.Body.Close()
	data, err = input.ReadAll(out.Body, input.MaxState)
	return data, aws.ToString(out.ETag), true, err
}

// keyDigest returns the checksum that S3 requires with a customer's key. Both are in base64.
func keyDigest(key string) string {
	raw, _ := base64.StdEncoding.DecodeString(key) // init has validated it
	sum, _ := hex.DecodeString(digestOf(raw))
	return base64.StdEncoding.EncodeToString(sum)
}

func (s *s3Store) getItem(ctx context.Context, id, attribute string) (value string, exists bool, err error) {
	client := awsclient.Client(s.session, "dynamodb", func(c aws.Config) *dynamodb.Client { return dynamodb.NewFromConfig(c) })
	out, err := client.GetItem(ctx, &dynamodb.GetItemInput{
		TableName: &s.table, ConsistentRead: aws.Bool(true),
		Key: map[string]dynamotypes.AttributeValue{"LockID": &dynamotypes.AttributeValueMemberS{Value: id}},
	})
	if err != nil {
		return "", false, err
	}
	if text, ok := out.Item[attribute].(*dynamotypes.AttributeValueMemberS); ok {
		value = text.Value
	}
	return value, len(out.Item) > 0, nil
}
