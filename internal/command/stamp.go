package command

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/install/stamp"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/offline"
)

type stampCommand struct {
	configOptions
	estate                string
	write, tags, override bool
}

func (*stampCommand) describe() description {
	return description{
		name:     "stamp",
		synopsis: "Write resource addresses into a configuration",
		operands: []operand{dirOperand},
		details: `
Adds or corrects tofu_address and tofu_key in the resources that need them, and passes tofu_module
to the modules that contain those resources. Arguments that already evaluate to the right address
are kept, as is all other text. Modules that "init" downloaded are never edited: a warning describes
the change that they need.

Without -write, prints the changes as a diff. With -write, edits the files and lists them.
`,
		success:  "Nothing needs to change, or the files were written.",
		findings: "There are changes to write.",
		examples: []string{
			"terraform-provider-estate stamp",
			"terraform-provider-estate stamp -write infra",
			"terraform-provider-estate stamp -override -write",
			"terraform-provider-estate stamp -tags -estate networking-prod infra | git apply",
		},
		offline:     true,
		allWarnings: true,
	}
}

func (c *stampCommand) register(flags *flag.FlagSet) {
	c.configOptions.register(flags)
	flags.BoolVar(&c.write, "write", false, "Edit the files.")
	flags.BoolVar(&c.tags, "tags", false, "Also add provider::estate::marker_tags to the tags of aws_* resources, and the "+
		"provider to required_providers. Existing calls are corrected without this option.")
	flags.BoolVar(&c.override, "override", false, "Write the addresses to estate_override.tf in each module, and the "+
		"tofu_module variable to estate.tf, instead of editing your files. Includes aws_* resources if the aws provider "+
		"block sets estate.")
	flags.StringVar(&c.estate, "estate", "", "`NAME` of the estate in the calls that -tags adds, such as networking-prod "+
		"or 'networking-${terraform.workspace}'.")
}

func (c *stampCommand) run(_ context.Context, in *invocation) (int, error) {
	if err := c.validate(); err != nil {
		return Failed, err
	}
	result, err := stamp.Plan(stamp.Options{
		Dir: in.dir, Tool: c.tool, Variables: c.variables, Environ: os.Environ(),
		Tags: c.tags, Estate: c.estate, Override: c.override,
		Types: taggableTypes(), Functions: offline.Functions,
	})
	in.tree = result.Tree
	if in.add(result.Diagnostics); err != nil || in.diags.HasErrors() {
		return Failed, err
	}
	in.result = result.Changes
	for _, change := range result.Changes {
		if !c.write {
			in.print("%s", strings.TrimSuffix(change.Diff, "\n"))
			continue
		}
		if err := change.Write(); err != nil {
			return Failed, err
		}
		in.print("%s", change.File)
	}
	if !c.write && len(result.Changes) > 0 {
		return Findings, nil
	}
	return Fine, nil
}

func (c *stampCommand) validate() error {
	switch {
	case c.tags && c.override:
		return errors.New("-override and -tags cannot be combined; run stamp once with each")
	case !c.tags && c.estate != "":
		return errors.New("-estate names the estate in the calls that -tags adds; add -tags")
	case c.tags && c.estate == "":
		return errors.New("-tags needs the name of the estate: add -estate NAME")
	case !c.tags:
		return nil
	}
	plain := strings.NewReplacer("${terraform.workspace}", "workspace", "${tofu.workspace}", "workspace").Replace(c.estate)
	if strings.Contains(plain, "${") {
		return fmt.Errorf("-estate is %s; its only allowed interpolation is ${terraform.workspace}", c.estate)
	}
	if err := markers.CheckEstate(plain); err != nil {
		return fmt.Errorf("-estate: %w", err)
	}
	return nil
}
