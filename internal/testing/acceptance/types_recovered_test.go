package acceptance

import (
	"path/filepath"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
)

// recoverTypes takes resources that hashicorp/aws created alone through setup, whose drill must pass. It then loses the
// state twice, for recover and for an apply.
func recoverTypes(t *testing.T, files ...string) {
	t.Helper()
	eachCLI(t, func(t *testing.T, w *Workspace) {
		ctx, w := t.Context(), newMachine(t, w)
		must(t, w.Write("provider.tf", AWSBlock("max_retries = 2")))
		for _, file := range files {
			must(t, w.CopyFile(filepath.Join("testdata", file), filepath.Base(file)))
		}
		w.Init(ctx).Must(t)
		w.Apply(ctx).Must(t)
		before, mark := ids(t, w), w.Proxy.Mark()
		runSetup(t, w, "-estate=shop", "-write").Must(t)

		must(t, w.ForgetState())
		rebuildAndPush(t, w, 0)
		mustHaveIDs(t, w, before)
		w.Plan(ctx).MustBeEmpty(t)

		must(t, w.ForgetState())
		w.Apply(ctx).Must(t)
		mustHaveIDs(t, w, before)
		w.MustCall(t, mark, "write more than tags", 0, faultproxy.And(faultproxy.Writes(), faultproxy.Not(TagWrites())))
	})
}

func TestApexRecordAndPermissionSet(t *testing.T) {
	long(t)
	recoverTypes(t, "types-recovered/apex_record.tf", "types-recovered/permission_set.tf")
}

// TestServiceTypes recovers the types that the emulator's own tests create.
func TestServiceTypes(t *testing.T) {
	exhaustive(t)
	for _, path := range mustGlob(t, "testdata", "emulator", "*.tf") {
		name := filepath.Base(path)
		t.Run(name, func(t *testing.T) { recoverTypes(t, filepath.Join("emulator", name)) })
	}
}
