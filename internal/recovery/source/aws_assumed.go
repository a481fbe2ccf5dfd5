package source

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
)

// This file finds the arguments that a rebuilt state has only from the configuration. No later plan compares them with AWS.

// AssumedArguments returns the texts that an import of the resource lacks, and the other such values that only a create sets.
// A switch or a number that can change in place is nearly always a setting of the provider, such as apply_immediately.
func (s *AWS) AssumedArguments(ctx context.Context, i *graph.Instance) (out []string) {
	typeName, read := i.Address.Type, s.withoutSeed(ctx, i)
	config, state := s.ForUpstream(typeName, i.Known), s.ForUpstream(typeName, i.Restored().Value)
	known := slices.Concat(awstypes.Of(typeName).LookupArguments(), ConfirmedArguments(typeName, config, read))
	for _, name := range slices.Sorted(maps.Keys(config)) {
		if tfvalue.IsNull(config[name]) || awstypes.HasRole(typeName, name, awstypes.RoleProviderSetting) ||
			slices.Contains(known, name) || i.Ignores(name) || i.DiffersIn(name) {
			continue
		}
		attribute := s.Provider.Schemas.Attribute(typeName, name)
		texts := func(o tfvalue.Object) []string { return textPaths(name, tfvalue.Decode(o[name]), attribute == nil) }
		stored, returned := texts(state), texts(read)
		for _, path := range texts(config) {
			if (slices.Contains(stored, path) || attribute.GetWriteOnly()) && !slices.Contains(returned, path) {
				out = append(out, path)
			}
		}
		if attribute != nil && len(stored) == 0 && s.isCreateOnly(ctx, typeName, name, config, state, read) {
			out = append(out, name)
		}
	}
	return tfvalue.Distinct(out)
}

// withoutSeed returns an instance's resource as AWS alone describes it. A type without an import was read from a state that had
// the configured values, so it is read again from one that has only its ID.
func (s *AWS) withoutSeed(ctx context.Context, i *graph.Instance) tfvalue.Object {
	typeName := i.Address.Type
	if !i.Found().Seeded || !awstypes.Of(typeName).RejectsImport {
		return i.Found().State
	}
	seed := upstream.EmptyConfig(s.Provider.Schemas.Block(typeName))
	if seed["region"] != nil {
		seed["region"] = i.Found().State["region"]
	}
	f, _ := s.ReadSeeded(ctx, discovery.Query{Type: typeName, Planned: seed}, i.Found().ImportID)
	if f == nil { // the read needs arguments, so nothing shows which of them AWS returns
		return seed
	}
	return f.State
}

// textPaths returns where a value has text. Only the arguments of nested blocks get paths of their own.
func textPaths(path string, value any, isBlock bool) (out []string) {
	switch v := value.(type) {
	case string:
		if strings.TrimSpace(v) != "" {
			return []string{path}
		}
	case []any:
		for _, item := range v {
			block, isObject := item.(map[string]any)
			if !isObject || !isBlock {
				out = append(out, textPaths(path, item, false)...)
				continue
			}
			for name, part := range block {
				out = append(out, textPaths(path+"."+name, part, true)...)
			}
		}
	case map[string]any:
		for _, item := range v {
			out = append(out, textPaths(path, item, false)...)
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(out)))
}

// isCreateOnly reports whether a value that was not read would replace the resource if the state lacked it.
func (s *AWS) isCreateOnly(ctx context.Context, typeName, name string, config, state, read tfvalue.Object) bool {
	if slices.Equal(state[name], read[name]) || s.isEmpty(typeName, state, name) || !s.isEmpty(typeName, read, name) {
		return false
	}
	without, config := maps.Clone(state), maps.Clone(config)
	for _, unknown := range config.UnknownAttributes() {
		config[unknown] = state[unknown]
	}
	without[name] = tfvalue.Null
	plan, err := s.PlanUpdate(ctx, discovery.Query{Type: typeName}, &discovery.Resource{State: without}, config)
	return err == nil && s.replaces(typeName, without, plan)
}

// ConfirmedArguments returns the arguments that AWS does not return, but that a digest which it does return confirms.
func ConfirmedArguments(typeName string, config, read tfvalue.Object) []string {
	isSame := func(argument, attribute string) bool {
		return config.GetString(argument) != "" && config.GetString(argument) == read.GetString(attribute)
	}
	switch {
	case typeName == keyPair && compareKey(config.GetString(publicKey), read) == sameKey:
		return []string{publicKey}
	case isSame(codeHash, codeDigest), isSame(codeDigest, codeDigest):
		return []string{codeHash, "filename", "s3_bucket", "s3_key", "s3_object_version"}
	case awstypes.Of(typeName).S3Object && (isSame("etag", "etag") || isSame("source_hash", "etag")):
		return []string{"source", "source_hash", "content", "content_base64"}
	}
	return nil
}
