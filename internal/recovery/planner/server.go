package planner

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"net"
	"os"
	"path"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
	"github.com/hashicorp/terraform-plugin-go/tfprotov6/tf6server"
	"google.golang.org/grpc"
	"google.golang.org/grpc/stats"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// The types of the providers that this process serves.
const (
	awsProvider    = "aws"
	nativeProvider = "estate"
)

// server serves our stand-ins for the providers, on sockets in the scratch directory.
type server struct {
	Options
	grpc *grpc.Server
	aws  *awsServer
	// others have their own sockets, because a request does not name its provider.
	others []*namedServer
	// lifetime is the context of the run, for connections to AWS that outlast a request.
	lifetime context.Context
	// sessions outlast a plan, so that providers are configured and data sources are read only once.
	sessions memo.Cache

	mu       sync.Mutex
	requests map[string]*graph.Request
	// usedIn has the number of the last plan that configured each session.
	usedIn map[string]int
	// misconfigured is set if a provider rejected a fully known block in the last plan, as for its credentials, or
	// if those failed later.
	misconfigured atomic.Bool
	// mode is that of the running plan, and plans its number. A tracing plan has the number of the plan before it.
	mode  atomic.Int32
	plans int
	// earlierPlans counts those before the last call of StartOver.
	earlierPlans int
	// traced has what the tokens of a tracing plan stand for.
	traced []tracedAttribute
}

// mode is the kind of a plan.
type mode int32

const (
	evaluating mode = iota
	tracing
	checking
)

func (s *server) is(m mode) bool { return mode(s.mode.Load()) == m }

// progress needs the lock.
func (s *server) progress() {
	step := fmt.Sprintf("Evaluating the configuration (pass %d)", s.plans-s.earlierPlans)
	if s.is(checking) {
		step = "Checking the next plan"
	} else if s.is(tracing) {
		step = "Tracing references"
	}
	s.Progress(step, len(s.requests))
}

// providerSource returns the source address of a module's provider.
func providerSource(m *configuration.Module, localName string) string {
	if source := m.Providers[localName]; source != "" {
		return source
	}
	return "hashicorp/" + localName
}

// declaredTypes returns the resource and data source types of the configuration and the prior state, and the sources
// of their providers.
func (s *server) declaredTypes() (types, sources map[string]bool) {
	types, sources = map[string]bool{awsProvider + probeSuffix: true}, map[string]bool{}
	s.Graph.Tree.Root.Walk(func(m *configuration.Module) {
		for _, block := range m.Resources {
			name, _, _ := strings.Cut(block.Type, "_")
			types[block.Type], sources[providerSource(m, name)] = true, true
		}
		for reference := range m.Configurations {
			name, _, _ := strings.Cut(reference, ".")
			sources[providerSource(m, name)] = true
		}
	})
	for _, o := range s.Graph.Prior.Objects {
		types[o.Address.Type] = true
	}
	return types, sources
}

// start returns the value of TF_REATTACH_PROVIDERS with which a CLI connects to the server.
func (s *server) start(ctx context.Context, socket string) (string, error) {
	s.lifetime, s.usedIn = ctx, map[string]int{}
	var options []grpc.ServerOption
	types, sources := s.declaredTypes()
	reattach := map[string]any{}
	for source := range sources {
		protocol := map[string]int{awsProvider: 5, nativeProvider: 6}[path.Base(source)]
		if protocol == 0 {
			continue
		}
		reattach[source] = reattachment(protocol, socket)
		if path.Base(source) == awsProvider && s.aws == nil {
			s.aws = &awsServer{server: s}
			if err := s.aws.load(ctx, types); err != nil {
				return "", err
			}
			options = append(options, grpc.UnknownServiceHandler(s.aws.handle))
		}
	}
	s.grpc = newGRPCServer(options...)
	native := tf6server.GRPCProviderPlugin{Name: provider.Address, GRPCProvider: func() tfprotov6.ProviderServer {
		return &nativeServer{ProviderServer: provider.Server(s.Fetcher.Version)(), server: s}
	}}
	if err := native.GRPCServer(nil, s.grpc); err != nil {
		return "", err
	}
	if err := listen(ctx, s.grpc, socket); err != nil {
		return "", err
	}
	s.others = s.namedServers(ctx, types)
	for n, other := range s.others {
		own := filepath.Join(filepath.Dir(socket), "s"+strconv.Itoa(n))
		if err := listen(ctx, other.grpc, own); err != nil {
			return "", err
		}
		reattach[other.Address] = reattachment(other.Protocol, own)
	}
	text, err := json.Marshal(reattach)
	return string(text), err
}

