package discovery

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagging"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// ReadReferenced reads the resource of the query's type that has value as its ID, ARN or name. It returns nil if there is
// none in the query's account and region, and makes no call if the form of the value shows that. Callers share the result
// and must not modify it.
func (r *Resolver) ReadReferenced(ctx context.Context, q Query, value string) (*Resource, error) {
	if awstypes.Name(q.Type) == "aws_cloudwatch_log_group" {
		value = strings.TrimSuffix(value, ":*")
	}
	if value == "" || strings.ContainsAny(value, "*\n") {
		return nil, nil
	}
	home, err := r.Source.Home(q.Region)
	if err != nil || !isAt(home, value) {
		return nil, err
	}
	read := r.readReferenced
	if row := r.Describe(q.Type); row.Confidential != "" && !row.Untaggable() {
		read = r.readConfidential
	}
	f, err := read(ctx, q, home, value)
	if f != nil && !isAt(home, f.ARN) { // another account shares it with this one
		return nil, nil
	}
	return f, err
}

// isAt reports false for an ARN of another partition, account or region.
func isAt(home arn.ARN, value string) bool {
	a, err := arn.Parse(value)
	return err != nil || a.Partition == home.Partition &&
		(a.AccountID == "" || home.AccountID == "" || a.AccountID == home.AccountID) &&
		(a.Region == "" || a.Region == home.Region || tagging.IsGlobal(a))
}

var ec2ID = regexp.MustCompile(`^[a-z]+(-[a-z]+)*-([0-9a-f]{8}|[0-9a-f]{17})$`)

func (r *Resolver) readReferenced(ctx context.Context, q Query, home arn.ARN, value string) (*Resource, error) {
	row := r.Describe(q.Type)
	prefix := cmp.Or(row.IDPrefix, awstypes.Of(row.SameARNAs).IDPrefix)
	rest, hasPrefix := strings.CutPrefix(value, prefix+"-")
	isID := prefix != "" && hasPrefix && !strings.Contains(rest, "-")
	switch isARN := arn.IsARN(value); {
	case isARN && !canHaveARN(q.Type, value), !isARN && prefix != "" && !isID && ec2ID.MatchString(value):
		return nil, nil
	case strings.HasPrefix(row.Name, "aws_default_") && (isARN || isID):
		// A read would accept any resource of the kind, and not only the default one.
		return r.readListedWith(ctx, q, nil, "id", lastPart(value))
	case row.Name == "aws_s3_bucket":
		// Its ARN has no account, and a read may succeed for the bucket of another.
		return r.readListedWith(ctx, q, nil, "bucket", strings.TrimPrefix(value, "arn:"+home.Partition+":s3:::"))
	case isARN:
		return r.readARN(ctx, q, value)
	case isID && row.TagID == "":
		return r.readOnce(ctx, q, value)
	}
	if id := idOfName(q, home, value); id != "" {
		return r.readOnce(ctx, q, id)
	}
	if name := arnEndingWith(row, home, value); name != "" {
		return r.readARN(ctx, q, name)
	}
	if prefix == "" && len(row.ARNs) > 0 && row.ARNs[0].ImportID == "{id}" && !strings.ContainsAny(value, "/:") {
		return r.readOnce(ctx, q, value)
	}
	for _, key := range row.Unique {
		if len(key) == 1 && (key[0] == "name" || strings.HasSuffix(key[0], "_name")) {
			f, err := r.readListedWith(ctx, q, tfvalue.Object{key[0]: tfvalue.EncodeString(value)}, key[0], value)
			if f != nil || err != nil && !errors.Is(err, ErrUnsupported) {
				return f, err
			}
		}
	}
	if prefix != "" || len(row.ARNs) > 0 {
		return r.readListedAs(ctx, q, value)
	}
	f, err := r.readOnce(ctx, q, value) // nothing tells the form of its IDs
	if f != nil && !slices.Contains(NamesOf(q.Type, f.State), value) {
		return nil, nil
	}
	return f, err
}

