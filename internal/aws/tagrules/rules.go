// Package tagrules decides which resources of hashicorp/aws can take ownership tags, and how the tags can be written
// without side effects. It does no I/O.
package tagrules

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// Rules describes how a resource type reacts to tags.
type Rules struct {
	// Shared types share their tags with another resource. They are never tagged, and their ownership is not checked.
	Shared bool
	// Replaces means that a tag change forces replacement. Such types are never tagged.
	Replaces bool
	// CreateOnly types are redeployed by any later tag write, so they are tagged in the create call only.
	CreateOnly bool
	// DirectOnly types must be tagged through the service's tag call: the update in hashicorp/aws has side effects.
	DirectOnly bool
	// PlainUpdate means that the update in hashicorp/aws is known to make only tag calls when only tags change.
	PlainUpdate bool
	// Overwritten means that applications drop the tags in normal use.
	Overwritten bool
}

// rowOf returns the row of a type of hashicorp/aws. The native types make their own tag calls, so none applies to them.
func rowOf(typeName string) awstypes.Type {
	if !strings.HasPrefix(typeName, "aws_") {
		return awstypes.Type{}
	}
	return awstypes.Of(typeName)
}

const defaultMaxTags = 50

// Of returns the rules for a resource type such as "aws_s3_object". They are zero for a type that is not listed.
func Of(typeName string) Rules {
	row := rowOf(typeName)
	return Rules{
		Shared:      row.TagUpdate == awstypes.Shared,
		Replaces:    row.TagUpdate == awstypes.Replaces,
		CreateOnly:  row.TagUpdate == awstypes.CreateOnly,
		DirectOnly:  row.TagUpdate == awstypes.DirectOnly,
		PlainUpdate: row.TagUpdate == awstypes.Plain,
		Overwritten: row.S3Object,
	}
}

// Refusal returns a clause that says why a resource cannot take the ownership tags, or "" if it can. userTags counts
// its other tags, including default tags. attribute returns a string attribute, or "" if that is null or unknown.
func Refusal(typeName string, userTags int, ownership map[string]string, attribute func(name string) string) string {
	switch rules := Of(typeName); {
	case rules.Shared:
		return "it shares its tags with the resource that it accepts"
	case rules.Replaces:
		return "changing its tags forces replacement"
	}
	if why := untaggableVariant(typeName, attribute); why != "" {
		return why
	}
	if limit := cmp.Or(rowOf(typeName).MaxTags, defaultMaxTags); userTags+len(ownership) > limit {
		return fmt.Sprintf("its %d tags and %d ownership tags exceed the limit of %d", userTags, len(ownership), limit)
	}
	service := awstypes.ServiceOf(typeName)
	for _, key := range slices.Sorted(maps.Keys(ownership)) {
		if why := rejectedValue(service, key, ownership[key]); why != "" {
			return why
		}
	}
	return ""
}

// untaggableVariant recognizes resources that take no tags although their type does.
func untaggableVariant(typeName string, attribute func(name string) string) string {
	switch row := rowOf(typeName); {
	case row.S3Object:
		// The second suffix is that of a directory bucket's access points.
		if bucket := attribute("bucket"); strings.HasSuffix(bucket, "--x-s3") || strings.HasSuffix(bucket, "--xa-s3") {
			return "objects in directory buckets do not support tags"
		}
	case row.TagsNeed == awstypes.NeedLongARN:
		_, path, ok := strings.Cut(cmp.Or(attribute("arn"), attribute("id")), ":service/")
		if ok && !strings.Contains(path, "/") {
			return "ECS services with a short ARN do not support tags"
		}
	case row.TagsNeed == awstypes.NeedARN:
		if attribute("id") != "" && attribute("arn") == "" {
			return "scaling targets without an ARN (created before March 2023) do not support tags"
		}
	}
	return ""
}

func rejectedValue(service awstypes.Service, key, value string) string {
	if limit := cmp.Or(service.MaxLength, markers.MaxValue); utf8.RuneCountInString(value) > limit {
		return fmt.Sprintf("the %s tag is longer than the %d characters that the service accepts", key, limit)
	}
	for _, r := range value {
		if r > unicode.MaxASCII && service.ASCIIOnly || strings.ContainsRune(service.RejectedCharacters, r) {
			return fmt.Sprintf("the service rejects the character %q in the %s tag", r, key)
		}
	}
	return ""
}
