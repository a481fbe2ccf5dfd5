package fakeaws

import (
	"cmp"
	"errors"
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// Add creates a resource without a journal entry, as if an earlier run had. The type's templates give its ID and ARN.
func (f *Account) Add(typeName string, arguments, tags map[string]string) *Resource {
	values := NullAttributes(Schemas.Block(typeName))
	if _, regional := values["region"]; regional {
		values["region"] = cty.StringVal(Region)
	}
	for name, value := range arguments {
		values[name] = cty.StringVal(value)
	}
	r := f.Provider(Schemas).newResource(typeName, cty.ObjectVal(values), cty.ObjectVal(values))
	maps.Copy(r.Tags, tags)
	f.Resources = append(f.Resources, r)
	return r
}

// Session returns a session of the account that can make no call.
func (f *Account) Session() *awsclient.Session {
	config := aws.Config{HTTPClient: noNetwork{}, Retryer: func() aws.Retryer { return aws.NopRetryer{} }}
	return awsclient.New(config, cmp.Or(f.ID, AccountID), Region)
}

type noNetwork struct{}

func (noNetwork) Do(*http.Request) (*http.Response, error) {
	return nil, errors.New("the fake account has no endpoint")
}

// Inventory stands for inventory.List. As in AWS, only IAM's listing includes estates that the scope leaves out.
func (f *Account) Inventory(scope inventory.Scope) inventory.Listing {
	l := inventory.Listing{Tags: map[string]map[string]string{}, Unlisted: map[string]string{}}
	if err := cmp.Or(f.ListError, f.TagListError); err != nil {
		l.Problems, l.IsOnlyDenied = []string{err.Error()}, errors.Is(err, ErrDenied)
		for _, known := range scope.Known {
			l.Unlisted[known.Address.Type] = err.Error()
		}
		return l
	}
	for _, r := range f.listed() {
		isListed := len(scope.Only) == 0 || slices.Contains(scope.Only, r.Tags[markers.EstateKey]) ||
			strings.HasPrefix(r.TypeName, "aws_iam_")
		if name := r.Attributes["arn"]; name != "" && isListed && slices.ContainsFunc(scope.Regions, r.isIn) {
			l.Tags[name] = maps.Clone(r.Tags)
		}
	}
	return l
}
