package acceptance

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// tagOperation matches the names of tag calls, and their paths in REST APIs.
var tagOperation = regexp.MustCompile(`Tag|Untag|[/-](un)?tag`)

// recoverTypes takes resources that hashicorp/aws created alone through setup, whose drill must pass. It then loses the
// state for recover and, with byApply, again for an apply. Each file is a module.
func recoverTypes(t *testing.T, byApply bool, files ...string) {
	t.Helper()
	withCLI(t, func(t *testing.T, w *Workspace) {
		ctx, w := t.Context(), newMachine(t, w)
		must(t, w.Write("provider.tf", AWSBlock("max_retries = 2")))
		for _, file := range files {
			name := strings.TrimSuffix(filepath.Base(file), ".tf")
			must(t, os.Mkdir(filepath.Join(w.Dir, name), 0o750))
			must(t, w.CopyFile(file, filepath.Join(name, "main.tf")))
			must(t, w.Write(name+".tf", fmt.Sprintf("module %q { source = %q }\n", name, "./"+name)))
		}
		w.Init(ctx).Must(t)
		w.Apply(ctx).Must(t)
		before, mark := ids(t, w), w.Proxy.Mark()
		runSetup(t, w, "-estate=shop", "-write").Must(t)

		must(t, w.ForgetState())
		rebuildAndPush(t, w, 0)
		mustHaveIDs(t, w, before)
		w.Plan(ctx).MustBeEmpty(t)
		if !byApply {
			return
		}

		must(t, w.ForgetState())
		w.Apply(ctx).Must(t)
		mustHaveIDs(t, w, before)
		w.MustCall(t, mark, "write more than tags", 0, func(c faultproxy.Call) bool {
			return c.Write && !tagOperation.MatchString(c.Action)
		})
	})
}

func TestApexRecordAndPermissionSet(t *testing.T) {
	tier.Needs(t, tier.CI)
	recoverTypes(t, true, mustGlob(t, "testdata", "types-recovered", "*.tf")...)
}

// TestServiceTypes recovers the types that the emulator's own tests create. An apply would stop at the origin access
// identity, whose owner no tag shows.
func TestServiceTypes(t *testing.T) {
	tier.Needs(t, tier.All)
	recoverTypes(t, false, mustGlob(t, "testdata", "emulator", "*.tf")...)
}

// A domain has no ARN, so setup leaves its tags to an apply. Until then, its name alone does not bring it back.
func TestDomainIsTaggedByAnApply(t *testing.T) {
	tier.Needs(t, tier.All)
	withCLI(t, func(t *testing.T, w *Workspace) {
		const address = "aws_route53domains_registered_domain.this"
		ctx, w := t.Context(), newMachine(t, w)
		must(t, w.Write("provider.tf", AWSBlock("max_retries = 2")))
		must(t, w.CopyFile(filepath.Join("testdata", "types-domain", "register.tf"), "main.tf"))
		w.Init(ctx).Must(t)
		w.Apply(ctx).Must(t)
		must(t, w.ForgetState())
		must(t, w.Write("main.tf", `resource "aws_route53domains_registered_domain" "this" { domain_name = "example.com" }`))
		w.Apply(ctx).Must(t)
		before := ids(t, w)

		runSetup(t, w, "-estate=shop", "-write").MustSay(t, "1 skipped: it has no ARN", "When setup has finished, run:",
			"needs a decision  "+address, "so only an apply can write its tags")
		w.Apply(ctx).Must(t)
		runSetup(t, w, "-write").Must(t)

		must(t, w.ForgetState())
		rebuildAndPush(t, w, 0)
		mustHaveIDs(t, w, before)
		w.Plan(ctx).MustBeEmpty(t)
	})
}
