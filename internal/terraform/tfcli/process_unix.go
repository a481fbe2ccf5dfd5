//go:build unix

package tfcli

import "syscall"

// detached starts a session. In a mere process group, a credential helper that reads the terminal would be stopped forever.
func detached() *syscall.SysProcAttr { return &syscall.SysProcAttr{Setsid: true} }
