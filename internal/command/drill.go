package command

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/input"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/drill"
)

type drillCommand struct {
	configOptions
	cliOptions
	estate, accept, html, report string
	anywhere                     bool
}

func (*drillCommand) describe() description {
	return description{
		name:     "drill",
		synopsis: "Check what would come back if the state were lost today",
		operands: []operand{dirOperand},
		details: `
Pulls the state, runs the recovery of "recover -state-out" without it, and compares the two. Reports
each resource instance that would not come back, or would come back as the wrong resource, with a
fix. It also fails if the ownership tags keep this state from updating one of its resources. Run it
in an initialized directory, with the same variables as a plan.

The drill needs only read access. It takes no lock, and changes neither AWS nor the state.

To accept that some instances do not come back, list them in ` + drill.ExceptionsFile + ` in DIR:

  tls_private_key          # every instance of a type
  aws_iam_access_key.ci    # a resource, instance or module, as for -target
  random_id.suffix wrong   # also accept a wrong resource or value
`,
		success:  "Every instance would come back, or is an accepted exception.",
		findings: "Some instances would not, or the state cannot update them.",
		examples: []string{
			"terraform-provider-estate drill",
			"terraform-provider-estate drill -var-file prod.tfvars -html drill.html",
			"terraform-provider-estate drill -report for-a-bug-report.md",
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
		"as \"recover -anywhere\" does.")
}

func (c *drillCommand) run(ctx context.Context, in *invocation) (int, error) {
	if c.estate != "" {
		if err := markers.CheckEstate(c.estate); err != nil {
			return Failed, fmt.Errorf("-estate: %w", err)
		}
	}
	exceptions, err := c.readExceptions(in.dir)
	if err = cmp.Or(in.checkUnit(), err, checkOutputs(c.html, c.report)); err != nil {
		return Failed, err
	}
	d := &drillRun{drillCommand: c, in: in}
	var report *drill.Report
	if err = d.load(ctx); err == nil {
		report, err = d.compare(ctx)
	}
	if err == nil {
		report.Accept(exceptions)
		err = d.checkUpdates(ctx, report)
	}
	if err == nil {
		d.advisor(ctx).Advise(report)
	}
	switch {
	case ctx.Err() != nil:
		return Failed, errInterrupted
	case err != nil:
		return Failed, err
	case !report.Passed:
		return Findings, d.print(ctx, report)
	}
	return Fine, d.print(ctx, report)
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

func (c *drillCommand) exceptionsPath(dir string) string {
	return cmp.Or(c.accept, filepath.Join(dir, drill.ExceptionsFile))
}

func (c *drillCommand) readExceptions(dir string) ([]drill.Exception, error) {
	const maxSize = 16 << 20
	path := c.exceptionsPath(dir)
	text, err := input.ReadFile(path, maxSize)
	if errors.Is(err, fs.ErrNotExist) && c.accept == "" {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("reading the exceptions: %w", err)
	}
	exceptions, err := drill.ParseExceptions(string(input.ToUTF8(text)))
	if err != nil {
		return nil, fmt.Errorf("%s, %w", path, err)
	}
	return exceptions, nil
}

func (d *drillRun) print(ctx context.Context, report *drill.Report) error {
	d.in.result = report
	for _, w := range report.Warnings {
		d.in.warn(w.Summary, w.Detail)
	}
	d.in.print("%s", report.Summary())
	if d.html != "" {
		if err := report.Page().WriteFile(d.html); err != nil {
			return err
		}
		d.in.print("Wrote the report to %s.", d.html)
	}
	if d.report != "" {
		text := report.ByType(versions(ctx, d.executable))
		if err := os.WriteFile(d.report, []byte(text), 0o666); err != nil { //nolint:gosec // G306: made to be published.
			return err
		}
		d.in.print("Wrote the results by type to %s.", d.report)
	}
	return nil
}
