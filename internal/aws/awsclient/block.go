package awsclient

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"time"

	awsbase "github.com/hashicorp/aws-sdk-go-base/v2"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"
	"github.com/zclconf/go-cty/cty/gocty"
)

// OpenBlock opens a session as a provider block configures it. The versions are for the user agent.
func OpenBlock(ctx context.Context, block cty.Value, version, cliVersion string) (*Session, error) {
	c, err := DecodeConfig(block)
	if err != nil {
		return nil, err
	}
	c.Version, c.CLIVersion = version, cliVersion
	return Open(ctx, c)
}

// DecodeConfig reads the provider block of hashicorp/aws or of the native provider. Missing, null and unknown
// arguments count as not set, and those that do not concern AWS access are ignored. An error is a *ConfigError.
//
// Like hashicorp/aws, it ignores a single assume_role block without a role, and an assume_role_with_web_identity block
// without any value. A role that is not known yet is never ignored, because the credentials may be another account's.
func DecodeConfig(block cty.Value) (Config, error) {
	block, _ = block.UnmarkDeep()
	arguments := attributes(cty.UnknownAsNull(block))
	c := Config{Endpoints: map[string]string{}}
	if err := decodeArguments(arguments, c.fields(), "", 0); err != nil {
		return Config{}, err
	}
	for i, nested := range elements(arguments[roleBlock]) {
		var role awsbase.AssumeRole
		if err := decodeArguments(attributes(nested), roleFields(&role), roleBlock, i); err != nil {
			return Config{}, err
		}
		c.AssumeRole = append(c.AssumeRole, role)
	}
	if len(c.AssumeRole) == 1 && c.AssumeRole[0].RoleARN == "" && !isRoleUnknown(block, roleBlock) {
		c.AssumeRole, c.IgnoresRole = nil, true
	}
	for i, nested := range elements(arguments[webIdentityBlock]) {
		var role awsbase.AssumeRoleWithWebIdentity
		if err := decodeArguments(attributes(nested), webIdentityFields(&role), webIdentityBlock, i); err != nil {
			return Config{}, err
		}
		if len(role.PolicyARNs) == 0 {
			role.PolicyARNs = nil
		}
		if !reflect.ValueOf(role).IsZero() || isRoleUnknown(block, webIdentityBlock) {
			c.AssumeRoleWithWebIdentity = &role
		}
	}
	for _, nested := range elements(arguments["endpoints"]) {
		for name, url := range attributes(nested) {
			if services()[name] != "" && url.Type() == cty.String && url.AsString() != "" {
				c.Endpoints[name] = url.AsString()
			}
		}
	}
	return c, nil
}

// isRoleUnknown reports whether a nested block of a provider block has a role_arn that is not known yet.
func isRoleUnknown(block cty.Value, nestedName string) bool {
	return slices.ContainsFunc(elements(attributes(block)[nestedName]), func(nested cty.Value) bool {
		if !nested.IsKnown() {
			return true
		}
		role, set := attributes(nested)["role_arn"]
		return set && !role.IsKnown()
	})
}

// IsAccessArgument reports whether DecodeConfig reads an argument or nested block of a provider block.
func IsAccessArgument(name string) bool {
	return new(Config).fields()[name] != nil || name == roleBlock || name == webIdentityBlock || name == "endpoints"
}

// fields maps the top-level arguments to the fields that take their values.
func (c *Config) fields() map[string]any {
	return map[string]any{
		"access_key":                         &c.AccessKey,
		"allowed_account_ids":                &c.AllowedAccountIDs,
		"custom_ca_bundle":                   &c.CustomCABundle,
		"ec2_metadata_service_endpoint":      &c.EC2MetadataServiceEndpoint,
		"ec2_metadata_service_endpoint_mode": &c.EC2MetadataServiceEndpointMode,
		"forbidden_account_ids":              &c.ForbiddenAccountIDs,
		"http_proxy":                         &c.HTTPProxy,
		"https_proxy":                        &c.HTTPSProxy,
		"insecure":                           &c.Insecure,
		"max_retries":                        &c.MaxRetries,
		"no_proxy":                           &c.NoProxy,
		"profile":                            &c.Profile,
		"region":                             &c.Region,
		"retry_mode":                         &c.RetryMode,
		"s3_us_east_1_regional_endpoint":     &c.S3USEast1Endpoint,
		"s3_use_path_style":                  &c.S3UsePathStyle,
		"secret_key":                         &c.SecretKey,
		"shared_config_files":                &c.SharedConfigFiles,
		"shared_credentials_files":           &c.SharedCredentialsFiles,
		"skip_credentials_validation":        &c.SkipCredsValidation,
		"skip_metadata_api_check":            &c.SkipMetadataAPICheck,
		"skip_region_validation":             &c.SkipRegionValidation,
		"skip_requesting_account_id":         &c.SkipRequestingAccountId,
		"sts_region":                         &c.StsRegion,
		"token":                              &c.Token,
		"token_bucket_rate_limiter_capacity": &c.TokenBucketRateLimiterCapacity,
		"use_dualstack_endpoint":             &c.UseDualStackEndpoint,
		"use_fips_endpoint":                  &c.UseFIPSEndpoint,
		"user_agent":                         &c.UserAgent,
	}
}

