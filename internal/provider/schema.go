package provider

import (
	"math"
	"regexp"

	"github.com/hashicorp/terraform-plugin-framework-validators/listvalidator"
	"github.com/hashicorp/terraform-plugin-framework-validators/stringvalidator"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/provider/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
)

// configSchema returns the schema of the provider block. Names, types and block syntax match hashicorp/aws v6, so that
// a copied block only needs estate. Values that can also come from the environment are validated by check and
// awsclient.Open.
func configSchema() schema.Schema {
	return schema.Schema{
		MarkdownDescription: "Manages AWS resources that are tagged with their owner and address.",
		Attributes:          arguments(),
		Blocks: map[string]schema.Block{
			"assume_role":                   blocks("Role to assume before calling AWS. Several blocks form a chain: each role is assumed with the credentials of the one before.", roleArguments()),
			"assume_role_with_web_identity": oneBlock("Role to assume with the token of an OpenID Connect provider, in place of AWS credentials. With `assume_role` beside it, the chain begins with this role.", webIdentityArguments()),
			"default_tags": oneBlock("Tags for all resources. A tag in a resource's `tags` wins over one of the same key here.", map[string]schema.Attribute{
				"tags": tags("The tags. Also one environment variable for each, `TF_AWS_DEFAULT_TAGS_<key>`; this argument wins."),
			}),
			"ignore_tags": oneBlock("Tags that are neither shown nor removed.", map[string]schema.Attribute{
				"keys":         texts("Keys of tags to ignore, besides those in `TF_AWS_IGNORE_TAGS_KEYS`, which separates them by commas."),
				"key_prefixes": texts("Prefixes of keys of tags to ignore, besides those in `TF_AWS_IGNORE_TAGS_KEY_PREFIXES`, which separates them by commas."),
			}),
			// hashicorp/aws uses a set. The framework would put the whole set element into the path of each of its
			// attributes.
			"endpoints": blocks("URLs of services that are not at AWS's own addresses. They win over `AWS_ENDPOINT_URL` and `AWS_ENDPOINT_URL_<SERVICE>`.", endpoints()),
		},
	}
}

func arguments() map[string]schema.Attribute {
	return map[string]schema.Attribute{
		"estate": text("Name of the estate that the resources belong to: a lower-case letter, then lower-case " +
			"letters, digits and hyphens, 128 characters at most. Required here or as the environment variable " +
			"`TOFU_ESTATE`; this argument wins. There is no default."),
		"previous_estates": texts("Earlier names of the estate. Resources that are tagged with one belong to this estate, " +
			"and are retagged by their next update."),
		"on_existing": text("What a create does if the resource already exists: `adopt` adopts it from any state " +
			"location, `error` fails, and `create` creates another. By default, only resources of this state location " +
			"are adopted. `TOFU_ON_EXISTING` takes precedence."),

		"region":                             text("AWS region. Also `AWS_REGION`, `AWS_DEFAULT_REGION` or the shared configuration."),
		"profile":                            text("Profile in the shared configuration and credentials files. Also `AWS_PROFILE`."),
		"access_key":                         text("AWS access key. Also `AWS_ACCESS_KEY_ID`.", attrs.Requires("secret_key"), attrs.Conflicts("assume_role_with_web_identity")),
		"secret_key":                         secret("AWS secret key. Also `AWS_SECRET_ACCESS_KEY`.", attrs.Requires("access_key")),
		"token":                              secret("Session token of temporary credentials. Also `AWS_SESSION_TOKEN`.", attrs.Requires("access_key")),
		"shared_config_files":                paths("Shared configuration files. Default `~/.aws/config`; also `AWS_CONFIG_FILE`."),
		"shared_credentials_files":           paths("Shared credentials files. Default `~/.aws/credentials`; also `AWS_SHARED_CREDENTIALS_FILE`."),
		"allowed_account_ids":                texts("Accounts that the provider may work in. Excludes `forbidden_account_ids`."),
		"forbidden_account_ids":              texts("Accounts that the provider must not work in. Excludes `allowed_account_ids`.", attrs.Conflicts("allowed_account_ids")),
		"max_retries":                        number("Greatest number of attempts of one call. Default 25; also `AWS_MAX_ATTEMPTS`."),
		"retry_mode":                         text("How calls are tried again: `standard` (default) or `adaptive`. Also `AWS_RETRY_MODE`.", attrs.OneOf("standard", "adaptive")),
		"token_bucket_rate_limiter_capacity": number("Tokens that the calls of one service and region may spend on being tried again: a further try costs 5, after a time-out 10. Without it there is no bound."),
		"skip_credentials_validation":        flag("Do not check the credentials by a call to STS."),
		"skip_metadata_api_check":            text("`true` disables the EC2 metadata service, and `false` enables it."),
		"skip_region_validation":             flag("Accept regions that this version of the provider does not know."),
		"skip_requesting_account_id": flag("Do not ask for the account id. The check that resources are in the " +
			"account of the state is then off."),
		"ec2_metadata_service_endpoint": text("URL of the EC2 metadata service. Also `AWS_EC2_METADATA_SERVICE_ENDPOINT`, and that alone where the region comes from there too.",
			attrs.Matches(regexp.MustCompile(`^https?://[^/]`), "must be a URL that begins with http:// or https://")),
		"ec2_metadata_service_endpoint_mode": text("How the EC2 metadata service is reached if no URL is set: `IPv4` "+
			"(default) or `IPv6`. Also `AWS_EC2_METADATA_SERVICE_ENDPOINT_MODE`.",
			attrs.Matches(regexp.MustCompile(`(?i)^ipv[46]$`), "must be IPv4 or IPv6")),
		"sts_region":             text("Region of calls to STS. Default `region`."),
		"use_fips_endpoint":      flag("Call the FIPS endpoints. Also `AWS_USE_FIPS_ENDPOINT`. As in hashicorp/aws, a service whose FIPS host does not exist is called at its standard endpoint. A URL in `endpoints` wins over this argument."),
		"use_dualstack_endpoint": flag("Call the endpoints that have IPv6 addresses too. Also `AWS_USE_DUALSTACK_ENDPOINT`. A URL in `endpoints` wins."),
		"s3_use_path_style":      flag("Write the bucket's name in the path of S3 URLs instead of the host name."),
		"s3_us_east_1_regional_endpoint": text("Where S3 is called in `us-east-1`: `regional` (default) at the region's address, `legacy` at `s3.amazonaws.com`, which hashicorp/aws v6 still has as its default and calls deprecated. Also `AWS_S3_US_EAST_1_REGIONAL_ENDPOINT`.",
			attrs.Matches(regexp.MustCompile(`(?i)^(regional|legacy)$`), "must be regional or legacy")),
		"http_proxy": text("URL of a proxy for calls by http, and by https where neither `https_proxy` nor " +
			"`HTTPS_PROXY` is set. Also `HTTP_PROXY`, which is for http alone."),
		"https_proxy":      text("URL of a proxy for calls by https, empty for none. Also `HTTPS_PROXY`."),
		"no_proxy":         text("Hosts that are called without a proxy, separated by commas: names, addresses and CIDRs, with or without a port, or `*`. Also `NO_PROXY`."),
		"custom_ca_bundle": text("File of certificates (PEM) to trust besides the system's. Also `AWS_CA_BUNDLE`."),
		"insecure":         flag("Skip TLS certificate verification. Anyone on the network path can then read and change calls."),
		"user_agent": paths("Products to add to the user agent of every call, each as `product/version (comment)`, where "+
			"version and comment may be left out. `TF_APPEND_USER_AGENT` is added after them.",
			listvalidator.ValueStringsAre(attrs.Matches(regexp.MustCompile(`^[ -~]+$`), "must consist of printable ASCII characters"))),
	}
}

