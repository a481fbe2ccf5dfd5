package acceptance

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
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

// usesStandIn reports whether the workspace's commands can start the stand-in.
func (w *Workspace) usesStandIn() bool {
	return w.awsProgram() != w.RealAWS && slices.Contains(w.Env, w.pool.Setting())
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