func newGRPCServer(options ...grpc.ServerOption) *grpc.Server {
	return grpc.NewServer(append(options, grpc.ForceServerCodecV2(upstream.Codec{}), grpc.MaxRecvMsgSize(math.MaxInt32),
		grpc.WaitForHandlers(true), grpc.StatsHandler(connectionTagger{}))...)
}

func listen(ctx context.Context, server *grpc.Server, socket string) error {
	listener, err := new(net.ListenConfig).Listen(ctx, "unix", socket)
	if err != nil {
		return fmt.Errorf("%w; if the path is too long, set TMPDIR to a shorter one", err)
	}
	go func() { _ = server.Serve(listener) }() // the plan reports a failure
	return nil
}

// reattachment returns the entry of a provider in TF_REATTACH_PROVIDERS.
func reattachment(protocol int, socket string) map[string]any {
	return map[string]any{
		"Protocol": "grpc", "ProtocolVersion": protocol, "Pid": os.Getpid(),
		"Test": true, // otherwise the CLI ends this process
		"Addr": map[string]string{"Network": "unix", "String": socket},
	}
}

func (s *server) stop() {
	if s.grpc != nil {
		s.grpc.Stop()
	}
	var closing sync.WaitGroup
	for _, other := range s.others {
		other.grpc.Stop()
		closing.Go(other.unconfigured.Close)
	}
	if s.aws != nil && s.aws.first != nil {
		closing.Go(s.aws.first.Close)
	}
	s.closeSessions(math.MaxInt)
	closing.Wait()
}

// beginPlan forgets the requests of the last plan, and the provider configurations that it no longer had.
func (s *server) beginPlan(m mode) {
	if s.mode.Store(int32(m)); m != tracing {
		s.plans++
	}
	s.closeSessions(s.plans - 1)
	s.misconfigured.Store(false)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.requests = map[string]*graph.Request{}
	s.progress()
}

func (s *server) closeSessions(unusedSince int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	var closing sync.WaitGroup // each provider may take seconds
	defer closing.Wait()
	for key, plan := range s.usedIn {
		if plan >= unusedSince {
			continue
		}
		delete(s.usedIn, key)
		if old := memo.Remove[source.Source](&s.sessions, key); old != nil {
			closing.Go(old.Close)
		}
	}
}

// configure gives the connection of a request the session of a provider block.
func (s *server) configure(ctx context.Context, provider string, config tfvalue.Object, open func() (source.Source, error)) error {
	key := provider + string(config.Encode())
	if err := s.rejectTokens([]byte(key)); err != nil {
		return err
	}
	s.mu.Lock()
	s.usedIn[key] = s.plans
	s.mu.Unlock()
	configured, err := memo.Get(&s.sessions, key, open)
	if err != nil && len(graph.UnknownSettings(config)) == 0 {
		s.misconfigured.Store(true)
	}
	if slot, ok := ctx.Value(connectionTagger{}).(*atomic.Value); ok && err == nil {
		slot.Store(configured)
	}
	return err
}

// sessionOf returns the session that the connection of a request has configured.
func sessionOf[T source.Source](ctx context.Context) (configured T, err error) {
	if slot, ok := ctx.Value(connectionTagger{}).(*atomic.Value); ok {
		if configured, ok := slot.Load().(T); ok {
			return configured, nil
		}
	}
	return configured, errors.New("the provider is not configured")
}

// record keeps a plan request, and returns the planned private state that leads back to it. A request has no address,
// but the plan file has the address next to the private state.
func (s *server) record(r *graph.Request) []byte {
	s.mu.Lock()
	defer s.mu.Unlock()
	key := "estate request " + strconv.Itoa(len(s.requests))
	// The instances still have the decoded values of the last plan, which take several times the memory.
	if s.requests[key] = r; !s.is(tracing) {
		s.requests[key] = &graph.Request{Provider: r.Provider, Private: r.Private, EncodedConfig: r.Config.Encode(), EncodedPrior: r.Prior.Encode()}
	}
	if s.is(checking) {
		s.requests[key].Private, s.requests[key].EncodedPrior = nil, nil
	}
	s.progress()
	return []byte(key)
}

// requestOf returns nil for the private state of another provider.
func (s *server) requestOf(private []byte) *graph.Request {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.requests[string(private)]
}

// connectionTagger gives each connection a slot for its session. A CLI connects once for each provider configuration.
type connectionTagger struct{}

func (t connectionTagger) TagConn(ctx context.Context, _ *stats.ConnTagInfo) context.Context {
	return context.WithValue(ctx, t, &atomic.Value{})
}

func (connectionTagger) TagRPC(ctx context.Context, _ *stats.RPCTagInfo) context.Context { return ctx }
func (connectionTagger) HandleConn(context.Context, stats.ConnStats)                     {}
func (connectionTagger) HandleRPC(context.Context, stats.RPCStats)                       {}
