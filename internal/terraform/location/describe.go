package location

import (
	"cmp"
	"fmt"
	"net/url"
	"strings"
)

// Describe names the state of a workspace for a reader, as in `the gcs backend (bucket states, prefix shop, workspace "default")`.
// It uses only settings that are known to hold no credentials. dir is the root module's directory.
func (b Backend) Describe(workspace, dir string) string {
	var parts []string
	add := func(name, value string) {
		if value != "" {
			parts = append(parts, name+" "+value)
		}
	}
	switch b.kind() {
	case "state_store":
		return fmt.Sprintf("the state store (workspace %q)", workspace)
	case "cloud", "remote":
		remote, _ := b.Remote(workspace)
		add("host", publicAddress(remote.Host))
		add("organization", remote.Organization)
		workspace = remote.Name
	case "pg":
		if _, ok := parseAddress(b.value("conn_str", "PG_CONN_STR")); ok {
			d := b.database()
			add("service", d[0])
			add("host", cmp.Or(d[1], d[2]))
			add("port", d[3])
			add("database", d[4])
		}
		add("schema", cmp.Or(b.value("schema_name", "PG_SCHEMA_NAME"), defaultSchema))
		add("table", b.value("table_name", "PG_TABLE_NAME"))
	case "kubernetes":
		if cluster := b.cluster(dir); strings.Contains(cluster, "://") {
			add("cluster", publicAddress(cluster))
		}
		add("namespace", cmp.Or(b.value("namespace", "KUBE_NAMESPACE"), "default"))
		add("secret_suffix", b.Setting("secret_suffix"))
	default:
		for _, s := range releasedSettings[b.Type] {
			value := b.value(s.name, s.env)
			if s.name == "address" {
				value = publicAddress(value)
			}
			add(s.name, value)
		}
	}
	return fmt.Sprintf("the %s backend (%s)", b.Type, strings.Join(append(parts, fmt.Sprintf("workspace %q", workspace)), ", "))
}

// parseAddress parses a URL, and returns nil for a text without a scheme. ok is false if the user and the password cannot be told from
// the rest, as when the password has a slash that is not escaped.
func parseAddress(address string) (u *url.URL, ok bool) {
	if !strings.Contains(address, "://") {
		return nil, true
	}
	u, err := url.Parse(address)
	return u, err == nil && !strings.Contains(u.Path+u.RawQuery+u.Fragment, "@")
}

// publicAddress returns an address without its user, password and query, or "" if it is not understood. The scheme is optional.
func publicAddress(address string) string {
	const noScheme = "none://"
	if !strings.Contains(address, "://") {
		address = noScheme + address
	}
	u, ok := parseAddress(address)
	if !ok || u.Host == "" {
		return ""
	}
	return strings.TrimPrefix((&url.URL{Scheme: u.Scheme, Host: u.Host, Path: u.Path}).String(), noScheme)
}
