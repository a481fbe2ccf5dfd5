package location

import (
	"cmp"
	"strings"
)

// Remote is a workspace in HCP Terraform, in Terraform Enterprise or in another service with their API.
type Remote struct{ Host, Organization, Name string }

// String returns the three parts with slashes between them.
func (r Remote) String() string { return r.Host + "/" + r.Organization + "/" + r.Name }

// Remote returns the workspace that a cloud block or a remote backend maps the selected one to. ok is false for other backends.
func (b Backend) Remote(selected string) (r Remote, ok bool) {
	r.Host = b.Setting("hostname")
	switch b.kind() {
	case "cloud":
		r.Host = b.value("hostname", "TF_CLOUD_HOSTNAME")
	case "remote": // the CLI adds the prefix only to a name that lacks it
		selected = strings.TrimPrefix(selected, text(b.block("workspaces")["prefix"]))
	default:
		return Remote{}, false
	}
	r.Host = strings.ToLower(cmp.Or(r.Host, defaultCloudHost))
	r.Name, r.Organization = b.workspace(selected)
	return r, true
}
