package acceptance

import (
	"slices"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/servers"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// unimportable is the instance of testdata/postgresql that never comes back.
const unimportable = "postgresql_grant.connect"

// database is testdata/postgresql on a real server.
type database struct {
	*deployment
	postgres *servers.PostgreSQL
}

// TestPostgreSQL recovers the resources of a provider without identities. Each subtest after the first does more damage.
func TestPostgreSQL(t *testing.T) {
	tier.Needs(t, tier.CI)
	withCLI(t, func(t *testing.T, w *Workspace) {
		d := applyDatabase(t, w)
		t.Run("import", func(t *testing.T) {
			w, instances := d.mustImport(t, d.otherCLI())
			if i := instances[unimportable]; i.Cause != problem.OtherProvider {
				t.Errorf("%s is reported as %+v", unimportable, i)
			}
			w.Plan(t.Context()).MustOnly(t, "create", unimportable)
			if failed := d.postgres.FailedLogins(); failed > 0 {
				t.Errorf("%d logins failed, as they do with a placeholder for the password", failed)
			}
		})
		t.Run("dropped", func(t *testing.T) {
			d.execute(t, `DROP ROLE "Readers"`, "DROP DATABASE archive", "CREATE ROLE readers")
			dropped := []string{"postgresql_role.readers", "postgresql_database.archive", `postgresql_schema.sales["archive"]`}
			_, instances := d.mustImport(t, d.CLI, dropped...)
			mustHaveStatus(t, instances, match.StatusAbsent, dropped...)
		})
		all := slices.DeleteFunc(d.appliedAddresses(t, "postgresql_"), func(address string) bool { return address == unimportable })
		t.Run("wrong-password", func(t *testing.T) {
			d.execute(t, "ALTER ROLE admin PASSWORD 'rotated'")
			lockedOut := slices.DeleteFunc(slices.Clone(all), func(address string) bool { return address == "postgresql_role.admin" })
			_, instances := d.mustImport(t, d.CLI, lockedOut...)
			mustHaveStatus(t, instances, match.StatusUnknown, lockedOut...)
		})
		t.Run("server-stopped", func(t *testing.T) {
			d.postgres.Stop()
			_, instances := d.mustImport(t, d.CLI, all...)
			mustHaveStatus(t, instances, match.StatusUnknown, all...)
		})
	})
}

func applyDatabase(t *testing.T, w *Workspace) *database {
	t.Helper()
	d := &database{deployment: newDeployment(t, w, "postgresql")}
	var err error
	d.postgres, err = d.installed.StartPostgreSQL(t.Context())
	must(t, err)
	t.Cleanup(d.postgres.Close)
	d.server = map[string]string{"port": d.postgres.Port, "password": d.postgres.Password}
	d.Workspace = d.checkout(t, w.CLI)
	d.Apply(t.Context(), "-parallelism=1").Must(t) // concurrent changes of the catalogs can conflict
	if len(d.postgres.Writes()) == 0 {
		t.Fatal("the server's log has no write of the apply")
	}
	return d
}

func (d *database) execute(t *testing.T, statements ...string) {
	t.Helper()
	_, err := d.postgres.Execute("postgres", statements...)
	must(t, err)
}

// mustImport runs import -state-out in a new workspace. The command must write nothing to the server, and must recover every
// importable instance but the missing ones.
func (d *database) mustImport(t *testing.T, cli CLI, missing ...string) (*Workspace, map[string]report.Instance) {
	t.Helper()
	w, before := d.checkout(t, cli), len(d.postgres.Writes())
	r, instances := importState(t, w, min(len(missing), 1), "")
	if writes := d.postgres.Writes()[before:]; len(writes) > 0 {
		t.Errorf("import wrote to the server: %q", writes)
	}
	d.mustHideSecrets(t, r, d.postgres.Password)
	d.mustHaveState(t, w, slices.Concat(missing, []string{unimportable})...)
	return w, instances
}
