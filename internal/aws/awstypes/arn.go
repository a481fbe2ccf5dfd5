package awstypes

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"github.com/hashicorp/aws-sdk-go-base/v2/endpoints"
)

// ARN is one format of a type's ARNs. Types can share one, as a VPC and the default VPC do.
type ARN struct {
	// Format is the service and the resource part, such as "ec2:vpc/{id}". A placeholder is named after the argument that
	// sets it, or "id" if AWS assigns it. Its suffix tells how far it extends:
	//
	//	{x}     to the next slash or colon
	//	{x+}    to the next slash, colon or plus
	//	{x:}    to the next colon
	//	{x/}    over all segments that end with a slash; there may be none
	//	{x...}  to the end
	Format string `yaml:"format"`
	// ImportID uses the placeholders of Format and of WithParts.
	ImportID string `yaml:"import_id"`
	// Incomplete is why the ARN does not determine ImportID, which then uses arguments.
	Incomplete string `yaml:"incomplete"`

	compileOnce sync.Once
	pattern     *regexp.Regexp
}

// Service returns the service part of the format.
func (f *ARN) Service() string {
	service, _, _ := strings.Cut(f.Format, ":")
	return service
}

// Resource returns the resource part of the format.
func (f *ARN) Resource() string {
	_, resource, _ := strings.Cut(f.Format, ":")
	return resource
}

func (f *ARN) String() string { return "arn:*:" + f.Service() + ":*:*:" + f.Resource() }

var extents = map[string]string{"": `[^/:]+`, "+": `[^/:+]+`, ":": `[^:]+`, "/": `(?:.*/)?`, "...": `.+`}

func (f *ARN) compile() {
	literals := placeholder.Split(f.Resource(), -1)
	pattern := `(?s)^` + regexp.QuoteMeta(literals[0])
	for i, m := range placeholder.FindAllStringSubmatch(f.Resource(), -1) {
		pattern += "(?P<" + m[3] + ">" + extents[m[4]] + ")" + regexp.QuoteMeta(literals[i+1])
	}
	f.pattern = regexp.MustCompile(pattern + "$")
}

// Match returns the values of the placeholders in an ARN, or nil if it has another format.
func (f *ARN) Match(a arn.ARN) map[string]string {
	if a.Service != f.Service() {
		return nil
	}
	f.compileOnce.Do(f.compile)
	values := f.pattern.FindStringSubmatch(a.Resource)
	if values == nil {
		return nil
	}
	out := map[string]string{}
	for i, name := range f.pattern.SubexpNames()[1:] {
		out[name] = values[i+1]
	}
	return out
}

var rowsByService = sync.OnceValue(func() map[string][]*Type {
	out := map[string][]*Type{}
	for _, t := range rows() {
		if len(t.ARNs) > 0 {
			out[t.ARNs[0].Service()] = append(out[t.ARNs[0].Service()], t)
		}
	}
	return out
})

// WithARN returns the sorted names of the types that have an ARN's format.
func WithARN(a arn.ARN) []string {
	var names []string
	for _, t := range rowsByService()[a.Service] {
		if slices.ContainsFunc(t.ARNs, func(f *ARN) bool { return f.Match(a) != nil }) {
			names = append(names, t.Name)
		}
	}
	slices.Sort(names)
	return names
}

// ShortID returns what follows the last slash of an ARN, unless the slash is a part of the resource's name. Then it
// returns what follows the last slash before that name.
func ShortID(a arn.ARN) string {
	nameStart := len(a.Resource)
	for _, t := range rowsByService()[a.Service] {
		for _, f := range t.ARNs {
			parts := f.Match(a)
			if len(parts) == 0 {
				continue
			}
			if strings.HasPrefix(f.ImportID, "/") { // the name is a path, and shares its first slash with the format
				return Fill(f.ImportID, func(name string) (string, bool) { return parts[name], true })
			}
			if name := parts[f.pattern.SubexpNames()[len(parts)]]; strings.Contains(name, "/") {
				nameStart = min(nameStart, strings.LastIndex(a.Resource, name))
			}
		}
	}
	return a.Resource[strings.LastIndexByte(a.Resource[:nameStart], '/')+1:]
}

// ARNForTags fills TagARN with a resource's attributes. home has the resource's partition, region and account. The result
// is zero if the type has no such column, or if an attribute is missing.
func (t Type) ARNForTags(home arn.ARN, attribute func(name string) string) arn.ARN {
	filled := Fill(t.TagARN, func(name string) (string, bool) { return attribute(name), true })
	if filled == "" || strings.HasPrefix(t.TagARN, "{") {
		whole, _ := arn.Parse(filled)
		return whole
	}
	home.Service, home.Resource, _ = strings.Cut(filled, ":")
	return home
}

// WithParts adds an ARN's {arn}, {partition}, {account}, {region} and {domain} to other values. The domain is the DNS
// suffix of its partition.
func WithParts(a arn.ARN, others Values) Values {
	return func(name string) (string, bool) {
		switch name {
		case "arn":
			return a.String(), true
		case "partition":
			return a.Partition, true
		case "account":
			return a.AccountID, true
		case "region":
			return a.Region, true
		case "domain":
			for _, p := range endpoints.DefaultPartitions() {
				if p.ID() == a.Partition {
					return p.DNSSuffix(), true
				}
			}
			return "", true
		}
		return others(name)
	}
}
