//go:build unix

package handoff

import (
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

func TestMain(m *testing.M) {
	if len(os.Args) > 1 && os.Args[1] == HolderCommand {
		if Hold(os.Args[2:]) != nil {
			os.Exit(1)
		}
		return
	}
	m.Run()
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// shortDir points an environment variable at a new directory.
func shortDir(t *testing.T, variable string) string {
	t.Helper()
	dir, err := os.MkdirTemp("/tmp", "") //nolint:usetesting // t.TempDir may be too long for a socket.
	must(t, err)
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	t.Setenv(variable, dir)
	return dir
}

// fakeCLI starts a process that stands for a CLI.
func fakeCLI(t *testing.T) (cli tfcli.Caller, socket string, end func()) {
	t.Helper()
	tier.Needs(t, tier.Test)
	cmd := exec.Command("sleep", "600")
	must(t, cmd.Start())
	end = func() { _, _ = cmd.Process.Kill(), cmd.Wait() }
	t.Cleanup(end)
	cli = tfcli.Caller{PID: cmd.Process.Pid, ID: tfcli.Identify(cmd.Process.Pid)}
	socket, err := socketPath(cli.ID)
	must(t, err)
	return cli, socket, end
}

func eventually(t *testing.T, what string, done func() bool) {
	t.Helper()
	for start := time.Now(); !done(); time.Sleep(retryPause) {
		if time.Since(start) > 5*time.Minute {
			t.Fatalf("timed out until %s", what)
		}
	}
}

func TestHolderLivesAsLongAsItsCommand(t *testing.T) {
	shortDir(t, "TMPDIR")
	cli, socket, end := fakeCLI(t)
	m := NewMemory(t.TempDir(), cli)
	if m.Fork().Planned("a") != "" || m.Err() != nil || exists(socket) {
		t.Errorf("a read started the holder, or failed: %v", m.Err())
	}
	checkSharing(t, m)
	other, _, _ := fakeCLI(t)
	if o := NewMemory(m.dataDir, other); !o.Once("warning") || o.Planned("a") != "" {
		t.Error("two commands in one directory share notes")
	}

	crashed := m.Fork()
	crashed.send(request{Op: opClaim, Key: "plan"})
	must(t, crashed.holder.conn.Close())
	eventually(t, "the claim is released", func() bool { return m.send(request{Op: opClaim, Key: "plan"}).First })

	end()
	eventually(t, "the holder has cleaned up and ended", func() bool { return !exists(socket) && m.Err() != nil })
}

func TestHolderSignals(t *testing.T) {
	shortDir(t, "TMPDIR")
	cli, socket, _ := fakeCLI(t)
	holder := exec.Command(os.Args[0], HolderCommand, socket, strconv.Itoa(cli.PID), cli.ID) //nolint:gosec // this test
	must(t, holder.Start())
	eventually(t, "the holder listens", func() bool { return exists(socket) })
	m := NewMemory("", cli)
	m.Note("a", "1")
	must(t, holder.Process.Signal(os.Interrupt))
	must(t, holder.Process.Signal(syscall.SIGTERM))
	time.Sleep(watchPause)
	if m.Fork().Planned("a") != "1" {
		t.Error("an interrupt lost the notes")
	}
	_, _ = holder.Process.Kill(), holder.Wait()
	if later := m.Fork(); later.Err() == nil || !later.Once("x") || later.Once("x") {
		t.Error("a killed holder is not reported, or there is no fallback")
	}
}

func TestUnsuitableSocketDirectories(t *testing.T) {
	next := shortDir(t, "XDG_RUNTIME_DIR")
	for name, spoil := range map[string]func(dir string) error{
		"shared": func(dir string) error { must(t, os.Mkdir(dir, 0o700)); return os.Chmod(dir, 0o777) },
		"a link": func(dir string) error { return os.Symlink(next, dir) },
		"too long": func(dir string) error {
			dir += strings.Repeat("x", longestSocketPath)
			t.Setenv("TMPDIR", dir)
			return os.Mkdir(dir, 0o700)
		},
	} {
		must(t, spoil(filepath.Join(shortDir(t, "TMPDIR"), "tofu-estate-"+strconv.Itoa(os.Geteuid()))))
		if path, err := socketPath("1"); err != nil || !strings.HasPrefix(path, next) {
			t.Errorf("%s: %q, %v", name, path, err)
		}
	}
}

func TestRemoveStaleSockets(t *testing.T) {
	dir, old := shortDir(t, "TMPDIR"), time.Now().Add(-48*time.Hour)
	for name, stays := range map[string]bool{"old-live": true, "new-dead": true, "old-dead": false} {
		path := filepath.Join(dir, name)
		l, err := net.ListenUnix("unix", &net.UnixAddr{Name: path})
		must(t, err)
		t.Cleanup(func() { _ = l.Close() })
		if l.SetUnlinkOnClose(false); strings.HasSuffix(name, "dead") {
			_ = l.Close()
		}
		if strings.HasPrefix(name, "old") {
			must(t, os.Chtimes(path, old, old))
		}
		if removeStaleSockets(dir); exists(path) != stays {
			t.Errorf("%s: exists = %v", name, !stays)
		}
	}
}
