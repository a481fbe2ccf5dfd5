package backend

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"
)

// setOpenFileLock is F_OFD_SETLK. Unlike the CLI's kind of lock, it also conflicts with the process that has taken it.
const setOpenFileLock = 37

func TestLocalLockIsAnObstacleOnlyWhileItIsHeld(t *testing.T) {
	p := newPusher(t, &backend{})
	p.write(t, ".terraform.tfstate.lock.info", held)
	file, err := os.OpenFile(filepath.Join(p.dir, "terraform.tfstate"), os.O_RDWR, 0)
	check(t, err)
	check(t, syscall.FcntlFlock(file.Fd(), setOpenFileLock, &syscall.Flock_t{Type: syscall.F_WRLCK}))
	p.mustRefuse(t, `"ci" took it`, "ends with the process")

	check(t, file.Close())
	p.stored.contents = p.stored.store.read(t.Context())
	p.stored.add(Locked, "as Inspect reports it")
	_, err = p.store(t.Context())
	check(t, err)
}
