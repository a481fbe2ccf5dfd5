package location

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// backendAt parses "TYPE SETTINGS [NAME=value...]". The settings are JSON without spaces, in which ~~ stands for one.
func backendAt(t *testing.T, line string) testRun {
	t.Helper()
	words := strings.Fields(line)
	s := run(t).backend(t, words[0], strings.ReplaceAll(words[1], "~~", " "))
	for _, variable := range words[2:] {
		name, value, _ := strings.Cut(variable, "=")
		s.env = append(s.env, name, value)
	}
	return s
}

func TestBackendsAreToldApart(t *testing.T) {
	kubeconfig := func(current string) string {
		path := filepath.Join(t.TempDir(), "config")
		text := "current-context: " + current + `
contexts: [{name: a, context: {cluster: one}}, {name: b, context: {cluster: two}}]
clusters: [{name: one, cluster: {server: "https://one"}}, {name: two, cluster: {server: "https://two"}}]`
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		return filepath.ToSlash(path)
	}
	// Each inner list describes one state in several ways.
	states := [][]string{
		{
			`s3 {"bucket":"b","key":"k"}`, `s3 {"bucket":"b","key":"k","workspace_key_prefix":"team"}`,
			`s3 {"bucket":"b","key":"k","endpoints":{"s3":"https://s3-fips.us-east-1.amazonaws.com"}}`,
		},
		{`s3 {"bucket":"b","key":"k"} TF_WORKSPACE=w`, `s3 {"bucket":"b","key":"k","workspace_key_prefix":"env:"} TF_WORKSPACE=w`},
		{`s3 {"bucket":"b","key":"k","workspace_key_prefix":"team"} TF_WORKSPACE=w`},
		{`s3 {"bucket":"c","key":"k","endpoints":{"s3":"https://one"}}`, `s3 {"bucket":"c","key":"k"} AWS_ENDPOINT_URL_S3=http://one/`},
		{`s3 {"bucket":"c","key":"k","endpoint":"two"}`},
		{
			`pg {"conn_str":"postgres://u:old@h/d"}`, `pg {"conn_str":"host=h~~dbname='d'~~sslmode=require","table_name":"states"}`,
			`pg {} PGHOST=h PGDATABASE=d`,
		},
		{`pg {"conn_str":"postgres://h/d","table_name":"other"}`, `pg {"conn_str":"postgres://h:5432/d"} PG_TABLE_NAME=other`},
		{`pg {"conn_str":"postgres://h/d","schema_name":"other"}`},
		{`pg {} PGHOST=other PGDATABASE=d`},
		{`pg {"conn_str":"postgres://first@h"}`},
		{`pg {"conn_str":"postgres://second@h"}`},
		{
			`kubernetes {"secret_suffix":"s","config_path":"` + kubeconfig("a") + `"}`,
			`kubernetes {"secret_suffix":"s","config_context":"a"} KUBE_CONFIG_PATH=` + kubeconfig("b"),
			`kubernetes {"secret_suffix":"s","host":"https://one","namespace":"default"}`,
		},
		{
			`kubernetes {"secret_suffix":"s","config_paths":["` + kubeconfig("b") + `","` + kubeconfig("a") + `"]}`,
			`kubernetes {"secret_suffix":"s","config_context_cluster":"two","config_path":"` + kubeconfig("a") + `"}`,
		},
		{`kubernetes {"secret_suffix":"s","config_path":"missing"}`},
		{`kubernetes {"secret_suffix":"s","config_path":"missing","config_context":"a"}`},
		{`consul {"path":"p"}`},
		{`consul {"path":"p","datacenter":"second"}`},
		{`oci {"namespace":"n","bucket":"b","region":"one"}`},
		{`oci {"namespace":"n","bucket":"b","region":"two"}`},
		{`azurerm {"storage_account_name":"a","environment":"china"}`},
		{`azurerm {"storage_account_name":"a"} ARM_ENVIRONMENT=usgovernment`},
		{
			`cloud {"hostname":"one","organization":"o","workspaces":{"name":"w"}}`,
			`local {} TFC_WORKSPACE_SLUG=o/w TF_VAR_ATLAS_ADDRESS=https://one`,
		},
		{`remote {"hostname":"two","organization":"o","workspaces":[{"name":"w"}]}`},
	}
	for i, state := range states {
		for j, other := range states {
			for _, a := range state {
				for _, b := range other {
					if got := locationOf(t, backendAt(t, a)).Is(idOf(t, backendAt(t, b))); got != (i == j) {
						t.Errorf("%s\nadopts the resources of\n%s: %v", a, b, got)
					}
				}
			}
		}
	}
}

