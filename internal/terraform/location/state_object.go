package location

import "path"

// S3Key returns the key of the object in which an S3 backend stores the state of a workspace.
func (b Backend) S3Key(workspace string) string {
	if workspace == "default" {
		return b.Setting("key")
	}
	prefix, set := b.Config["workspace_key_prefix"].(string) // it may be set to ""
	if !set {
		prefix = defaultS3Prefix
	}
	return path.Join(prefix, workspace, b.Setting("key"))
}
