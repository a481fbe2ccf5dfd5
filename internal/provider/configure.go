package provider

import (
	"context"
	"slices"
	"strings"
	"sync"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/provider"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/runstate"
)

// ValidateConfig implements provider.ProviderWithValidateConfig. It makes no AWS call and requires no environment
// variable.
func (p *Provider) ValidateConfig(ctx context.Context, req provider.ValidateConfigRequest, resp *provider.ValidateConfigResponse) {
	b, diags := readBlock(ctx, req.Config)
	resp.Diagnostics.Append(diags...)
	if !diags.HasError() {
		resp.Diagnostics.Append(b.check(new(engine.Configuration))...)
	}
}

// Configure implements provider.Provider. It passes an *engine.Walk to the resources. The walk has no Session if an
// argument that AWS access or ownership checks depend on is unknown.
func (p *Provider) Configure(ctx context.Context, req provider.ConfigureRequest, resp *provider.ConfigureResponse) {
	b, diags := readBlock(ctx, req.Config)
	resp.Diagnostics.Append(diags...)
	if diags.HasError() {
		return
	}
	c := p.configuration(ctx, b, req.TerraformVersion, &resp.Diagnostics)
	if resp.Diagnostics.HasError() {
		return
	}
	walk := engine.NewWalk(c)
	p.walk.Store(walk)
	resp.ResourceData, resp.DataSourceData, resp.ListResourceData = walk, walk, walk
}

// configuration validates the block and opens an AWS session. cli is the version of OpenTofu or Terraform.
func (p *Provider) configuration(ctx context.Context, b block, cli string, diags *diag.Diagnostics) engine.Configuration {
	c := engine.Configuration{
		Unknown:     slices.DeleteFunc(slices.Clone(b.unknown), isDefaultTag), // any tag may be unknown until apply
		DefaultTags: b.defaultTags(),
		ReadOnly:    p.readOnly,
	}
	c.IgnoreKeys, c.IgnorePrefixes = b.ignored()
	diags.Append(b.check(&c)...)
	if c.Estate.IsNull() {
		diags.Append(engine.Report(diagnostics.MissingEstate()))
	}
	here, err := runstate.Here()
	if err != nil {
		diags.Append(engine.Report(diagnostics.UnreadableDataDirectory(err)))
	}
	run := runstate.Open(".", here)
	c.Location, c.Run, c.Declared, c.Ignoring = here, run, runstate.Declarations(run), newIgnoring(run).blocks
	c.Instances, c.Locator = instanceCounter(run), p.newLocator(run, here)
	if diags.HasError() {
		return c
	}
	if here.Executable != "" { // a debugger or a test serves the provider from another directory
		if _, _, err := run.Configuration(); err != nil {
			diags.Append(engine.Report(diagnostics.ConfigurationNotRead(err)))
		}
	}
	if len(c.Unknown) > 0 {
		diags.Append(engine.Report(diagnostics.ProviderNotKnownYet(c.Unknown)))
	}
	if slices.ContainsFunc(c.Unknown, func(argument string) bool { return argument != "estate" }) {
		return c // AWS access or ownership checks may depend on it
	}
	settings, err := b.access()
	if err != nil {
		diags.Append(accessFailed(err))
		return c
	}
	settings.Version, settings.CLIVersion = p.version, cli
	session, err := awsclient.Open(ctx, settings)
	if err != nil {
		diags.Append(accessFailed(err))
		return c
	}
	if settings.SkipRequestingAccountId {
		diags.Append(engine.Report(diagnostics.AccountCheckOff()))
	}
	for _, warning := range settings.Warnings() {
		diags.AddAttributeWarning(path.Root(warning.Argument), warning.Summary, warning.Detail())
	}
	c.Session = session
	return c
}

func isDefaultTag(argument string) bool {
	return argument == "default_tags" || strings.HasPrefix(argument, "default_tags[")
}

// instanceCounter implements engine.Configuration.Instances. A block whose count is not known yet may be left out.
func instanceCounter(run *runstate.Run) func(typeName string) int {
	counts := sync.OnceValue(func() map[string]int {
		tree, options, err := run.Configuration()
		if err != nil {
			return nil
		}
		out := map[string]int{}
		for _, r := range configuration.Evaluate(tree, options).List().Instances {
			out[r.Resource.Type]++
		}
		return out
	})
	return func(typeName string) int { return counts()[typeName] }
}
