package faultproxy

import (
	"net/http"
	"path"
	"strings"
)

// restRoutes name operations by method and path, in which "*" stands for one segment.
var restRoutes = []struct{ method, path, action string }{
	{"GET", "/2013-04-01/hostedzone", "ListHostedZones"},
	{"POST", "/2013-04-01/hostedzone", "CreateHostedZone"},
	{"GET", "/2013-04-01/hostedzone/*", "GetHostedZone"},
	{"POST", "/2013-04-01/hostedzone/*", "UpdateHostedZoneComment"},
	{"DELETE", "/2013-04-01/hostedzone/*", "DeleteHostedZone"},
	{"GET", "/2013-04-01/hostedzone/*/rrset", "ListResourceRecordSets"},
	{"POST", "/2013-04-01/hostedzone/*/rrset", "ChangeResourceRecordSets"},
	{"POST", "/2013-04-01/hostedzone/*/associatevpc", "AssociateVPCWithHostedZone"},
	{"POST", "/2013-04-01/hostedzone/*/disassociatevpc", "DisassociateVPCFromHostedZone"},
	{"GET", "/2013-04-01/hostedzone/*/dnssec", "GetDNSSEC"},
	{"GET", "/2013-04-01/change/*", "GetChange"},
	{"POST", "/2013-04-01/tags/*", "ListTagsForResources"},
	{"GET", "/2013-04-01/tags/*/*", "ListTagsForResource"},
	{"POST", "/2013-04-01/tags/*/*", "ChangeTagsForResource"},
	{"POST", "/2015-03-31/functions", "CreateFunction"},
	// S3 Control signs as s3; what it tags ends in the path.
	{"GET", "/v20180820/tags/*", "ListTagsForResource"},
	{"POST", "/v20180820/tags/*", "TagResource"},
	{"DELETE", "/v20180820/tags/*", "UntagResource"},
}

// nameREST names a call of a REST service and reads its body.
func nameREST(c *Call) {
	switch c.Service {
	case "s3":
		c.protocol = s3XML
		flattenXML(c.Params, c.RequestBody)
	case "route53", "cloudfront":
		c.protocol = restXML
		flattenXML(c.Params, c.RequestBody)
	default:
		flattenJSON(c.Params, c.RequestBody)
	}
	for _, route := range restRoutes {
		if fits, err := path.Match(route.path, strings.TrimSuffix(c.Path, "/")); err == nil && fits && route.method == c.Method {
			c.Action = route.action
			if c.Service == "s3" {
				c.protocol = restXML // S3 Control wraps errors as query services do
			}
			return
		}
	}
	if c.Service == "s3" {
		c.Action = s3Action(c)
	}
	if c.Action == "" {
		c.Action = c.Method + " " + c.Path
	}
}

// s3Nouns name the sub-resources of buckets by the URL parameter that selects them; a method's verb goes before.
var s3Nouns = map[string]string{
	"tagging": "BucketTagging", "policy": "BucketPolicy", "versioning": "BucketVersioning", "encryption": "BucketEncryption",
	"acl": "BucketAcl", "publicAccessBlock": "PublicAccessBlock", "ownershipControls": "BucketOwnershipControls", "cors": "BucketCors",
	"lifecycle": "BucketLifecycleConfiguration", "logging": "BucketLogging", "location": "BucketLocation", "website": "BucketWebsite",
	"accelerate": "BucketAccelerateConfiguration", "requestPayment": "BucketRequestPayment", "replication": "BucketReplication",
	"object-lock": "ObjectLockConfiguration",
}

// s3Action names an operation of S3 in path style from its method, path and URL parameters, or returns "".
func s3Action(c *Call) string {
	if id := c.Params.Get("x-id"); id != "" {
		return id // the SDKs' own name for it
	}
	bucket, key, _ := strings.Cut(strings.TrimPrefix(c.Path, "/"), "/")
	verb := map[string]string{http.MethodGet: "Get", http.MethodPut: "Put", http.MethodDelete: "Delete", http.MethodHead: "Head"}[c.Method]
	switch {
	case bucket == "":
		return "ListBuckets"
	case key != "" && c.Params.Has("tagging"):
		return verb + "ObjectTagging"
	case key != "":
		return verb + "Object"
	case c.Params.Has("versions"):
		return "ListObjectVersions"
	case c.Params.Has("list-type"):
		return "ListObjectsV2"
	case c.Params.Has("delete"):
		return "DeleteObjects"
	}
	for parameter, noun := range s3Nouns {
		if c.Params.Has(parameter) {
			return verb + noun
		}
	}
	return map[string]string{"Get": "ListObjects", "Put": "CreateBucket", "Delete": "DeleteBucket", "Head": "HeadBucket"}[verb]
}
