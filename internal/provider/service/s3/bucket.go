package s3

import (
	_ "embed" // for the zones of websites
	"errors"
	"fmt"
	"regexp"
	"strings"
	"time"

	s3types "github.com/aws/aws-sdk-go-v2/service/s3/types"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
)

type bucket struct {
	ARN                types.String `tfsdk:"arn"`
	Name               types.String `tfsdk:"bucket"`
	DomainName         types.String `tfsdk:"bucket_domain_name"`
	Namespace          types.String `tfsdk:"bucket_namespace"`
	Prefix             types.String `tfsdk:"bucket_prefix"`
	Region             types.String `tfsdk:"bucket_region"`
	RegionalDomainName types.String `tfsdk:"bucket_regional_domain_name"`
	ForceDestroy       types.Bool   `tfsdk:"force_destroy"`
	WebsiteZone        types.String `tfsdk:"hosted_zone_id"`
	ObjectLock         types.Bool   `tfsdk:"object_lock_enabled"`
}

// serviceName is the group of the types in the documentation.
const serviceName = "S3 (Simple Storage)"

// longestName is the length of the longest name of a bucket.
const longestName = 63

var (
	// oldPattern matches the names that buckets created in us-east-1 before 2018 may have, and namePattern those of new
	// buckets.
	oldPattern    = regexp.MustCompile(`^[0-9A-Za-z._-]+$`)
	namePattern   = regexp.MustCompile(`^[a-z0-9]([a-z0-9-]|\.[a-z0-9-])*$`)
	prefixPattern = regexp.MustCompile(`^[a-z0-9]([a-z0-9-]|\.[a-z0-9-])*\.?$`)
	// otherKinds are names of directory buckets and access points: the SDK calls other endpoints for them.
	otherKinds = regexp.MustCompile(`(-|--x-s3|-s3alias|--ol-s3|--table-s3|\.mrap)$`)
)

func ofOtherKind(name string) error {
	if otherKinds.MatchString(name) {
		return fmt.Errorf("%q ends in a hyphen, or as names of directory buckets, tables and access points do", name)
	}
	return nil
}

const nameRule = "must consist of small letters, digits, hyphens and single dots, and begin with a letter or digit"

