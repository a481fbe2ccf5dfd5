package setup

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestSetupWaitsUntilItsTagsAreListed(t *testing.T) {
	for name, c := range map[string]struct {
		lag          int
		waits, warns bool
	}{
		"no lag":       {0, false, false},
		"short lag":    {3, true, false},
		"beyond limit": {1000, true, true},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				fake, start := enter(t, map[string]string{"main.tf": "", "terraform.tfstate": topicState("a")}), time.Now()
				fake.Lag = c.lag
				out := fake.must(finished, "-estate=shop -write -wait=5m", drilled)
				if listed, waited := fake.Lag == 0, time.Since(start); listed == c.warns || waited > 6*time.Minute {
					t.Errorf("listed before the drill: %t, after %s\n%s", listed, waited, out)
				}
				if strings.Contains(out, "Waiting up to") != c.waits || strings.Contains(out, "few minutes") != c.warns {
					t.Errorf("want waiting: %t, and a hint: %t\n%s", c.waits, c.warns, out)
				}
			})
		})
	}
}
