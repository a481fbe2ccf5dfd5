package main

import (
	"bytes"
	"os"
	"os/exec"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/go-plugin"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// maxInitBytes limits what the packages of the program allocate while they are initialized, which every start pays for.
const maxInitBytes = 12 << 20

// TestStart starts the provider and requests its schema, as each command of a CLI does. The provider logs the
// call only if TF_LOG is set, because the CLI has to read all that it logs.
func TestStart(t *testing.T) {
	path := builtProgram(t)
	t.Setenv("TF_LOG_PROVIDER", "")
	for level, logs := range map[string]bool{"": false, "trace": true} {
		t.Setenv("TF_LOG", level)
		var log bytes.Buffer
		client := plugin.NewClient(&plugin.ClientConfig{
			HandshakeConfig:  plugin.HandshakeConfig{MagicCookieKey: "TF_PLUGIN_MAGIC_COOKIE", MagicCookieValue: "d602bf8f470bc67ca7faa0386276bbdd4330efaf76d1a219cb4d6991ca9872b2"},
			VersionedPlugins: map[int]plugin.PluginSet{6: {}}, AllowedProtocols: []plugin.Protocol{plugin.ProtocolGRPC},
			Cmd:    exec.Command(path), //nolint:gosec // G702: the binary that make names.
			Logger: hclog.NewNullLogger(), Stderr: &log,
		})
		defer client.Kill()
		at, err := client.Start()
		if err != nil {
			t.Fatal(err)
		}
		conn, err := grpc.NewClient(at.Network()+":"+at.String(), grpc.WithTransportCredentials(insecure.NewCredentials()), grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(256<<20)))
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Close()
		if err := conn.Invoke(t.Context(), "/tfplugin6.Provider/GetProviderSchema", &emptypb.Empty{}, &emptypb.Empty{}); err != nil {
			t.Fatal(err)
		}
		client.Kill()
		if got := strings.Contains(log.String(), "GetProviderSchema"); got != logs {
			t.Errorf("TF_LOG=%q: logged %t, want %t:\n%.1000s", level, got, logs, log.String())
		}
	}
}

// TestInitAllocatesLittle adds up the Go runtime's own count, which is the same on every machine, unlike resident memory.
func TestInitAllocatesLittle(t *testing.T) {
	command := exec.Command(builtProgram(t), "help") //nolint:gosec // G702: the binary that make names.
	command.Env = []string{"GODEBUG=inittrace=1"}
	trace, err := command.CombinedOutput()
	if err != nil {
		t.Fatal(err)
	}
	total := 0
	for _, line := range regexp.MustCompile(`(?m)^init .* (\d+) bytes,`).FindAllSubmatch(trace, -1) {
		n, _ := strconv.Atoi(string(line[1])) // only digits
		total += n
	}
	if total == 0 || total > maxInitBytes {
		t.Errorf("the packages allocated %d bytes, want at most %d:\n%s", total, maxInitBytes, trace)
	}
}

func builtProgram(t *testing.T) string {
	t.Helper()
	tier.Needs(t, tier.Test)
	path := os.Getenv("ESTATE_PROVIDER")
	if path == "" {
		t.Skip("needs the binary that make test builds")
	}
	return path
}