// readListedAs reads the candidate whose ARN ends with an ID, for a type whose import needs more than that.
func (r *Resolver) readListedAs(ctx context.Context, q Query, id string) (*Resource, error) {
	row := r.Describe(q.Type)
	if row.IDPrefix != "" || len(row.ARNs) == 0 || !strings.HasSuffix(row.ARNs[0].Format, "/{id}") || strings.ContainsAny(id, "/:") {
		return nil, nil
	}
	all, err := r.Candidates(ctx, q)
	if errors.Is(err, ErrUnsupported) || errors.Is(err, ErrUnknownArgument) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	for _, c := range all.All {
		if lastPart(c.Name) == id {
			return r.ReadCandidate(ctx, q, c)
		}
	}
	return nil, nil
}

// readListedWith reads the candidate that is listed with the value of an attribute.
func (r *Resolver) readListedWith(ctx context.Context, q Query, config tfvalue.Object, attribute, value string) (*Resource, error) {
	wide := Query{Type: q.Type, Region: q.Region, Config: tfvalue.Object{"vpc_id": unknownValue}}
	maps.Copy(wide.Config, config)
	all, err := r.Candidates(ctx, wide)
	if err != nil {
		return nil, err
	}
	for _, c := range all.All {
		if c.Listed.GetString(attribute) == value {
			return r.ReadCandidate(ctx, q, c)
		}
	}
	return nil, nil
}

// unknownValue is how MessagePack carries a value that is not known.
var unknownValue = []byte{0xd4, 0, 0}

// idOfName returns the import ID of the resource that has a name, or "" if AWS assigns a part of it. Other parts of the
// ID, such as the parent, come from the configuration.
func idOfName(q Query, home arn.ARN, value string) string {
	row := awstypes.Of(q.Type)
	if row.IDAlias == "url" && strings.Contains(value, "://") {
		if !strings.Contains(value, "/"+home.AccountID+"/") {
			return ""
		}
		value = lastPart(value)
	}
	if arguments := NamingArguments(q.Type); len(arguments) > 0 {
		id := imports.Named(q.Type, home, func(name string) string {
			if name == arguments[len(arguments)-1] {
				return value
			}
			return q.Config.GetString(name)
		})
		if id != "" && (len(row.ARNs) == 0 || !slices.Contains(arguments, "id") && !slices.Contains(arguments, "revision")) {
			return id
		}
	}
	return ""
}

// arnEndingWith returns the ARN of a type in which value is all that varies, such as "web:3" of a task definition, or "".
func arnEndingWith(row awstypes.Type, home arn.ARN, value string) string {
	for _, format := range row.ARNs {
		literal, _, _ := strings.Cut(format.Resource(), "{")
		home.Service, home.Resource = format.Service(), literal+strings.TrimPrefix(value, literal)
		if tagging.HomeRegion(home.Partition, home.Service) != "" {
			home.Region = ""
		}
		// The ARN of a secret ends with more than its name.
		if format.Match(home) != nil && row.IDPrefix == "" && home.Service != "secretsmanager" {
			return home.String()
		}
	}
	return ""
}

// canHaveARN is a strict imports.CanBe: a resource that it wrongly accepts could be imported as the wrong type.
func canHaveARN(typeName, name string) bool {
	row := awstypes.Of(typeName)
	if like := cmp.Or(row.SameARNAs, row.Name); imports.Known(like) {
		return imports.Parts(like, name) != nil
	}
	a, err := arn.Parse(name)
	if err != nil || !imports.CanBe(typeName, name) {
		return false
	}
	letters := strings.NewReplacer("-", "", "_", "")
	word, _, _ := strings.Cut(strings.TrimPrefix(row.Name, "aws_"), "_")
	service, own := letters.Replace(a.Service), letters.Replace(strings.TrimPrefix(row.Name, "aws_"))
	return a.Service == "ec2" || strings.HasPrefix(own, service) || strings.HasPrefix(service, word) || serviceInARN[word] == a.Service
}

// serviceInARN has the services whose names in ARNs differ from the first word of their types.
var serviceInARN = map[string]string{
	"api": "apigateway", "cloudwatch": "logs", "codegurureviewer": "codeguru-reviewer", "db": "rds", "docdb": "rds",
	"dx": "directconnect", "elastic": "elasticbeanstalk", "emr": "elasticmapreduce", "location": "geo", "msk": "kafka",
	"mskconnect": "kafkaconnect", "mwaa": "airflow", "neptune": "rds", "opensearchserverless": "aoss",
	"pinpoint": "mobiletargeting", "prometheus": "aps", "ssoadmin": "sso",
}
