package hcp

import (
	"cmp"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakehcp"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// enter makes a directory with some files the working directory and the home directory.
func enter(t *testing.T, files map[string]string) {
	t.Helper()
	dir := t.TempDir()
	t.Chdir(dir)
	t.Setenv("HOME", dir)
	for _, name := range []string{"TF_CLI_CONFIG_FILE", "TERRAFORM_CONFIG", "XDG_CONFIG_HOME", "TF_FORCE_LOCAL_BACKEND"} {
		t.Setenv(name, "")
	}
	for name, text := range files {
		if err := cmp.Or(os.MkdirAll(filepath.Dir(name), 0o700), os.WriteFile(name, []byte(text), 0o700)); err != nil {
			t.Fatal(err)
		}
	}
}

func backendAt(kind, host string) location.Backend {
	return location.Backend{Type: kind, Config: map[string]any{
		"hostname": host, "organization": fakehcp.Organization, "workspaces": map[string]any{"name": fakehcp.Workspace},
	}}
}

type (
	variables = []fakehcp.Variable
	files     = map[string]string
)

func TestValuesAreThoseOfARun(t *testing.T) {
	const used = "variable \"env\" { default = \"default\" }\noutput \"env\" { value = var.env }"
	in := func(set, value string) fakehcp.Variable { return fakehcp.Variable{Key: "env", Value: value, Set: set} }
	env := func(key, value string) fakehcp.Variable { return fakehcp.Variable{Key: key, Value: value, IsEnv: true} }
	prod, secret := in("", "prod"), fakehcp.Variable{Key: "env", IsSensitive: true}
	file, vcs := files{"terraform.tfvars": `env = "file"`}, map[string]any{"vcs-repo": map[string]any{"identifier": "acme/shop"}}
	for name, c := range map[string]struct {
		variables                       variables
		attributes                      map[string]any
		failures                        map[string]int
		files                           files
		code, kind, option, environment string
		want                            string
	}{
		"none":                {},
		"workspace":           {variables: variables{prod}, want: `stored env = "prod"`},
		"agent":               {variables: variables{prod}, attributes: map[string]any{"execution-mode": "agent"}, want: `stored env = "prod"`},
		"over a file":         {variables: variables{prod}, files: file, want: `stored env = "prod"`},
		"under -var":          {variables: variables{prod}, option: "typed", want: `sent env = "typed"`},
		"under TF_VAR_":       {variables: variables{prod}, environment: "shell", want: `sent env = "shell"`},
		"TF_VAR_ is not sent": {variables: variables{prod}, environment: "shell", files: file, want: `stored env = "prod"`},
		"remote backend":      {variables: variables{prod}, kind: "remote", environment: "shell", want: `stored env = "prod" overridden [env]`},
		"same value":          {variables: variables{prod}, kind: "remote", option: "prod", want: `stored env = "prod"`},
		"repository":          {variables: variables{prod}, attributes: vcs, option: "typed", want: `stored env = "prod" overridden [env]`},
		"leftover TF_VAR_":    {kind: "remote", environment: "shell", want: `stored env = "default" overridden [env]`},
		"HCL":                 {variables: variables{{Key: "env", Value: `["a"] # one`, IsHCL: true}}, want: `stored env = ["a"]`},
		"no template":         {variables: variables{in("", "${a}")}, want: `stored env = "$${a}"`},
		"bad HCL":             {variables: variables{{Key: "env", Value: `var.a`, IsHCL: true}}, want: "missing [env]"},
		"over sets":           {variables: variables{in("global", "g"), in("team", "t"), prod, in("other", "o")}, want: `stored env = "prod"`},
		"set over global":     {variables: variables{in("team", "t"), in("global", "g")}, want: `stored env = "t"`},
		"two sets":            {variables: variables{in("team", "t"), in("other", "o")}, want: "missing [env]"},
		"priority":            {variables: variables{prod, in("priority", "p")}, option: "typed", want: `stored env = "p" overridden [env]`},
		"older server":        {variables: variables{prod, in("priority", "p")}, failures: map[string]int{"all-vars": 404}, want: `stored env = "p"`},
		"hidden sets":         {variables: variables{prod, in("team", "t")}, failures: map[string]int{"varsets": 404}, want: "missing [env]"},
		"denied":              {failures: map[string]int{"vars": 404}, files: file, want: "missing [env]"},
		"denied and given":    {failures: map[string]int{"vars": 403}, option: "typed"},
		"sensitive":           {variables: variables{secret}, files: file, want: "missing [env]"},
		"sensitive and given": {variables: variables{secret}, option: "typed"},
		"sensitive, not used": {variables: variables{secret}, code: `variable "env" {}`, want: "stored env = null"},
		"environment":         {variables: variables{env("TF_VAR_env", "e"), env("env", "other")}, want: `stored env = "e"`},
		"file over that":      {variables: variables{env("TF_VAR_env", "e")}, files: file},
		"secret environment":  {variables: variables{{Key: "TF_VAR_env", IsEnv: true, IsSensitive: true}}, want: "missing [env]"},
		"arguments": {
			variables: variables{env("TF_CLI_ARGS_plan", "-var-file=prod.tfvars")}, files: files{"prod.tfvars": `env = "a"`}, want: `stored env = "a"`,
		},
		"arguments without file": {variables: variables{env("TF_CLI_ARGS", "-var-file=prod.tfvars")}, want: "missing [env]"},
		"arguments differ":       {variables: variables{prod, env("TF_CLI_ARGS", "-var env=a")}, want: "missing [env]"},
	} {
		t.Run(name, func(t *testing.T) {
			server := &fakehcp.Server{Variables: c.variables, Attributes: c.attributes, Failures: c.failures}
			host, settings := server.Start(t)
			all := files{"main.tf": cmp.Or(c.code, used), ".terraformrc": settings}
			maps.Copy(all, c.files)
			enter(t, all)
			var options []tfcli.Option
			if c.option != "" {
				options = []tfcli.Option{{Name: "var", Value: "env=" + c.option}}
			}
			if c.environment != "" {
				t.Setenv("TF_VAR_env", c.environment)
			}
			tree, _ := configuration.Load(".", tfcli.Terraform)
			r := Read(t.Context(), tfcli.Terraform, backendAt(cmp.Or(c.kind, "cloud"), host), "default").Resolve(tree, options)
			if got := describe(r); got != c.want || len(server.Writes()) > 0 {
				t.Errorf("got %s, want %s, after the writes %q", got, c.want, server.Writes())
			}
		})
	}
}

func describe(r Resolution) string {
	var parts []string
	for _, part := range [][2]string{
		{"stored", string(r.Stored.File())}, {"sent", string(r.Sent.File())},
		{"missing", fmt.Sprint(r.Missing)}, {"overridden", fmt.Sprint(r.Overridden)},
	} {
		if part[1] != "" && part[1] != "[]" {
			parts = append(parts, part[0], strings.TrimSpace(part[1]))
		}
	}
	return strings.Join(parts, " ")
}

func TestWherePlansRunAndWhetherTheyCanBeRead(t *testing.T) {
	server := &fakehcp.Server{}
	host, settings := server.Start(t)
	enter(t, files{".terraformrc": settings})
	read := func(kind string, attributes map[string]any) *Workspace {
		server.Attributes = attributes
		return Read(t.Context(), tfcli.OpenTofu, backendAt(kind, host), "default")
	}
	if w := read("cloud", nil); w == nil || w.Unread != nil || w.WhyNoPlan != "" {
		t.Errorf("with remote execution: %+v", w)
	}
	for name, w := range map[string]*Workspace{
		"remote backend": read("remote", nil),
		"repository":     read("cloud", map[string]any{"vcs-repo": map[string]any{}}),
		"no run":         read("cloud", map[string]any{"permissions": map[string]bool{"can-queue-run": false}}),
		"no admin":       read("cloud", map[string]any{"permissions": map[string]bool{"can-update": false}}),
	} {
		if w == nil || w.Unread != nil || w.WhyNoPlan == "" {
			t.Errorf("%s: %+v", name, w)
		}
	}
	local, other := read("remote", map[string]any{"execution-mode": "local"}), read("http", nil)
	t.Setenv("TF_FORCE_LOCAL_BACKEND", "1")
	if forced := read("cloud", nil); local != nil || other != nil || forced != nil {
		t.Errorf("plans that run here: %+v, %+v, %+v", local, other, forced)
	}
}

func TestTokenIsFoundWhereTheCLIFindsIt(t *testing.T) {
	tier.Needs(t, tier.Test)
	server := httptest.NewTLSServer(&fakehcp.Server{})
	defer server.Close()
	defer func(usual http.RoundTripper) { http.DefaultClient.Transport = usual }(http.DefaultClient.Transport)
	http.DefaultClient.Transport = server.Client().Transport
	host := server.Listener.Addr().String()
	block := func(host, token string) string { return fmt.Sprintf("credentials %q {\n token = %q\n}\n", host, token) }
	right, wrong := block(host, fakehcp.Token), block(host, "wrong")
	login := fmt.Sprintf(`{"credentials": {%q: {"token": %q}}}`, host, fakehcp.Token)
	for name, c := range map[string]struct {
		files           files
		variable, value string
		inBackend       bool
		isUnread        bool
	}{
		"backend":      {files: files{".tofurc": wrong}, inBackend: true},
		"environment":  {files: files{".tofurc": wrong}, variable: "TF_TOKEN_" + strings.ReplaceAll(host, ".", "_"), value: fakehcp.Token},
		"login":        {files: files{".terraformrc": wrong, ".terraform.d/credentials.tfrc.json": login}},
		"own file":     {files: files{".terraformrc": wrong, ".tofurc": right}},
		"XDG":          {files: files{"x/opentofu/credentials.tfrc.json": login}, variable: "XDG_CONFIG_HOME", value: "x"},
		"named file":   {files: files{"ci": right, ".terraform.d/a.tfrc": wrong}, variable: "TF_CLI_CONFIG_FILE", value: "ci"},
		"another host": {files: files{".tofurc": block("127.0.0.2", fakehcp.Token)}, isUnread: true},
		"rejected":     {files: files{".tofurc": wrong}, isUnread: true},
		"helper": {files: files{
			".tofurc": `credentials_helper "vault" { args = ["team"] }`,
			".terraform.d/plugins/terraform-credentials-vault_v1.0.0": fmt.Sprintf(
				"#!/bin/sh\n[ \"$*\" = 'team get %s' ] && echo '{\"token\": %q}'", host, fakehcp.Token),
		}},
	} {
		t.Run(name, func(t *testing.T) {
			if enter(t, c.files); c.variable != "" {
				t.Setenv(c.variable, c.value)
			}
			backend := backendAt("cloud", host)
			if c.inBackend {
				backend.Config["token"] = fakehcp.Token
			}
			if w := Read(t.Context(), tfcli.OpenTofu, backend, "default"); (w.Unread != nil) != c.isUnread {
				t.Errorf("got %v", w.Unread)
			}
		})
	}
}
