package mirror

import (
	"debug/buildinfo"
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/atomicfile"
)

const (
	notInstalled = "The estate wrapper is not installed on this machine. Run: terraform-provider-estate setup -write"

	// TargetSuffix follows the name of a launcher's package directory to give the file with its Target. That file
	// differs between machines, so it must stay outside the package's checksum.
	TargetSuffix = ".estate"

	// LauncherScript takes the place of hashicorp/aws on Linux and macOS. Its checksum is in users' lock files, so it
	// must not change. It uses exec because the wrapper inspects its parent, and stdout because the CLIs hide stderr.
	LauncherScript = `#!/bin/sh
# Installed by terraform-provider-estate setup. Starts hashicorp/aws inside the estate wrapper.
{ IFS= read -r wrapper; IFS= read -r provider; } <"${0%/*}` + TargetSuffix + `"
if [ -x "$wrapper" ] && [ -x "$provider" ]; then
  export ` + childVariable + `="${` + childVariable + `:-$provider}"
  exec "$wrapper" "$@"
fi
echo "` + notInstalled + `"
exit 1
`
)

// Target has the absolute paths of the programs that a launcher starts.
type Target struct{ Wrapper, Provider string }

// ReadTarget returns the target of the launcher in a package directory, or zero if none is recorded.
func ReadTarget(dir string) Target {
	text, _ := os.ReadFile(dir + TargetSuffix) //nolint:gosec // G304: in the CLI's data directory.
	wrapper, provider, _ := strings.Cut(strings.TrimSuffix(string(text), "\n"), "\n")
	return Target{wrapper, provider}
}

// Write records the target for the launcher in a package directory.
func (t Target) Write(dir string) error {
	return atomicfile.Write(dir+TargetSuffix, []byte(t.Wrapper+"\n"+t.Provider+"\n"))
}

// IsLauncher reports whether an installed provider is LauncherScript or, for Windows, a copy of this program.
func IsLauncher(binary string) bool {
	if filepath.Ext(binary) == ".exe" {
		build, err := buildinfo.ReadFile(binary)
		return err == nil && isThisProgram(build) && bundled(binary) == ""
	}
	//nolint:gosec // G703: the installed provider.
	if info, err := os.Stat(binary); err != nil || info.Size() != int64(len(LauncherScript)) {
		return false
	}
	text, _ := os.ReadFile(binary) //nolint:gosec // G304: the installed provider.
	return string(text) == LauncherScript
}

func isThisProgram(build *buildinfo.BuildInfo) bool {
	self, ok := debug.ReadBuildInfo()
	return ok && build.Main.Path == self.Main.Path
}
