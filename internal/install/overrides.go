package install

import (
	"cmp"
	"os"
	"path/filepath"
	"regexp"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

var devOverride = regexp.MustCompile(`(?m)^[^#/\n]*dev_overrides\s*\{(?:[^}]*\n)?\s*("(?:[^"/]+/)?hashicorp/aws"\s*=\s*"[^"]*")`)

// DevOverride returns the CLI configuration file and its line that bypass the installed hashicorp/aws, if any. No other
// part of a provider_installation block affects the launcher.
func DevOverride(tool tfcli.Tool) (file, line string) {
	home, _ := os.UserHomeDir()
	names := []string{"tofu", "terraform"}
	if tool == tfcli.Terraform {
		names = names[1:]
	}
	for _, name := range names {
		file = filepath.Join(home, "."+name+"rc")
		if dir := os.Getenv("APPDATA"); dir != "" {
			file = filepath.Join(dir, name+".rc")
		}
		file = cmp.Or(os.Getenv("TF_CLI_CONFIG_FILE"), file)
		text, err := os.ReadFile(file) //nolint:gosec // G304: the user's CLI configuration.
		if match := devOverride.FindSubmatch(text); match != nil {
			return file, string(match[1])
		} else if err == nil {
			break
		}
	}
	return "", ""
}
