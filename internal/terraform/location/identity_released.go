package location

import (
	"maps"
	"net/url"
	"slices"
	"strings"
)

// This file computes state locations as 985db33 and 4cd5707 did. Resources are still tagged with them, so the results
// must never change.

// setting is an argument of a backend, and the environment variable that can supply it.
type setting struct{ name, env string }

// releasedSettings are the settings that were hashed, by backend type.
var releasedSettings = map[string][]setting{
	"azurerm":    {{"storage_account_name", ""}, {"container_name", ""}, {"key", ""}},
	"consul":     {{"address", "CONSUL_HTTP_ADDR"}, {"path", ""}},
	"cos":        {{"bucket", ""}, {"prefix", ""}, {"key", ""}},
	"gcs":        {{"bucket", ""}, {"prefix", ""}},
	"http":       {{"address", "TF_HTTP_ADDRESS"}},
	"kubernetes": {{"host", "KUBE_HOST"}, {"namespace", "KUBE_NAMESPACE"}, {"secret_suffix", ""}},
	"oci":        {{"namespace", ""}, {"bucket", ""}, {"key", ""}},
	"oss":        {{"bucket", ""}, {"prefix", ""}, {"key", ""}},
	"pg":         {{"conn_str", "PG_CONN_STR"}, {"schema_name", "PG_SCHEMA_NAME"}},
	"s3":         {{"bucket", ""}, {"workspace_key_prefix", ""}, {"key", ""}},
}

// releasedLocations returns what released versions wrote for this state.
func (b Backend) releasedLocations(workspace string, local localState) []string {
	locations := []string{b.releasedLocation(workspace, local)}
	if b.Type == "s3" && b.s3Prefix(workspace) == "" { // the default prefix may have been written out, or left out
		for _, prefix := range []string{"", defaultS3Prefix} {
			locations = append(locations, b.with("workspace_key_prefix", prefix).releasedLocation(workspace, local))
		}
	}
	return locations
}

func (b Backend) releasedLocation(workspace string, local localState) string {
	if b.Type == "cloud" || b.Type == "remote" {
		name, organization := b.workspace(workspace)
		return formatID("cloud", name, organization)
	}
	settings, remote := releasedSettings[b.Type]
	if !remote {
		settings = []setting{{"path", ""}, {"workspace_dir", ""}}
	}
	var parts []string
	for _, s := range settings {
		parts = append(parts, withoutPassword(b.value(s.name, s.env)))
	}
	if !remote {
		parts = append(parts, local.host, local.dir, local.file)
	}
	return formatID(b.Type, workspace, parts...)
}

// with returns a copy with another value of a setting.
func (b Backend) with(name, value string) Backend {
	config := map[string]any{}
	maps.Copy(config, b.Config)
	config[name], b.Config = value, config
	return b
}

// withoutPassword removes the user and the password from an address. They change, and nothing derived from them belongs in
// a tag.
func withoutPassword(s string) string {
	if u, err := url.Parse(s); err == nil && u.User != nil {
		u.User = nil
		return u.String()
	}
	return strings.Join(slices.DeleteFunc(strings.Fields(s), func(field string) bool { // PostgreSQL's form
		return strings.HasPrefix(field, "password=") || strings.HasPrefix(field, "user=")
	}), " ")
}
