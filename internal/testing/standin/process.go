package standin

import (
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/child"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/standin/lease"
)

// magicCookie tells a Terraform provider that a CLI has started it.
const magicCookie = "d602bf8f470bc67ca7faa0386276bbdd4330efaf76d1a219cb4d6991ca9872b2"

// NoPauses returns the settings with which hashicorp/aws 6 polls a resource without pausing first. It otherwise sleeps for up to a
// minute after a create or a delete that the emulator has finished at once. The settings are meant for the replay of
// recorded tests, but outside of its own tests the provider reads no recording, and makes the same calls.
func NoPauses() []string { return []string{"VCR_MODE=REPLAY_ONLY", "VCR_PATH=unused"} }

// process is a running hashicorp/aws, which accepts any number of connections without TLS.
type process struct {
	dir     fs.FileInfo
	env     []string
	socket  string
	command *exec.Cmd
	server  *child.Server
}

// startProcess starts hashicorp/aws with its socket in the directory sockets.
func startProcess(program string, request lease.Request, sockets string) (*process, error) {
	dir, err := os.Stat(request.Dir)
	if err != nil {
		return nil, err
	}
	command := exec.Command(program)
	command.Dir = request.Dir
	command.Env = slices.Concat(request.Env, NoPauses(), []string{
		"PATH=" + os.Getenv("PATH"), "TMPDIR=" + os.TempDir(), "PLUGIN_UNIX_SOCKET_DIR=" + sockets,
		"TF_PLUGIN_MAGIC_COOKIE=" + magicCookie, "PLUGIN_PROTOCOL_VERSIONS=5",
		"GOGC=400", "TF_LOG_SDK=off", "TF_LOG_PROVIDER_AWS=off",
	})
	server, err := child.Start(command)
	if err != nil {
		return nil, err
	}
	// The greeting of go-plugin is 1|5|unix|/tmp/plugin123|grpc|.
	parts := strings.Split(server.Greeting, "|")
	if len(parts) < 4 || parts[2] != "unix" {
		server.Stop()
		return nil, fmt.Errorf("%s names no socket: %s", program, server.Greeting)
	}
	return &process{dir: dir, env: request.Env, socket: parts[3], command: command, server: server}, nil
}

// stop ends the process, and returns the CPU time that it has used.
func (p *process) stop() time.Duration {
	p.server.Stop()
	return child.CPUTime(p.command)
}
