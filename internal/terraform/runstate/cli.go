package runstate

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// cliTimeout allows for a slow backend, and for `show` starting every provider.
const cliTimeout = 2 * time.Minute

var errNoCLI = errors.New("the provider was not started directly by OpenTofu or Terraform, so it cannot read their data")

// Pull returns the output of `state pull` in a root module directory, or nothing if there is no state. It uses the
// Executable, Tool and Variables of here.
func Pull(ctx context.Context, dir string, here location.Location) ([]byte, error) {
	return Open(dir, here).cliContext(ctx, "state", "pull")
}

// cli is cliContext for results that are shared between requests, which no single request may cancel.
func (r *Run) cli(verb, argument string, operands ...string) ([]byte, error) {
	ctx, cancel := context.WithTimeout(context.Background(), cliTimeout)
	defer cancel()
	return r.cliContext(ctx, verb, argument, operands...)
}

// cliContext runs a read-only subcommand of the CLI, and returns the JSON that it prints, if any.
//
// OpenTofu needs variables for backends and encryption, and recent Terraform versions for module sources. Older
// versions of both reject the options, so the other form is tried after a failure.
func (r *Run) cliContext(ctx context.Context, verb, argument string, operands ...string) ([]byte, error) {
	if r.here.Executable == "" {
		return nil, errNoCLI
	}
	var first, second []string
	options, _ := r.variableOptions()
	for _, o := range options {
		first = append(first, "-"+o.Name+"="+o.Value)
	}
	if r.here.Tool == tfcli.Terraform {
		first, second = second, first
	}
	command := []string{verb, argument, "-no-color"}
	out, err := r.execute(ctx, slices.Concat(command, first, operands))
	if err == nil {
		return out, nil
	}
	if len(options) > 0 {
		if out, err := r.execute(ctx, slices.Concat(command, second, operands)); err == nil {
			return out, nil
		}
	}
	return nil, fmt.Errorf("running `%s %s`: %w", verb, argument, err)
}

func (r *Run) execute(ctx context.Context, args []string) ([]byte, error) {
	cmd := exec.CommandContext(ctx, r.here.Executable, args...) //nolint:gosec // G204: the CLI that started this process.
	var stderr bytes.Buffer
	cmd.Dir, cmd.Stderr, cmd.WaitDelay = r.dir, &stderr, 5*time.Second
	cmd.Env = append(slices.DeleteFunc(os.Environ(), isForThisCommand), "TF_INPUT=0", "CHECKPOINT_DISABLE=1")
	out, err := cmd.Output()
	if err != nil { // standard output may contain secrets, and is never quoted
		return nil, fmt.Errorf("%w: %.600s", cmp.Or(ctx.Err(), err), strings.Join(strings.Fields(stderr.String()), " "))
	}
	return document(out)
}

// isForThisCommand reports whether an environment variable would disturb a second CLI process.
func isForThisCommand(entry string) bool {
	prefixes := []string{"TF_CLI_ARGS", "TF_LOG", "TF_TEMP_LOG_PATH=", "TF_PLUGIN_MAGIC_COOKIE=", "PLUGIN_"}
	return slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(entry, prefix) })
}

var documentStart = regexp.MustCompile(`(?m)^\{`)

// document returns the JSON object in a CLI's output, which may also contain warnings.
func document(out []byte) ([]byte, error) {
	at := documentStart.FindIndex(out)
	if at == nil {
		if len(bytes.TrimSpace(out)) > 0 && !bytes.Contains(out, []byte("Warning: ")) {
			return nil, errors.New("the output is not JSON")
		}
		return nil, nil
	}
	var text json.RawMessage
	err := json.NewDecoder(bytes.NewReader(out[at[0]:])).Decode(&text)
	return text, err
}
