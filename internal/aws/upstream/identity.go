package upstream

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"sync"

	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"
	ctyjson "github.com/zclconf/go-cty/cty/json"
	ctymsgpack "github.com/zclconf/go-cty/cty/msgpack"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/bounded"
)

type identityCache struct {
	mu  sync.Mutex
	all *tfplugin5.GetResourceIdentitySchemas_Response
}

// IdentitySchema returns the schema of a resource type's identity, or nil if it has none.
func (p *Provider) IdentitySchema(ctx context.Context, typeName string) (*tfplugin5.ResourceIdentitySchema, error) {
	p.identities.mu.Lock()
	defer p.identities.mu.Unlock()
	if p.identities.all == nil {
		out := &tfplugin5.GetResourceIdentitySchemas_Response{}
		err := p.Do(ctx, "GetResourceIdentitySchemas", &tfplugin5.GetResourceIdentitySchemas_Request{}, out)
		if err != nil && status.Code(err) != codes.Unimplemented {
			return nil, fmt.Errorf("reading the provider's identity schemas: %w", err)
		}
		p.identities.all = out
	}
	return p.identities.all.IdentitySchemas[typeName], nil
}

// EncodeIdentity returns an identity for an import request. Attributes without a value are null.
func EncodeIdentity(schema *tfplugin5.ResourceIdentitySchema, values map[string]string) ([]byte, error) {
	identity := tfvalue.Object{}
	for _, a := range schema.GetIdentityAttributes() {
		if identity[a.Name] = tfvalue.Null; values[a.Name] == "" {
			continue
		}
		t, err := ctyjson.UnmarshalType(a.Type)
		if err != nil {
			return nil, fmt.Errorf("the type of the identity attribute %s: %w", a.Name, err)
		}
		v, err := convert.Convert(cty.StringVal(values[a.Name]), t)
		if err == nil {
			identity[a.Name], err = ctymsgpack.Marshal(v, t)
		}
		if err != nil {
			return nil, fmt.Errorf("the identity attribute %s: %w", a.Name, err)
		}
	}
	return proto.Marshal(&tfplugin5.ResourceIdentityData{IdentityData: DynamicValue(identity)})
}

// ListIdentities returns the identities of all resources that a list resource finds. It fails at the limit of
// bounded.Run.
func (p *Provider) ListIdentities(ctx context.Context, typeName string, config tfvalue.Object) ([]tfvalue.Object, error) {
	request := &tfplugin5.ListResource_Request{TypeName: typeName, Config: DynamicValue(config), Limit: math.MaxInt32}
	call := &listCall{ctx: ctx, request: request, count: bounded.Counter(ctx)}
	if err := p.Forward(MethodPrefix+"ListResource", call); err != nil {
		return nil, err
	}
	return call.identities, nil
}

// listCall takes the CLI's part in a forwarded ListResource stream.
type listCall struct {
	grpc.ServerStream
	ctx        context.Context
	request    *tfplugin5.ListResource_Request
	identities []tfvalue.Object
	count      func() error
}

func (c *listCall) Context() context.Context { return c.ctx }

func (c *listCall) RecvMsg(m any) (err error) {
	frame, ok := m.(*Frame)
	if !ok || c.request == nil {
		return io.EOF
	}
	frame.Data, err = proto.Marshal(c.request)
	c.request = nil
	return err
}

func (c *listCall) SendMsg(m any) error {
	frame, ok := m.(*Frame)
	if !ok {
		return fmt.Errorf("a list result has the type %T", m)
	}
	event := &tfplugin5.ListResource_Event{}
	if err := proto.Unmarshal(frame.Data, event); err != nil {
		return err
	}
	switch {
	case HasErrors(event.Diagnostic):
		return DiagnosticError(ErrorText(event.Diagnostic))
	case event.Identity == nil:
		return errors.New("a list result has no identity")
	}
	if err := c.count(); err != nil {
		return err
	}
	identity, err := tfvalue.ParseObject(event.Identity.GetIdentityData().GetMsgpack())
	c.identities = append(c.identities, identity)
	return err
}
