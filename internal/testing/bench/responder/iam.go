package responder

import (
	"cmp"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
)

const callerARN = "arn:aws:iam::" + account + ":user/bench"

var iamPaging = paging{
	size: "MaxItems", token: "Marker", next: "Marker", truncated: "IsTruncated", least: 1, usual: 100, most: 1000, invalid: "ValidationError",
}

func iamOperations() map[string]operation {
	return map[string]operation{
		"GetUser":                        {"", constant(object{"User": object{"Arn": callerARN, "UserName": "bench"}})},
		"CreateRole":                     {"RoleName Path AssumeRolePolicyDocument MaxSessionDuration Tags", (*Server).createRole},
		"ListRoles":                      {"PathPrefix MaxItems Marker", (*Server).listRoles},
		"GetAccountAuthorizationDetails": {"Filter MaxItems Marker", (*Server).authorizationDetails},
		"GetRole": onRole("", func(_ *Server, _ request, r *resource) object {
			return object{"Role": renderRole(r)}
		}),
		"ListRoleTags": onRole("MaxItems", func(_ *Server, _ request, r *resource) object {
			return object{"Tags": pairs(r.tags, "Key", "Value")}
		}),
		"TagRole":   onRole("Tags", changeRoleTags),
		"UntagRole": onRole("TagKeys", changeRoleTags),
		"PutRolePolicy": onRole("PolicyName PolicyDocument", func(_ *Server, q request, r *resource) object {
			r.policies[q.Get("PolicyName")] = url.PathEscape(q.Get("PolicyDocument"))
			return object{}
		}),
		"GetRolePolicy": onRole("PolicyName", func(_ *Server, q request, r *resource) object {
			if document, ok := r.policies[q.Get("PolicyName")]; ok {
				return object{"RoleName": r.id, "PolicyName": q.Get("PolicyName"), "PolicyDocument": document}
			}
			return nil
		}),
		"ListRolePolicies": onRole("MaxItems", func(_ *Server, _ request, r *resource) object {
			return object{"PolicyNames": slices.Sorted(maps.Keys(r.policies))}
		}),
		// The account never has managed policies or instance profiles.
		"ListAttachedRolePolicies": onRole("MaxItems", func(*Server, request, *resource) object { return object{} }),
		"ListPolicies":             {"Scope MaxItems", constant(object{})},
		"ListInstanceProfiles":     {"MaxItems", constant(object{})},
	}
}

// onRole returns an operation on an existing role. A nil response means that what it asks for does not exist.
func onRole(parameters string, handle func(*Server, request, *resource) object) operation {
	return operation{"RoleName " + parameters, func(s *Server, q request) (object, *failure) {
		if r := s.get(role, q.Get("RoleName")); r != nil {
			if response := handle(s, q, r); response != nil {
				return response, nil
			}
		}
		return nil, &failure{http.StatusNotFound, "NoSuchEntity", "The role or policy cannot be found."}
	}}
}

func changeRoleTags(s *Server, q request, r *resource) object {
	s.retag(r, q.tagList("Tags.member"), q.list("TagKeys.member"))
	return object{}
}

func (s *Server) createRole(q request) (object, *failure) {
	name := q.Get("RoleName")
	if s.get(role, name) != nil {
		return nil, &failure{http.StatusConflict, "EntityAlreadyExists", "Role with name " + name + " already exists."}
	}
	attributes := values{"path": cmp.Or(q.Get("Path"), "/"), "trust": q.Get("AssumeRolePolicyDocument"), "duration": q.Get("MaxSessionDuration")}
	return object{"Role": renderRole(s.add(role, name, attributes, q.tagList("Tags.member")))}, nil
}

func roleID(r *resource) string { return fmt.Sprintf("AROA%017d", r.serial) }

func renderRole(r *resource) object {
	return object{
		"RoleName": r.id, "RoleId": roleID(r), "Arn": r.arn(), "Path": r.attributes["path"], "CreateDate": createdAt,
		"AssumeRolePolicyDocument": url.PathEscape(r.attributes["trust"]), "MaxSessionDuration": cmp.Or(r.attributes["duration"], "3600"),
		"Tags": pairs(r.tags, "Key", "Value"),
	}
}

func (s *Server) listRoles(q request) (object, *failure) {
	search := func() []*resource {
		elsewhere := func(r *resource) bool { return !strings.HasPrefix(r.attributes["path"], q.Get("PathPrefix")) }
		return slices.DeleteFunc(s.find(where("kind", role)), elsewhere)
	}
	return page(s, q, iamPaging, "Roles", search, func(r *resource) object {
		listed := renderRole(r)
		delete(listed, "Tags")
		return listed
	})
}

func (s *Server) authorizationDetails(q request) (object, *failure) {
	if types := q.list("Filter.member"); len(types) > 0 && !slices.Contains(types, "Role") {
		return object{}, nil
	}
	return page(s, q, iamPaging, "RoleDetailList", func() []*resource { return s.find(where("kind", role)) }, func(r *resource) object {
		detail := renderRole(r)
		delete(detail, "MaxSessionDuration")
		detail["RolePolicyList"] = pairs(r.policies, "PolicyName", "PolicyDocument")
		return detail
	})
}