func roleArguments() map[string]schema.Attribute {
	return map[string]schema.Attribute{
		"role_arn":            text("ARN of the role. A single block without one is ignored, with a warning."),
		"duration":            text("Duration of the session, `15m` to `12h`. Default one hour."),
		"external_id":         text("External identifier that the role's trust policy may ask for."),
		"policy":              text("Policy (JSON) that narrows the session's permissions."),
		"policy_arns":         texts("ARNs of policies that narrow the session's permissions."),
		"session_name":        text("Name of the session."),
		"source_identity":     text("Source identity of the session."),
		"tags":                tags("Tags of the session."),
		"transitive_tag_keys": texts("Keys of session tags that later sessions of the chain inherit."),
	}
}

func webIdentityArguments() map[string]schema.Attribute {
	return map[string]schema.Attribute{
		"role_arn":     text("ARN of the role. Also `AWS_ROLE_ARN`."),
		"duration":     text("Duration of the session, `15m` to `12h`. Default one hour."),
		"policy":       text("Policy (JSON) that narrows the session's permissions."),
		"policy_arns":  texts("ARNs of policies that narrow the session's permissions."),
		"session_name": text("Name of the session. Also `AWS_ROLE_SESSION_NAME`."),
		"web_identity_token": secret("The token. Also `TF_AWS_WEB_IDENTITY_TOKEN`. Excludes `web_identity_token_file`; better that, since it reads the file again when the session ends.",
			stringvalidator.ConflictsWith(path.MatchRelative().AtParent().AtName("web_identity_token_file"))),
		"web_identity_token_file": text("File that contains the token. Also `AWS_WEB_IDENTITY_TOKEN_FILE`. Excludes " +
			"`web_identity_token`."),
	}
}

// endpoints returns an argument for each service.
func endpoints() map[string]schema.Attribute {
	services := map[string]schema.Attribute{}
	for _, name := range awsclient.EndpointNames() {
		services[name] = text("URL of the service.")
	}
	return services
}

// blocks returns a repeatable block. oneBlock returns one that may appear at most once.
func blocks(doc string, attributes map[string]schema.Attribute) schema.ListNestedBlock {
	return schema.ListNestedBlock{MarkdownDescription: doc, NestedObject: schema.NestedBlockObject{Attributes: attributes}}
}

func oneBlock(doc string, attributes map[string]schema.Attribute) schema.ListNestedBlock {
	b := blocks(doc, attributes)
	b.Validators = []validator.List{listvalidator.SizeAtMost(1)}
	return b
}

func text(doc string, v ...validator.String) schema.Attribute {
	return schema.StringAttribute{Optional: true, MarkdownDescription: doc, Validators: v}
}

func secret(doc string, v ...validator.String) schema.Attribute {
	return schema.StringAttribute{Optional: true, Sensitive: true, MarkdownDescription: doc, Validators: v}
}

func number(doc string) schema.Attribute {
	return schema.Int64Attribute{Optional: true, MarkdownDescription: doc, Validators: []validator.Int64{attrs.Between(0, math.MaxInt32)}}
}

func flag(doc string) schema.Attribute {
	return schema.BoolAttribute{Optional: true, MarkdownDescription: doc}
}

func texts(doc string, v ...validator.Set) schema.Attribute {
	return schema.SetAttribute{Optional: true, ElementType: types.StringType, MarkdownDescription: doc, Validators: v}
}

func paths(doc string, v ...validator.List) schema.Attribute {
	return schema.ListAttribute{Optional: true, ElementType: types.StringType, MarkdownDescription: doc, Validators: v}
}

func tags(doc string) schema.Attribute {
	return schema.MapAttribute{Optional: true, ElementType: types.StringType, MarkdownDescription: doc}
}
