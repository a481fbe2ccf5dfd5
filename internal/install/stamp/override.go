package stamp

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclwrite"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/declarations"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration/hcledit"
)

// The generated files of a module. The CLI merges the override file into the blocks, so that nobody has to type or read an
// address. There are two, because an override file cannot declare a variable.
const (
	overrideFile = declarations.OverrideFile
	variableFile = "estate.tf"
)

const generatedHeader = "# Written by terraform-provider-estate stamp -override. Run it again after a change of blocks.\n"

func (d *directory) override(kind string, labels []string, args ...hcledit.Argument) {
	d.overrides.Body().AppendNewline()
	block := d.overrides.Body().AppendNewBlock(kind, labels).Body()
	for _, a := range args {
		if a.Expr != "" {
			block.SetAttributeRaw(a.Name, hclwrite.Tokens{{Bytes: []byte(a.Expr)}})
		}
	}
}

// warnOverridden reports the arguments that another override file sets. The CLI merges those files in the order of their
// names, so a later one wins.
func (s *stamper) warnOverridden(d *directory, kind string, labels []string, args []hcledit.Argument) {
	var current hcl.Attributes
	if name := strings.Join(labels, "."); kind == "module" {
		current = d.module().Calls[name].Args
	} else {
		current = d.module().Resources[name].Args
	}
	for _, a := range args {
		set := current[a.Name]
		if set != nil && configuration.IsOverride(set.Range.Filename) && filepath.Base(set.Range.Filename) > overrideFile {
			s.warn(set.Range, "Address is overridden",
				"This %s takes precedence over the one in %s. Remove it.", a.Name, overrideFile)
		}
	}
}

// generate adds the generated files to each editable directory.
func (s *stamper) generate() error {
	for _, dir := range s.paths() {
		d := s.directories[dir]
		if !d.editable {
			continue
		}
		// If only an override file passes the argument, the CLI rejects the call unless the variable has a default.
		isBare := slices.ContainsFunc(d.callers, func(c caller) bool { return c.call.Lacks(moduleVariable) })
		if d.needsPath && isBare && d.module().Variables[moduleVariable].Default == cty.NilVal {
			d.override("variable", []string{moduleVariable}, hcledit.Argument{Name: "default", Expr: `""`})
		}
		if err := d.setGenerated(overrideFile, string(hclwrite.Format(d.overrides.Bytes()))); err != nil {
			return err
		}
		if d.needsPath && d.lacksVariable {
			if err := d.setGenerated(variableFile, "\nvariable \""+moduleVariable+"\" {\n  type    = string\n  default = \"\"\n}\n"); err != nil {
				return err
			}
		}
	}
	return nil
}

// setGenerated sets the content of a generated file. Without content, the file is not created, and an existing one is emptied.
func (d *directory) setGenerated(name, text string) error {
	path := filepath.Join(d.dir, name)
	source, err := os.ReadFile(path) //nolint:gosec // G304: in the directory of the configuration.
	switch {
	case errors.Is(err, fs.ErrNotExist) && text == "":
		return nil
	case err != nil && !errors.Is(err, fs.ErrNotExist):
		return err
	case err == nil && name == variableFile && !strings.HasPrefix(string(source), generatedHeader):
		return fmt.Errorf("%s already exists, and -override needs that file name for the variable %s; rename it, or declare "+
			"the variable in it", path, moduleVariable)
	}
	d.files = append(d.files, hcledit.Overwrite(path, source, generatedHeader+text))
	return nil
}
