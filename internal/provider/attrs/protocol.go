package attrs

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
)

// Protocol is an IP protocol. Comparison ignores case, and whether the protocol is written as a name or as a number.
type Protocol = Text[protocol]

// RequiredProtocol returns a required Protocol attribute.
func RequiredProtocol(doc string) schema.StringAttribute { return of[protocol](RequiredString(doc)) }

// protocolNames has the forms that EC2 returns for the protocols that can be written in two ways.
var protocolNames = map[string]string{"all": "-1", "1": "icmp", "6": "tcp", "17": "udp", "58": "icmpv6"}

// CanonicalProtocol returns a protocol as EC2 returns it.
func CanonicalProtocol(s string) string {
	s = strings.ToLower(s)
	if name, ok := protocolNames[s]; ok {
		return name
	}
	return s
}

type protocol struct{}

func (protocol) check(s string) error {
	for _, name := range protocolNames {
		if name == CanonicalProtocol(s) {
			return nil
		}
	}
	if _, err := strconv.ParseUint(s, 10, 8); err != nil {
		return fmt.Errorf("%q is not tcp, udp, icmp, icmpv6, a protocol number up to 255, or -1 for all protocols", s)
	}
	return nil
}

func (protocol) same(a, b string) bool { return CanonicalProtocol(a) == CanonicalProtocol(b) }

func (protocol) canonical(s string) string { return CanonicalProtocol(s) }
