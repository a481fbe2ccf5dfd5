package declarations

import (
	_ "embed"
	"strings"
)

// The prefixes of the native types and of those of hashicorp/aws.
const (
	nativePrefix = "estate_"
	awsPrefix    = "aws_"
)

// taggableAWS lists the taggable types of hashicorp/aws 6.25, without their prefix. Types that have no tags in 5.100 are
// left out. To print the list, run this in an initialized directory that requires that provider:
//
//	terraform providers schema -json | jq -r '.provider_schemas[].resource_schemas | to_entries[] | select(.value.block.attributes.tags_all) | .key[4:]'
//
//go:embed taggable.txt
var taggableAWS string

// Types knows which resource types have tags.
type Types struct {
	// Native contains the taggable native types, without their prefix.
	Native map[string]bool
}

// IsTaggableNative reports whether typ is a native type that has tags.
func (t Types) IsTaggableNative(typ string) bool {
	name, ok := strings.CutPrefix(typ, nativePrefix)
	return ok && t.Native[name]
}

// IsTaggable reports whether typ is a type of either provider that has tags.
func (t Types) IsTaggable(typ string) bool {
	name, isAWS := strings.CutPrefix(typ, awsPrefix)
	return t.IsTaggableNative(typ) || isAWS && strings.Contains("\n"+taggableAWS, "\n"+name+"\n")
}
