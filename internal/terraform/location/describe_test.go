package location

import (
	"encoding/json"
	"testing"
)

func TestDescriptionNamesTheStateAndNoCredential(t *testing.T) {
	t.Setenv("TF_HTTP_ADDRESS", "https://ci:SECRET@states.test/from-environment")
	for _, name := range []string{"PGHOST", "PGPORT", "PGDATABASE", "PGUSER", "PG_SCHEMA_NAME", "TF_CLOUD_HOSTNAME"} {
		t.Setenv(name, "")
	}
	for _, c := range []struct{ kind, settings, want string }{
		{"http", `"password": "SECRET"`, "address https://states.test/from-environment, "},
		{"http", `"address": "https://SECRET@states.test:8443/shop?token=SECRET#SECRET"`, "address https://states.test:8443/shop, "},
		{"http", `"address": "https://ci:123/SECRET@states.test/shop"`, ""},
		{"http", `"address": "https://ci:SECRET%zz@states.test/shop"`, ""},
		{"consul", `"address": "ci:SECRET@consul.test:8500", "path": "shop", "access_token": "SECRET"`, "address consul.test:8500, path shop, "},
		{
			"pg", `"conn_str": "postgres://ci:SECRET@db.test/states?password=SECRET"`,
			"host db.test, port 5432, database states, schema terraform_remote_state, ",
		},
		{
			"pg", `"conn_str": "host=db.test password='SECRET dbname=SECRET' port=6432 dbname=states", "schema_name": "shop"`,
			"host db.test, port 6432, database states, schema shop, ",
		},
		{"pg", `"conn_str": "postgres://ci:123/SECRET@db.test/states", "schema_name": "shop"`, "schema shop, "},
		{
			"azurerm", `"storage_account_name": "a", "container_name": "c", "key": "shop", "sas_token": "SECRET"`,
			"storage_account_name a, container_name c, key shop, ",
		},
		{"gcs", `"bucket": "b", "prefix": "shop", "credentials": "SECRET"`, "bucket b, prefix shop, "},
		{
			"kubernetes", `"host": "https://ci:SECRET@k.test", "namespace": "n", "secret_suffix": "shop", "token": "SECRET"`,
			"cluster https://k.test, namespace n, secret_suffix shop, ",
		},
		{"cloud", `"hostname": "tfe.test", "organization": "acme", "token": "SECRET"`, "host tfe.test, organization acme, "},
		{"future", `"address": "SECRET"`, ""},
	} {
		b := Backend{Type: c.kind}
		if err := json.Unmarshal([]byte("{"+c.settings+"}"), &b.Config); err != nil {
			t.Fatal(err)
		}
		if got, want := b.Describe("prod", "."), "the "+c.kind+" backend ("+c.want+`workspace "prod")`; got != want {
			t.Errorf("%s:\ngot  %s\nwant %s", c.settings, got, want)
		}
	}
}

func TestRemoteWorkspaceHasThePrefixOnce(t *testing.T) {
	b := Backend{Type: "remote", Config: map[string]any{
		"hostname": "TFE.test", "organization": "acme", "workspaces": []any{map[string]any{"prefix": "shop-"}},
	}}
	for _, selected := range []string{"prod", "shop-prod"} {
		if got, _ := b.Remote(selected); got.String() != "tfe.test/acme/shop-prod" {
			t.Errorf("%s: %s", selected, got)
		}
	}
}
