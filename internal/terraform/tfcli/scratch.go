package tfcli

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	tfjson "github.com/hashicorp/terraform-json"
)

// Scratch plans a configuration against states that the caller makes up, and never contacts the backend. The CLI runs
// in the user's own directory, so that paths in the configuration keep their values, with a data directory of its own.
type Scratch struct {
	cli CLI
	dir scratchDir
	env []string
}

// NewScratch prepares dir, which must be private, and which the caller removes. reattach is the value of
// TF_REATTACH_PROVIDERS.
func NewScratch(c CLI, dir, reattach string) (*Scratch, error) {
	s, data := scratchDir(Resolve(".", dir)), DataDir(c.Dir)
	selected, err := Workspace(data)
	if err != nil {
		return nil, err
	}
	c.Workspace = cmp.Or(c.Workspace, selected)
	if err := s.copyDataDir(data); err != nil {
		return nil, fmt.Errorf("copying the data directory: %w", err)
	}
	// TF_CLI_ARGS may have options that hide instances, such as -target and -destroy.
	env := append(environmentWithout("TF_CLI_ARGS"), "TF_DATA_DIR="+s.dataDir(), "TF_REATTACH_PROVIDERS="+reattach,
		"TF_ENCRYPTION="+withoutEncryption(os.Getenv("TF_ENCRYPTION")))
	// These plans wait for nothing but the CPU, and hold less than one that refreshes. So they collect garbage half as often.
	env = append(env, "GOGC="+cmp.Or(os.Getenv("GOGC"), "200"))
	return &Scratch{cli: c, dir: s, env: env}, nil
}

func (s *Scratch) run(ctx context.Context, args ...string) ([]byte, error) {
	out, err := s.cli.run(ctx, s.env, args...)
	if err != nil {
		err = fmt.Errorf("running `%s %s`: %w", s.cli.Path, args[0], err)
	}
	return out, err
}

// Plan plans against a state file's content, without a refresh. It returns the path of the plan file and the errors
// that the plan reported. After errors, the file may be missing or lack instances.
func (s *Scratch) Plan(ctx context.Context, state []byte) (path string, failures []string, err error) {
	if err := errors.Join(os.WriteFile(s.dir.statePath(), state, 0o600), os.RemoveAll(s.dir.planPath())); err != nil {
		return "", nil, err
	}
	out, err := s.run(ctx, append([]string{
		"plan", "-json", "-no-color", "-input=false", "-lock=false", "-refresh=false",
		"-state=" + s.dir.statePath(), "-out=" + s.dir.planPath(),
	}, Arguments(s.cli.Variables)...)...)
	if ctx.Err() != nil {
		return "", nil, context.Cause(ctx)
	}
	if failures = errorsIn(out); err != nil && len(failures) == 0 {
		return "", nil, err
	}
	return s.dir.planPath(), failures, nil
}

// errorsIn returns the errors in a CLI's JSON output, without the snippets, which show values.
func errorsIn(output []byte) []string {
	var out []string
	for line := range bytes.Lines(output) {
		var message struct{ Diagnostic tfjson.Diagnostic }
		if json.Unmarshal(line, &message) != nil || message.Diagnostic.Severity != tfjson.DiagnosticSeverityError {
			continue
		}
		d := message.Diagnostic
		text := strings.TrimSuffix(d.Summary+": "+strings.TrimSpace(d.Detail), ": ")
		if d.Summary == enforcedSummary {
			text += " " + enforcedAdvice
		}
		if d.Range != nil && d.Range.Filename != "" {
			text = fmt.Sprintf("%s:%d: %s", d.Range.Filename, d.Range.Start.Line, text)
		}
		out = append(out, text)
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// SchemaVersions returns the schema version of each resource type of the installed providers.
func (s *Scratch) SchemaVersions(ctx context.Context) (map[string]int64, error) {
	command := []string{"providers", "schema", "-json"}
	out, err := s.run(ctx, command...)
	if err != nil && len(s.cli.Variables) > 0 { // module sources may need them, and older CLIs reject them
		out, err = s.run(ctx, append(command, Arguments(s.cli.Variables)...)...)
	}
	if err != nil && ctx.Err() == nil {
		if isolated, failure := s.lockedSchemas(ctx, command); failure == nil {
			out, err = isolated, nil
		}
	}
	if err != nil {
		return nil, err
	}
	// tfjson.ProviderSchemas would decode every attribute's type, and fail on one that it does not know.
	var schemas struct {
		Providers map[string]struct {
			Resources map[string]struct{ Version int64 } `json:"resource_schemas"`
		} `json:"provider_schemas"`
	}
	if out, err = document(out); err == nil {
		err = json.Unmarshal(out, &schemas)
	}
	if err != nil {
		return nil, fmt.Errorf("reading the provider schemas: %w", err)
	}
	versions := map[string]int64{}
	for _, provider := range schemas.Providers {
		for typeName, schema := range provider.Resources {
			versions[typeName] = schema.Version
		}
	}
	return versions, nil
}
