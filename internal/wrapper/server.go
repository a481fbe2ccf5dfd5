package wrapper

import (
	"context"
	"crypto/rand"
	"os"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/hashicorp/go-hclog"
	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery/addressing"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/runstate"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfplan"
)

// wrapper serves hashicorp/aws for one provider configuration, during one plan or one apply.
type wrapper struct {
	upstream *upstream.Provider
	env      environment
	handlers map[string]handler
	// process differs between the provider processes of a command.
	process string

	// The fields from here on are set by Configure.
	ownership.Settings
	location location.Location
	account  account
	resolver *discovery.Resolver
	locator  *addressing.Locator
	facts    facts
	writes   *ownership.Writes
	// declaration returns what the whole configuration declares about an address.
	declaration func(markers.Address) runstate.Declaration
	// These are computed at their first use.
	state                             func() *addressing.State
	saved                             func() map[string]tfplan.Change
	savedRecovery, recoveryUnfinished func() bool

	slots slotTable
	// applying is set by the first ApplyResourceChange.
	applying atomic.Bool
	// reported has the groups of errors that were reported, declared the addresses that blocks set, and claims
	// what creates have taken.
	reported, declared, claims sync.Map
	// parents is filled by recordParent, written by recordWritten, and refreshed by ReadResource.
	parents, written, refreshed sync.Map
	lookups                     memo.Cache
}

func newWrapper(aws *upstream.Provider, env environment) *wrapper {
	w := &wrapper{upstream: aws, env: env, process: rand.Text()}
	w.handlers = w.methods()
	return w
}

// Serve wraps the hashicorp/aws at path until the CLI ends. version is that of this program.
func Serve(path, version string) {
	log := hclog.New(&hclog.LoggerOptions{
		Name: "wrap", Level: hclog.LevelFromString(os.Getenv("TF_LOG_PROVIDER")), Output: os.Stderr, JSONFormat: true,
	})
	aws := upstream.Open(path, upstream.Options{Log: log, Stderr: os.Stderr, Guard: true})
	aws.ServeProxy(newWrapper(aws, processEnvironment(aws.Schemas, version)).handle, log)
}

// methods returns the unary RPCs that the wrapper translates.
func (w *wrapper) methods() map[string]handler {
	return map[string]handler{
		"GetSchema":                  unary(w.GetProviderSchema),
		"PrepareProviderConfig":      unary(w.PrepareProviderConfig),
		"Configure":                  unary(w.Configure),
		"ValidateResourceTypeConfig": unary(w.ValidateResourceTypeConfig),
		"UpgradeResourceState":       unary(w.UpgradeResourceState),
		"MoveResourceState":          unary(w.MoveResourceState),
		"ImportResourceState":        unary(w.ImportResourceState),
		"ReadResource":               unary(w.ReadResource),
		"ReadDataSource":             unary(w.ReadDataSource),
		"PlanResourceChange":         unary(w.PlanResourceChange),
		"ApplyResourceChange":        unary(w.ApplyResourceChange),
		"GenerateResourceConfig":     unary(w.GenerateResourceConfig),
	}
}

// handle receives every RPC. It forwards those that need no translation without decoding them.
func (w *wrapper) handle(_ any, stream grpc.ServerStream) error {
	method, _ := grpc.MethodFromServerStream(stream)
	serve, ours := w.handlers[strings.TrimPrefix(method, upstream.MethodPrefix)]
	lists := method == upstream.MethodPrefix+"ListResource"
	if ours || lists {
		if _, err := w.upstream.Schemas.Load(); err != nil {
			return err
		}
	}
	if lists {
		stream = &listStream{ServerStream: stream, wrapper: w}
	}
	if !ours {
		return w.upstream.Forward(method, stream)
	}
	out, err := serve(stream.Context(), func(in proto.Message) error {
		if err := stream.RecvMsg(in); err != nil {
			return err
		}
		return upstream.Validate(in)
	})
	if err != nil {
		return err
	}
	return stream.SendMsg(out)
}

// handler serves one RPC. read decodes and validates the request.
type handler func(ctx context.Context, read func(proto.Message) error) (proto.Message, error)

// unary adapts a method of the wrapper to a handler.
func unary[In any, Out any, P interface {
	*In
	proto.Message
}, Q interface {
	*Out
	proto.Message
}](f func(context.Context, P) (Q, error)) handler {
	return func(ctx context.Context, read func(proto.Message) error) (proto.Message, error) {
		in := P(new(In))
		if err := read(in); err != nil {
			return nil, err
		}
		out, err := f(ctx, in)
		if err != nil {
			return nil, err
		}
		return out, nil
	}
}
