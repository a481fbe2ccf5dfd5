package attrs

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
)

// GroupReference is the ID of a security group, optionally after its account and a slash. EC2 returns both parts however
// the reference was written, so comparison ignores an account that only one side has.
type GroupReference = Text[groupReference]

// OptionalGroupReference returns an optional GroupReference attribute.
func OptionalGroupReference(doc string) schema.StringAttribute {
	return of[groupReference](OptionalString(doc))
}

var groupReferencePattern = regexp.MustCompile(`^([^/]+/)?sg-[^/]+$`)

type groupReference struct{}

func (groupReference) check(s string) error {
	if !groupReferencePattern.MatchString(s) {
		return fmt.Errorf(`%q is not the ID of a security group, such as "sg-0123456789abcdef0" or "111122223333/sg-0123456789abcdef0"`, s)
	}
	return nil
}

func (groupReference) same(a, b string) bool {
	return strings.HasSuffix(a, "/"+b) || strings.HasSuffix(b, "/"+a)
}

func (groupReference) canonical(s string) string { return s }
