package awstypes

import (
	"cmp"
	_ "embed" // for the tables
	"iter"
	"strings"
	"sync"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/tables"
)

var (
	//go:embed types.yaml
	typesYAML string
	//go:embed services.yaml
	servicesYAML string
)

// rows is parsed at first use: the provider processes that only serve schemas or validate never need it.
var rows = sync.OnceValue(parseRows)

func parseRows() map[string]*Type {
	all := tables.Of[map[string]*Type](typesYAML)()
	for name, t := range all {
		t.Name, t.Key = name, cmp.Or(t.Key, t.ImportID)
		if arguments := t.ArgumentsInListedID(); t.Unique == nil && arguments != nil {
			t.Unique = [][]string{arguments}
		}
		if t.Parent != "" && t.ParentID == "" {
			t.ParentID = placeholder.FindString(t.ImportID)
		}
	}
	return all
}

// Name returns the name of a type's row: aws_lb for aws_alb, and aws_vpc for estate_vpc. Other names are unchanged.
func Name(typeName string) string {
	if rest, ok := strings.CutPrefix(typeName, "estate_"); ok {
		typeName = "aws_" + rest
	}
	if t := rows()[typeName]; t != nil && t.AliasOf != "" {
		return t.AliasOf
	}
	return typeName
}

// Of returns a type's row, or one with only a name. Callers share its slices and maps, and must not modify them.
func Of(typeName string) Type {
	name := Name(typeName)
	if t := rows()[name]; t != nil {
		return *t
	}
	return Type{Name: name}
}

// All returns the rows, including those of aliases, in no particular order.
func All() iter.Seq[Type] {
	return func(yield func(Type) bool) {
		for _, t := range rows() {
			if t.Name != everyType && !yield(*t) {
				return
			}
		}
	}
}

// Service is a row of services.yaml. It also applies to types that have no row of their own.
type Service struct {
	// Global is the service's name in ARNs, if its resources belong to no region.
	Global string `yaml:"global"`
	// EC2 is set if the resources are created and tagged through EC2's API.
	EC2 bool `yaml:"ec2"`
	// Shared is set if unrelated deployments commonly use the same resources, as they do encryption keys.
	Shared bool `yaml:"shared"`
	// ASCIIOnly, RejectedCharacters and MaxLength restrict tag values.
	ASCIIOnly          bool   `yaml:"ascii_only"`
	RejectedCharacters string `yaml:"rejected_characters"`
	MaxLength          int    `yaml:"max_length"`
}

var services = tables.Of[map[string]Service](servicesYAML)

// ServiceOf returns the row for the longest prefix of a type's name.
func ServiceOf(typeName string) Service {
	for prefix := range prefixes(Name(typeName)) {
		if s, ok := services()[prefix]; ok {
			return s
		}
	}
	return Service{}
}

// prefixes returns a name and then the name without its last words: aws_iam_role, aws_iam, aws.
func prefixes(name string) iter.Seq[string] {
	return func(yield func(string) bool) {
		for rest := name; rest != "" && yield(rest); {
			rest = rest[:max(strings.LastIndexByte(rest, '_'), 0)]
		}
	}
}
