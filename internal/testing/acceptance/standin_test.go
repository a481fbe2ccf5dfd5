package acceptance

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/standin/lease"
)

// useRealAWS makes the sandbox's workspaces run hashicorp/aws itself, instead of the stand-in of package standin. That costs several
// CPU seconds for each command. Call it before TakeAWS.
func (s *Sandbox) useRealAWS() { s.usesRealAWS = true }

// awsProgram returns the program that runs as hashicorp/aws. ESTATE_NO_STANDIN=1 shows whether a failure is the stand-in's.
func (s *Sandbox) awsProgram() string {
	if s.usesRealAWS || os.Getenv("ESTATE_NO_STANDIN") != "" {
		return s.RealAWS
	}
	return s.standIn.Program
}

// userCache returns the cache directory of the sandbox's commands, in which the wrapper stores schemas.
func (s *Sandbox) userCache() string {
	if s.awsProgram() == s.RealAWS {
		return filepath.Join(s.scratch, "cache")
	}
	return filepath.Join(s.scratch, "cache-"+s.Account)
}

// namesTypes matches the files that can name types: configurations, states, queries, tests and scripts.
var namesTypes = regexp.MustCompile(`\.(tf|tofu|json|hcl|tfstate|sh)$`)

// serveTypes makes the stand-in serve the types that the workspace's files and a command's arguments name.
func (w *Workspace) serveTypes(args []string) error {
	text := []byte(strings.Join(args, " "))
	err := filepath.WalkDir(w.Dir, func(path string, entry fs.DirEntry, _ error) error {
		if entry != nil && entry.Type().IsRegular() && namesTypes.MatchString(path) {
			contents, _ := os.ReadFile(path) // another command may just have removed it
			text = append(append(text, ' '), contents...)
		}
		return nil
	})
	return errors.Join(err, w.serve(text))
}

// serve makes the stand-in serve the types that a text names.
func (w *Workspace) serve(text []byte) error {
	env := map[string]string{}
	for _, setting := range w.environment() {
		name, value, _ := strings.Cut(setting, "=")
		env[name] = value
	}
	if env[lease.Variable] == "" || w.awsProgram() == w.RealAWS {
		return nil
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.userCaches[cmp.Or(env["XDG_CACHE_HOME"], filepath.Join(env["HOME"], ".cache"))] = true
	changed, err := w.pool.Serve(text)
	for dir := range w.userCaches {
		if changed {
			err = errors.Join(err, w.standIn.ForgetSchemas(dir))
		}
	}
	return err
}

// openSandbox returns a sandbox that ends with the test.
func openSandbox(t *testing.T) *Sandbox {
	t.Helper()
	s, err := harness.NewSandbox()
	must(t, err)
	t.Cleanup(func() {
		s.Close()
		t.Log(s.costs.String())
	})
	return s
}
