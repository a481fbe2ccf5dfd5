package upstream

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"sync"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/go-plugin"
	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/mirror"
)

// Options configure a provider process. The zero value discards its output.
type Options struct {
	Log    hclog.Logger
	Stderr io.Writer
	// Env has NAME=VALUE entries that override this process's environment.
	Env []string
	// Guard ends the provider even if this process is killed. The executable must handle GuardCommand.
	Guard bool
	// Dir is the working directory, or "" for that of this process.
	Dir string
}

// process is the Transport to a child process.
type process struct {
	path    string
	options Options
	start   func() (*grpc.ClientConn, error)
	// isOther is set for any provider but hashicorp/aws, which may have either version of the protocol.
	isOther bool

	mu     sync.Mutex
	client *plugin.Client
	guard  io.Closer
}

// Open returns the provider at a path. Its process starts with the first RPC, and runs until Close.
func Open(path string, options Options) *Provider {
	c := newProcess(path, options, false)
	return New(c, NewSchemas(func() (*tfplugin5.GetProviderSchema_Response, error) { return cachedSchemas(c, path) }))
}

func newProcess(path string, options Options, isOther bool) *process {
	if options.Log == nil {
		options.Log = hclog.NewNullLogger()
	}
	c := &process{path: path, options: options, isOther: isOther}
	c.start = sync.OnceValues(c.connect)
	return c
}

func (c *process) connect() (*grpc.ClientConn, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	cmd := exec.Command(c.path) //nolint:gosec // G204: the provider that the user has installed.
	cmd.Env, cmd.Dir = append(os.Environ(), c.options.Env...), c.options.Dir
	versions := map[int]plugin.PluginSet{protocolVersion: {"provider": rawPlugin{}}}
	if c.isOther {
		versions[protocol6] = versions[protocolVersion]
	}
	c.client = plugin.NewClient(&plugin.ClientConfig{
		HandshakeConfig:  handshake,
		VersionedPlugins: versions,
		Cmd:              cmd,
		SkipHostEnv:      true,
		AllowedProtocols: []plugin.Protocol{plugin.ProtocolGRPC},
		AutoMTLS:         true,
		Logger:           c.options.Log,
		SyncStderr:       c.options.Stderr,
		Stderr:           c.options.Stderr,
		GRPCDialOptions: []grpc.DialOption{grpc.WithDefaultCallOptions(
			grpc.MaxCallRecvMsgSize(maxMessage), grpc.MaxCallSendMsgSize(maxMessage), grpc.ForceCodecV2(Codec{}),
		), grpc.WithStaticStreamWindowSize(flowWindow), grpc.WithStaticConnWindowSize(flowWindow)},
	})
	client, err := c.client.Client()
	if err != nil && c.isOther {
		return nil, fmt.Errorf("starting %s: %w", c.path, err)
	} else if err != nil {
		return nil, fmt.Errorf("hashicorp/aws did not start. %s\n\nStarting %s: %w", mirror.Repair(c.path), c.path, err)
	}
	if c.options.Guard {
		if c.guard, err = startGuard(c.client.ReattachConfig().Pid); err != nil {
			c.client.Kill()
			return nil, err
		}
	}
	raw, err := client.Dispense("provider")
	if err != nil {
		return nil, fmt.Errorf("starting %s: %w", c.path, err)
	}
	conn, ok := raw.(*grpc.ClientConn)
	if !ok {
		return nil, fmt.Errorf("starting %s: the connection has the type %T", c.path, raw)
	}
	if c.isOther { // many providers cannot route a request before they have been asked for their schemas
		err = conn.Invoke(context.Background(), fullMethod(c.client.NegotiatedVersion(), "GetSchema"), &Frame{}, &Frame{})
	}
	return conn, err
}

func (c *process) stop() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.client != nil {
		c.client.Kill()
	}
	if c.guard != nil {
		_ = c.guard.Close()
	}
}

// Call implements Transport.
func (c *process) Call(ctx context.Context, method string, in, out proto.Message) error {
	conn, err := c.start()
	if err != nil {
		return err
	}
	return conn.Invoke(ctx, fullMethod(c.client.NegotiatedVersion(), method), in, out)
}
