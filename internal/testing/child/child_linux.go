package child

import "syscall"

// DieWithParent makes a child end with this process, however this process ends.
func DieWithParent() *syscall.SysProcAttr {
	return &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
}
