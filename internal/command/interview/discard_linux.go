package interview

import (
	"os"

	"golang.org/x/sys/unix"
)

// discardInput drops the keys that were typed before a prompt, so that they cannot answer it. It fails only for a closed terminal.
func discardInput(in *os.File) { _ = unix.IoctlSetInt(descriptor(in), unix.TCFLSH, unix.TCIFLUSH) }
