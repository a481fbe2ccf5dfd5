package handoff

import (
	"io/fs"
	"os"
	"syscall"
)

// detached starts the holder without the CLI's console, so that Ctrl-C does not reach it.
func detached() *syscall.SysProcAttr {
	const detachedProcess = 0x8
	return &syscall.SysProcAttr{CreationFlags: syscall.CREATE_NEW_PROCESS_GROUP | detachedProcess}
}

// socketParents returns only %LocalAppData%, because %TEMP% may be shared between users.
func socketParents() []string {
	cache, _ := os.UserCacheDir() // an empty path is skipped
	return []string{cache}
}

// isPrivate relies on the access rules that a directory inherits from the user's profile, so it rejects a junction.
func isPrivate(info fs.FileInfo) bool { return info.Mode().Type() == fs.ModeDir }
