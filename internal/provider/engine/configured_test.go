package engine

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"

	"github.com/tofu-estate/terraform-provider-estate/internal/discovery/addressing"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/handoff"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/runstate"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// This file runs commands in which the engine can read the configuration files and the state, as under a CLI. The harness does
// not evaluate the files, so a test also declares each instance with set.

type directorySource string

func (dir directorySource) Configuration() (*configuration.Tree, configuration.Options, error) {
	tree, diags := configuration.Load(string(dir), tfcli.OpenTofu)
	if diags.HasErrors() {
		return nil, configuration.Options{}, diags
	}
	return tree, configuration.Options{}, nil
}

// planFiles starts a command with a configuration file, and plans.
func (c *core) planFiles(text string) *plan {
	c.t.Helper()
	dir := c.t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "main.tf"), []byte(text), 0o600); err != nil {
		c.t.Fatal(err)
	}
	c.beginCommand()
	schemas := sure(c.start(false).server.GetProviderSchema(c.t.Context(), &tfprotov6.GetProviderSchemaRequest{}))
	startProcess := func(memory *handoff.Memory) {
		c.provider.Location.Memory, c.provider.Declared = memory, runstate.Declarations(directorySource(dir))
		c.provider.Locator = addressing.New(addressing.Run{
			Source: directorySource(dir), RecordValues: true, Memory: memory,
			Schemas: addressing.SchemasOfV6(func() (*tfprotov6.GetProviderSchemaResponse, error) { return schemas, nil }),
		})
	}
	startProcess(handoff.NewLocalMemory(dir))
	defer startProcess(c.provider.Location.Memory.Fork()) // for the apply
	return c.plan()
}

// applyFiles plans and applies, which must succeed.
func (c *core) applyFiles(text string) {
	c.t.Helper()
	p := c.planFiles(text)
	p.wantNone(c.t)
	c.apply(p, deletesFirst).wantNone(c.t)
	c.force = map[string]bool{}
}

// wantSettled requires an empty plan.
func (c *core) wantSettled(text string) {
	c.t.Helper()
	p := c.planFiles(text)
	p.wantNone(c.t)
	for address := range c.config {
		p.want(address, noop)
	}
}

// setPool declares the members of estate_widget.pool, and returns their block. written is whether it sets tofu_address.
func (c *core) setPool(size int, written bool) string {
	c.config = map[string]conf{}
	for n := range size {
		if c.set(member(n), conf{"size": 1}); !written {
			c.config[member(n)][attrAddress] = nil
		}
	}
	arguments := ""
	if written {
		arguments = "tofu_address = \"estate_widget.pool\"\ntofu_key = count.index\n"
	}
	return fmt.Sprintf("resource \"estate_widget\" \"pool\" {\ncount = %d\nsize = 1\n%s}\n", size, arguments)
}

// wantAddressTag requires that the resource of an instance is tagged with an address.
func (c *core) wantAddressTag(t *testing.T, instance, address string) {
	t.Helper()
	if got := c.world.tag("widget", c.id(instance), markers.AddressKeys[0]); got != markers.Escape(address) {
		t.Errorf("%s is tagged as %q, want %s", instance, got, address)
	}
}
