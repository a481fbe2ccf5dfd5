package install

import (
	"cmp"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/declarations"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// CLI configuration files are in the first version of HCL or in JSON. These patterns serve both, and lead only to advice.
var (
	stringOrComment   = regexp.MustCompile(`"(?:[^"\\\n]|\\.)*"|(?:#|//).*|(?s:/\*.*?\*/)`)
	installationBlock = regexp.MustCompile(`\bprovider_installation"?\s*[{:=]`)
	registryBlock     = regexp.MustCompile(`\b(?:direct|network_mirror)"?[\s:=\[]*\{([^}]*)\}`)
	patternList       = regexp.MustCompile(`\b(include|exclude)"?\s*[=:]\s*\[([^\]]*)\]`)
	mirrorPath        = regexp.MustCompile(`\bpath"?\s*[=:]\s*("(?:[^"\\\n]|\\.)*")`)
)

// DevOverride returns the CLI configuration file and its line that bypass the installed hashicorp/aws, if any. No other
// part of a provider_installation block affects the launcher.
func DevOverride(tool tfcli.Tool) (file, line string) {
	file, text := installationConfig(tool)
	if line = devOverride(text, "hashicorp/aws"); line == "" {
		return "", ""
	}
	return file, line
}

// Obstacle is a CLI configuration file that keeps a CLI from using the installed native provider.
type Obstacle struct {
	File string
	// DevOverride is the line that names another build, if any.
	DevOverride string
	// ListsMirror is set if the mirror is searched. Without DevOverride, a registry is then searched too, which fails.
	ListsMirror bool
}

// Obstacles examines the configuration of both CLIs. Any provider_installation block turns the default mirrors off.
func (n Native) Obstacles() (found []Obstacle) {
	for _, tool := range []tfcli.Tool{tfcli.OpenTofu, tfcli.Terraform} {
		file, text := installationConfig(tool)
		o := Obstacle{file, devOverride(text, declarations.ProviderSource), listsMirror(text, n.Mirror)}
		if file != "" && (o.DevOverride != "" || !o.ListsMirror || asksRegistry(text, tool.Registry(), declarations.ProviderSource)) {
			found = append(found, o)
		}
	}
	return slices.Compact(found)
}

func devOverride(text, source string) string {
	entry := regexp.MustCompile(`dev_overrides"?[\s:=]*\{[^}]*?("(?:[^"/]+/)?` + regexp.QuoteMeta(source) + `"\s*[=:]\s*"[^"]*")`)
	if match := entry.FindStringSubmatch(text); match != nil {
		return match[1]
	}
	return ""
}

// asksRegistry reports whether a direct or network_mirror block applies to a provider.
func asksRegistry(text, host, source string) bool {
	namespace, name, _ := strings.Cut(source, "/")
	orAny := func(part string) string { return `(?:\*|` + regexp.QuoteMeta(part) + `)` }
	pattern := regexp.MustCompile(`"(?:` + orAny(host) + `/)?` + orAny(namespace) + `/` + orAny(name) + `"`)
	return slices.ContainsFunc(registryBlock.FindAllStringSubmatch(text, -1), func(block []string) bool {
		return !slices.ContainsFunc(patternList.FindAllStringSubmatch(block[1], -1), func(list []string) bool {
			return pattern.MatchString(list[2]) == (list[1] == "exclude")
		})
	})
}

func listsMirror(text, mirror string) bool {
	want, err := os.Stat(mirror)
	return err == nil && slices.ContainsFunc(mirrorPath.FindAllStringSubmatch(text, -1), func(match []string) bool {
		path, _ := strconv.Unquote(match[1])
		got, err := os.Stat(path) //nolint:gosec // G703: from the user's CLI configuration.
		return err == nil && os.SameFile(got, want)
	})
}

// installationConfig returns the file that has a CLI's provider_installation block, if any, and its text without comments.
func installationConfig(tool tfcli.Tool) (file, text string) {
	for _, file := range configFiles(tool) {
		content, _ := os.ReadFile(file) //nolint:gosec // G304: the user's CLI configuration.
		text := stringOrComment.ReplaceAllStringFunc(string(content), func(match string) string {
			if strings.HasPrefix(match, `"`) {
				return match
			}
			return ""
		})
		if installationBlock.MatchString(text) {
			return file, text
		}
	}
	return "", ""
}

// configFiles returns the configuration files that a CLI reads.
func configFiles(tool tfcli.Tool) (files []string) {
	if file := cmp.Or(os.Getenv("TF_CLI_CONFIG_FILE"), os.Getenv("TERRAFORM_CONFIG")); file != "" {
		return []string{file}
	}
	home, _ := os.UserHomeDir()
	own, shared, dir := filepath.Join(home, ".tofurc"), filepath.Join(home, ".terraformrc"), filepath.Join(home, ".terraform.d")
	xdg := xdgConfigDir()
	if data := os.Getenv("APPDATA"); data != "" {
		own, shared, dir, xdg = filepath.Join(data, "tofu.rc"), filepath.Join(data, "terraform.rc"), filepath.Join(data, "terraform.d"), ""
	}
	candidates := []string{shared}
	if tool != tfcli.Terraform {
		candidates = []string{own, shared}
		if xdg != "" {
			candidates = append(candidates, filepath.Join(xdg, "tofurc"))
			if !exists(dir) {
				dir = xdg
			}
		}
	}
	if i := slices.IndexFunc(candidates, exists); i >= 0 {
		files = append(files, candidates[i])
	}
	for _, pattern := range []string{"*.tfrc", "*.tfrc.json"} {
		names, _ := fs.Glob(os.DirFS(dir), pattern)
		for _, name := range names {
			if name != "credentials.tfrc.json" { // login writes it, with tokens only
				files = append(files, filepath.Join(dir, name))
			}
		}
	}
	return files
}

// xdgConfigDir returns OpenTofu's directory in XDG_CONFIG_HOME, or "" if that is not set.
func xdgConfigDir() string {
	if dir := os.Getenv("XDG_CONFIG_HOME"); dir != "" {
		return filepath.Join(dir, "opentofu")
	}
	return ""
}
