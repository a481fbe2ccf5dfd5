package main

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"testing"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/go-plugin"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/protobuf/types/known/emptypb"
)

// maxStartMemory limits what the provider may allocate before it is configured, which is about 11 MB.
const maxStartMemory = 45 << 20

// TestStart starts the provider and requests its schema, as each command of a CLI does. The provider allocates little for that, and logs the
// call only if TF_LOG is set, because the CLI has to read all that it logs.
func TestStart(t *testing.T) {
	path := os.Getenv("ESTATE_PROVIDER")
	if path == "" {
		t.Skip("needs the binary that make test builds")
	}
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
		if runtime.GOOS == "linux" {
			if used := anonymousMemory(t, client.ReattachConfig().Pid); used > maxStartMemory {
				t.Errorf("TF_LOG=%q: a start allocated %d MB, want at most %d MB", level, used>>20, maxStartMemory>>20)
			}
		}
		client.Kill()
		if got := strings.Contains(log.String(), "GetProviderSchema"); got != logs {
			t.Errorf("TF_LOG=%q: logged %t, want %t:\n%.1000s", level, got, logs, log.String())
		}
	}
}

// anonymousMemory returns the resident bytes of a Linux process that no file backs. The whole resident set also counts the pages of the
// executable, and the kernel maps up to three times as many of those when its page cache holds the file in huge pages.
func anonymousMemory(t *testing.T, pid int) int {
	t.Helper()
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	if err != nil {
		t.Fatal(err)
	}
	_, value, _ := strings.Cut(string(status), "RssAnon:")
	var kilobytes int
	if _, err := fmt.Sscan(value, &kilobytes); err != nil {
		t.Fatalf("reading RssAnon of process %d: %v", pid, err)
	}
	return kilobytes << 10
}
