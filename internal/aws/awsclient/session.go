// Package awsclient provides access to AWS: it turns a provider block into a Session, creates service clients on demand,
// pages through listings and interprets errors. It knows nothing about resource types.
package awsclient

import (
	"cmp"
	"context"
	"reflect"
	"slices"
	"sync"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/hashicorp/aws-sdk-go-base/v2/endpoints"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
)

// Session is access to one AWS account in one region. It is safe for concurrent use.
type Session struct {
	// Account is the account id, "" when the provider was told not to ask for it.
	Account string
	// Partition is "aws", "aws-cn" or "aws-us-gov".
	Partition string
	// Region is the region that clients of this Session call.
	Region string

	shared *shared
}

// shared is what the Sessions of all regions of one provider configuration have in common.
type shared struct {
	config    aws.Config
	endpoints map[string]string
	pathStyle bool
	// globalS3 selects the global S3 endpoint in us-east-1.
	globalS3 bool
	// anyRegion disables region validation.
	anyRegion bool

	mu      sync.Mutex
	clients map[clientKey]any

	// memos and kept are what Memo and Kept return.
	memos memo.Cache
	kept  sync.Map
}

type clientKey struct {
	kind   reflect.Type
	region string
}

// New returns a Session over a configuration that is complete already: nothing is looked up, validated or called.
// Open is for the provider block; New is for programs and tests that bring their own configuration.
func New(config aws.Config, account, region string) *Session {
	return &Session{
		Account:   account,
		Partition: PartitionOf(region),
		Region:    region,
		shared:    &shared{config: config, clients: map[clientKey]any{}},
	}
}

// DNSSuffix is the end of host names in the session's partition, such as "amazonaws.com".
func (s *Session) DNSSuffix() string {
	p, _ := endpoints.PartitionForRegion(endpoints.DefaultPartitions(), s.Region)
	return cmp.Or(p.DNSSuffix(), "amazonaws.com")
}

// In returns a Session of the same account in another region; "" means the same region.
func (s *Session) In(region string) *Session {
	if region == "" || region == s.Region {
		return s
	}
	other := *s
	other.Region = region
	return &other
}

// Credentials is comparable, and the same for the sessions of all regions of one Open.
type Credentials struct{ shared *shared }

// Credentials identifies what the session signs its calls with.
func (s *Session) Credentials() Credentials { return Credentials{s.shared} }

// CheckRegion validates the region in an argument, unless skip_region_validation is set.
func (s *Session) CheckRegion(argument, region string) error {
	return Config{SkipRegionValidation: s.shared.anyRegion}.checkRegion(argument, region)
}

// PathStyle reports whether s3_use_path_style is set.
func (s *Session) PathStyle() bool { return s.shared.pathStyle }

// Client returns the service client of the session's region, made by build at the first call and kept.
// service is the name in the provider's endpoints block; an endpoint given there becomes the config's BaseEndpoint
// and wins over the AWS_ENDPOINT_URL variables, which the service's own constructor reads.
func Client[C any](s *Session, service string, build func(aws.Config) C) C {
	key := clientKey{reflect.TypeFor[C](), s.Region}
	s.shared.mu.Lock()
	defer s.shared.mu.Unlock()
	if c, ok := s.shared.clients[key].(C); ok {
		return c
	}
	config := s.shared.config.Copy()
	config.Region = s.Region
	if url := s.shared.endpoints[service]; url != "" {
		config.BaseEndpoint = aws.String(url)
		// Constructors ask the sources again and would put AWS_ENDPOINT_URL_<SERVICE> over BaseEndpoint.
		config.ConfigSources = append([]any{endpointSource(url)}, config.ConfigSources...)
	} else if service == "s3" && s.Region == endpoints.UsEast1RegionID && s.shared.globalS3 {
		config.Region = endpoints.AwsGlobalRegionID // the SDK's name for the global address; it signs for us-east-1
	}
	if usesFIPS(config) {
		config.APIOptions = append(slices.Clone(config.APIOptions), new(fipsFallback).add)
	}
	c := build(config)
	s.shared.clients[key] = c
	return c
}

// endpointSource is an SDK configuration source for one custom endpoint. It disables FIPS and dual-stack endpoints,
// which the SDK rejects in combination with a custom one.
type endpointSource string

func (e endpointSource) GetServiceBaseEndpoint(context.Context, string) (string, bool, error) {
	return string(e), true, nil
}

func (endpointSource) GetUseFIPSEndpoint(context.Context) (aws.FIPSEndpointState, bool, error) {
	return aws.FIPSEndpointStateDisabled, true, nil
}

func (endpointSource) GetUseDualStackEndpoint(context.Context) (aws.DualStackEndpointState, bool, error) {
	return aws.DualStackEndpointStateDisabled, true, nil
}

// Memo caches the result of load by name and region until Forget. Concurrent callers share one call. An error is
// returned to all of them, and is not cached.
func Memo[T any](s *Session, name string, load func() (T, error)) (T, error) {
	return memo.Try(&s.shared.memos, s.Region+" "+name, load)
}

// Forget clears the cache of Memo. Call it after a write.
func (s *Session) Forget() { s.shared.memos.Clear() }

// Kept returns the one value of type T for the session's region. Forget does not clear it. T must be safe for
// concurrent use.
func Kept[T any](s *Session) *T {
	v, _ := s.shared.kept.LoadOrStore(clientKey{reflect.TypeFor[T](), s.Region}, new(T))
	kept, _ := v.(*T)
	return kept
}
