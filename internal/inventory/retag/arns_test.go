package retag

import (
	"fmt"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

func TestRunDerivesARNs(t *testing.T) {
	snapshot := canned.ARN("rds", "snapshot:final")
	for _, c := range []struct{ typeName, attributes, arn string }{
		{"aws_db_snapshot", fmt.Sprintf(`"id":"final","db_snapshot_arn":%q`, snapshot), snapshot},
		{"aws_ssm_maintenance_window", `"id":"mw-1"`, canned.ARN("ssm", "maintenancewindow/mw-1")},
	} {
		t.Run(c.typeName, func(t *testing.T) {
			f := newFixture(t, resourceType{name: c.typeName})
			f.Put(c.arn, nil)
			f.state = state(t, c.typeName+".a", c.attributes)
			f.run(Request{}, "changed")
			f.wantTags(c.arn, f.owner("shop "+f.Tags(c.arn)[markers.BindingKey]+" a"))
			if estate, err := Detect(t.Context(), f.session, f.state); estate != "shop" {
				t.Errorf("detected the estate %q: %v", estate, err)
			}

			f.Put(c.arn, f.owner("bank u@there a"))
			f.run(Request{}, "left")
		})
	}
}

func TestRunLeavesTypesWithoutARNToAnApply(t *testing.T) {
	const domain = "aws_route53domains_registered_domain"
	f := newFixture(t, resourceType{name: domain})
	f.state = append(state(t, domain+".new", `"id":"a.example"`), state(t, domain+".tagged", `"id":"b.example",`+binding("u@here"))...)
	if got := f.run(Request{}, "skipped skipped"); !got[0].AwaitsApply || got[1].AwaitsApply {
		t.Errorf("want an apply only for the untagged domain, got %+v", got)
	}
	f.run(Request{Remove: true}, "skipped failed")
	f.run(Request{From: "bank"}, "failed failed")

	f.state = state(t, "aws_db_snapshot.damaged", `"id":"final"`)
	f.run(Request{}, "failed")
	f.wantNoWrites()
}
