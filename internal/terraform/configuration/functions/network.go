package functions

import (
	"errors"
	"math/big"
	"net"
	"net/netip"
	"regexp"
	"strings"

	gocidr "github.com/apparentlymart/go-cidr/cidr"
	"github.com/hashicorp/go-cty-funcs/cidr"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/function"
	"github.com/zclconf/go-cty/cty/gocty"
)

var cidrContains = newFunction(cty.Bool, params(cty.String, "containing_prefix", "contained_ip_or_prefix"),
	func(args []cty.Value) (cty.Value, error) {
		outer, err := netip.ParsePrefix(withoutLeadingZeros(args[0]))
		if err != nil {
			return cty.NilVal, errNotCIDR
		}
		inner, _ := netip.ParsePrefix(withoutLeadingZeros(args[1]))
		if address, err := netip.ParseAddr(withoutLeadingZeros(args[1])); err == nil && address.Zone() == "" {
			inner = netip.PrefixFrom(address, address.BitLen())
		}
		switch {
		case !inner.IsValid():
			return cty.NilVal, function.NewArgErrorf(1, "the string is neither an IP address nor in CIDR notation")
		case inner.Addr().Is4In6() || outer.Addr().Is4In6():
			return cty.UnknownVal(cty.Bool), nil
		case inner.Addr().Is4() != outer.Addr().Is4():
			return cty.NilVal, function.NewArgErrorf(1, "IPv4 and IPv6 cannot be compared")
		}
		return cty.BoolVal(outer.Bits() <= inner.Bits() && outer.Contains(inner.Addr())), nil
	})

var leadingZeros = regexp.MustCompile(`\b0+([[:xdigit:]])`)

// withoutLeadingZeros normalizes an address such as 010.0.0.0/8, which the CLIs accept and Go rejects.
func withoutLeadingZeros(address cty.Value) string {
	return leadingZeros.ReplaceAllString(address.AsString(), "$1")
}

// ofPrefix wraps a function whose first argument is in CIDR notation, so that it accepts leading zeros.
func ofPrefix(result cty.Type, f function.Function) function.Function {
	return function.New(&function.Spec{
		Params: f.Params(), VarParam: f.VarParam(), Type: function.StaticReturnType(result),
		Impl: func(args []cty.Value, _ cty.Type) (cty.Value, error) {
			return f.Call(append([]cty.Value{cty.StringVal(withoutLeadingZeros(args[0]))}, args[1:]...))
		},
	})
}

var cidrNetmask = newFunction(cty.String, params(cty.String, "prefix"), func(args []cty.Value) (cty.Value, error) {
	if strings.Contains(args[0].AsString(), ":") {
		return cty.NilVal, function.NewArgErrorf(0, "only IPv4 prefixes have a netmask")
	}
	return cidr.Netmask(cty.StringVal(withoutLeadingZeros(args[0])))
})

// cidrSubnet replaces the library's function, which is limited to 32 new bits.
var cidrSubnet = newFunction(cty.String, append(params(cty.String, "prefix"), params(cty.Number, "newbits", "netnum")...),
	func(args []cty.Value) (cty.Value, error) {
		_, prefix, err := net.ParseCIDR(withoutLeadingZeros(args[0]))
		if err != nil {
			return cty.NilVal, errNotCIDR
		}
		var bits int
		var number *big.Int
		if err := errors.Join(gocty.FromCtyValue(args[1], &bits), gocty.FromCtyValue(args[2], &number)); err != nil {
			return cty.NilVal, err
		}
		subnet, err := gocidr.SubnetBig(prefix, bits, number)
		if err != nil {
			return cty.NilVal, err
		}
		return cty.StringVal(subnet.String()), nil
	})

var errNotCIDR = function.NewArgErrorf(0, "the string is not in CIDR notation")
