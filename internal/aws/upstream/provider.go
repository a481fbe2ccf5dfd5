package upstream

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"

	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
)

// Transport carries RPCs to a provider.
type Transport interface {
	// Call makes a unary RPC, named without its service.
	Call(ctx context.Context, method string, in, out proto.Message) error
	// Forward relays an RPC, named in full, without decoding it.
	Forward(method string, stream grpc.ServerStream) error
}

// Provider is one instance of a provider, which takes one provider configuration. It is safe for concurrent use.
type Provider struct {
	Transport
	Schemas *Schemas

	identities identityCache
	// responses is nil unless KeepReads has been called.
	responses *sync.Map
}

// New returns the provider behind a transport.
func New(t Transport, s *Schemas) *Provider { return &Provider{Transport: t, Schemas: s} }

// Close ends the provider's process, if it has one.
func (p *Provider) Close() {
	if c, ok := p.Transport.(interface{ stop() }); ok {
		c.stop()
	}
}

// Call makes a unary RPC and validates the values in its response. The caller handles the diagnostics.
func (p *Provider) Call(ctx context.Context, method string, in, out proto.Message) error {
	isKept, keep := p.keptResponse(method, in, out)
	if isKept {
		return nil
	}
	if err := p.Transport.Call(ctx, method, in, out); err != nil {
		return err
	}
	if err := Validate(out); err != nil {
		return fmt.Errorf("the provider's response to %s: %w", method, err)
	}
	keep()
	return nil
}

// Response is a message with diagnostics.
type Response interface {
	proto.Message
	GetDiagnostics() []*tfplugin5.Diagnostic
}

// DiagnosticError is an error that the provider reported, as opposed to a failure to reach the provider.
type DiagnosticError string

func (e DiagnosticError) Error() string { return string(e) }

// Do is Call that returns the first error diagnostic as a DiagnosticError.
func (p *Provider) Do(ctx context.Context, method string, in proto.Message, out Response) error {
	if err := p.Call(ctx, method, in, out); err != nil {
		return err
	}
	if HasErrors(out.GetDiagnostics()) {
		return DiagnosticError(ErrorText(out.GetDiagnostics()))
	}
	return nil
}

// Configure validates and applies a provider configuration.
func (p *Provider) Configure(ctx context.Context, config tfvalue.Object, cliVersion string) error {
	prepare := &tfplugin5.PrepareProviderConfig_Request{Config: DynamicValue(config)}
	if err := p.Do(ctx, "PrepareProviderConfig", prepare, &tfplugin5.PrepareProviderConfig_Response{}); err != nil {
		return err
	}
	in := &tfplugin5.Configure_Request{TerraformVersion: cliVersion, Config: DynamicValue(config)}
	return p.Do(ctx, "Configure", in, &tfplugin5.Configure_Response{})
}

// PlanCreate returns the planned value and private state of a new resource.
func (p *Provider) PlanCreate(ctx context.Context, typeName string, config tfvalue.Object) (tfvalue.Object, []byte, error) {
	in := &tfplugin5.PlanResourceChange_Request{
		TypeName: typeName, PriorState: DynamicValue(tfvalue.Object(nil)),
		Config: DynamicValue(config), ProposedNewState: DynamicValue(config),
	}
	out := &tfplugin5.PlanResourceChange_Response{}
	if err := p.Do(ctx, "PlanResourceChange", in, out); err != nil {
		return nil, nil, err
	}
	planned := ObjectOf(out.PlannedState)
	if planned == nil {
		return nil, nil, fmt.Errorf("the provider planned no value for a new %s", typeName)
	}
	return planned, out.PlannedPrivate, nil
}

// ReadDataSource returns the result of a data source.
func (p *Provider) ReadDataSource(ctx context.Context, typeName string, config tfvalue.Object) (tfvalue.Object, error) {
	in := &tfplugin5.ReadDataSource_Request{TypeName: typeName, Config: DynamicValue(config)}
	out := &tfplugin5.ReadDataSource_Response{}
	if err := p.Do(ctx, "ReadDataSource", in, out); err != nil {
		return nil, err
	}
	return ObjectOf(out.State), nil
}

// HasErrors reports whether any diagnostic is an error.
func HasErrors(ds []*tfplugin5.Diagnostic) bool {
	return slices.ContainsFunc(ds, func(d *tfplugin5.Diagnostic) bool { return d.Severity == tfplugin5.Diagnostic_ERROR })
}

// ErrorText returns the summary and detail of the first error.
func ErrorText(ds []*tfplugin5.Diagnostic) string {
	for _, d := range ds {
		if d.Severity == tfplugin5.Diagnostic_ERROR {
			return strings.TrimSpace(d.Summary + " " + d.Detail)
		}
	}
	return "it gives no reason"
}
