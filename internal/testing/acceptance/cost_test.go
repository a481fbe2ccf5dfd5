package acceptance

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"
)

// costs has the CPU time of a test's processes, by command. go test -v prints it. It leaves out the emulator.
type costs struct {
	mu    sync.Mutex
	times map[string][]time.Duration
}

func (c *costs) add(command string, cpu time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.times == nil {
		c.times = map[string][]time.Duration{}
	}
	c.times[command] = append(c.times[command], cpu)
}

// String returns a line such as "CPU seconds: 3.1 (2 apply 2.9, 1 init 0.2)".
func (c *costs) String() string {
	c.mu.Lock()
	defer c.mu.Unlock()
	var parts []string
	var total time.Duration
	for _, command := range slices.Sorted(maps.Keys(c.times)) {
		var sum time.Duration
		for _, cpu := range c.times[command] {
			sum += cpu
		}
		total += sum
		parts = append(parts, fmt.Sprintf("%d %s %.1f", len(c.times[command]), command, sum.Seconds()))
	}
	return fmt.Sprintf("CPU seconds: %.1f (%s)", total.Seconds(), strings.Join(parts, ", "))
}
