//go:build unix

package handoff

import (
	"io/fs"
	"os"
	"syscall"
)

// detached keeps the holder out of the CLI's process group, so that it can clean up after the group is killed.
func detached() *syscall.SysProcAttr { return &syscall.SysProcAttr{Setsid: true} }

func socketParents() []string {
	cache, _ := os.UserCacheDir() // an empty path is skipped
	return []string{os.TempDir(), os.Getenv("XDG_RUNTIME_DIR"), "/tmp", cache}
}

func isPrivate(info fs.FileInfo) bool {
	stat, ok := info.Sys().(*syscall.Stat_t)
	return ok && int(stat.Uid) == os.Geteuid() && info.Mode().Perm() == 0o700
}
