package command

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"os"
	"path/filepath"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/access"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/providerconfig"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/backend"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/drill"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

type drillCommand struct {
	configOptions
	cliOptions
	estate, accept, html, report string
	anywhere, ignoreTags         bool
	// writes are the results of the setup that runs this drill.
	writes []retag.Result
}

func (*drillCommand) describe() description {
	return description{
		name:     "drill",
		synopsis: "Check what would come back if the state were lost today",
		operands: []operand{dirOperand},
		details: `
Rehearses the loss of the state: finds the resources by their ownership tags, without the state, and
compares the result with the real state. Reports each resource instance that would not come back, or
would come back as the wrong resource, with a fix. The drill also fails if the ownership tags keep
this state from updating one of its resources. Run it in an initialized directory, with the same
variables as a plan. Kubernetes objects, Helm releases and some resources of other providers have no
ownership tags, and are found by their names.

If no estate is configured and no resource has ownership tags, the drill finds the resources by their
names and references, as "import" does. It then also reports how many instances would need a decision, whether the proposals are
right, and how many more would come back with tags.

The drill needs only read access. It takes no lock, and changes neither a resource nor the state.

To accept that some instances do not come back, list them in ` + drill.ExceptionsFile + ` in DIR:

  tls_private_key          # every instance of a type
  aws_iam_access_key.ci    # a resource, instance or module, as for -target
  random_id.suffix wrong   # also accept a wrong resource or value
`,
		success:  "Every instance would come back, or is an accepted exception.",
		findings: "Some instances would not come back, or the state cannot update them.",
		examples: []string{
			"terraform-provider-estate drill",
			"terraform-provider-estate drill -var-file prod.tfvars -html drill.html",
			"terraform-provider-estate drill -ignore-tags -report for-a-bug-report.md",
		},
		allWarnings: true,
	}
}

func (c *drillCommand) register(flags *flag.FlagSet) {
	c.configOptions.register(flags)
	c.cliOptions.register(flags)
	flags.StringVar(&c.estate, "estate", "", "`NAME` of the estate. Defaults to the one in the provider block, in "+
		"TOFU_ESTATE or in the resources' tags.")
	flags.StringVar(&c.accept, "accept", "", "Read the accepted exceptions from `FILE`.")
	flags.StringVar(&c.html, "html", "", htmlHelp)
	flags.StringVar(&c.report, "report", "", "Also write the results by resource type to `FILE`, as Markdown without "+
		"names or IDs, for a bug report.")
	flags.BoolVar(&c.anywhere, "anywhere", false, "Include resources that are tagged with another backend or workspace, "+
		"as \"import -anywhere\" does.")
	flags.BoolVar(&c.ignoreTags, "ignore-tags", false, "Rehearse import as if no resource had ownership tags.")
}

func (c *drillCommand) run(ctx context.Context, in *invocation) (int, error) {
	report, err := c.drill(ctx, in)
	if report != nil {
		in.result = report
	}
	switch {
	case err != nil:
		return Failed, err
	case !report.Passed:
		return Findings, nil
	}
	return Fine, nil
}

// drill runs a drill and prints its report. The report is also returned if only its files could not be written.
func (c *drillCommand) drill(ctx context.Context, in *invocation) (*drill.Report, error) {
	if c.estate != "" {
		if err := markers.CheckEstate(c.estate); err != nil {
			return nil, fmt.Errorf("-estate: %w", err)
		}
	}
	exceptions, path, err := drill.ReadExceptions(in.dir, c.accept)
	if err = cmp.Or(in.checkUnit(), err, in.checkVariableFiles(), checkOutputs(c.html, c.report)); err != nil {
		return nil, err
	}
	if err := c.useWorkspace(ctx, in); err != nil {
		return nil, err
	}
	cli, err := c.findCLI(in, c.variables)
	if err != nil {
		return nil, err
	}
	report, err := drill.Run(ctx, drill.Options{
		CLI: cli, Estate: c.estate, Anywhere: c.anywhere, IgnoreTags: c.ignoreTags,
		Exceptions: exceptions, ExceptionsPath: path, Writes: c.writes,
		ReadSettings: func() (providerconfig.Settings, error) { return in.readSettings(ctx) },
		Accounts:     func(s providerconfig.Settings) *access.Accounts { return in.accounts(s) },
		Recover: func(ctx context.Context, o recovery.Options) (_ *report.Result, err error) {
			if o.Matching != nil {
				if o.Matching.Workspaces, err = in.otherWorkspaces(ctx, cli, in.tree, backend.ReadWorkspaces); err != nil {
					return nil, err
				}
			}
			progress, end := in.rebuildProgress()
			defer end()
			o.Version, o.Guard, o.Progress = Version, true, progress
			return recovery.Run(ctx, o)
		},
		Commands: advice.NewCommands(cli, c.cli, c.variables), UI: ui{in},
	})
	if err != nil {
		return nil, err
	}
	return report, c.print(ctx, in, cli, report)
}

// checkOutputs finds a mistyped directory before the drill has spent minutes.
func checkOutputs(paths ...string) error {
	for _, path := range paths {
		if _, err := os.Stat(filepath.Dir(path)); err != nil {
			return fmt.Errorf("cannot write %s: %w", path, err)
		}
	}
	return nil
}

func (c *drillCommand) print(ctx context.Context, in *invocation, cli tfcli.CLI, report *drill.Report) error {
	for _, w := range report.Warnings {
		in.warn(w.Summary, w.Detail)
	}
	in.print("%s", report.Summary())
	if c.html != "" {
		if err := report.Page().WriteFile(c.html); err != nil {
			return err
		}
		in.print("Wrote the report to %s.", c.html)
	}
	if c.report != "" {
		text := report.ByType(versions(ctx, cli))
		if err := os.WriteFile(c.report, []byte(text), 0o666); err != nil { //nolint:gosec // G306: made to be published.
			return err
		}
		in.print("Wrote the results by type to %s.", c.report)
	}
	return nil
}
