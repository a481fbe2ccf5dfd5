package named

import (
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

func TestDatabaseOfASchemaOrExtension(t *testing.T) {
	for _, c := range []struct{ argument, setting, variable, want string }{
		{"own", "block", "environment", "own.x"},
		{"", "block", "environment", "block.x"},
		{"", "", "environment", "environment.x"},
		{"", "", "", "postgres.x"},
	} {
		t.Setenv("PGDATABASE", c.variable)
		config := tfvalue.Object{"name": tfvalue.EncodeString("x"), "database": tfvalue.EncodeString(c.argument)}
		for _, typeName := range []string{"postgresql_schema", "postgresql_extension"} {
			if got := InTable(typeName).NameOf(config, tfvalue.Object{"database": tfvalue.EncodeString(c.setting)}).ImportID(); got != c.want {
				t.Errorf("%s with %+v has the import ID %q", typeName, c, got)
			}
		}
	}
}
