package discovery

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
)

// This file keeps a lookup from reading a secret or an object whose name the block cannot have.

// NamePattern has the known parts of a name.
type NamePattern struct {
	// Expression matches the names that the block can have, all of which begin with Prefix.
	Expression *regexp.Regexp
	Prefix     string
}

// possibleNames returns the names that the resource of a confidential type can have. The error is ErrUnknownArgument if no
// part of the name is known. Any other type has no pattern.
func (q Query) possibleNames() (NamePattern, error) {
	argument := awstypes.Of(q.Type).Confidential
	name, prefix := q.Config.GetString(argument), q.Config.GetString(argument+"_prefix")
	switch {
	case argument == "":
		return NamePattern{}, nil
	case name != "":
		return NamePattern{regexp.MustCompile(`(?i)^` + regexp.QuoteMeta(strings.ToValidUTF8(name, "")) + `$`), name}, nil
	case q.Name.Expression != nil:
		return q.Name, nil
	case tfvalue.IsUnknown(q.Config[argument]), tfvalue.IsUnknown(q.Config[argument+"_prefix"]):
		return NamePattern{}, fmt.Errorf("%w: %s", ErrUnknownArgument, argument)
	}
	return NamePattern{regexp.MustCompile(`(?i)^` + regexp.QuoteMeta(strings.ToValidUTF8(prefix, ""))), prefix}, nil
}

// withPossibleNames leaves out the candidates of a confidential type that are not listed with a name that the block can have.
func (r *Resolver) withPossibleNames(q Query, all *Candidates) (*Candidates, error) {
	argument := r.Describe(q.Type).Confidential
	if argument == "" {
		return all, nil
	}
	possible, err := q.possibleNames()
	if err != nil {
		return nil, err
	}
	return memo.Value(&r.matching, fmt.Sprintf("%p matching %s", all, possible.Expression), func() *Candidates {
		out := &Candidates{Complete: all.Complete}
		for _, c := range all.All {
			if name := c.Listed.GetString(argument); name == "" {
				out.Complete = false
			} else if possible.Expression.MatchString(name) {
				out.All = append(out.All, c)
			}
		}
		return out
	}), nil
}

// readConfidential is readReferenced for a secret or an object. It reads nothing that has another name than the block allows.
func (r *Resolver) readConfidential(ctx context.Context, q Query, home arn.ARN, value string) (*Resource, error) {
	if arns := r.Describe(q.Type).ARNs; len(arns) > 0 && arns[0].ImportID == "{id}" { // only a listing has the name
		return r.readListedAs(ctx, q, lastPart(value))
	} else if !q.mayFollow(value) {
		return nil, nil
	}
	return r.readReferenced(ctx, q, home, value)
}

// mayFollow reports whether a reference may lead to the block's own resource, as far as the name in the reference shows. If no
// part of the block's name is known, the reference is the only evidence, and counts.
func (q Query) mayFollow(value string) bool {
	possible, _ := q.possibleNames() // an error leaves the expression nil
	return possible.Expression == nil || slices.ContainsFunc(namesIn(q, value), possible.Expression.MatchString)
}

// namesIn returns the names that the ID or ARN of a parameter, a secret or an object can stand for.
func namesIn(q Query, value string) []string {
	a, err := arn.Parse(value)
	_, afterSlash, _ := strings.Cut(a.Resource, "/")
	switch {
	case err != nil && awstypes.Of(q.Type).S3Object:
		return []string{value, strings.TrimPrefix(value, q.Config.GetString("bucket")+"/")}
	case err != nil:
		return []string{value}
	case a.Service == "secretsmanager": // AWS appends a hyphen and six characters to the name
		name := strings.TrimPrefix(a.Resource, "secret:")
		return []string{name, name[:max(strings.LastIndexByte(name, '-'), 0)]}
	case a.Service == "ssm": // the ARN does not show whether the name begins with a slash
		return []string{afterSlash, "/" + afterSlash}
	}
	return []string{afterSlash}
}

// selectByName returns the results of a data source that are listed with a name that the block can have.
func selectByName(q Query, results []tfvalue.Object, names []string) (out []tfvalue.Object, _ error) {
	if len(results) == 0 {
		return nil, nil
	} else if len(names) != len(results) {
		return nil, fmt.Errorf("a data source lists %d resources and %d names", len(results), len(names))
	}
	possible, err := q.possibleNames()
	if err != nil {
		return nil, err
	}
	for n, name := range names {
		if possible.Expression.MatchString(name) {
			out = append(out, results[n])
		}
	}
	return out, nil
}
