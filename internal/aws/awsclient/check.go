package awsclient

import (
	"cmp"
	_ "embed" // for the names of services
	"fmt"
	"maps"
	"net/url"
	"os"
	"slices"
	"strings"
	"sync"

	"github.com/aws/aws-sdk-go-v2/aws"
	awsbase "github.com/hashicorp/aws-sdk-go-base/v2"
	"github.com/hashicorp/aws-sdk-go-base/v2/validation"
)

// check validates what neither the schema nor the libraries do. It returns the endpoints by canonical service name.
func (c Config) check() (map[string]string, error) {
	for _, check := range []func() error{c.checkRegions, c.checkAccounts, c.checkIdentity, c.checkProxies} {
		if err := check(); err != nil {
			return nil, err
		}
	}
	return c.checkEndpoints()
}

func (c Config) checkRegions() error {
	return cmp.Or(c.checkRegion("region", c.Region), c.checkRegion("sts_region", c.StsRegion))
}

func (c Config) checkRegion(argument, region string) error {
	if region == "" || c.SkipRegionValidation || validation.SupportedRegion(region) == nil {
		return nil
	}
	return invalidArgument(argument, "Unknown AWS region", fmt.Sprintf("%q is not a region that this version of the provider knows.", region),
		"Correct it; where the region is new or the endpoint is not AWS's, switch the check off:", "skip_region_validation = true")
}

func noRegion() error {
	return invalidArgument("region", "No AWS region", "Neither the provider block, AWS_REGION, AWS_DEFAULT_REGION nor the shared configuration names a region.",
		"Name it in the provider block, for example:", `region = "eu-west-1"`)
}

func (c Config) checkAccounts() error {
	for list, ids := range map[string][]string{"allowed_account_ids": c.AllowedAccountIDs, "forbidden_account_ids": c.ForbiddenAccountIDs} {
		if len(ids) > 0 && c.SkipRequestingAccountId {
			return invalidArgument(list, "Account check without an account", list+" needs the account id, and skip_requesting_account_id forbids asking for it.",
				"Remove "+list+", or write:", "skip_requesting_account_id = false")
		}
	}
	return nil
}

// checkAccount compares the account found with the lists.
func (c Config) checkAccount(account string) error {
	list, ids := "allowed_account_ids", c.AllowedAccountIDs
	if slices.Contains(c.ForbiddenAccountIDs, account) {
		list, ids = "forbidden_account_ids", c.ForbiddenAccountIDs
	} else if len(ids) == 0 || slices.Contains(ids, account) {
		return nil
	}
	return invalidArgument(list, "Wrong AWS account",
		fmt.Sprintf("The credentials belong to account %s; %s contains %s.", account, list, strings.Join(slices.Sorted(slices.Values(ids)), ", ")),
		"Nothing was changed. Use credentials of another account. To see the current identity, run:", identityCommand)
}

const (
	// roleBlock is the name of the block for a role that is assumed with AWS credentials.
	roleBlock = "assume_role"
	// webIdentityBlock is the name of the block for a role that is assumed with a token in place of AWS credentials.
	webIdentityBlock = "assume_role_with_web_identity"
)

// checkIdentity reads the web identity token, so that a wrong path is not reported as an AWS error.
func (c Config) checkIdentity() error {
	if c.AssumeRoleWithWebIdentity == nil {
		return nil
	}
	if _, err := webToken(c.AssumeRoleWithWebIdentity); err != nil {
		return invalidArgument(webIdentityBlock, "Web identity without a token", fmt.Sprintf("Neither web_identity_token nor web_identity_token_file, nor the variables "+
			"TF_AWS_WEB_IDENTITY_TOKEN and AWS_WEB_IDENTITY_TOKEN_FILE, give a token: %s.", err),
			"Write where the identity provider puts the token:", `web_identity_token_file = "/var/run/secrets/token"`)
	}
	return nil
}

// webToken returns the web identity token without surrounding white space.
func webToken(w *awsbase.AssumeRoleWithWebIdentity) (string, error) {
	raw, err := w.GetIdentityToken()
	if err != nil {
		return "", err
	}
	token := strings.TrimSpace(string(raw))
	if token == "" {
		return "", fmt.Errorf("%s is empty", w.WebIdentityTokenFile)
	}
	return token, nil
}

// checkProxies keeps the URL out of its error, because it may contain a password.
func (c Config) checkProxies() error {
	for argument, address := range map[string]*string{"http_proxy": c.HTTPProxy, "https_proxy": c.HTTPSProxy} {
		if aws.ToString(address) != "" && !isURL(*address, "http", "https", "socks5", "socks5h") {
			return invalidArgument(argument, "Invalid proxy", argument+" is not the URL of a proxy: a scheme, http, https or socks5, and a host.",
				"Write, for example:", argument+` = "http://proxy.example.com:3128"`)
		}
	}
	return nil
}

func isURL(text string, schemes ...string) bool {
	u, err := url.Parse(text)
	return err == nil && u.Host != "" && slices.Contains(schemes, u.Scheme)
}

// checkEndpoints returns the URLs by canonical service name.
func (c Config) checkEndpoints() (map[string]string, error) {
	urls := make(map[string]string, len(c.Endpoints))
	for _, name := range slices.Sorted(maps.Keys(c.Endpoints)) {
		address, service := c.Endpoints[name], services()[name]
		switch other, taken := urls[service]; {
		case address == "":
			continue
		case !isURL(address, "http", "https"):
			return nil, invalidArgument("endpoints", "Invalid endpoint", fmt.Sprintf("The endpoint of %s is not an http or https URL.", name),
				"Write scheme and host:", name+` = "http://localhost:4566"`)
		case taken && other != address:
			return nil, invalidArgument("endpoints", "Two endpoints for one service", fmt.Sprintf("%s is another name of %s, and both have a URL of their own.", name, service),
				fmt.Sprintf("Remove %s and keep:", name), service+` = "…"`)
		}
		urls[service] = address
	}
	return urls, nil
}

// Warnings returns the settings that are valid but probably unintended.
func (c Config) Warnings() (all []*ConfigError) {
	if c.IgnoresRole {
		all = append(all, &ConfigError{
			Argument: roleBlock, Summary: "No role to assume",
			Cause: "The assume_role block has no role_arn. As in hashicorp/aws, the block is ignored, and the credentials are used directly.",
			Next:  "If that is intended, use a dynamic block to avoid this warning. Otherwise set role_arn.",
		})
	}
	if aws.ToString(c.HTTPProxy) == "" || c.HTTPSProxy != nil || os.Getenv("HTTPS_PROXY") != "" || os.Getenv("https_proxy") != "" {
		return all
	}
	return append(all, &ConfigError{
		Argument: "http_proxy", Summary: "HTTP proxy for HTTPS calls",
		Cause: "http_proxy is set, and neither https_proxy nor HTTPS_PROXY is. As in hashicorp/aws, calls by https then go through http_proxy too.",
		Next:  advice("Name the proxy for them, or none:", `https_proxy = ""`),
	})
}

// serviceNames has the arguments of the endpoints block in hashicorp/aws 6. Each line has the canonical name of a
// service, followed by its aliases.
//
//go:embed endpoints.txt
var serviceNames string

// services maps every name of a service to the canonical one.
var services = sync.OnceValue(func() map[string]string {
	first := map[string]string{}
	for line := range strings.Lines(serviceNames) {
		names := strings.Fields(line)
		for _, name := range names {
			first[name] = names[0]
		}
	}
	return first
})

// EndpointNames returns every name that the endpoints block takes, sorted.
func EndpointNames() []string { return slices.Sorted(maps.Keys(services())) }
