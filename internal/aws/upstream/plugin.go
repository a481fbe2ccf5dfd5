package upstream

import (
	"context"
	"os"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/go-plugin"
	"google.golang.org/grpc"
)

const protocolVersion = 5

// MethodPrefix precedes the name of an RPC in its full gRPC name.
const MethodPrefix = "/tfplugin5.Provider/"

// handshake is the same for all Terraform providers.
var handshake = plugin.HandshakeConfig{
	ProtocolVersion:  4,
	MagicCookieKey:   "TF_PLUGIN_MAGIC_COOKIE",
	MagicCookieValue: "d602bf8f470bc67ca7faa0386276bbdd4330efaf76d1a219cb4d6991ca9872b2",
}

// maxMessage limits the size of a message. The schemas of hashicorp/aws exceed gRPC's default.
const maxMessage = 512 << 20

// flowWindow is fixed, because gRPC otherwise sends a ping with most messages to estimate the bandwidth.
const flowWindow = 16 << 20

// streamWorkers are reused, so that their stacks do not grow again for each RPC. More RPCs than that can run at once.
const streamWorkers = 16

// rawPlugin gives go-plugin a gRPC connection without generated services.
type rawPlugin struct{ plugin.NetRPCUnsupportedPlugin }

// GRPCServer implements plugin.GRPCPlugin. The server's handler for unknown services receives every RPC.
func (rawPlugin) GRPCServer(*plugin.GRPCBroker, *grpc.Server) error { return nil }

// GRPCClient implements plugin.GRPCPlugin.
func (rawPlugin) GRPCClient(_ context.Context, _ *plugin.GRPCBroker, conn *grpc.ClientConn) (any, error) {
	return conn, nil
}

// ServeProxy makes this process a provider in front of p. It passes every RPC to handle until the CLI ends, and then
// closes p.
func (p *Provider) ServeProxy(handle grpc.StreamHandler, log hclog.Logger) {
	defer p.Close()
	go exitWithParent(os.Getppid(), p.Close)
	plugin.Serve(&plugin.ServeConfig{
		HandshakeConfig:  handshake,
		VersionedPlugins: map[int]plugin.PluginSet{protocolVersion: {"provider": rawPlugin{}}},
		Logger:           log,
		GRPCServer: func(options []grpc.ServerOption) *grpc.Server {
			return grpc.NewServer(append(options, grpc.MaxRecvMsgSize(maxMessage), grpc.MaxSendMsgSize(maxMessage),
				grpc.StaticStreamWindowSize(flowWindow), grpc.StaticConnWindowSize(flowWindow), grpc.NumStreamWorkers(streamWorkers),
				grpc.ForceServerCodecV2(Codec{}), grpc.UnknownServiceHandler(handle))...)
		},
	})
}
