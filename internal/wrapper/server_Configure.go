package wrapper

import (
	"context"
	"os"
	"slices"
	"strings"
	"sync"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery/addressing"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/runstate"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfplan"
)

// Configure begins a plan or an apply. Nothing is read from the directory or from AWS until a request needs it.
func (w *wrapper) Configure(ctx context.Context, in *tfplugin5.Configure_Request) (*tfplugin5.Configure_Response, error) {
	config, out := upstream.ObjectOf(in.Config), &tfplugin5.Configure_Response{}
	here, err := w.env.location()
	run := w.env.command(here)
	w.saved = sync.OnceValue(func() map[string]tfplan.Change { return addressing.SavedChanges(run) })
	settings, invalid := readSettings(upstream.Extract(config, providerArguments), w.plannedVariables())
	if len(invalid) > 0 {
		return &tfplugin5.Configure_Response{Diagnostics: toProto(invalid...)}, nil
	}
	w.Settings = settings
	in.Config = upstream.DynamicValue(config)
	if err := w.upstream.Call(ctx, "Configure", in, out); err != nil {
		return nil, err
	}
	if what := ignoredOwnershipTag(config); what != "" && w.Estate != "" {
		w.report(&out.Diagnostics, diagnostics.OwnershipTagsIgnored(what))
	}
	if err != nil && w.Estate != "" {
		w.report(&out.Diagnostics, diagnostics.UnreadableDataDirectory(err))
	}
	w.location, w.facts.memory, w.declaration = here, here.Memory, runstate.Declarations(run)
	w.account = w.env.account(config, in.TerraformVersion, w.Estates())
	w.resolver = &discovery.Resolver{Source: w.account, Provider: w.upstream, Estates: w.Estates()}
	w.writes, w.resolver.Correct = ownership.NewWrites(here.Memory), w.corrected
	w.state = sync.OnceValue(func() *addressing.State { return addressing.ReadState(run, w.upstream.Schemas) })
	w.savedRecovery, w.recoveryUnfinished = sync.OnceValue(w.savedPlanAdopts), sync.OnceValue(w.stateHasRecovery)
	known := addressing.Run{
		Source: run, Schemas: w.upstream.Schemas, ProviderConfig: config,
		RecordValues: w.Estate != "" && !here.Test, Memory: here.Memory,
	}
	if here.Saved {
		known.SavedChanges, known.State = w.saved, w.state
	}
	w.locator = addressing.New(known)
	return out, nil
}

// ignoredOwnershipTag returns the key or prefix in ignore_tags that covers an ownership tag, or "".
func ignoredOwnershipTag(config tfvalue.Object) string {
	keys := strings.Split(os.Getenv("TF_AWS_IGNORE_TAGS_KEYS"), ",")
	prefixes := strings.Split(os.Getenv("TF_AWS_IGNORE_TAGS_KEY_PREFIXES"), ",")
	for _, block := range tfvalue.AsList(config["ignore_tags"]) {
		keys = append(keys, tfvalue.AsStrings(tfvalue.AsObject(block)["keys"])...)
		prefixes = append(prefixes, tfvalue.AsStrings(tfvalue.AsObject(block)["key_prefixes"])...)
	}
	for _, key := range keys {
		if markers.IsKey(key, false) {
			return key
		}
	}
	needed := []string{markers.EstateKey, markers.AddressKeys[0], markers.BindingKey}
	for _, prefix := range prefixes {
		if prefix != "" && slices.ContainsFunc(needed, func(key string) bool { return strings.HasPrefix(key, prefix) }) {
			return prefix
		}
	}
	return ""
}
