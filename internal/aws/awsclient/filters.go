package awsclient

import (
	"iter"
	"slices"

	ec2types "github.com/aws/aws-sdk-go-v2/service/ec2/types"
)

const (
	// filterValues is the most values that EC2 accepts in all filters of one call together.
	filterValues = 200
	// filterLength is the most characters in one filter value. A tag value can have one more.
	filterLength = 255
)

// EC2Filtered yields the results of a listing, in as many calls as EC2's limits on filters require. A value that is too
// long is shortened to a pattern, so the caller must compare the results itself. An item is yielded twice only if it
// matches several values of one filter.
func EC2Filtered[T any](list func(...ec2types.Filter) iter.Seq2[T, error], filters ...ec2types.Filter) iter.Seq2[T, error] {
	return func(yield func(T, error) bool) {
		for _, call := range splitFilters(shortenValues(filters)) {
			for item, err := range list(call...) {
				if !yield(item, err) || err != nil {
					return
				}
			}
		}
	}
}

// shortenValues returns filters without values that are too long or repeated.
func shortenValues(filters []ec2types.Filter) []ec2types.Filter {
	filters = slices.Clone(filters)
	for i, f := range filters {
		filters[i].Values = nil
		seen := map[string]bool{}
		for _, value := range f.Values {
			if runes := []rune(value); len(runes) > filterLength {
				value = string(runes[:filterLength-1]) + "*"
			}
			if !seen[value] {
				seen[value], filters[i].Values = true, append(filters[i].Values, value)
			}
		}
	}
	return filters
}

// splitFilters divides the longest filter among calls until each call is within the limit.
func splitFilters(filters []ec2types.Filter) (calls [][]ec2types.Filter) {
	total, longest := 0, 0
	for i, f := range filters {
		if total += len(f.Values); len(f.Values) > len(filters[longest].Values) {
			longest = i
		}
	}
	if total <= filterValues || len(filters[longest].Values) == 1 {
		return [][]ec2types.Filter{filters}
	}
	values := filters[longest].Values
	room := max(filterValues-(total-len(values)), min(filterValues/2, len(values)/2))
	for some := range slices.Chunk(values, room) {
		part := slices.Clone(filters)
		part[longest].Values = some
		calls = append(calls, splitFilters(part)...)
	}
	return calls
}
