package discovery

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
)

var (
	// ErrUnsupported means that there is no search for a resource type.
	ErrUnsupported = errors.New("no search for this resource type")
	// ErrUnknownArgument means that a search needs an argument whose value is not known yet.
	ErrUnknownArgument = errors.New("an argument is not known yet")
)

type search struct {
	run func(context.Context, *query) error
	// needs lists the arguments that must be known, separated by spaces. Others only narrow the result.
	needs string
}

// searches has the values of the type table's search column.
var searches = map[string]search{
	"accelerator_listeners":      {acceleratorListeners, "accelerator_arn"},
	"access_keys":                {accessKeys, "user"},
	"account_setting":            {accountSetting, "account_id"},
	"acl_associations":           {aclAssociations, "network_acl_id subnet_id"},
	"backup_selections":          {backupSelections, "plan_id name"},
	"buckets":                    {buckets, "bucket bucket_prefix"},
	"default_security_group":     {defaultSecurityGroup, "vpc_id"},
	"default_subnet":             {defaultSubnet, "availability_zone"},
	"default_vpc":                {defaultVPC, ""},
	"delegation_sets":            {delegationSets, "reference_name"},
	"ecs_services":               {ecsServices, "cluster name"},
	"endpoint_groups":            {endpointGroups, "listener_arn endpoint_group_region"},
	"event_source_mappings":      {eventSourceMappings, "function_name"},
	"event_targets":              {eventTargets, "event_bus_name rule target_id"},
	"group_policies":             {groupPolicies, "group name name_prefix"},
	"hosted_zones":               {hostedZones, "name"},
	"http_authorizers":           {httpAuthorizers, "api_id"},
	"http_deployments":           {httpDeployments, "api_id"},
	"http_integration_responses": {httpIntegrationResponses, "api_id integration_id integration_response_key"},
	"http_integrations":          {httpIntegrations, "api_id"},
	"http_mappings":              {httpMappings, "domain_name"},
	"http_models":                {httpModels, "api_id name"},
	"http_route_responses":       {httpRouteResponses, "api_id route_id route_response_key"},
	"http_routes":                {httpRoutes, "api_id route_key"},
	"instance_profiles":          {instanceProfiles.search, "name name_prefix"},
	"ipv4_associations":          {ipv4Associations, "vpc_id"},
	"ipv6_associations":          {ipv6Associations, "vpc_id"},
	"key_groups":                 {keyGroups, "name"},
	"key_pairs":                  {keyPairs, "key_name key_name_prefix"},
	"kms_aliases":                {kmsAliases, "target_key_id name name_prefix"},
	"kms_external_keys":          {keyKind{external: true}.search, ""},
	"kms_grants":                 {kmsGrants, "key_id"},
	"kms_keys":                   {keyKind{}.search, ""},
	"kms_replica_external_keys":  {keyKind{external: true, replica: true}.search, ""},
	"kms_replica_keys":           {keyKind{replica: true}.search, ""},
	"lambda_permissions":         {lambdaPermissions, "function_name qualifier statement_id statement_id_prefix"},
	"layer_versions":             {layerVersions, "layer_name"},
	"origin_access_controls":     {originAccessControls, "name"},
	"policies":                   {policies.search, "name name_prefix"},
	"public_keys":                {publicKeys, "name name_prefix"},
	"query_definitions":          {queryDefinitions, "name"},
	"query_log_associations":     {queryLogAssociations, "resource_id resolver_query_log_config_id"},
	"query_logs":                 {queryLogs, "zone_id"},
	"rest_authorizers":           {restAuthorizers, "rest_api_id"},
	"rest_deployments":           {restDeployments, "rest_api_id"},
	"rest_resources":             {restResources, "rest_api_id parent_id path_part"},
	"rest_validators":            {restValidators, "rest_api_id"},
	"role_policies":              {rolePolicies, "role name name_prefix"},
	"roles":                      {roles.search, "name name_prefix"},
	"schedule":                   {schedule, "group_name name"},
	"service_linked_roles":       {serviceLinkedRoles, "aws_service_name custom_suffix"},
	"ssh_keys":                   {sshKeys, "username encoding"},
	"standards_subscription":     {standardsSubscription, "standards_arn"},
	"subscriptions":              {subscriptions, "topic_arn protocol endpoint"},
	"traffic_sources":            {trafficSources, "autoscaling_group_name"},
	"transfer_keys":              {transferKeys, "server_id user_name body"},
	"user_policies":              {userPolicies, "user name name_prefix"},
}

