package sandbox

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/cloudwatchlogs"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	"github.com/aws/aws-sdk-go-v2/service/iam"
	"github.com/aws/aws-sdk-go-v2/service/route53"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/aws-sdk-go-v2/service/secretsmanager"
	"github.com/aws/aws-sdk-go-v2/service/sns"
	"github.com/aws/aws-sdk-go-v2/service/ssm"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

// Clients are the SDK clients of one account and region.
type Clients struct {
	EC2     *ec2.Client
	IAM     *iam.Client
	Logs    *cloudwatchlogs.Client
	Route53 *route53.Client
	S3      *s3.Client
	Secrets *secretsmanager.Client
	SNS     *sns.Client
	SSM     *ssm.Client

	config aws.Config
}

func newClients(config aws.Config) *Clients {
	return &Clients{
		EC2:     ec2.NewFromConfig(config),
		IAM:     iam.NewFromConfig(config),
		Logs:    cloudwatchlogs.NewFromConfig(config),
		Route53: route53.NewFromConfig(config),
		S3:      s3.NewFromConfig(config, func(o *s3.Options) { o.UsePathStyle = true }),
		Secrets: secretsmanager.NewFromConfig(config),
		SNS:     sns.NewFromConfig(config),
		SSM:     ssm.NewFromConfig(config),
		config:  config,
	}
}

// In returns clients of the same account in another region.
func (c *Clients) In(region string) *Clients {
	config := c.config.Copy()
	config.Region = region
	return newClients(config)
}

// Resource is a remote object of one of the native provider's types.
type Resource struct {
	// Type is a name such as estate_vpc, and ID the value of the id attribute.
	Type, ID string
	// Tags are all its tags. An untaggable resource has those of its parent.
	Tags map[string]string
	// Created is set for roles and log groups.
	Created time.Time

	remove func(context.Context) error
}

// String returns type, ID and tags on one line.
func (r Resource) String() string { return fmt.Sprintf("%s %s %v", r.Type, r.ID, r.Tags) }

// Delete deletes a listed resource with its contents, such as a role's policies. It succeeds if the resource is gone.
func (r Resource) Delete(ctx context.Context) error {
	if err := r.remove(ctx); err != nil && !isNotFound(err) {
		return fmt.Errorf("deleting %s %s: %w", r.Type, r.ID, err)
	}
	return nil
}

type lister func(*Clients, context.Context) ([]Resource, error)

var listers = map[string]lister{
	"estate_cloudwatch_log_group":            (*Clients).logGroups,
	"estate_eip":                             (*Clients).addresses,
	"estate_iam_policy":                      (*Clients).policies,
	"estate_iam_role":                        (*Clients).roles,
	"estate_iam_role_policy":                 under((*Clients).roles, (*Clients).inlinePolicies),
	"estate_iam_role_policy_attachment":      under((*Clients).roles, (*Clients).attachments),
	"estate_internet_gateway":                (*Clients).gateways,
	"estate_nat_gateway":                     (*Clients).natGateways,
	"estate_route":                           under((*Clients).routeTables, (*Clients).routes),
	"estate_route53_record":                  under((*Clients).zones, (*Clients).records),
	"estate_route53_zone":                    (*Clients).zones,
	"estate_route_table":                     (*Clients).routeTables,
	"estate_route_table_association":         under((*Clients).subnets, (*Clients).associations),
	"estate_s3_bucket":                       (*Clients).buckets,
	"estate_s3_bucket_policy":                under((*Clients).buckets, (*Clients).bucketPolicy),
	"estate_s3_bucket_public_access_block":   under((*Clients).buckets, (*Clients).publicAccessBlock),
	"estate_s3_bucket_versioning":            under((*Clients).buckets, (*Clients).versioning),
	"estate_security_group":                  (*Clients).securityGroups,
	"estate_subnet":                          (*Clients).subnets,
	"estate_vpc":                             (*Clients).vpcs,
	"estate_vpc_security_group_egress_rule":  rules(true),
	"estate_vpc_security_group_ingress_rule": rules(false),
}

// List returns all resources of a type in the region, sorted by ID.
func (c *Clients) List(ctx context.Context, typeName string) ([]Resource, error) {
	list, ok := listers[typeName]
	if !ok {
		return nil, fmt.Errorf("package sandbox cannot list %s: add it to listers", typeName)
	}
	all, err := list(c, ctx)
	if err != nil {
		return nil, fmt.Errorf("listing %s: %w", typeName, err)
	}
	for i := range all {
		all[i].Type = typeName
	}
	slices.SortFunc(all, func(a, b Resource) int { return cmp.Compare(a.ID, b.ID) })
	return all, nil
}

// childLister lists the untaggable resources of one parent.
type childLister func(c *Clients, ctx context.Context, parent string) ([]Resource, error)

func under(listParents lister, listChildren childLister) lister {
	return func(c *Clients, ctx context.Context) (all []Resource, _ error) {
		parents, err := listParents(c, ctx)
		for _, parent := range parents {
			children, err := listChildren(c, ctx, parent.ID)
			if err != nil && !isNotFound(err) {
				return nil, err
			}
			for _, child := range children {
				child.Tags = parent.Tags
				all = append(all, child)
			}
		}
		return all, err
	}
}

func (c *Clients) deleteChildren(ctx context.Context, parent string, list childLister) error {
	children, err := list(c, ctx, parent)
	for _, child := range children {
		err = errors.Join(err, child.Delete(ctx))
	}
	return err
}

// paginator is what the SDK's paginators have in common.
type paginator[Page, Options any] interface {
	HasMorePages() bool
	NextPage(context.Context, ...func(*Options)) (Page, error)
}

// collect returns the items of all pages.
func collect[P, O, T any](ctx context.Context, pages paginator[P, O], items func(P) []T) (all []T, _ error) {
	for pages.HasMorePages() {
		page, err := pages.NextPage(ctx)
		if err != nil {
			return nil, err
		}
		all = append(all, items(page)...)
	}
	return all, nil
}

// deletion returns a function that makes one SDK call.
func deletion[In, Out, O any](call func(context.Context, In, ...func(*O)) (Out, error), in In) func(context.Context) error {
	return func(ctx context.Context) error {
		_, err := call(ctx, in)
		return err
	}
}

// TagMap converts the tags of any service.
func TagMap[T any](tags []T, pair func(T) (key, value *string)) map[string]string {
	out := map[string]string{}
	for _, tag := range tags {
		key, value := pair(tag)
		out[aws.ToString(key)] = aws.ToString(value)
	}
	return out
}

// isNotFound reports whether a resource is gone. Parallel tests delete theirs in the middle of a listing.
func isNotFound(err error) bool {
	return strings.HasPrefix(awsclient.Code(err), "NoSuch") || strings.Contains(awsclient.Code(err), "NotFound")
}
