package acceptance

import (
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
)

// These tests play sections of the guide "Native types", each with its configuration in examples/recovery. A lost state is in TestExamples.

// recoveryExample is the directory of a section's configuration.
func recoveryExample(names ...string) string {
	return filepath.Join(append([]string{examplesDir, "recovery"}, names...)...)
}

// TestRecoveryOfUnmarked imports objects that nobody has marked, over an inventory.
func TestRecoveryOfUnmarked(t *testing.T) {
	withCLI(t, func(t *testing.T, w *Workspace) {
		ctx, want := t.Context(), map[string]string{}
		for _, name := range []string{"nat-a", "nat-b", "nat-c", "not-mine"} {
			must(t, w.AWS.makeEIP(ctx, map[string]string{"Name": name}))
		}
		all, err := w.AWS.Objects(ctx)
		must(t, err)
		for _, o := range all {
			if strings.HasPrefix(o.Tags["Name"], "nat-") {
				want[`estate_eip.nat["`+o.Tags["Name"]+`"]`] = o.ID
			}
		}
		must(t, w.AWS.makeEIP(ctx, map[string]string{"Name": "nat-a", TagEstate: "others", TagAddress: "aws_eip.nat"}))
		must(t, w.CopyEstate(recoveryExample("unmarked")))
		w.Init(ctx).Must(t)
		w.Plan(ctx).MustOnly(t, Update, slices.Collect(maps.Keys(want))...)
		mark := w.Proxy.Mark()
		w.ApplyPlan(ctx).Must(t)
		w.MustCall(t, mark, "write", len(want), faultproxy.Writes())
		if got := ids(t, w); !maps.Equal(got, want) {
			t.Fatalf("the state holds %v, want %v", got, want)
		}
		mustAgree(t, w, "shop-prod")
	})
}

// TestRecoveryByHandOver gives a part of an estate to another: the first state forgets it, and the second one adopts it.
func TestRecoveryByHandOver(t *testing.T) {
	withCLI(t, func(t *testing.T, w *Workspace) {
		ctx := t.Context()
		must(t, w.CopyEstate(recoveryExample("hand-over")))
		network, shop := w.NewWorkspace(w.CLI, filepath.Join(w.Dir, "network")), w.NewWorkspace(w.CLI, filepath.Join(w.Dir, "shop"))
		network.Init(ctx).Must(t)
		network.Apply(ctx).Must(t)
		older, err := network.StateText()
		must(t, err)
		site := ids(t, network)
		delete(site, "estate_vpc.core")

		mark := w.Proxy.Mark()
		must(t, network.CopyFile(recoveryExample("hand-over", "network-after", "site.tf"), "site.tf"))
		network.Apply(ctx).Must(t)
		w.MustNotWrite(t, mark)
		shop.Init(ctx).Must(t)
		shop.Apply(ctx).Must(t)
		w.MustCall(t, mark, "write more than tags", 0, faultproxy.And(faultproxy.Writes(), faultproxy.Not(TagWrites())))
		if got := ids(t, shop); !maps.Equal(got, site) {
			t.Fatalf("the second state holds %v, want %v", got, site)
		}
		mustAgree(t, shop, "shop-prod")
		mustAgree(t, network, "network-prod")

		// An old copy of the first state takes nothing back.
		must(t, network.SetStateText(older))
		must(t, network.CopyFile(recoveryExample("hand-over", "network", "site.tf"), "site.tf"))
		mark = w.Proxy.Mark()
		network.Apply(ctx).MustFail(t, "Resource owned by another estate", "shop-prod")
		w.MustNotWrite(t, mark)
	})
}

// TestRecoveryByRelease lets go of an object by a removed block, which leaves its marker, and by a destroy, which takes it off.
func TestRecoveryByRelease(t *testing.T) {
	withCLI(t, func(t *testing.T, w *Workspace) {
		ctx := t.Context()
		must(t, w.CopyEstate(recoveryExample("release")))
		w.Init(ctx).Must(t)
		w.Apply(ctx).Must(t)
		mark := w.Proxy.Mark()
		must(t, w.CopyFile(filepath.Join("testdata", "recovery", "removed_block.tf"), "old.tf"))
		w.Apply(ctx).Must(t)
		w.MustNotWrite(t, mark)
		must(t, w.CopyFile(recoveryExample("release", "old.tf"), "old.tf"))
		w.Apply(ctx).Must(t)
		w.MustNotCreate(t, mark)
		id := ids(t, w)["estate_eip.old"]

		mark = w.Proxy.Mark()
		must(t, w.Remove("old.tf"))
		w.Apply(ctx).Must(t)
		w.MustCall(t, mark, "write more than tags", 0, faultproxy.And(faultproxy.Writes(), faultproxy.Not(TagWrites())))
		all, err := w.AWS.Objects(ctx)
		must(t, err)
		if n := slices.IndexFunc(all, func(o Object) bool { return o.ID == id }); n < 0 || !maps.Equal(all[n].Tags, map[string]string{"Name": "old"}) {
			t.Errorf("of the released object %s there is %v", id, all)
		}
	})
}
