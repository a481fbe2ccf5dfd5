package awstypes

import (
	"slices"
	"strings"
)

// protocolNames has the forms that EC2 returns for the protocols that can be written in two ways.
var protocolNames = map[string]string{"all": "-1", "1": "icmp", "6": "tcp", "17": "udp", "58": "icmpv6"}

// CanonicalProtocol returns an IP protocol as EC2 returns it.
func CanonicalProtocol(s string) string {
	s = strings.ToLower(s)
	if name, ok := protocolNames[s]; ok {
		return name
	}
	return s
}

// ProtocolHasPorts reports whether EC2 keeps the ports of a security group rule with a protocol.
func ProtocolHasPorts(s string) bool {
	return slices.Contains([]string{"tcp", "udp", "icmp", "icmpv6"}, CanonicalProtocol(s))
}
