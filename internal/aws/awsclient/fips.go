package awsclient

import (
	"context"
	"errors"
	"net"
	"strings"
	"sync"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/smithy-go/middleware"
	smithyhttp "github.com/aws/smithy-go/transport/http"
)

// usesFIPS reports whether a configuration asks for FIPS endpoints. As in the SDK, the first source that has the setting decides.
func usesFIPS(config aws.Config) bool {
	type fipsSource interface {
		GetUseFIPSEndpoint(context.Context) (aws.FIPSEndpointState, bool, error)
	}
	for _, source := range config.ConfigSources {
		if s, ok := source.(fipsSource); ok {
			if state, isSet, _ := s.GetUseFIPSEndpoint(context.Background()); isSet {
				return state == aws.FIPSEndpointStateEnabled
			}
		}
	}
	return false
}

// fipsFallback sends a call to the standard endpoint if DNS says that the FIPS host does not exist, as hashicorp/aws does. The
// SDK derives such a host for every service and region, although many have none. No other failure gives up FIPS.
type fipsFallback struct {
	// missing has the FIPS hosts that do not exist.
	missing sync.Map
}

// add puts the fallback before the signature, which covers the host.
func (f *fipsFallback) add(stack *middleware.Stack) error {
	if _, signs := stack.Finalize.Get("Signing"); !signs { // a presigned request is not sent
		return nil
	}
	return stack.Finalize.Insert(middleware.FinalizeMiddlewareFunc("EstateFIPSFallback", f.attempt), "Signing", middleware.Before)
}

func (f *fipsFallback) attempt(ctx context.Context, in middleware.FinalizeInput, next middleware.FinalizeHandler) (
	middleware.FinalizeOutput, middleware.Metadata, error,
) {
	request, ok := in.Request.(*smithyhttp.Request)
	if !ok || standardHost(request.URL.Host) == request.URL.Host {
		return next.HandleFinalize(ctx, in)
	}
	host, standard := request.URL.Host, request.Clone()
	if _, isMissing := f.missing.Load(host); !isMissing {
		out, metadata, err := next.HandleFinalize(ctx, in)
		lookup, failed := errors.AsType[*net.DNSError](err)
		if !failed || !lookup.IsNotFound || lookup.Name != host || standard.RewindStream() != nil {
			return out, metadata, err
		}
		f.missing.Store(host, true)
	}
	standard.URL.Host = standardHost(host)
	in.Request = standard
	return next.HandleFinalize(ctx, in)
}

// standardHost returns the host that a FIPS host corresponds to, and any other host unchanged.
func standardHost(host string) string {
	const mark = "-fips."
	at := strings.LastIndex(host, mark) // a bucket's name comes first, and may have the mark too
	if at < 0 {
		return host
	}
	return host[:at] + "." + host[at+len(mark):]
}
