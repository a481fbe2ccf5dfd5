package location

import (
	"cmp"
	"net/url"
	"os"
	"regexp"
	"strings"
)

const (
	defaultS3Prefix  = "env:"
	defaultCloudHost = "app.terraform.io"
	defaultSchema    = "terraform_remote_state"
)

// localState distinguishes local states: the machine, the root module's directory and the value of -state.
type localState struct{ host, dir, file string }

// location returns the ID of a workspace's state. It hashes the settings that distinguish one state from another, and
// leaves out credentials, locks and encryption. known is false for a backend whose settings this version does not know.
//
// If the ID of earlier releases already identifies the state, it is the result, so that a team can mix versions. If
// several states could share that ID, all of them get a new one: each still accepts the released ID, and would otherwise
// accept the new resources of the state that kept it.
func (b Backend) location(workspace string, local localState) (location string, known bool) {
	released := b.releasedLocation(workspace, local)
	refined := func(parts ...string) string { return formatID(b.kind(), workspace, append(parts, released)...) }
	switch b.kind() {
	case "local", "cos", "gcs", "http", "oss":
		return released, true
	case "s3":
		released = b.with("workspace_key_prefix", b.s3Prefix(workspace)).releasedLocation(workspace, local)
		if host := b.s3Host(); host != "" {
			return refined(host), true
		}
		return released, true
	case "cloud", "remote":
		host := strings.ToLower(cmp.Or(b.value("hostname", "TF_CLOUD_HOSTNAME"), defaultCloudHost))
		if name, organization := b.workspace(workspace); host != defaultCloudHost {
			return formatID("cloud", name, organization, host), true
		}
		return released, true
	case "azurerm": // account names are unique in each Azure cloud
		if cloud := cmp.Or(b.value("environment", "ARM_ENVIRONMENT"), "public"); cloud != "public" {
			return refined(cloud), true
		}
		return released, true
	case "consul":
		return refined(b.Setting("datacenter")), true
	case "oci":
		if workspace == "default" {
			return refined(b.Setting("region")), true
		}
		return refined(b.Setting("region"), b.Setting("workspace_key_prefix")), true
	case "pg":
		return formatID(b.Type, workspace, append(b.database(),
			cmp.Or(b.value("schema_name", "PG_SCHEMA_NAME"), defaultSchema),
			cmp.Or(b.value("table_name", "PG_TABLE_NAME"), "states"))...), true
	case "kubernetes":
		return formatID(b.Type, workspace, "cluster", b.cluster(local.dir),
			cmp.Or(b.value("namespace", "KUBE_NAMESPACE"), "default"), b.Setting("secret_suffix")), true
	}
	return refined(), false
}

// s3Prefix returns workspace_key_prefix, or "" if it is the default or the workspace does not use it.
func (b Backend) s3Prefix(workspace string) string {
	if prefix := b.Setting("workspace_key_prefix"); workspace != "default" && prefix != defaultS3Prefix {
		return prefix
	}
	return ""
}

var awsHost = regexp.MustCompile(`\.(amazonaws\.(com|com\.cn|eu)|api\.aws)(:\d+)?$`)

// s3Host returns the host of an S3-compatible service, which has bucket names of its own, or "" for AWS.
func (b Backend) s3Host() string {
	host := hostOf(cmp.Or(text(b.block("endpoints")["s3"]), b.value("endpoint", "AWS_ENDPOINT_URL_S3", "AWS_S3_ENDPOINT")))
	if awsHost.MatchString(host) {
		return ""
	}
	return host
}

// hostOf returns the host and port of an address, whose scheme is optional.
func hostOf(address string) string {
	if !strings.Contains(address, "://") {
		address = "//" + address
	}
	u, err := url.Parse(address)
	if err != nil {
		return address
	}
	return strings.ToLower(u.Host)
}

var connectionParameter = regexp.MustCompile(`(\w+)\s*=\s*(?:'((?:\\.|[^'\\])*)'|(\S*))`)

// database returns what identifies the database of a pg backend. The connection string is a URL or a list of
// parameters, and libpq's environment variables supply what it leaves out.
func (b Backend) database() []string {
	connection, given := b.value("conn_str", "PG_CONN_STR"), url.Values{}
	if u, err := url.Parse(connection); err == nil && strings.HasPrefix(u.Scheme, "postgres") {
		given = u.Query()
		given.Add("host", u.Hostname())
		given.Add("port", u.Port())
		given.Add("dbname", strings.TrimPrefix(u.Path, "/"))
		given.Add("user", u.User.Username())
	} else {
		for _, match := range connectionParameter.FindAllStringSubmatch(connection, -1) {
			given.Set(match[1], match[2]+match[3])
		}
	}
	get := func(name, variable string) string { return cmp.Or(given.Get(name), os.Getenv(variable)) }
	return []string{
		get("service", "PGSERVICE"), get("host", "PGHOST"), get("hostaddr", "PGHOSTADDR"), cmp.Or(get("port", "PGPORT"), "5432"),
		cmp.Or(get("dbname", "PGDATABASE"), get("user", "PGUSER")),
	}
}
