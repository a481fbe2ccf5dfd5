package awsclient

import (
	"maps"
	"reflect"
	"slices"

	"github.com/aws/aws-sdk-go-v2/aws"
)

// TagMap converts a service's tags to a map. T is a struct with the *string fields Key and Value.
func TagMap[T any](tags []T) map[string]string {
	out := make(map[string]string, len(tags))
	for _, tag := range tags {
		text := func(field string) string {
			p, _ := reflect.ValueOf(tag).FieldByName(field).Interface().(*string)
			return aws.ToString(p)
		}
		out[text("Key")] = text("Value")
	}
	return out
}

// TagList is the reverse of TagMap. The result is sorted by key.
func TagList[T any](tags map[string]string) []T {
	out := make([]T, len(tags))
	for i, key := range slices.Sorted(maps.Keys(tags)) {
		tag := reflect.ValueOf(&out[i]).Elem()
		tag.FieldByName("Key").Set(reflect.ValueOf(&key))
		tag.FieldByName("Value").Set(reflect.ValueOf(aws.String(tags[key])))
	}
	return out
}
