// Command verify compares the import ID of each resource type of the hashicorp/aws that ESTATE_AWS names with the
// documentation in a checkout of the same version. It writes the marks, and fails if the table needs a change.
package main

import (
	"context"
	_ "embed" // for the exceptions
	"errors"
	"flag"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/tables"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/importids"
)

//go:embed exceptions.yaml
var exceptionsYAML string

// exceptions has, by type, why the comparison with its documentation misleads. Such a type counts as not checkable.
var exceptions = tables.Of[map[string]string](exceptionsYAML)

func main() {
	marks := flag.String("marks", "", "the `file` to write the marks to")
	all := flag.Bool("all", false, "print the verdict on every type")
	flag.Parse()
	if err := run(os.Getenv("ESTATE_AWS"), flag.Arg(0), *marks, *all); err != nil {
		fmt.Fprintln(os.Stderr, "Error:", err)
		os.Exit(1)
	}
}

func run(binary, checkout, marks string, all bool) error {
	version := regexp.MustCompile(`_v([0-9.]+)`).FindStringSubmatch(filepath.Base(binary))
	if version == nil || checkout == "" || marks == "" {
		return errors.New("usage: ESTATE_AWS=terraform-provider-aws_vVERSION verify [-all] -marks FILE CHECKOUT")
	}
	ctx := context.Background()
	p, err := startProvider(ctx, binary)
	defer p.close()
	if err != nil {
		return fmt.Errorf("starting hashicorp/aws: %w", err)
	}
	types, err := p.types(ctx)
	if err != nil {
		return fmt.Errorf("asking hashicorp/aws for its types: %w", err)
	}
	if err := readPages(checkout, types, func(name string) bool { return p.lacksImport(ctx, name) }); err != nil {
		return err
	}
	verdicts, err := judge(os.Stdout, types, all)
	if err != nil {
		return err
	}
	return os.WriteFile(marks, []byte(importids.NewMarks(version[1], verdicts).YAML()), 0o644) //nolint:gosec // It is a source file.
}

// readPages adds the documentation to types. lacksImport is asked about those for which it shows no ID.
func readPages(checkout string, types map[string]importids.Type, lacksImport func(typeName string) bool) error {
	for name, t := range types {
		if awstypes.Name(name) != name { // a second name has no page
			delete(types, name)
			continue
		}
		path := filepath.Join(checkout, "website", "docs", "r", strings.TrimPrefix(name, "aws_")+".html.markdown")
		text, err := os.ReadFile(path) //nolint:gosec // The caller chooses the checkout.
		if errors.Is(err, os.ErrNotExist) {
			text, err = os.ReadFile(strings.Replace(path, ".html.markdown", ".markdown", 1)) //nolint:gosec // As above.
		}
		if err != nil {
			return fmt.Errorf("reading the documentation of %s, which needs a checkout of the installed version: %w", name, err)
		}
		t.Page = importids.ParsePage(string(text))
		t.NoImport = len(t.Page.Examples) == 0 && lacksImport(name)
		types[name] = t
	}
	return nil
}

// judge prints the types that need a change, or all, and then the counts.
func judge(w io.Writer, types map[string]importids.Type, all bool) (map[string]importids.Verdict, error) {
	verdicts, counts := map[string]importids.Verdict{}, map[importids.Verdict]int{}
	var report strings.Builder
	for _, name := range slices.Sorted(maps.Keys(types)) {
		row := awstypes.Of(name)
		t := types[name]
		verdict := t.Judge(row)
		if exceptions()[name] != "" {
			verdict = importids.Unchecked
		}
		verdicts[name] = verdict
		counts[verdict]++
		if all || needsChange(verdict) {
			fmt.Fprintf(&report, "%s\t%s\ttable: %s\tdocumented: %s\n", name, verdict, strings.Join(importids.Formats(row), " or "), t.Documented())
		}
	}
	for _, verdict := range slices.Sorted(maps.Keys(counts)) {
		fmt.Fprintf(&report, "%5d %s\n", counts[verdict], verdict)
	}
	_, err := io.WriteString(w, report.String())
	if n := counts[importids.Contradicted] + counts[importids.Missing]; n > 0 {
		err = fmt.Errorf("%d types need a change in types.yaml or, if the documentation misleads, in exceptions.yaml", n)
	}
	return verdicts, err
}

func needsChange(v importids.Verdict) bool {
	return v == importids.Contradicted || v == importids.Missing
}
