package tfcli

import (
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// This file tells a configuration that does not load from a backend that cannot be read. `state pull` fails for both.

// ConfigurationError is a subcommand that failed at the configuration, its variables, or its modules and providers. It shows
// nothing about the backend.
type ConfigurationError struct {
	error
	// NeedsInit is set if a module or a provider is not installed.
	NeedsInit bool
	// RepeatsImport is set if two import blocks name the same instance.
	RepeatsImport bool
}

func (e *ConfigurationError) Unwrap() error { return e.error }

// The CLIs report these only as text.
var (
	diagnosticStart = regexp.MustCompile(`(?m)^(Error|Warning): `)
	sourcePosition  = regexp.MustCompile(`(?m)^  on (.+?) line (\d+)(, in terraform[.:])?`)
	notInstalled    = regexp.MustCompile(`Error: (Required plugins are not installed|Inconsistent dependency lock file|` +
		`Missing required provider|Module not installed|Module (source|version requirements) ha(s|ve) changed)`)
)

// backendBlocks are the blocks inside a terraform block whose errors can come from the backend or from a key.
var backendBlocks = []string{"backend", "cloud", "state_store", "encryption"}

// blamesConfiguration reports whether the stderr of a CLI in dir has an error that is not about the backend.
func blamesConfiguration(dir, stderr string) bool {
	starts := append(diagnosticStart.FindAllStringIndex(stderr, -1), []int{len(stderr)})
	for n, start := range starts[:len(starts)-1] {
		text := stderr[start[0]:starts[n+1][0]]
		at := sourcePosition.FindStringSubmatch(text)
		if at == nil || !strings.HasPrefix(text, "Error") {
			continue
		}
		line, _ := strconv.Atoi(at[2]) // it has only digits
		if isOutsideBackend(Resolve(dir, at[1]), line, at[3] != "") {
			return true
		}
	}
	return notInstalled.MatchString(stderr)
}

// isOutsideBackend reports whether a line of a file is known not to configure the backend. inTerraform is set if the CLI has
// placed the line in a terraform block, which is all that is known of a JSON file.
func isOutsideBackend(path string, line int, inTerraform bool) bool {
	source, err := os.ReadFile(path) //nolint:gosec // G304: a file of the user's configuration.
	if err != nil {
		return false
	}
	if strings.HasSuffix(path, ".json") {
		return !inTerraform
	}
	file, diags := hclsyntax.ParseConfig(source, path, hcl.InitialPos)
	body, isNative := file.Body.(*hclsyntax.Body)
	if diags.HasErrors() || !isNative {
		return true
	}
	hasLine := func(b *hclsyntax.Block) bool {
		return slices.Contains(backendBlocks, b.Type) && b.Range().Start.Line <= line && line <= b.Range().End.Line
	}
	return !slices.ContainsFunc(body.Blocks, func(b *hclsyntax.Block) bool {
		return b.Type == "terraform" && slices.ContainsFunc(b.Body.Blocks, hasLine)
	})
}
