package codefix

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/atomicfile"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/input"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration/hcledit"
)

// ErrChanged is wrapped by the error about a file whose content is not the expected one.
var ErrChanged = errors.New("the file has changed since it was read")

// Diff returns the edits of a scope in the unified format, or "". It is for reading: a text in the files that may be a secret is
// hidden, and control characters are escaped.
func (p *Proposal) Diff(scope Scope) string {
	var out strings.Builder
	for _, f := range p.files {
		out.WriteString(hcledit.Diff(f.name, withoutSecrets(f.source), withoutSecrets(f.edited(scope))))
	}
	if strings.Contains(out.String(), string(report.Withheld)) {
		out.WriteString("\nThe files keep the texts that appear here as " + string(report.Withheld) + ".\n")
	}
	var lines []string
	for line := range strings.SplitSeq(strings.ReplaceAll(out.String(), "\r\n", "\n"), "\n") {
		columns := strings.Split(strings.ReplaceAll(line, "\uFEFF", ""), "\t")
		for n, column := range columns {
			columns[n] = console.Printable(column)
		}
		lines = append(lines, strings.Join(columns, "\t"))
	}
	return strings.Join(lines, "\n")
}

// rewrite is a file with its content before and after.
type rewrite struct {
	*file
	before, after []byte
}

// Apply writes the edits of a scope, to all files or to none. It returns the names of the files relative to the root module, and
// a function that restores them. Both Apply and that function fail with ErrChanged if something else has changed a file.
func (p *Proposal) Apply(scope Scope) (files []string, undo func() error, err error) {
	var forward, back []rewrite
	for _, f := range p.files {
		text := f.edited(scope)
		if bytes.Equal(text, f.source) {
			continue
		}
		if _, diags := hclsyntax.ParseConfig(text, f.name, hcl.InitialPos); diags.HasErrors() {
			return nil, nil, fmt.Errorf("the edited %s would be invalid: %w", f.name, diags)
		}
		files, forward, back = append(files, f.name), append(forward, rewrite{f, f.source, text}), append(back, rewrite{f, text, f.source})
	}
	if err := writeAll(forward); err != nil {
		return nil, nil, err
	}
	return files, func() error { return writeAll(back) }, nil
}

// writeAll checks all files before it writes the first. If one cannot be written, it restores the earlier ones.
func writeAll(all []rewrite) error {
	for _, r := range all {
		if text, err := input.ReadFile(r.path, input.MaxSource); err != nil {
			return fmt.Errorf("read %s: %w", r.name, err)
		} else if !bytes.Equal(text, r.before) {
			return fmt.Errorf("%s: %w", r.name, ErrChanged)
		}
	}
	for n, r := range all {
		err := atomicfile.Write(r.path, r.after)
		if err == nil {
			continue
		}
		err = fmt.Errorf("write %s: %w", r.name, err)
		for _, written := range slices.Backward(all[:n]) {
			if failure := atomicfile.Write(written.path, written.before); failure != nil {
				err = errors.Join(err, fmt.Errorf("restore %s: %w", written.name, failure))
			}
		}
		return err
	}
	return nil
}
