package responder

import (
	"bytes"
	"encoding/json"
	"encoding/xml"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
)

// request has a call's parameters by their dotted paths.
type request struct {
	url.Values
	region string
}

// members returns the paths of the members of a list that have a field. JSON counts from 0, and forms count from 1.
func (q request) members(list, field string) (paths []string) {
	for i := 0; ; i++ {
		if path := list + "." + strconv.Itoa(i); q.Has(path + field) {
			paths = append(paths, path)
		} else if i > 0 {
			return paths
		}
	}
}

func (q request) list(name string) []string { return each(q.members(name, ""), q.Get) }

// tagList reads tags that are a list of keys and values.
func (q request) tagList(name string) values {
	tags := values{}
	for _, path := range q.members(name, ".Key") {
		tags[q.Get(path+".Key")] = q.Get(path + ".Value")
	}
	return tags
}

// tagMap reads tags that are a JSON object.
func (q request) tagMap(name string) values {
	tags := values{}
	for path := range q.Values {
		if key, ok := strings.CutPrefix(path, name+"."); ok {
			tags[key] = q.Get(path)
		}
	}
	return tags
}

// object is a response, or a structure in one.
type object map[string]any

func each[T, U any](items []T, convert func(T) U) []U {
	out := make([]U, len(items))
	for i, item := range items {
		out[i] = convert(item)
	}
	return out
}

// pairs lists a map's entries as structures with the two fields.
func pairs(m values, key, value string) []object {
	return each(slices.Sorted(maps.Keys(m)), func(k string) object { return object{key: k, value: m[k]} })
}

func writeResponse(w http.ResponseWriter, c faultproxy.Call, response object) {
	var body bytes.Buffer
	w.Header().Set("Content-Type", "text/xml")
	switch c.Service {
	case "ec2":
		encodeXML(&body, c.Action+"Response", "item", response)
	case "autoscaling", "iam", "sts":
		encodeXML(&body, c.Action+"Response", "member", object{c.Action + "Result": response})
	default:
		w.Header().Set("Content-Type", "application/x-amz-json-1.1")
		_ = json.NewEncoder(&body).Encode(response) // Maps, slices and scalars always encode.
	}
	_, _ = body.WriteTo(w) // It fails only if the client is gone.
}

// encodeXML writes an element. The members of its lists are named item.
func encodeXML(b *bytes.Buffer, name, item string, value any) { //nolint:unparam // item names the elements in the recursion.
	b.WriteString("<" + name + ">")
	switch v := value.(type) {
	case object:
		for field, child := range v {
			encodeXML(b, field, item, child)
		}
	case []object:
		for _, child := range v {
			encodeXML(b, item, item, child)
		}
	case []string:
		for _, child := range v {
			encodeXML(b, item, item, child)
		}
	default:
		xml.Escape(b, fmt.Append(nil, v))
	}
	b.WriteString("</" + name + ">")
}

// paging describes how a service divides a listing into pages.
type paging struct {
	size, token        string // The request's parameters.
	next, truncated    string // The response's fields. Only IAM has the second.
	least, usual, most int
	invalid            string // The error code for a wrong size or token.
}

// page responds with one page of a listing in a field. Only the first page runs the search.
func page[T any](s *Server, q request, p paging, field string, search func() []T, render func(T) object) (object, *failure) {
	size := p.usual
	if q.Has(p.size) {
		if size, _ = strconv.Atoi(q.Get(p.size)); size < p.least || size > p.most {
			return nil, reject(p.invalid, "%s must be from %d to %d", p.size, p.least, p.most)
		}
	}
	var items []T
	if token := q.Get(p.token); token == "" {
		items = search()
	} else {
		valid := false
		if i, err := strconv.Atoi(token); err == nil && i >= 0 && i < len(s.listings) {
			items, valid = s.listings[i].([]T)
		}
		if !valid {
			return nil, reject(p.invalid, "%s is not valid", p.token)
		}
	}
	response := object{field: each(items[:min(size, len(items))], render)}
	if len(items) > size {
		response[p.next] = strconv.Itoa(len(s.listings))
		s.listings = append(s.listings, items[size:])
	}
	if p.truncated != "" {
		response[p.truncated] = len(items) > size
	}
	return response, nil
}
