package acceptance

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/shirou/gopsutil/v4/process"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// blow is what befalls a call that changes something. Kill ends the provider.
type blow struct {
	name string
	// before says that the provider dies before the call reaches AWS.
	before bool
	fault  func(kill func()) faultproxy.Fault
}

var blows = []blow{
	{"killed after", false, func(kill func()) faultproxy.Fault { return faultproxy.Run(func(faultproxy.Call) { kill() }) }},
	{"killed before", true, func(func()) faultproxy.Fault { return faultproxy.CutBefore() }},
	{"denied", false, func(func()) faultproxy.Fault { return faultproxy.Deny() }},
	{"answer dropped", false, func(func()) faultproxy.Fault { return faultproxy.DropAnswer() }},
}

// TestStruckAtEachCall takes objects that differ in kind through their life while one apply after the other is struck, each at the first
// call that changes something and was not struck before, until one gets through. Then there is one object for each instance, the state
// holds it, and the next plan is empty. It is a long run: in process the engine's tests let each call fail.
func TestStruckAtEachCall(t *testing.T) {
	tier.Needs(t, tier.CI)
	for _, b := range blows {
		t.Run(b.name, func(t *testing.T) {
			withCLI(t, func(t *testing.T, w *Workspace) { b.life(t, w) })
		})
	}
}

// aMember is an address that ends in a.
var aMember = regexp.MustCompile(`(estate_\w+)\.a\b`)

func (b blow) life(t *testing.T, w *Workspace) {
	name := bucketName("struck")
	const policy = `
resource "estate_iam_role_policy" "a" {
  role   = estate_iam_role.a.name
  name   = "a"
  policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "%s", Resource = "*" }] })
}
`
	made := aVpc("enable_dns_hostnames = true") + aRole(name) + aBucket(name) + fmt.Sprintf(policy, "s3:Get*")
	changed := aVpc(`tags = { Name = "b" }`) + aRole(name, `description = "b"`) + aBucket(name, "force_destroy = true") + fmt.Sprintf(policy, "s3:List*")
	renamed := aMember.ReplaceAllString(strings.ReplaceAll(changed, `"a" {`, `"b" {`), "$1.b")
	for _, kind := range []string{"vpc", "iam_role", "s3_bucket", "iam_role_policy"} {
		renamed += fmt.Sprintf("moved {\n  from = estate_%[1]s.a\n  to   = estate_%[1]s.b\n}\n", kind)
	}
	start(t, w, "struck", "")
	for _, step := range []struct{ name, configuration string }{
		{"create", made}, {"change", changed}, {"rename", renamed},
		{"replace", strings.Replace(renamed, "10.200.0.0", "10.201.0.0", 1)},
		{"replace, new first", strings.Replace(renamed, "10.200.0.0/16\"", "10.202.0.0/16\"\n  "+createFirst, 1)},
		{"destroy", ""},
	} {
		must(t, w.Write("main.tf", step.configuration))
		struck := b.untilThrough(t, w, step.name, step.name == "create")
		mustAgree(t, w, "struck")
		w.Plan(t.Context()).MustBeEmpty(t)
		t.Logf("%s: struck at %v", step.name, struck)
	}
	if left := w.AWS.MustEstate(t, "struck"); len(left) > 0 {
		t.Errorf("left after the destroy: %v", left)
	}
}

// untilThrough applies until no call is left to be struck, and returns those that were. Where the state is to be lost it goes each time.
func (b blow) untilThrough(t *testing.T, w *Workspace, what string, loses bool) []string {
	t.Helper()
	var cli atomic.Pointer[process.Process]
	w.Started = cli.Store
	kill := func() {
		if err := killProviders(cli.Load()); err != nil {
			t.Error(err)
		}
	}
	struck := map[string]bool{}
	for {
		hit := ""
		rule := w.Proxy.On(func(c faultproxy.Call) bool {
			if hit != "" || !c.Write || struck[c.Name()] {
				return false
			}
			if hit = c.Name(); b.before {
				kill()
			}
			return true
		}, b.fault(kill))
		r := w.Apply(t.Context(), "-parallelism=1")
		rule.Remove()
		if hit == "" {
			if r.Err != nil {
				t.Fatalf("%s: an apply that nothing struck: %v\n%s", what, r.Err, r.explain())
			}
			return slices.Sorted(maps.Keys(struck))
		}
		struck[hit] = true
		if loses {
			must(t, w.ForgetState())
		}
	}
}