// Bucket is an S3 bucket for general purposes.
var Bucket = engine.Of(engine.ResourceType[bucket]{
	Name:    "s3_bucket",
	Service: serviceName,
	Doc: `A general purpose S3 bucket. Its settings, such as policy and versioning, are separate resources.

Names are shared by all accounts. Every call names the account that the bucket must belong to, so that a bucket of
another account is rejected, regardless of its tags; with ` + "`skip_requesting_account_id`" + ` that account is not known, and
the bucket's tags are trusted. Your own bucket in another region is rejected too.

A refresh reads each bucket in three calls: its tags, its region and its object lock. For more than eight buckets it
lists those of the region first, which saves the call for the region. S3 can neither filter the listing by tag nor show
tags in it: a generated name, and each create of a member of a ` + "`count`" + `, ask once for the tags of every bucket in the
region, so that a bucket whose tags may not be read stops them.

A bucket is created with its tags, and later they are changed one by one. That needs ` + "`s3:TagResource` and `s3:UntagResource`" + `.
Where S3 lacks these or denies them, the tags follow the create, and are written as a whole: read, merged and written, so that
a concurrent tag write may be lost. A bucket with attribute-based access control switched on takes no such
writes. Nor are tags changed one by one where ` + "`endpoints`" + ` names an address of ` + "`s3` and none of `s3control`" + `.`,
	Tier:     engine.ByName,
	Identity: []engine.Part{{Attr: "bucket", Prefix: "bucket_prefix"}},
	Tags:     tags,
	ListsAll: true,
	Attrs: map[string]schema.Attribute{
		"arn": attrs.ComputedString("ARN of the bucket."),
		"bucket": attrs.OptionalComputedString("Name of the bucket, 3 to 63 characters. For a new one: small letters, "+
			"digits, hyphens and single dots. Generated when unset.",
			attrs.Length(3, longestName),
			attrs.Matches(oldPattern, "must consist of letters, digits, dots, hyphens and underscores"),
			attrs.Valid(ofOtherKind, ""),
			attrs.Conflicts("bucket_prefix")),
		"bucket_domain_name": attrs.ComputedString("Domain name of the bucket, without its region."),
		"bucket_namespace": attrs.OptionalComputedString("Namespace of the name: `global`, or `account-regional` for a name "+
			"that ends in `-ACCOUNT-REGION-an`, which no other account can take. Needs `bucket`. Defaults to the namespace that the name implies.",
			attrs.OneOf(s3types.BucketNamespaceAccountRegional, s3types.BucketNamespaceGlobal), attrs.Requires("bucket")),
		"bucket_prefix": attrs.OptionalComputedString("Start of the generated name, up to 37 characters. Default `terraform-`.",
			attrs.Length(1, longestName-attrs.SuffixLength), attrs.Matches(prefixPattern, nameRule)),
		"bucket_region":               attrs.ComputedString("Region that the bucket is in."),
		"bucket_regional_domain_name": attrs.ComputedString("Domain name of the bucket, with its region."),
		"force_destroy": attrs.DefaultBool(false,
			"Whether a destroy deletes the objects first, with all their versions, locked ones included. Default `false`."),
		"hosted_zone_id": attrs.ComputedString("ID of the Route 53 zone of the region's website endpoint, for alias records."),
		"object_lock_enabled": attrs.OptionalComputedBool(
			"Whether object lock is on, which switches versioning on too. Default `false`."),
	},
	ConfigOnly:      []string{"force_destroy"},
	Timeouts:        engine.Timeouts{Create: 20 * time.Minute, Read: 20 * time.Minute, Update: 20 * time.Minute, Delete: time.Hour},
	Get:             getBucket,
	List:            listBuckets,
	Fill:            fillBucket,
	Create:          createBucket,
	Updates:         []engine.Update[bucket]{{Attrs: []string{"force_destroy"}}},
	Delete:          deleteBucket,
	IsAlreadyExists: exists,
	IsRetryable:     busy,
})

// exists reports whether a create found a bucket of that name, in any account.
func exists(err error) bool {
	return errors.Is(err, errExists) || awsclient.HasCode(err, "BucketAlreadyExists", "BucketAlreadyOwnedByYou")
}

// busy reports whether a create or delete of the same name is still in progress.
func busy(err error) bool { return awsclient.HasCode(err, "OperationAborted") }

// regionalSuffix is the end of names in the account's own namespace of a region.
var regionalSuffix = regexp.MustCompile(`-[0-9]{12}(-[a-z0-9-]+)-an$`)

// namespaceOf derives the namespace from a name, because no call returns it.
func namespaceOf(name, region string) s3types.BucketNamespace {
	if m := regionalSuffix.FindStringSubmatch(name); m != nil && strings.TrimPrefix(m[1], "-") == region {
		return s3types.BucketNamespaceAccountRegional
	}
	return s3types.BucketNamespaceGlobal
}

// modelOf is what follows from a bucket's name and the region that it was found in.
func modelOf(s *awsclient.Session, name string) bucket {
	m := bucket{
		ARN:                types.StringValue(arnOf(s, name)),
		Name:               types.StringValue(name),
		DomainName:         types.StringValue(name + ".s3." + s.DNSSuffix()),
		Namespace:          types.StringValue(string(namespaceOf(name, s.Region))),
		Prefix:             attrs.PrefixOf(name),
		RegionalDomainName: types.StringValue(name + ".s3." + s.Region + "." + s.DNSSuffix()),
	}
	if _, after, ok := strings.Cut("\n"+websiteZones, "\n"+s.Region+" "); ok {
		zone, _, _ := strings.Cut(after, "\n")
		m.WebsiteZone = types.StringValue(zone)
	}
	return m
}

func arnOf(s *awsclient.Session, name string) string { return "arn:" + s.Partition + ":s3:::" + name }

// websiteZones are the Route 53 zones of the S3 website endpoints by region, for alias records. No call returns them: they
// are those of https://docs.aws.amazon.com/general/latest/gr/s3.html#s3_website_region_endpoints, and a region that is
// not here yet has none.
//
//go:embed website_zones.txt
var websiteZones string