// Search asks the service for every resource that a block may have created, and returns their import ids. An empty
// result proves that there is none; a missing parent gives one. argument returns a top-level argument of the
// configuration, "" if it is unset.
func (a *Account) Search(
	ctx context.Context, typeName, region string, argument func(name string) (value string, known bool),
) (importIDs []string, err error) {
	how, ok := searches[awstypes.Of(typeName).Search]
	if !ok {
		return nil, fmt.Errorf("%w: %s", ErrUnsupported, typeName)
	}
	for name := range strings.FieldsSeq(how.needs) {
		if _, known := argument(name); !known {
			return nil, fmt.Errorf("%w: %s", ErrUnknownArgument, name)
		}
	}
	s, err := a.session(region)
	if err != nil {
		return nil, err
	}
	q := &query{account: a, session: s, argument: argument}
	err = listWithin(ctx, typeName, 0, func(ctx context.Context) error { return how.run(ctx, q) })
	if err != nil && !notFound(err) {
		return nil, fmt.Errorf("searching for an existing %s: %w", typeName, err)
	}
	return q.found, nil
}

// query is one running search.
type query struct {
	account  *Account
	session  *awsclient.Session
	argument func(name string) (value string, known bool)
	found    []string
	// listing is set if the search runs as a lister, and so accepts every name. shown has the values of the next result.
	listing *listing
	shown   attributes
}

// listerOfSearch returns a lister that runs a search with only the arguments that name the parent.
func listerOfSearch(run func(context.Context, *query) error, parent string) lister {
	return lister{needs: parent, run: func(ctx context.Context, l *listing) error {
		argument := func(name string) (string, bool) { return l.scope[name], true }
		return run(ctx, &query{account: l.account, session: l.session, argument: argument, listing: l, shown: attributes{}})
	}}
}

func (q *query) add(importID string) {
	if q.found = append(q.found, importID); q.listing != nil {
		maps.Copy(q.listing.add(&importID, q.shown).Attributes, q.listing.scope)
		clear(q.shown)
	}
}

// show notes live values of the next result, for a lister. The methods that compare a live value note it themselves.
func (q *query) show(values attributes) {
	if q.listing != nil {
		maps.Copy(q.shown, values)
	}
}

// value returns an argument, "" if it is unset or unknown.
func (q *query) value(name string) string {
	if value, known := q.argument(name); known {
		return value
	}
	return ""
}

// allows reports whether an argument is unset, unknown or equal to the live value.
func (q *query) allows(name string, live *string) bool {
	q.show(attributes{name: live})
	return q.value(name) == "" || q.value(name) == aws.ToString(live)
}

// AnyName makes a search accept every name, as the value of an argument that could also be generated.
const AnyName = "(any name)"

// defaultPrefix begins a generated name if the block sets no prefix.
const defaultPrefix = "terraform-"

var (
	// generatedSuffix is what hashicorp/aws appends to a prefix. A bucket in an account's own namespace has more.
	generatedSuffix = regexp.MustCompile(`^[[:alnum:]]{26}(-\d{12}-[a-z0-9-]+-an)?$`)
	// hashedName is what earlier versions of this provider gave to event targets and Lambda permissions.
	hashedName = regexp.MustCompile(`^tofu-[0-9a-f]{20}$`)
)

// names reports whether a live name is the one that an argument sets or, if it is unset, one generated from the
// argument's prefix.
func (q *query) names(argument, live string) bool { return q.namesOr(argument, defaultPrefix, live) }

// namesOr is names for a type with another default prefix.
func (q *query) namesOr(argument, prefix, live string) bool {
	if q.show(attributes{argument: &live}); q.listing != nil {
		return true
	} else if name := q.value(argument); name != "" {
		return live == name || name == AnyName
	}
	suffix, ok := strings.CutPrefix(live, cmp.Or(q.value(argument+"_prefix"), prefix))
	return ok && generatedSuffix.MatchString(suffix) || hashedName.MatchString(live)
}
