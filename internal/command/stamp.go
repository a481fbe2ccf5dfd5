package command

import (
	"bytes"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/rogpeppe/go-internal/diff"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/atomicfile"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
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

// stamped is what -json says of a file.
type stamped struct {
	File string `json:"file"`
	Diff string `json:"diff"`
	text []byte
}

func (c *stampCommand) run(_ context.Context, in *invocation) (int, error) {
	if err := c.validate(); err != nil {
		return Failed, err
	}
	s, ok := c.stamper(in)
	if !ok {
		return Failed, nil
	}
	if err := s.stamp(); err != nil {
		return Failed, err
	}
	if in.diags.HasErrors() {
		return Failed, nil
	}
	results, err := s.results()
	if err != nil {
		return Failed, err
	}
	in.result = results
	for _, r := range results {
		if !c.write {
			in.print("%s", strings.TrimSuffix(r.Diff, "\n"))
			continue
		}
		if err := atomicfile.Write(r.File, r.text); err != nil {
			return Failed, err
		}
		in.print("%s", r.File)
	}
	if !c.write && len(results) > 0 {
		return Findings, nil
	}
	return Fine, nil
}

func (s *stamper) results() ([]stamped, error) {
	out := []stamped{}
	for _, dir := range s.dirs() {
		for _, f := range s.folders[dir].files {
			text, err := f.Result()
			if err != nil {
				return nil, fmt.Errorf("nothing was written, because the edited %s would be invalid: %w", f.Name, err)
			}
			if bytes.Equal(text, f.Source) {
				continue
			}
			out = append(out, stamped{File: f.Name, Diff: unified(f.Name, f.Source, text), text: text})
		}
	}
	return out, nil
}

func (c *stampCommand) validate() error {
	switch {
	case c.tags && c.override:
		return errors.New("-override leaves tags alone; run the two one after the other")
	case !c.tags && c.estate != "":
		return errors.New("-estate names the estate in the calls that -tags adds; add -tags")
	case c.tags && c.estate == "":
		return errors.New("-tags needs the name of the estate: add -estate NAME")
	case !c.tags:
		return nil
	}
	plain := strings.NewReplacer("${terraform.workspace}", "workspace", "${tofu.workspace}", "workspace").Replace(c.estate)
	if strings.Contains(plain, "${") {
		return fmt.Errorf("-estate is %s; every module knows ${terraform.workspace}, and nothing else", c.estate)
	}
	if err := markers.CheckEstate(plain); err != nil {
		return fmt.Errorf("-estate: %w", err)
	}
	return nil
}

// stamper reads the configuration, and evaluates it as if each module knew its path already.
func (c *stampCommand) stamper(in *invocation) (*stamper, bool) {
	var without []string
	if c.override {
		without = append(without, overrideFile) // which is written anew
	}
	tree, diags := configuration.LoadWith(in.dir, configuration.LoadOptions{
		Tool: c.tool, Variables: c.variables, Without: without,
	})
	in.tree = tree
	s := &stamper{invocation: in, stampCommand: c, folders: map[string]*folder{}, lacking: map[string]bool{}}
	for _, d := range diags {
		// What calls and modules lack of the variable is what will be added.
		if variable, _ := configuration.Disagreement(d); variable != moduleVariable {
			in.diags = append(in.diags, d)
		}
	}
	if in.diags.HasErrors() {
		return nil, false
	}
	s.supplement()
	line := c.variables
	if v := in.tree.Root.Variables[moduleVariable]; v != nil && v.Default == cty.NilVal { // a module that stands for the root, unless somebody says otherwise
		line = append([]tfcli.Option{{Name: "var", Value: moduleVariable + "="}}, line...)
	}
	values, diags := configuration.ReadValues(in.tree, os.Environ(), line)
	in.add(slices.DeleteFunc(diags, func(d *hcl.Diagnostic) bool { // addresses seldom need the values
		_, ok := configuration.Disagreement(d)
		return ok
	}))
	if in.diags.HasErrors() {
		return nil, false
	}
	supposed := configuration.Supposed{Path: moduleVariable, Instances: true}
	s.evaluation = configuration.Evaluate(in.tree, configuration.Options{Values: values, Functions: ownFunctions(in.tree), Supposed: supposed})
	return s, true
}

func unified(name string, before, after []byte) string {
	a, b := "a/"+filepath.ToSlash(name), "b/"+filepath.ToSlash(name)
	if filepath.IsAbs(name) {
		a, b = name, name
	}
	if len(before) == 0 {
		a = os.DevNull
	}
	_, text, _ := bytes.Cut(diff.Diff(a, before, b, after), []byte("\n")) // the first line is a command, and no patch has it
	return string(text)
}
