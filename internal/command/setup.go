package command

import (
	"cmp"
	"context"
	"flag"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/install"
	"github.com/tofu-estate/terraform-provider-estate/internal/install/setup"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/access"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/providerconfig"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/drill"
)

type setupCommand struct {
	configOptions
	cliOptions
	estate                   string
	write, undo, installOnly bool
	anywhere, tagsOnly       bool
	wait                     time.Duration
}

func (*setupCommand) describe() description {
	return description{
		name:     "setup",
		synopsis: "Install the wrapper in a configuration, and tag its resources",
		operands: []operand{dirOperand},
		details: `
Shows these changes, and makes them with -write:

  1. Installs the wrapper around the locked hashicorp/aws, after verifying its
     checksum.
  2. Adds the wrapper's checksum to the dependency lock file.
  3. Adds estate to the aws provider blocks of the root module.
  4. Tags the resources in the state, as "mark" does, waits until AWS lists
     them, and runs "drill".

With -tags-only, step 3 adds ignore_tags instead, and hashicorp/aws stays as it is. Run setup
without that option to move to the wrapper later.

The command changes nothing if another backend or workspace uses the estate, if the directory is a
Terragrunt unit, if a variable is missing, or if AWS denies a read.

Run it again in each new clone, after deleting .terraform, and after upgrading hashicorp/aws or this
program. The command runs "init" if hashicorp/aws is not installed, and is safe to interrupt and repeat.

Give it the same variables and credentials as a plan. The CLI configuration is not changed.
hashicorp/aws is stored once, in the user's cache directory or in ` + install.CacheVariable + `.
`,
		success:  "Nothing is left to do.",
		findings: "There are changes to write, some resources were not tagged, or the drill did not pass.",
		examples: []string{
			"terraform-provider-estate setup -estate shop",
			"terraform-provider-estate setup -estate shop -write",
			"terraform-provider-estate setup -tags-only -estate shop -write",
			"terraform-provider-estate setup -install-only -write",
			"terraform-provider-estate setup -undo -write",
		},
		allWarnings: true,
	}
}

func (c *setupCommand) register(flags *flag.FlagSet) {
	c.configOptions.register(flags)
	c.cliOptions.register(flags)
	flags.StringVar(&c.estate, "estate", "", "`NAME` of the estate, such as platform-prod. Required unless a provider "+
		"block sets it.")
	flags.BoolVar(&c.write, "write", false, "Make the changes.")
	flags.BoolVar(&c.undo, "undo", false, "Remove the tags, the provider arguments and any wrapper instead.")
	flags.BoolVar(&c.installOnly, "install-only", false, "Only install the wrapper and add its checksum to the dependency "+
		"lock file. Reads no state and writes no tags. Use it in CI jobs and hooks.")
	flags.BoolVar(&c.tagsOnly, "tags-only", false, "Write the tags and add ignore_tags to the provider blocks, without the "+
		"wrapper. Run \"mark\" after each apply to keep the tags current.")
	flags.BoolVar(&c.anywhere, "anywhere", false, anywhereHelp)
	flags.DurationVar(&c.wait, "wait", setup.DefaultWait, "Wait at most `DURATION` until AWS lists the new tags, before the drill. "+
		"Defaults to 5m.")
}

func (c *setupCommand) run(ctx context.Context, in *invocation) (status int, err error) {
	o := setup.Options{
		Estate: c.estate, Write: c.write, Undo: c.undo, InstallOnly: c.installOnly, TagsOnly: c.tagsOnly,
		Anywhere: c.anywhere, Wait: c.wait,
		CommandLine: in.typed(), CLIOption: c.cli, Machine: install.ThisMachine, UI: ui{in},
		ReadSettings: func() (providerconfig.Settings, error) { return in.readSettings(ctx) },
		Accounts:     func(s providerconfig.Settings) *access.Accounts { return in.accounts(s) },
		Drill: func(ctx context.Context, writes []retag.Result) (*drill.Report, error) {
			d := &drillCommand{configOptions: c.configOptions, cliOptions: c.cliOptions, writes: writes}
			if c.tagsOnly { // no provider block has the name
				d.estate = c.estate
			}
			return d.drill(ctx, in)
		},
	}
	if err := o.Validate(); err != nil { // these errors matter more than a missing CLI
		return Failed, err
	}
	if !c.installOnly {
		if err := cmp.Or(in.checkVariableFiles(), c.addPlanVariables(in.dir)); err != nil {
			return Failed, err
		}
	}
	if o.CLI, err = c.findCLI(in, c.variables); err != nil {
		return Failed, err
	}
	o.Variables = c.variables
	result, err := setup.Run(ctx, o)
	in.result = result
	switch {
	case err != nil:
		return Failed, err
	case !result.Finished:
		return Findings, nil
	}
	return Fine, nil
}
