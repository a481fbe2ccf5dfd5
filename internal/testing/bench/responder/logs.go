package responder

import (
	"slices"
	"strings"
)

const invalidParameter = "InvalidParameterException"

var logsPaging = paging{size: "limit", token: "nextToken", next: "nextToken", least: 1, usual: 50, most: 50, invalid: invalidParameter}

func logsOperations() map[string]operation {
	return map[string]operation{
		"CreateLogGroup":      {"logGroupName logGroupClass deletionProtectionEnabled tags", (*Server).createLogGroup},
		"DescribeLogGroups":   {"logGroupNamePrefix logGroupIdentifiers limit nextToken", (*Server).describeLogGroups},
		"ListTagsForResource": {"resourceArn", (*Server).logGroupTags},
		"TagResource":         {"resourceArn tags", (*Server).logGroupTags},
		"UntagResource":       {"resourceArn tagKeys", (*Server).logGroupTags},
	}
}

func (s *Server) createLogGroup(q request) (object, *failure) {
	if s.get(logGroup, q.Get("logGroupName")) != nil {
		return nil, reject("ResourceAlreadyExistsException", "The specified log group already exists")
	}
	s.add(logGroup, q.Get("logGroupName"), nil, q.tagMap("tags"))
	return object{}, nil
}

func (s *Server) describeLogGroups(q request) (object, *failure) {
	prefix, names := q.Get("logGroupNamePrefix"), q.list("logGroupIdentifiers")
	if len(names) > logsPaging.most || len(names) > 0 && prefix != "" {
		return nil, reject(invalidParameter, "logGroupIdentifiers takes at most %d names, and no other filter", logsPaging.most)
	}
	if slices.ContainsFunc(names, func(name string) bool { return strings.HasPrefix(name, "arn:") }) {
		return nil, unsupported("ARNs in logGroupIdentifiers")
	}
	search := func() []*resource {
		if len(names) > 0 {
			return s.find(where("kind", logGroup), where("id", names...))
		}
		return slices.Clone(s.logGroups[s.logGroupPosition(prefix):s.logGroupPosition(prefix+"\xff")])
	}
	return page(s, q, logsPaging, "logGroups", search, func(r *resource) object {
		return object{
			"logGroupName": r.id, "arn": r.arn() + ":*", "logGroupArn": r.arn(), "logGroupClass": "STANDARD",
			"creationTime": int64(1735689600000), "metricFilterCount": 0, "storedBytes": 0, "deletionProtectionEnabled": false,
		}
	})
}

// logGroupTags changes a log group's tags, or returns them if the request has no change.
func (s *Server) logGroupTags(q request) (object, *failure) {
	r := s.first(where("kind", logGroup), where("arn", q.Get("resourceArn")))
	if r == nil {
		return nil, reject("ResourceNotFoundException", "The specified resource does not exist.")
	}
	if set, remove := q.tagMap("tags"), q.list("tagKeys"); len(set)+len(remove) > 0 {
		s.retag(r, set, remove)
		return object{}, nil
	}
	return object{"tags": r.tags}, nil
}
