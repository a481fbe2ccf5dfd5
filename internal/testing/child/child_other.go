//go:build !linux

package child

import "syscall"

// DieWithParent does nothing where the system cannot tie a child to its parent: a test process that is killed then
// leaves its servers behind.
func DieWithParent() *syscall.SysProcAttr { return nil }