func roleFields(r *awsbase.AssumeRole) map[string]any {
	return map[string]any{
		"duration":            &r.Duration,
		"external_id":         &r.ExternalID,
		"policy":              &r.Policy,
		"policy_arns":         &r.PolicyARNs,
		"role_arn":            &r.RoleARN,
		"session_name":        &r.SessionName,
		"source_identity":     &r.SourceIdentity,
		"tags":                &r.Tags,
		"transitive_tag_keys": &r.TransitiveTagKeys,
	}
}

func webIdentityFields(r *awsbase.AssumeRoleWithWebIdentity) map[string]any {
	return map[string]any{
		"duration":                &r.Duration,
		"policy":                  &r.Policy,
		"policy_arns":             &r.PolicyARNs,
		"role_arn":                &r.RoleARN,
		"session_name":            &r.SessionName,
		"web_identity_token":      &r.WebIdentityToken,
		"web_identity_token_file": &r.WebIdentityTokenFile,
	}
}

// decodeArguments fills fields. block and index identify a nested block in an error.
func decodeArguments(arguments map[string]cty.Value, fields map[string]any, block string, index int) error {
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		value, set := arguments[name]
		if !set {
			continue
		}
		err := decodeValue(name, value, fields[name])
		if err == nil {
			continue
		}
		invalid, ok := errors.AsType[*ConfigError](err)
		if !ok {
			invalid = &ConfigError{
				Argument: name, Summary: "Invalid " + name, Cause: fmt.Sprintf("%s has the wrong type: %s.", name, err),
				Next: "Correct it in the provider block.",
			}
		}
		invalid.Block, invalid.Index = block, index
		return invalid
	}
	return nil
}

func decodeValue(name string, value cty.Value, field any) (err error) {
	var text string
	switch field := field.(type) {
	case *time.Duration:
		if err = assign(value, &text); err != nil || text == "" {
			return err
		}
		if *field, err = time.ParseDuration(text); err != nil {
			return invalidArgument(name, "Invalid role duration", fmt.Sprintf("%q is not a number with a unit.", text),
				"Set, for example:", `duration = "1h"`)
		}
		return nil
	case **bool: // a string in the schema, because not set differs from false
		if err = assign(value, &text); err != nil || text == "" {
			return err
		}
		*field = new(bool)
		if **field, err = strconv.ParseBool(text); err != nil {
			return invalidArgument(name, "Invalid "+name, fmt.Sprintf(`%q is not "true" or "false".`, text),
				"Set, for example:", name+" = true")
		}
		return nil
	}
	return assign(value, field)
}

// assign converts a value to the type of a field, dropping the null elements of a collection.
func assign(value cty.Value, field any) error {
	if isMapping(value) {
		value = cty.ObjectVal(attributes(value))
	} else if value.CanIterateElements() {
		value = cty.TupleVal(elements(value))
	}
	want, err := gocty.ImpliedType(field)
	if err != nil {
		return err
	}
	if value, err = convert.Convert(value, want); err != nil {
		return err
	}
	return gocty.FromCtyValue(value, field)
}

func isMapping(v cty.Value) bool { return v.Type().IsObjectType() || v.Type().IsMapType() }

// attributes returns the entries of an object or map that are not null.
func attributes(v cty.Value) map[string]cty.Value {
	if v.IsNull() || !isMapping(v) {
		return nil
	}
	all := v.AsValueMap()
	maps.DeleteFunc(all, func(_ string, v cty.Value) bool { return v.IsNull() })
	return all
}

// elements returns the elements of a sequence that are not null. A single block counts as a sequence of one.
func elements(v cty.Value) []cty.Value {
	switch {
	case v.IsNull() || !v.CanIterateElements():
		return nil
	case isMapping(v):
		return []cty.Value{v}
	}
	return slices.DeleteFunc(v.AsValueSlice(), cty.Value.IsNull)
}
