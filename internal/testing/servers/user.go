package servers

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/user"
	"strconv"
	"syscall"
)

// account is the user that a server runs as. Without a credential, that is the user of this process.
type account struct{ credential *syscall.Credential }

// serverUser returns the user of this process, or the user nobody instead of root, because PostgreSQL does not run as root.
func serverUser() (account, error) {
	if os.Geteuid() != 0 {
		return account{}, nil
	}
	nobody, err := user.Lookup("nobody")
	if err != nil {
		return account{}, fmt.Errorf("finding a user other than root: %w", err)
	}
	uid, badUID := strconv.ParseUint(nobody.Uid, 10, 32)
	gid, badGID := strconv.ParseUint(nobody.Gid, 10, 32)
	return account{&syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}}, errors.Join(badUID, badGID)
}

// makeDirectory creates a temporary directory that belongs to the user.
func (a account) makeDirectory() (string, error) {
	if a.credential == nil {
		return os.MkdirTemp("", "postgresql-")
	}
	dir, err := os.MkdirTemp("/tmp", "postgresql-") // only root may be able to enter TMPDIR
	if err != nil {
		return "", err
	}
	return dir, os.Chown(dir, int(a.credential.Uid), int(a.credential.Gid))
}

// command returns a command that runs as the user.
func (a account) command(program string, args ...string) *exec.Cmd {
	command := newCommand(program, args...)
	if command.SysProcAttr == nil {
		command.SysProcAttr = &syscall.SysProcAttr{}
	}
	command.SysProcAttr.Credential = a.credential
	return command
}
