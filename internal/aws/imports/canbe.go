package imports

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
)

// ec2Kinds maps the prefix of an EC2 id to the kind of resource in its ARN.
var ec2Kinds = sync.OnceValue(func() map[string]string {
	kinds := map[string]string{}
	for t := range awstypes.All() {
		if t.IDPrefix != "" {
			kinds[t.IDPrefix] = Kind(t.ARNs[0].Resource())
		}
	}
	return kinds
})

// onlyCopies are kinds of resource that inherit tags and have no resource type.
var onlyCopies = []string{"backup:recovery-point", "ecs:container-instance", "ecs:task", "rds:auto-backup"}

// CanBe reports whether the resource with an ARN or EC2 id can be of a type. AWS copies tags to snapshots, tasks and
// the members of a stack, so tags do not prove the type. In doubt it reports true: a resource that is wrongly
// dropped would be created again.
func CanBe(typeName, arnOrEC2ID string) bool {
	name := cmp.Or(awstypes.Of(typeName).SameARNAs, typeName)
	a, err := arn.Parse(arnOrEC2ID)
	if err != nil {
		a = arn.ARN{Service: "ec2", Resource: "/" + arnOrEC2ID}
	}
	if (a.Service == "ec2") != OfEC2(name) {
		return false
	}
	if a.Service == "ec2" {
		kind, id, _ := strings.Cut(a.Resource, "/")
		prefix := id[:max(strings.LastIndexByte(id, '-'), 0)]
		a.Resource = cmp.Or(kind, ec2Kinds()[prefix], "other") + "/" + id
	}
	formats := awstypes.Of(name).ARNs
	switch {
	case slices.ContainsFunc(formats, func(f *awstypes.ARN) bool { return f.Match(a) != nil }):
		return true
	case len(formats) > 0 && formats[0].Service() != a.Service,
		len(awstypes.WithARN(a)) > 0,
		slices.Contains(onlyCopies, a.Service+":"+Kind(a.Resource)):
		return false
	}
	// No type is known to have this form of ARN, so it may be a variant of the type's own.
	return len(formats) == 0 ||
		slices.ContainsFunc(formats, func(f *awstypes.ARN) bool { return Kind(f.Resource()) == Kind(a.Resource) })
}

// Kind returns the first word of an ARN's resource part, such as "task" of "task/web/1".
func Kind(resource string) string {
	resource = strings.TrimPrefix(resource, "/")
	if end := strings.IndexAny(resource, "/:"); end >= 0 {
		return resource[:end]
	}
	return ""
}
