package source

import (
	"context"
	"errors"
	"regexp"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/named"
)

// This file has the reads of a Named source.

// namedTimeout limits each call, because a provider may wait for its server without end.
const namedTimeout = 2 * time.Minute

// unreachable matches the errors that every read would meet. Each of those reads could take as long as a connection may.
var unreachable = regexp.MustCompile(`dial (tcp|unix)|connection refused|no such host|TLS handshake timeout|x509:|DeadlineExceeded`)

// call does some work with the configured provider, unless its server has proved unreachable.
func (s *Named) call(ctx context.Context, work func(context.Context) error) error {
	if outage := s.outage.Load(); outage != nil {
		return *outage
	}
	limited, cancel := context.WithTimeout(ctx, namedTimeout)
	defer cancel()
	err := s.Connect()
	isOutage := err != nil
	if err == nil {
		err = work(limited)
		isOutage = err != nil && ctx.Err() == nil && unreachable.MatchString(err.Error())
	}
	if isOutage {
		s.outage.CompareAndSwap(nil, &err)
		return *s.outage.Load()
	}
	return err
}

// read returns the resource of a name, or nil if the provider says that none exists.
func (s *Named) read(ctx context.Context, typeName string, name named.Name) (*discovery.Resource, error) {
	return memo.GetContext(ctx, &s.reads, typeName+" "+name.String(), func() (live *discovery.Resource, err error) {
		in := &tfplugin5.ImportResourceState_Request{TypeName: typeName, Id: name.ImportID()}
		if in.Id == "" {
			if in.Identity, err = upstream.EncodeIdentity(s.Identities.GetIdentitySchemas()[typeName], name.Parts); err != nil {
				return nil, err
			}
		}
		err = s.call(ctx, func(ctx context.Context) (err error) {
			live, err = s.importResource(ctx, in)
			return err
		})
		if absent := s.Row(typeName).Absent; absent != nil && errors.As(err, new(upstream.DiagnosticError)) && absent.MatchString(err.Error()) {
			return nil, nil
		}
		return live, err
	})
}

func (s *Named) importResource(ctx context.Context, in *tfplugin5.ImportResourceState_Request) (*discovery.Resource, error) {
	out := &tfplugin5.ImportResourceState_Response{}
	if err := s.Provider.Do(ctx, "ImportResourceState", in, out); err != nil {
		return nil, err
	}
	for _, imported := range out.ImportedResources {
		if stub := upstream.ObjectOf(imported.State); imported.TypeName == in.TypeName && stub != nil {
			return s.refresh(ctx, in.TypeName, &discovery.Resource{ImportID: in.Id, State: stub, Private: imported.Private, Identity: imported.Identity})
		}
	}
	return nil, errors.New("the import returned no resource of the type")
}

// refresh reads a resource that has just been imported or rebuilt, unless that would only repeat the import's read.
func (s *Named) refresh(ctx context.Context, typeName string, from *discovery.Resource) (*discovery.Resource, error) {
	if s.Row(typeName).ImportReads {
		return from, nil
	}
	live, err := s.resolver().Refresh(ctx, typeName, from)
	if live == nil && err == nil && s.Row(typeName).HidesReadErrors {
		return nil, errHiddenFailure
	}
	return live, err
}

var errHiddenFailure = errors.New("the import found it, but a second read returned nothing, as it does when a request to the server fails")

// resolver serves only the calls that go to the provider.
func (s *Named) resolver() *discovery.Resolver { return &discovery.Resolver{Provider: s.Provider} }
