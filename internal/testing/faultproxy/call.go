package faultproxy

import (
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/permissions"
)

// Call is one request and what came of it.
type Call struct {
	// Seq numbers calls from 1 in the order in which they came.
	Seq int
	// Service is the service's signing name, such as "ec2"; "" if the call is unsigned.
	Service string
	// Action is the API operation, such as "CreateVpc"; "METHOD /path" for REST operations that are not known.
	Action string
	// Region is the signing region, for global services too.
	Region string
	// AccessKey is the id of the access key that signed the call.
	AccessKey string
	// Write says that the call may change something: its name is not that of a read.
	Write bool
	// Method and Path are those of HTTP; Path is decoded.
	Method, Path string
	// Params holds the decoded parameters: those of the URL and, by dotted name, those of a form, JSON or XML body. Members of lists have
	// their index (JSON; from 0) or repeat the name (XML).
	Params url.Values
	// Header is the header as the client sent it, and RequestBody the body, uncompressed.
	Header      http.Header
	RequestBody []byte

	// Status is what AWS answered, or a fault in its place, though the client may not have got it. 0: no answer.
	Status int
	// ErrorCode is the code of an error answer, as the SDK names it; "" if the answer has none, as to HEAD.
	ErrorCode string
	// ResponseBody is the answer's body, uncompressed and as edited.
	ResponseBody []byte
	// Fault names what a rule did to the call, or how upstream failed; "" for neither.
	Fault string

	protocol protocol
}

// protocol is how a service writes requests and errors.
type protocol int

const (
	restJSON protocol = iota
	restXML
	s3XML
	query
	ec2Query
	jsonRPC
)

// Name returns "service:Action".
func (c Call) Name() string { return c.Service + ":" + c.Action }

// Permissions returns the IAM actions that the call needs, its own first.
func (c Call) Permissions() []string {
	return permissions.Needed(c.Service, c.Action, slices.Concat(slices.Collect(maps.Keys(c.Params)), slices.Collect(maps.Keys(c.Header))))
}

// name reads everything about a request that does not need its answer. The body is uncompressed.
func name(r *http.Request, body []byte) Call {
	c := Call{Method: r.Method, Path: r.URL.Path, Params: r.URL.Query(), Header: r.Header.Clone(), RequestBody: body}
	// The credential scope of a signature: KEY/DATE/REGION/SERVICE/aws4_request.
	if _, after, ok := strings.Cut(r.Header.Get("Authorization"), "Credential="); ok {
		credential, _, _ := strings.Cut(after, ",")
		if parts := strings.Split(strings.TrimSpace(credential), "/"); len(parts) == 5 {
			c.AccessKey, c.Region, c.Service = parts[0], parts[2], parts[3]
		}
	}
	if target := r.Header.Get("X-Amz-Target"); target != "" {
		c.protocol, c.Action = jsonRPC, target[strings.LastIndex(target, ".")+1:]
		flattenJSON(c.Params, body)
	} else if r.Header.Get("Smithy-Protocol") != "" {
		c.Action = r.URL.Path[strings.LastIndex(r.URL.Path, "/")+1:]
	} else if strings.HasPrefix(r.Header.Get("Content-Type"), "application/x-www-form-urlencoded") {
		form, _ := url.ParseQuery(string(body)) // what can be read of it
		maps.Copy(c.Params, form)
		if c.protocol, c.Action = query, form.Get("Action"); c.Service == "ec2" {
			c.protocol = ec2Query
		}
	}
	if c.Action == "" {
		nameREST(&c)
	}
	c.Write = writes(c)
	return c
}

// readPrefixes begin the names of operations that change nothing.
var readPrefixes = []string{
	"Get", "Describe", "List", "Head", "Lookup", "Simulate", "BatchGet", "BatchDescribe", "Query", "Scan", "Search",
	"Select", "Filter", "Decode", http.MethodGet + " ", http.MethodHead + " ",
	"POST /v1/describe", "POST /get", "POST /list", // Batch and RAM
}

// writes takes a call for a write unless its name says otherwise. STS hands out credentials but changes nothing.
func writes(c Call) bool {
	return c.Service != "sts" && c.Params.Get("DryRun") != "true" &&
		!slices.ContainsFunc(readPrefixes, func(prefix string) bool { return strings.HasPrefix(c.Action, prefix) })
}
