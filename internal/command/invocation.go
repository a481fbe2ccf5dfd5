package command

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"text/tabwriter"

	"github.com/hashicorp/hcl/v2"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/providerconfig"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/terragrunt"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// invocation is one run of a command: its arguments, and the output that it collects.
type invocation struct {
	description
	// options are those of the command line, as they were typed. Value is "" for a switch.
	options []tfcli.Option
	// args are the positional arguments before dir.
	args []string
	dir  string
	json bool

	out, errs io.Writer
	// tree is the configuration that was loaded last. Diagnostics quote its source.
	tree  *configuration.Tree
	diags hcl.Diagnostics
	// result is what -json prints under the command's name.
	result any
	// settings are the provider blocks that were read last. A variables file may be a pipe, which can be read only once.
	settings *providerconfig.Settings
	// evaluated is set once the CLI has been asked for the values of provider blocks.
	evaluated *evaluatedBlocks
	// workspace is set once a search has found that the directory's plans run in HCP Terraform.
	workspace *remoteWorkspace
}

// option returns the last value of an option, or "".
func (in *invocation) option(name string) (value string) {
	for _, o := range in.options {
		if o.Name == name {
			value = o.Value
		}
	}
	return value
}

// variables returns the -var and -var-file options, in order, and then the one for the values of a remote workspace.
func (in *invocation) variables() []tfcli.Option {
	typed := slices.DeleteFunc(slices.Clone(in.options), func(o tfcli.Option) bool { return o.Name != "var" && o.Name != "var-file" })
	if in.workspace == nil {
		return typed
	}
	return append(typed, in.workspace.options...)
}

func (in *invocation) add(diags hcl.Diagnostics) { in.diags = append(in.diags, diags...) }

func (in *invocation) warn(summary, detail string) {
	in.add(hcl.Diagnostics{{Severity: hcl.DiagWarning, Summary: summary, Detail: detail}})
}

// failedSummary is that of an error without a summary of its own. Only JSON has it.
const failedSummary = "The command failed"

// fail adds an error to the diagnostics. One that is a diagnostic keeps its summary.
func (in *invocation) fail(err error) {
	if e, ok := errors.AsType[valueFileError](err); ok {
		in.diags = slices.DeleteFunc(in.diags, configuration.IsValueFileError) // the same, as warnings
		for _, d := range e.Diagnostics {
			d.Severity = hcl.DiagError
		}
		in.add(e.Diagnostics)
		return
	}
	if e, ok := errors.AsType[*tfcli.ConfigurationError](err); ok { // any advice around it is about reading the state
		err = diagnostics.BrokenConfiguration(e)
	}
	if e, ok := errors.AsType[*diagnostics.Diagnostic](err); ok {
		in.add(hcl.Diagnostics{{Severity: hcl.DiagError, Summary: e.Summary, Detail: e.Detail}})
		return
	}
	in.add(hcl.Diagnostics{{Severity: hcl.DiagError, Summary: failedSummary, Detail: err.Error()}})
}

// print writes a line to stdout, unless -json is set.
func (in *invocation) print(format string, args ...any) {
	if !in.json {
		say(in.out, format+"\n", args...)
	}
}

// tell writes a line to stderr, unless -json is set. It is for a command whose stdout goes into a file.
func (in *invocation) tell(text string) {
	if !in.json {
		say(in.errs, "%s\n", text)
	}
}

// bypassTerragrunt writes directly to the terminal to which Terragrunt would copy stderr, so that the command can ask. All of stderr
// goes there, because text in Terragrunt's pipe could arrive after the prompt that it explains.
func (in *invocation) bypassTerragrunt() {
	if stderr, ok := in.errs.(*os.File); ok && !in.json {
		if terminal := terragrunt.Terminal(os.Stdin, stderr); terminal != nil {
			in.errs = terminal
		}
	}
}

// flush prints the diagnostics so far, unless they are to go into the JSON object.
func (in *invocation) flush() error {
	if in.json {
		return nil
	}
	defer func() { in.diags = nil }()
	return in.printDiagnostics()
}

// finish prints the diagnostics or the JSON object, and returns the exit status.
func (in *invocation) finish(status int, err error) int {
	in.workspace.close()
	if err != nil {
		in.fail(err)
		status = Failed
	}
	if in.json {
		err = in.printJSON()
	} else {
		err = in.printDiagnostics()
	}
	if err != nil {
		say(in.errs, "%s: %s\n", in.name, err)
		return Failed
	}
	return status
}

func (in *invocation) printJSON() error {
	out := map[string]any{"format_version": "1.0", "diagnostics": jsonDiagnostics(in.diags, in.tree.Files)}
	if in.result != nil {
		out[in.name] = in.result
	}
	encoder := json.NewEncoder(in.out)
	encoder.SetIndent("", "  ")
	encoder.SetEscapeHTML(false)
	return encoder.Encode(out)
}

// say writes to a terminal. A failure to do so cannot be reported anywhere.
func say(w io.Writer, format string, args ...any) { _, _ = fmt.Fprintf(w, format, args...) }

func newTable(w io.Writer) *tabwriter.Writer { return tabwriter.NewWriter(w, 0, 0, 2, ' ', 0) }
