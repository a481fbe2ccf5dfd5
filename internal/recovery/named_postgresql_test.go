package recovery

import (
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

func TestNameThatNoImportIDCanExpress(t *testing.T) {
	p := untaggedProject(t).declare("postgresql_schema.plain", `database = "shop"`, `name = "api"`).
		declare("postgresql_schema.dotted", `database = "shop"`, `name = "api.v2"`).
		declare("postgresql_schema.site", `database = "example.com"`, `name = "api"`).
		declare("postgresql_schema.new", `database = "shop"`, `name = "api.v3"`)
	p.withServer(`"db"`, "schema shop.api", "schema shop.api.v2", "schema example.com.api")
	r := p.rebuildState().has("postgresql_schema.plain", "shop.api", "postgresql_schema.dotted", "shop.api.v2", "postgresql_schema.site", "example.com.api")
	r.stands("postgresql_schema.new", report.Absent)
	for address, want := range map[string]string{"postgresql_schema.plain": "shop.api", "postgresql_schema.dotted": "", "postgresql_schema.site": ""} {
		if got := r.instance(address).Match.ImportID; got != want {
			t.Errorf("%s has the import ID %q, want %q", address, got, want)
		}
	}
}
