package recovery

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"slices"
	"strings"

	tfjson "github.com/hashicorp/terraform-json"
	"github.com/mattn/go-shellwords"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/runstate"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// cli runs OpenTofu or Terraform against the scratch directory.
type cli struct {
	path, dir      string
	scratch        scratch
	variables, env []string
}

// plan is the result of one plan. If it has errors, it lacks the instances that failed and their dependents.
type plan struct {
	instances []runstate.PlannedInstance
	// prior is the given state, to which the CLI has added data sources, outputs and dependencies.
	prior  *state
	errors []string
}

// planVariables returns the -var and -var-file arguments that the environment adds to a plan. Others, such as -target
// and -destroy, would hide instances.
func planVariables(getenv func(string) string) ([]string, error) {
	args, err := shellwords.Parse(getenv("TF_CLI_ARGS_plan") + " " + getenv("TF_CLI_ARGS"))
	if err != nil {
		return nil, fmt.Errorf("reading TF_CLI_ARGS and TF_CLI_ARGS_plan: %w", err)
	}
	var out []string
	for i, arg := range args {
		name, value, hasValue := strings.Cut(strings.TrimLeft(arg, "-"), "=")
		if !strings.HasPrefix(arg, "-") || name != "var" && name != "var-file" {
			continue
		}
		if !hasValue && i+1 < len(args) {
			value = args[i+1]
		}
		out = append(out, "-"+name+"="+value)
	}
	return out, nil
}

// cliEnvironment returns the user's environment, redirected to the scratch directory and to our providers.
func cliEnvironment(s scratch, workspace, reattach string) []string {
	env := slices.DeleteFunc(os.Environ(), func(entry string) bool { return strings.HasPrefix(entry, "TF_CLI_ARGS") })
	return append(env, "TF_DATA_DIR="+s.dataDir(), "TF_WORKSPACE="+workspace, "TF_REATTACH_PROVIDERS="+reattach,
		"TF_ENCRYPTION="+withoutEncryption(os.Getenv("TF_ENCRYPTION")), "TF_INPUT=0", "CHECKPOINT_DISABLE=1")
}

func (c *cli) run(ctx context.Context, args ...string) ([]byte, error) {
	var stderr bytes.Buffer
	cmd := exec.Command(c.path, args...) //nolint:gosec // G204: the user's own CLI.
	cmd.Dir, cmd.Env, cmd.Stderr = c.dir, c.env, &stderr
	out, err := tfcli.Output(ctx, cmd)
	if err != nil {
		err = fmt.Errorf("running `%s %s`: %w: %.2000s", c.path, args[0], err, strings.TrimSpace(stderr.String()))
	}
	return out, err
}

// plan evaluates the configuration against a state.
func (c *cli) plan(ctx context.Context, s *state) (*plan, error) {
	text, err := s.encode()
	if err != nil {
		return nil, err
	}
	if err := errors.Join(os.WriteFile(c.scratch.statePath(), text, 0o600), os.RemoveAll(c.scratch.planPath())); err != nil {
		return nil, err
	}
	out, runErr := c.run(ctx, append([]string{
		"plan", "-json", "-no-color", "-input=false", "-lock=false", "-refresh=false",
		"-state=" + c.scratch.statePath(), "-out=" + c.scratch.planPath(),
	}, c.variables...)...)
	if ctx.Err() != nil {
		return nil, context.Cause(ctx)
	}
	p := &plan{errors: errorsIn(out)}
	if runErr != nil && len(p.errors) == 0 {
		return nil, runErr
	}
	p.instances, text, err = runstate.ReadPlannedInstances(c.scratch.planPath())
	if errors.Is(err, fs.ErrNotExist) && runErr != nil {
		return nil, p.err()
	} else if err != nil {
		return nil, errors.Join(fmt.Errorf("reading the plan of %s: %w", c.path, err), p.err())
	}
	p.prior, err = parseState(text)
	return p, err
}

// maxErrorsShown limits the errors of a plan in a message: one cause often fails every instance.
const maxErrorsShown = 5

func (p *plan) err() error {
	if len(p.errors) == 0 {
		return nil
	}
	return fmt.Errorf("the plan failed:\n\n%s", strings.Join(p.errors[:min(len(p.errors), maxErrorsShown)], "\n\n"))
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

// PlanVariables returns the -var and -var-file arguments that a recovery takes from TF_CLI_ARGS and TF_CLI_ARGS_plan.
func PlanVariables() ([]string, error) { return planVariables(os.Getenv) }
