//go:build !windows

package install

import (
	"os"
	"syscall"
)

// hasOtherLinks reports whether a file also has another name.
func hasOtherLinks(name string) bool {
	info, err := os.Lstat(name)
	if err != nil {
		return false
	}
	stat, ok := info.Sys().(*syscall.Stat_t)
	return ok && stat.Nlink > 1
}
