package attrs

import (
	"fmt"
	"strconv"

	"github.com/hashicorp/terraform-plugin-framework/resource/schema"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
)

// Protocol is an IP protocol. Comparison ignores case, and whether the protocol is written as a name or as a number.
type Protocol = Text[protocol]

// RequiredProtocol returns a required Protocol attribute.
func RequiredProtocol(doc string) schema.StringAttribute { return of[protocol](RequiredString(doc)) }

type protocol struct{}

func (protocol) check(s string) error {
	if awstypes.CanonicalProtocol(s) == "-1" || awstypes.ProtocolHasPorts(s) {
		return nil
	}
	if _, err := strconv.ParseUint(s, 10, 8); err != nil {
		return fmt.Errorf("%q is not tcp, udp, icmp, icmpv6, a protocol number up to 255, or -1 for all protocols", s)
	}
	return nil
}

func (protocol) same(a, b string) bool {
	return awstypes.CanonicalProtocol(a) == awstypes.CanonicalProtocol(b)
}

func (protocol) canonical(s string) string { return awstypes.CanonicalProtocol(s) }
