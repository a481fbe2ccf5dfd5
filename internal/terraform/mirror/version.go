package mirror

import "golang.org/x/mod/semver"

// LockedBefore reports whether the dependency lock file in dir selects hashicorp/aws, and only in releases before a
// version such as "6.0.0". It is false if the file cannot be read.
func LockedBefore(dir, version string) bool {
	locked, err := readLock(dir)
	for selected := range locked {
		if semver.Compare("v"+selected, "v"+version) >= 0 {
			return false
		}
	}
	return err == nil && len(locked) > 0
}
