package acceptance

import (
	"fmt"
	"strings"
	"sync/atomic"
)

// createFirst has a replacement begin with the new object.
const createFirst = "lifecycle {\n    create_before_destroy = true\n  }"

// bucketsOfTests numbers the names of buckets.
var bucketsOfTests atomic.Int64

// bucketName is a name that no other test uses: the accounts of the emulator share their names, as those of AWS do.
func bucketName(what string) string { return fmt.Sprintf("%s-n%d", what, bucketsOfTests.Add(1)) }

// block is a resource "a" that says its address.
func block(kind string, lines ...string) string {
	return fmt.Sprintf("resource %[1]q \"a\" {\n  tofu_address = \"%[1]s.a\"\n  %[2]s\n}\n", kind, strings.Join(lines, "\n  "))
}

// aVpc, aRole and aBucket are minimal resources of three kinds: AWS assigns the id, the configuration names the object, and the
// name is that of all accounts.
func aVpc(lines ...string) string {
	return block("estate_vpc", append([]string{`cidr_block = "10.200.0.0/16"`}, lines...)...)
}

func aRole(name string, lines ...string) string {
	return block("estate_iam_role", append([]string{fmt.Sprintf("name = %q", name), "assume_role_policy = <<EOT\n" + trustPolicy + "\nEOT"}, lines...)...)
}

func aBucket(name string, lines ...string) string {
	return block("estate_s3_bucket", append([]string{fmt.Sprintf("bucket = %q", name)}, lines...)...)
}
