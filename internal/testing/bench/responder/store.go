package responder

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"
)

// The resource types, as ARNs name them.
const (
	vpc           = "vpc"
	subnet        = "subnet"
	securityGroup = "security-group"
	rule          = "security-group-rule"
	routeTable    = "route-table"
	networkACL    = "network-acl"
	logGroup      = "log-group"
	role          = "role"
)

var idPrefixes = values{vpc: "vpc", subnet: "subnet", securityGroup: "sg", rule: "sgr", routeTable: "rtb", networkACL: "acl"}

type values = map[string]string

type resource struct {
	kind, id string
	// attributes are named after EC2's filters, where there is one. They do not change.
	attributes values
	// tags is replaced by each change, so a response may keep it.
	tags values
	// history has every version of the tags, oldest first.
	history  []tagVersion
	policies values
	serial   int
	deleted  bool
}

type tagVersion struct {
	since time.Time
	tags  values
}

func (r *resource) service() string {
	switch r.kind {
	case logGroup:
		return "logs"
	case role:
		return "iam"
	}
	return "ec2"
}

func (r *resource) arn() string {
	switch r.kind {
	case logGroup:
		return "arn:aws:logs:" + region + ":" + account + ":log-group:" + r.id
	case role:
		return "arn:aws:iam::" + account + ":role" + r.attributes["path"] + r.id
	}
	return "arn:aws:ec2:" + region + ":" + account + ":" + r.kind + "/" + r.id
}

// field returns the values that a filter is compared with.
func (r *resource) field(name string, tags values) []string {
	switch name {
	case "id":
		return []string{r.id}
	case "arn":
		return []string{r.arn()}
	case "kind":
		return []string{r.kind}
	case "service":
		return []string{r.service(), r.service() + ":" + r.kind}
	case "tag-key":
		return slices.Collect(maps.Keys(tags))
	case "tag-value":
		return slices.Collect(maps.Values(tags))
	}
	source := r.attributes
	if key, ok := strings.CutPrefix(name, "tag:"); ok {
		source, name = tags, key
	}
	if value, ok := source[name]; ok {
		return []string{value}
	}
	return nil
}

// filter selects resources whose field has one of the values or, if there is a pattern, matches that.
type filter struct {
	field   string
	values  []string
	pattern *regexp.Regexp
}

func where(field string, values ...string) filter { return filter{field: field, values: values} }

func (f filter) accepts(value string) bool {
	if f.pattern != nil {
		return f.pattern.MatchString(value)
	}
	return slices.Contains(f.values, value)
}

type term struct{ field, value string }

type store struct {
	now func() time.Time
	all []*resource
	// index has the resources whose field has ever had a value.
	index map[term][]*resource
	// logGroups is sorted by name.
	logGroups []*resource
}

func newStore() store { return store{now: time.Now, index: map[term][]*resource{}} }

// add creates a resource. An EC2 resource gets an ID in place of a name.
func (s *store) add(kind, name string, attributes, tags values) *resource {
	r := &resource{kind: kind, id: name, attributes: attributes, serial: len(s.all), policies: values{}}
	if prefix, ok := idPrefixes[kind]; ok {
		r.id = fmt.Sprintf("%s-%017x", prefix, r.serial)
	}
	s.all = append(s.all, r)
	for _, field := range slices.AppendSeq([]string{"id", "arn", "kind", "service"}, maps.Keys(attributes)) {
		for _, value := range r.field(field, nil) {
			s.enter(r, term{field, value})
		}
	}
	if kind == logGroup {
		s.logGroups = slices.Insert(s.logGroups, s.logGroupPosition(name), r)
	}
	if len(tags) > 0 {
		s.retag(r, tags, nil)
	}
	return r
}

func (s *store) logGroupPosition(name string) int {
	i, _ := slices.BinarySearchFunc(s.logGroups, name, func(r *resource, name string) int { return strings.Compare(r.id, name) })
	return i
}

func (s *store) enter(r *resource, terms ...term) {
	for _, t := range terms {
		s.index[t] = append(s.index[t], r)
	}
}

func (s *store) retag(r *resource, set values, remove []string) {
	tags := values{}
	maps.Copy(tags, r.tags)
	for _, key := range remove {
		delete(tags, key)
	}
	for key, value := range set {
		tags[key] = value
		s.enter(r, term{"tag:" + key, value}, term{"tag-key", key}, term{"tag-value", value})
	}
	r.tags, r.history = tags, append(r.history, tagVersion{s.now(), tags})
}

// find returns the resources that match all filters, oldest first.
func (s *store) find(filters ...filter) []*resource {
	return s.findWithTags(func(r *resource) values { return r.tags }, filters)
}

// first returns a resource that matches all filters, or nil.
func (s *store) first(filters ...filter) *resource {
	if found := s.find(filters...); len(found) > 0 {
		return found[0]
	}
	return nil
}

func (s *store) get(kind, id string) *resource { return s.first(where("kind", kind), where("id", id)) }

// findWithTags checks only the resources that the index has for the most selective filter.
func (s *store) findWithTags(tags func(*resource) values, filters []filter) []*resource {
	candidates, fewest := [][]*resource{s.all}, len(s.all)
	for _, f := range filters {
		count := 0
		lists := each(f.values, func(value string) []*resource {
			list := s.index[term{f.field, value}]
			count += len(list)
			return list
		})
		if f.pattern == nil && count < fewest {
			candidates, fewest = lists, count
		}
	}
	found := slices.DeleteFunc(slices.Concat(candidates...), func(r *resource) bool {
		fails := func(f filter) bool { return !slices.ContainsFunc(r.field(f.field, tags(r)), f.accepts) }
		return r.deleted || slices.ContainsFunc(filters, fails)
	})
	slices.SortFunc(found, func(a, b *resource) int { return a.serial - b.serial })
	return slices.Compact(found)
}
