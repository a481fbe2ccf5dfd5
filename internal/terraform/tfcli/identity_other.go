//go:build !linux

package tfcli

import (
	"fmt"

	"github.com/shirou/gopsutil/v4/process"
)

// Identify returns a text that is unique to a running process, or "" if it has ended.
func Identify(pid int) string {
	p, err := process.NewProcess(int32(pid)) //nolint:gosec // process ids fit
	if err != nil {
		return ""
	}
	started, _ := p.CreateTime() // without it the process id has to do
	return fmt.Sprintf("%d-%d", pid, started)
}
