package hcp

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec" //nolint:depguard // Only for a credentials helper, which is not the CLI.
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclparse"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/input"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// cliSettings are what the CLI's configuration files say about one host.
type cliSettings struct {
	token string
	// services replace the host's own list of its services, unless they are nil.
	services map[string]any
	// helper is the name of the credentials helper, followed by its arguments.
	helper []string
	// dir is the CLI's configuration directory.
	dir string
}

// readCLISettings skips what it cannot read, because the CLI reports that.
func readCLISettings(tool tfcli.Tool, host string) (s cliSettings) {
	var file string
	file, s.dir = configurationPaths(tool)
	files := []string{cmp.Or(os.Getenv("TF_CLI_CONFIG_FILE"), os.Getenv("TERRAFORM_CONFIG"))}
	if files[0] == "" {
		files[0] = file
		entries, _ := os.ReadDir(s.dir)
		for _, e := range entries {
			if strings.HasSuffix(strings.TrimSuffix(e.Name(), ".json"), ".tfrc") {
				files = append(files, filepath.Join(s.dir, e.Name()))
			}
		}
	}
	for _, path := range files {
		for _, block := range blocksIn(path) {
			s.add(block, host)
		}
	}
	return s
}

// configurationPaths returns the CLI's default configuration file and directory.
func configurationPaths(tool tfcli.Tool) (file, dir string) {
	base, _ := os.UserHomeDir()
	own, shared, directory := ".tofurc", ".terraformrc", ".terraform.d"
	if runtime.GOOS == "windows" {
		base, own, shared, directory = os.Getenv("APPDATA"), "tofu.rc", "terraform.rc", "terraform.d"
	}
	files, dirs := []string{filepath.Join(base, shared)}, []string{filepath.Join(base, directory)}
	if tool == tfcli.OpenTofu {
		files = slices.Insert(files, 0, filepath.Join(base, own))
		if xdg := os.Getenv("XDG_CONFIG_HOME"); xdg != "" {
			files, dirs = append(files, filepath.Join(xdg, "opentofu", "tofurc")), append(dirs, filepath.Join(xdg, "opentofu"))
		}
	}
	exists := func(path string) bool {
		_, err := os.Stat(path)
		return err == nil
	}
	return files[max(slices.IndexFunc(files, exists), 0)], dirs[max(slices.IndexFunc(dirs, exists), 0)]
}

func blocksIn(path string) hcl.Blocks {
	text, err := input.ReadFile(path, input.MaxSource)
	if err != nil || input.CheckConfig(text) != nil {
		return nil
	}
	parse := hclparse.NewParser().ParseHCL
	if json.Valid(text) {
		parse = hclparse.NewParser().ParseJSON
	}
	file, _ := parse(text, path)
	if file == nil {
		return nil
	}
	label := []string{"name"}
	content, _, _ := file.Body.PartialContent(&hcl.BodySchema{Blocks: []hcl.BlockHeaderSchema{
		{Type: "credentials", LabelNames: label}, {Type: "credentials_helper", LabelNames: label}, {Type: "host", LabelNames: label},
	}})
	return content.Blocks
}

func (s *cliSettings) add(block *hcl.Block, host string) {
	attributes, _ := block.Body.JustAttributes()
	value := func(name string) cty.Value {
		if a := attributes[name]; a != nil {
			if v, diags := a.Expr.Value(nil); !diags.HasErrors() && !v.IsNull() {
				return v
			}
		}
		return cty.EmptyObjectVal
	}
	switch {
	case block.Type == "credentials_helper":
		s.helper = []string{block.Labels[0]}
		if args := value("args"); args.Type().IsTupleType() {
			for _, v := range args.AsValueSlice() {
				s.helper = append(s.helper, stringOf(v))
			}
		}
	case !isSameHost(block.Labels[0], host):
	case block.Type == "credentials":
		s.token = stringOf(value("token"))
	case value("services").Type().IsObjectType():
		s.services = map[string]any{}
		for name, v := range value("services").AsValueMap() {
			s.services[name] = stringOf(v)
		}
	}
}

func stringOf(v cty.Value) string {
	if v.IsNull() || v.Type() != cty.String {
		return ""
	}
	return v.AsString()
}

func isSameHost(a, b string) bool {
	return strings.EqualFold(strings.TrimSuffix(a, ":443"), strings.TrimSuffix(b, ":443"))
}

// findToken looks where the CLI does, in the same order: the environment, the configuration files, and the credentials helper.
func (s *cliSettings) findToken(ctx context.Context, host string) (string, error) {
	decode := strings.NewReplacer("__", "-", "_", ".")
	for _, entry := range os.Environ() {
		name, token, _ := strings.Cut(entry, "=")
		if encoded, ok := strings.CutPrefix(name, "TF_TOKEN_"); ok && token != "" && isSameHost(decode.Replace(encoded), host) {
			return token, nil
		}
	}
	if s.token != "" || s.helper == nil {
		return s.token, nil
	}
	program := s.helperProgram()
	if program == "" { // the CLI ignores a helper that is not installed
		return "", nil
	}
	//nolint:gosec // G204: the helper that the user has configured for the CLI.
	out, err := exec.CommandContext(ctx, program, slices.Concat(s.helper[1:], []string{"get", host})...).Output()
	if err != nil {
		return "", fmt.Errorf("running the credentials helper %s: %w", s.helper[0], err)
	}
	var credentials struct{ Token string }
	_ = json.Unmarshal(out, &credentials) // the error could quote the token
	return credentials.Token, nil
}

// helperProgram returns the path of the credentials helper, whose file name may end with a version.
func (s *cliSettings) helperProgram() string {
	name := "terraform-credentials-" + s.helper[0]
	for _, dir := range []string{filepath.Join(s.dir, "plugins"), filepath.Join(s.dir, "plugins", runtime.GOOS+"_"+runtime.GOARCH)} {
		entries, _ := os.ReadDir(dir)
		for _, e := range slices.Backward(entries) {
			if strings.TrimSuffix(e.Name(), ".exe") == name || strings.HasPrefix(e.Name(), name+"_v") {
				return filepath.Join(dir, e.Name())
			}
		}
	}
	return ""
}
