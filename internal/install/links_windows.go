package install

import (
	"os"
	"syscall"
)

// hasOtherLinks reports whether a file also has another name.
func hasOtherLinks(name string) bool {
	file, err := os.Open(name) //nolint:gosec // G304: in the cache.
	if err != nil {
		return false
	}
	defer file.Close() //nolint:errcheck // It was only read.
	var info syscall.ByHandleFileInformation
	return syscall.GetFileInformationByHandle(syscall.Handle(file.Fd()), &info) == nil && info.NumberOfLinks > 1
}
