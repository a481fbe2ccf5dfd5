// Command docgen generates the registry's pages in docs/ from the provider's schema, templates/ and examples/. `make docs`
// runs it. It needs no network: the CLI reads the schema from the provider's binary, and tfplugindocs renders it.
//
// It adds what tfplugindocs cannot know: a page's subcategory, which is the Service of the type's descriptor, the IAM
// actions and policies in the permissions guide, and the help of each command. The tests of this package fail if docs/ is out
// of date, or if a page has a broken relative link.
package main

import (
	"bytes"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/provider"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/clis"
)

func main() {
	root := flag.String("root", ".", "folder of the repository")
	flag.Parse()
	if err := run(context.Background(), *root); err != nil {
		fmt.Fprintln(os.Stderr, "FAILED:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, root string) (err error) {
	g, err := fromEnvironment(ctx, root)
	if err != nil {
		return err
	}
	work, err := os.MkdirTemp("", "estate-docs-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(work)) }()
	pages, err := g.generate(ctx, work)
	if err != nil {
		return err
	}
	target := filepath.Join(root, "docs")
	if err := os.RemoveAll(target); err != nil {
		return err
	}
	return os.CopyFS(target, os.DirFS(pages))
}

// errMissing is returned, wrapped, when a part that `make` prepares is not there.
var errMissing = errors.New("not prepared: run make docs or make test")

// errNoTerraform is returned, wrapped, when no CLI shows all of the schema that the pages are made from.
var errNoTerraform = errors.New("the pages need Terraform 1.14 or later on the PATH, for the schemas of list resources")

type generator struct {
	// root is the folder of the repository.
	root string
	// cli, provider and tfplugindocs are binaries.
	cli, provider, tfplugindocs string
}

// fromEnvironment finds the parts: a CLI, and what make names in the environment.
func fromEnvironment(ctx context.Context, root string) (generator, error) {
	root, err := filepath.Abs(root)
	g := generator{root: root}
	if err != nil {
		return g, err
	}
	found, err := clis.Find(ctx, root)
	if err != nil {
		return g, err
	}
	able := slices.IndexFunc(found, func(c clis.CLI) bool { return c.Name == clis.Terraform && c.AtLeast("1.14") })
	if able < 0 {
		return g, fmt.Errorf("found %v: %w", found, errNoTerraform)
	}
	g.cli = found[able].Path
	for variable, path := range map[string]*string{"ESTATE_PROVIDER": &g.provider, "ESTATE_TFPLUGINDOCS": &g.tfplugindocs} {
		*path = os.Getenv(variable)
		if _, err := os.Stat(*path); err != nil {
			return g, fmt.Errorf("%s: %w (%w)", variable, errMissing, err)
		}
	}
	return g, nil
}

// generate renders the pages in the empty folder work and returns the folder that holds them.
func (g generator) generate(ctx context.Context, work string) (string, error) {
	schema, err := g.schema(ctx, filepath.Join(work, "schema"))
	if err != nil {
		return "", err
	}
	// tfplugindocs writes beside what it reads, so that it gets copies.
	provider := filepath.Join(work, "provider")
	for _, name := range []string{"templates", "examples"} {
		if err := os.CopyFS(filepath.Join(provider, name), os.DirFS(filepath.Join(g.root, name))); err != nil {
			return "", err
		}
	}
	run := func(verb string) error {
		_, err := execute(ctx, work, nil, g.tfplugindocs, verb, "--provider-dir", provider, "--provider-name", "estate", "--providers-schema", schema)
		return err
	}
	if err := run("generate"); err != nil {
		return "", err
	}
	pages := filepath.Join(provider, "docs")
	if err := errors.Join(subcategories(pages), permissionsGuide(pages), commandsGuide(pages)); err != nil {
		return "", err
	}
	return pages, run("validate")
}

// execute runs a program, and adds to its error what it said.
func execute(ctx context.Context, dir string, env []string, program string, args ...string) ([]byte, error) {
	command := exec.CommandContext(ctx, program, args...)
	command.Dir, command.Env = dir, append(os.Environ(), env...)
	var said bytes.Buffer
	command.Stderr = &said
	out, err := command.Output()
	if err != nil {
		return nil, fmt.Errorf("%s %s: %w\n%s%s", filepath.Base(program), args[0], err, out, &said)
	}
	return out, nil
}

// source is a name under which tfplugindocs looks for the provider.
const source = "registry.terraform.io/hashicorp/estate"

// schema asks the provider for its schema, through the CLI, and returns the file that holds it.
func (g generator) schema(ctx context.Context, dir string) (string, error) {
	files := map[string]string{
		"main.tf":  fmt.Sprintf("terraform {\n  required_providers {\n    estate = {\n      source = %q\n    }\n  }\n}\n", source),
		"cli.tfrc": fmt.Sprintf("provider_installation {\n  dev_overrides {\n    %q = %q\n  }\n  direct {}\n}\n", source, filepath.Dir(g.provider)),
	}
	if err := os.MkdirAll(dir, 0o750); err != nil {
		return "", err
	}
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			return "", err
		}
	}
	out, err := execute(ctx, dir, []string{"TF_CLI_CONFIG_FILE=" + filepath.Join(dir, "cli.tfrc"), "CHECKPOINT_DISABLE=1"}, g.cli, "providers", "schema", "-json")
	if err != nil {
		return "", err
	}
	path := filepath.Join(dir, "schema.json")
	return path, os.WriteFile(path, out, 0o600)
}

// emptySubcategory is what the templates of types hold.
const emptySubcategory = `subcategory: ""`

// subcategories writes the Service of each type into the front matter of its pages.
func subcategories(pages string) error {
	for _, t := range provider.Types() {
		for _, kind := range []string{"resources", "data-sources", "list-resources"} {
			path := filepath.Join(pages, kind, t.Name()+".md")
			text, err := os.ReadFile(path)
			if err != nil {
				return fmt.Errorf("the page of %s: %w", t.Name(), err)
			}
			page := string(text)
			if strings.Count(page, emptySubcategory) != 1 {
				return fmt.Errorf("%s: the template should hold %s once", path, emptySubcategory)
			}
			page = strings.Replace(page, emptySubcategory, fmt.Sprintf("subcategory: %q", t.Service()), 1)
			if err := os.WriteFile(path, []byte(page), 0o600); err != nil {
				return err
			}
		}
	}
	return nil
}
