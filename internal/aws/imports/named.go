package imports

import (
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
)

// Named returns the import id of the resource that a block's arguments name. It returns "" if AWS assigns a part of
// the id or an argument is missing. home has the resource's partition, region and account. argument returns an
// argument's value, "" for none.
func Named(resourceType string, home arn.ARN, argument func(name string) string) string {
	word := func(name string) (string, bool) {
		if name == "account" {
			return home.AccountID, true
		}
		return idPart(name, argument(name)), true
	}
	row := awstypes.Of(resourceType)
	for _, form := range row.NamedBy {
		if id := awstypes.Fill(form, word); id != "" {
			return id
		}
	}
	if len(row.ARNs) == 0 {
		return ""
	}
	r := row.ARNs[0]
	home.Service = r.Service()
	if r.Service() == "iam" {
		home.Region = ""
	}
	if r.ImportID == "{arn}" {
		if home.Resource = awstypes.Fill(r.Resource(), word); home.Resource == "" || home.AccountID == "" {
			return ""
		}
	}
	return awstypes.Fill(r.ImportID, awstypes.WithParts(home, word))
}

// idPart returns an argument's value as it appears in an id.
func idPart(name, value string) string {
	switch {
	case name == "cluster": // the argument may be an ARN
		return value[strings.LastIndex(value, "/")+1:]
	case name == "url":
		return strings.TrimPrefix(value, "https://")
	case name == "event_bus_name" && value == "default":
		return ""
	}
	return value
}
