package tfcli

import (
	"bytes"
	"os"
	"strconv"
	"strings"
	"sync"
)

// Identify returns a text that is unique to a running process, or "" if it has ended. The start time is taken in clock
// ticks since boot: converted to a date, it varies between calls in a container.
func Identify(pid int) string {
	const state, startTime = 0, 19 // fields after the command name, see proc_pid_stat(5)
	stat, err := os.ReadFile("/proc/" + strconv.Itoa(pid) + "/stat")
	fields := strings.Fields(string(stat[bytes.LastIndexByte(stat, ')')+1:]))
	if err != nil || len(fields) <= startTime || fields[state] == "Z" {
		return ""
	}
	return strconv.Itoa(pid) + "-" + fields[startTime] + "-" + pidScope()
}

// pidScope distinguishes containers and boots, which have the same process ids. A sandbox may hide either part.
var pidScope = sync.OnceValue(func() string {
	boot, _ := os.ReadFile("/proc/sys/kernel/random/boot_id")
	namespace, _ := os.Readlink("/proc/self/ns/pid")
	return strings.TrimSpace(string(boot)) + "-" + namespace
})
