package standin

import (
	"encoding/json"
	"errors"
	"io"
	"net"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/standin/lease"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func openPool(t *testing.T, p *Provider) *Pool {
	t.Helper()
	pool, err := p.NewPool()
	must(t, err)
	t.Cleanup(func() { pool.Close() })
	return pool
}

// borrow returns the socket of a process, and a function that ends the lease and waits until the pool has seen that.
func borrow(t *testing.T, pool *Pool, dir string, env ...string) (socket string, end func(reusable bool)) {
	t.Helper()
	conn, err := net.Dial("unix", filepath.Join(pool.dir, lease.Socket))
	must(t, err)
	var grant lease.Grant
	must(t, errors.Join(json.NewEncoder(conn).Encode(lease.Request{Dir: dir, Env: env}), json.NewDecoder(conn).Decode(&grant)))
	if grant.Error != "" {
		t.Fatal(grant.Error)
	}
	return grant.Socket, func(reusable bool) {
		if reusable {
			must(t, json.NewEncoder(conn).Encode(true))
		}
		must(t, conn.(*net.UnixConn).CloseWrite())
		_, err := io.ReadAll(conn)
		must(t, errors.Join(err, conn.Close()))
	}
}

func TestProcessIsLentAgainOnlyIfItFits(t *testing.T) {
	tier.Needs(t, tier.Test)
	dir := t.TempDir()
	program := filepath.Join(dir, "provider") // Its socket is its process ID.
	must(t, os.WriteFile(program, []byte("#!/bin/sh\necho \"1|5|unix|$$|grpc|\"\nexec sleep 600\n"), 0o755))
	pool := openPool(t, &Provider{Real: program})

	first, end := borrow(t, pool, dir, "AWS_REGION=a", "PLUGIN_CLIENT_CERT=1")
	beside, endBeside := borrow(t, pool, dir, "AWS_REGION=a")
	endBeside(false)
	end(true)
	otherRegion, _ := borrow(t, pool, dir, "AWS_REGION=b")
	otherDirectory, _ := borrow(t, pool, t.TempDir(), "AWS_REGION=a")
	again, end := borrow(t, pool, dir, "PLUGIN_CLIENT_CERT=2", "AWS_REGION=a")
	end(false)
	afterAKill, _ := borrow(t, pool, dir, "AWS_REGION=a")

	if again != first {
		t.Errorf("the same settings got the processes %s and %s", first, again)
	}
	all := []string{first, beside, otherRegion, otherDirectory, afterAKill}
	if len(slices.Compact(slices.Sorted(slices.Values(all)))) != len(all) {
		t.Errorf("want five processes, got %v", all)
	}
}

func TestOnlyTheNamedTypesAreServed(t *testing.T) {
	schema := &tfplugin5.Schema{Version: 1}
	encoded, err := proto.Marshal(&tfplugin5.GetProviderSchema_Response{
		Provider:          schema,
		ResourceSchemas:   map[string]*tfplugin5.Schema{"aws_route": schema, "aws_route_table": schema, "aws_eip": schema},
		DataSourceSchemas: map[string]*tfplugin5.Schema{"aws_eip": schema},
	})
	must(t, err)
	fields, err := split(encoded)
	must(t, err)
	pool := openPool(t, &Provider{schemas: func() (map[string][]field, error) { return map[string][]field{lease.Schemas: fields}, nil }})
	dir := t.TempDir()
	env := []string{"HOME=" + dir}
	served := func(args ...string) *tfplugin5.GetProviderSchema_Response {
		response := &tfplugin5.GetProviderSchema_Response{}
		must(t, pool.Prepare(dir, args, env))
		encoded, err := os.ReadFile(filepath.Join(pool.dir, lease.Schemas))
		must(t, errors.Join(err, proto.Unmarshal(encoded, response)))
		return response
	}

	// The table of types makes a route table the parent of a route.
	must(t, os.WriteFile(filepath.Join(dir, "main.tf"), []byte(`resource "aws_route" "a" {}`), 0o600))
	if got := served(); got.Provider == nil || len(got.ResourceSchemas) != 2 || got.ResourceSchemas["aws_eip"] != nil || len(got.DataSourceSchemas) > 0 {
		t.Errorf("got %v", got)
	}

	stored := filepath.Join(userCache(env), "terraform-provider-estate", "terraform-provider-aws_v6.0.0-1-1")
	must(t, errors.Join(os.MkdirAll(filepath.Dir(stored), 0o755), os.WriteFile(stored, nil, 0o600)))
	if got := served("import", "aws_eip.a", "id"); len(got.ResourceSchemas) != 3 || len(got.DataSourceSchemas) != 1 {
		t.Errorf("got %v", got)
	}
	if _, err := os.Stat(stored); err == nil {
		t.Error("the stored schemas, which lack the new type, are still there")
	}
}
