package inventory

import (
	"cmp"
	"context"
	"errors"
	"regexp"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagging"
)

// ErrNoARN means that a resource's attributes do not identify it for a tag call.
var ErrNoARN = errors.New("the state does not record its ARN")

// WriteTags removes and then sets tags on one resource, through its service's tag call or else the tagging API. It does
// not check ownership. attribute returns a string attribute of the resource's state, or "" if there is none.
func WriteTags(
	ctx context.Context, s *awsclient.Session, typeName string, attribute func(name string) string,
	set map[string]string, remove []string,
) error {
	if len(set)+len(remove) == 0 {
		return nil
	}
	res := identify(typeName, attribute)
	if res.ARN.Resource == "" {
		return ErrNoARN
	}
	s, name := res.Session(s)
	return tagging.Write(ctx, s, []string{name.String()}, set, remove)[name.String()]
}

// identify returns the id, ARN and region of a taggable resource. StateResource.Session completes the ARN.
func identify(typeName string, attribute func(name string) string) StateResource {
	a := taggingARN(awstypes.Name(typeName), attribute)
	return StateResource{ID: attribute("id"), ARN: a, Region: cmp.Or(a.Region, attribute("region")), Attribute: attribute}
}

var repeatedSlashes = regexp.MustCompile("/+")

// taggingARN returns the ARN that tag calls need, or zero if the attributes do not determine it.
func taggingARN(typeName string, attribute func(name string) string) arn.ARN {
	name := strings.TrimPrefix(typeName, "aws_")
	a, _ := arn.Parse(cmp.Or(attribute("arn"), attribute("id"))) // zero if neither is an ARN
	inEC2 := func(id string) arn.ARN {
		if id == "" {
			return arn.ARN{}
		}
		a.Service, a.Resource = "ec2", strings.ReplaceAll(name, "_", "-")+"/"+id
		return a
	}
	switch name {
	case "key_pair", "placement_group": // their id and ARN contain the name
		return inEC2(attribute(name + "_id"))
	case "spot_instance_request": // its arn attribute is that of the instance
		return inEC2(attribute("id"))
	case "s3_object", "s3_object_copy", "s3_bucket_object":
		bucket, err := arn.Parse(attribute("bucket"))
		if err != nil {
			bucket = arn.ARN{Service: "s3", Resource: attribute("bucket")}
		}
		// hashicorp/aws normalizes a key in this way before it calls S3.
		key := strings.TrimLeft(strings.TrimPrefix(attribute("key"), "./"), "/")
		if key == "" {
			return a
		}
		bucket.Resource += "/" + repeatedSlashes.ReplaceAllString(key, "/")
		return bucket
	}
	if a.Resource != "" {
		return a
	}
	if imports.OfEC2(typeName) {
		return inEC2(attribute("id"))
	}
	// Some types name the attribute after themselves, as aws_eks_access_entry does with access_entry_arn.
	service, rest, _ := strings.Cut(name, "_")
	for ; rest != ""; _, rest, _ = strings.Cut(rest, "_") {
		own, err := arn.Parse(attribute(rest + "_arn"))
		if err == nil && strings.HasPrefix(service, strings.ReplaceAll(own.Service, "-", "")) {
			return own
		}
	}
	return arn.ARN{}
}
