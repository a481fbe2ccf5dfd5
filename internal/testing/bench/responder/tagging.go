package responder

import (
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
)

var taggingPaging = paging{
	size: "ResourcesPerPage", token: "PaginationToken", next: "PaginationToken", least: 1, usual: 50, most: 100, invalid: invalidParameter,
}

func taggingOperations() map[string]operation {
	return map[string]operation{
		"GetResources":   {"TagFilters ResourceTypeFilters ResourceARNList ResourcesPerPage PaginationToken", (*Server).getResources},
		"TagResources":   {"ResourceARNList Tags", changeTags(values{"ec2": "CreateTags", "logs": "TagResource"})},
		"UntagResources": {"ResourceARNList TagKeys", changeTags(values{"ec2": "DeleteTags", "logs": "UntagResource"})},
	}
}

// laggingTags returns the tags that the tagging API shows, or nil if it has never seen the resource with any.
func (s *Server) laggingTags(r *resource) values {
	for _, version := range slices.Backward(r.history) {
		if s.now().Sub(version.since) >= s.conditions.Lag {
			return version.tags
		}
	}
	return nil
}

func (s *Server) getResources(q request) (object, *failure) {
	filters := each(q.members("TagFilters", ".Key"), func(path string) filter {
		if wanted := q.list(path + ".Values"); len(wanted) > 0 {
			return where("tag:"+q.Get(path+".Key"), wanted...)
		}
		return where("tag-key", q.Get(path+".Key"))
	})
	if len(filters) > 50 || slices.ContainsFunc(filters, func(f filter) bool { return len(f.values) > 20 }) {
		return nil, reject(invalidParameter, "TagFilters takes at most 50 keys with 20 values each")
	}
	if types := q.list("ResourceTypeFilters"); len(types) > 0 {
		filters = append(filters, where("service", types...))
	}
	p := taggingPaging
	if arns := q.list("ResourceARNList"); len(arns) > 0 {
		if len(arns) > p.most || len(filters) > 0 || q.Has(p.size) {
			return nil, reject(invalidParameter, "ResourceARNList takes at most %d ARNs, and no filter or page size", p.most)
		}
		filters, p.usual = append(filters, where("arn", arns...)), p.most
	}
	search := func() []*resource {
		unlisted := func(r *resource) bool { return q.region != region || r.kind == role || s.laggingTags(r) == nil }
		return slices.DeleteFunc(s.findWithTags(s.laggingTags, filters), unlisted)
	}
	return page(s, q, p, "ResourceTagMappingList", search, func(r *resource) object {
		return object{"ResourceARN": r.arn(), "Tags": pairs(s.laggingTags(r), "Key", "Value")}
	})
}

// changeTags passes each resource on to an operation of its own service, whose rate limit is assumed to apply too.
func changeTags(operations values) func(*Server, request) (object, *failure) {
	return func(s *Server, q request) (object, *failure) {
		arns, failures := q.list("ResourceARNList"), object{}
		if len(arns) > 20 {
			return nil, reject(invalidParameter, "ResourceARNList takes at most 20 ARNs")
		}
		for _, arn := range arns {
			r, failed := s.first(where("arn", arn)), reject(invalidParameter, "The resource does not exist or is not supported")
			if r != nil && operations[r.service()] != "" {
				failed = s.throttle(faultproxy.Call{Service: r.service(), Action: operations[r.service()], Write: true})
			}
			if failed != nil {
				failures[arn] = object{"StatusCode": failed.status, "ErrorCode": failed.code, "ErrorMessage": failed.message}
				continue
			}
			s.retag(r, q.tagMap("Tags"), q.list("TagKeys"))
		}
		return object{"FailedResourcesMap": failures}, nil
	}
}
