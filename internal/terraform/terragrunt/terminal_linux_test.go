package terragrunt

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/terminal"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// TestMain makes the test binary a stand-in for Terragrunt, or a command that prompts, by the name of a link to it.
func TestMain(m *testing.M) {
	switch filepath.Base(os.Args[0]) {
	case "terragrunt", "wrapper":
		command := exec.Command(os.Args[1], os.Args[2:]...) //nolint:gosec // G702: the arguments are the test's own.
		command.Stdin, command.Stdout, command.Stderr = os.Stdin, io.MultiWriter(os.Stdout), io.MultiWriter(os.Stderr)
		if command.Run() != nil {
			os.Exit(1)
		}
	case "ask":
		if screen := Terminal(os.Stdin, os.Stderr); screen != nil {
			_, _ = fmt.Fprintln(screen, "Which VPC?")
		}
	default:
		os.Exit(m.Run())
	}
}

func TestTerminalIsOpenedOnlyIfTerragruntWritesToIt(t *testing.T) {
	tier.Needs(t, tier.Test)
	dir := t.TempDir()
	self, err := os.Executable()
	for _, name := range []string{"terragrunt", "wrapper", "ask"} {
		err = errors.Join(err, os.Symlink(self, filepath.Join(dir, name)))
	}
	if err != nil {
		t.Fatal(err)
	}
	for line, asks := range map[string]bool{
		"./terragrunt ./ask":                    true,
		"./terragrunt sh -c './ask; true'":      true,
		"./terragrunt ./ask >log":               true,
		"./terragrunt ./ask 2>log":              false,
		"./terragrunt ./ask 2>&1 | cat":         false,
		"./terragrunt ./ask </dev/null":         false,
		"./terragrunt sh -c './ask 2>log'":      false,
		"./terragrunt sh -c './ask 2>&1 | cat'": false,
		"./wrapper ./ask":                       false,
	} {
		command := exec.Command("sh", "-c", line)
		command.Dir = dir
		session, err := terminal.Start(command)
		if err != nil {
			t.Fatal(err)
		}
		status, err := session.Wait(t.Context())
		if shown := session.Transcript(); status != 0 || err != nil || strings.Contains(shown, "Which VPC?") != asks {
			t.Errorf("%s: status %d, %v, and the terminal shows %q", line, status, err, shown)
		}
		session.Close()
	}
}
