package command

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2/hclwrite"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration/hcledit"
)

// This file writes addresses into files of their own, which the tools merge into the blocks: nobody types or reads them.

// The files, one of each a module. An override file cannot declare a variable.
const (
	overrideFile = "estate_override.tf"
	variableFile = "estate.tf"
)

const generated = "# Written by terraform-provider-estate stamp -override. Run it again after a change of blocks.\n"

func (f *folder) override(kind string, labels []string, args ...hcledit.Argument) {
	f.overrides.Body().AppendNewline()
	block := f.overrides.Body().AppendNewBlock(kind, labels).Body()
	for _, a := range args {
		if a.Expr != "" {
			block.SetAttributeRaw(a.Name, hclwrite.Tokens{{Bytes: []byte(a.Expr)}})
		}
	}
}

// generate notes the generated files of each folder of the user's.
func (s *stamper) generate() error {
	for _, dir := range s.dirs() {
		f := s.folders[dir]
		if !f.own {
			continue
		}
		// A call that gets its argument in an override file alone is refused where the variable has no default.
		isBare := slices.ContainsFunc(f.callers, func(c caller) bool { return c.call.Lacks(moduleVariable) })
		if f.needs && isBare && f.module().Variables[moduleVariable].Default == cty.NilVal {
			f.override("variable", []string{moduleVariable}, hcledit.Argument{Name: "default", Expr: `""`})
		}
		if err := f.write(overrideFile, string(hclwrite.Format(f.overrides.Bytes()))); err != nil {
			return err
		}
		if f.needs && f.lacks {
			if err := f.write(variableFile, "\nvariable \""+moduleVariable+"\" {\n  type    = string\n  default = \"\"\n}\n"); err != nil {
				return err
			}
		}
	}
	return nil
}

// write notes the text of a generated file. One without a text is not made, and loses what it has.
func (f *folder) write(name, text string) error {
	path := filepath.Join(f.dir, name)
	source, err := os.ReadFile(path) //nolint:gosec // G304: in the folder of the configuration.
	switch {
	case errors.Is(err, fs.ErrNotExist) && text == "":
		return nil
	case err != nil && !errors.Is(err, fs.ErrNotExist):
		return err
	case err == nil && name == variableFile && !strings.HasPrefix(string(source), generated):
		return fmt.Errorf("%s is a file of yours, and -override needs its name for the variable %s; rename it, or declare the variable in it", path, moduleVariable)
	}
	f.files = append(f.files, hcledit.Overwrite(path, source, generated+text))
	return nil
}