// The locations were computed by 4cd5707.
func TestReleasedLocationsStayValid(t *testing.T) {
	for _, c := range []struct {
		backend, released string
		// unchanged is set if released versions also accept what this one writes.
		unchanged bool
	}{
		{`s3 {"bucket":"b","key":"k"}`, "s3/default/s06s66bf", true},
		{`s3 {"bucket":"b","key":"k","workspace_key_prefix":"team"} TF_WORKSPACE=w`, "s3/w/oe0lshqc", true},
		{`s3 {"bucket":"b","key":"k","workspace_key_prefix":"team"}`, "s3/default/tapa1nq7", false},
		{`s3 {"bucket":"b","key":"k","workspace_key_prefix":"env:"} TF_WORKSPACE=w`, "s3/w/dj5nggk9", false},
		{`s3 {"bucket":"b","key":"k","endpoints":{"s3":"https://one"}}`, "s3/default/s06s66bf", false},
		{`gcs {"bucket":"b","prefix":"p"}`, "gcs/default/g3a1drq6", true},
		{`http {"address":"https://u:p@h/s"}`, "http/default/0ek73fkq", true},
		{`azurerm {"storage_account_name":"a","container_name":"c","key":"k"}`, "azurerm/default/npa9q48s", true},
		{`cos {"bucket":"b","prefix":"p","key":"k"}`, "cos/default/ukealirc", true},
		{`oss {"bucket":"b","prefix":"p","key":"k"}`, "oss/default/k50898nl", true},
		{`cloud {"organization":"o","workspaces":{"name":"w"}}`, "cloud/w/anvvnbkr", true},
		{`local {} TFC_WORKSPACE_SLUG=o/w TF_VAR_ATLAS_ADDRESS=https://app.terraform.io`, "cloud/w/anvvnbkr", true},
		{`remote {"hostname":"one","organization":"o","workspaces":[{"prefix":"p-"}]} TF_WORKSPACE=w`, "cloud/p-w/6pfc2dla", false},
		{`consul {"path":"p","datacenter":"d"} CONSUL_HTTP_ADDR=h`, "consul/default/suohhbo9", false},
		{`oci {"namespace":"n","bucket":"b","key":"k","region":"r"}`, "oci/default/emssb5m5", false},
		{`pg {"conn_str":"host=h~~password=p","schema_name":"s","table_name":"t"}`, "pg/default/cjq95deq", false},
		{`kubernetes {"secret_suffix":"s","config_path":"c"} KUBE_NAMESPACE=n`, "kubernetes/default/dgb35j9q", false},
	} {
		p := locationOf(t, backendAt(t, c.backend))
		if !p.Is(c.released) || (p.ID == c.released) != c.unchanged || p.Unknown != "" {
			t.Errorf("%s: is %s and %q, was %s", c.backend, p.ID, p.Earlier, c.released)
		}
	}
}

func TestUnknownBackends(t *testing.T) {
	local := run(t)
	before := locationOf(t, local)
	for _, record := range []string{`{"backend":{"type":"new","config":{}}}`, `{"state_store":{"type":"x"}}`} {
		if p := locationOf(t, local.with(t, "terraform.tfstate", record)); p.Unknown == "" || before.Is(p.ID) {
			t.Errorf("%s: %s counts as known", record, p.ID)
		}
	}
}
