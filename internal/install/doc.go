// Package install installs the wrapper in a working directory, and removes it.
//
// The hashicorp/aws that init has installed is verified against the dependency lock file and copied to a per-user cache.
// A launcher takes its place in the data directory. Later runs of init keep the launcher, because its checksum is added
// to the lock file. Installation methods, the plugin cache and upgrades therefore need no configuration.
//
// The launcher contains no path and no build of this program, so a team shares one checksum. Windows cannot run it, and
// gets a copy of this program with a checksum of its own.
package install
