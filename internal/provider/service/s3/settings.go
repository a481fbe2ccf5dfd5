package s3

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"regexp"

	"github.com/hashicorp/terraform-plugin-framework/resource/schema"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/service"
)

// setting is a part of a bucket's configuration that is a resource of its own. A bucket has one of each at most, so the
// bucket's name is its key.
type setting[M any] struct {
	// read returns the setting, or an error with the code unset if the bucket has none.
	read  func(ctx context.Context, s *awsclient.Session, bucket string) (engine.Live[M], error)
	unset string
}

// resourceType completes a type with what all settings share.
func (p setting[M]) resourceType(t engine.ResourceType[M]) engine.Type {
	t.Service, t.Tier, t.Identity = serviceName, engine.Untaggable, []engine.Part{{Attr: "bucket"}}
	t.ImportID = regexp.MustCompile(`^([^,]+)(?:,\d{12})?$`) // hashicorp/aws appends the expected owner, which every call names here
	t.Get, t.ListByParent, t.ParentType, t.Parents = p.get, p.list, "s3_bucket", settingParents
	t.IsRetryable, t.IsParentNotFound = busy, func(err error) bool { return awsclient.HasCode(err, "NoSuchBucket") }
	return engine.Of(t)
}

func bucketAttribute() schema.Attribute {
	return attrs.RequiredString("Name of the bucket.", attrs.Length(3, longestName),
		attrs.Matches(oldPattern, "must be the name of a bucket, not its ARN"), attrs.Valid(ofOtherKind, ""))
}

func (p setting[M]) get(ctx context.Context, s *awsclient.Session, k engine.Key) (engine.Live[M], error) {
	l, err := p.read(ctx, s, k[0])
	if err == nil {
		l.Key = k
		return l, nil
	}
	foreign, err := explainError(ctx, s, k[0], service.Absent(err, p.unset))
	if foreign {
		err = fmt.Errorf("the bucket %s belongs to another account", k[0])
	}
	return l, err
}

func (p setting[M]) list(ctx context.Context, s *awsclient.Session, k engine.Key) iter.Seq2[engine.Live[M], error] {
	return func(yield func(engine.Live[M], error) bool) {
		if l, err := p.get(ctx, s, k); !errors.Is(err, engine.ErrNotFound) {
			yield(l, err)
		}
	}
}

func settingParents(ctx context.Context, s *awsclient.Session, k engine.Key) ([]engine.Parent, error) {
	l, err := getBucket(ctx, s, k)
	if errors.Is(err, engine.ErrNotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return []engine.Parent{{Type: "s3_bucket", ID: k[0], Tags: l.Tags}}, nil
}
