// Package fakehcp serves one workspace with as much of HCP Terraform's API as the CLIs need for init, `state pull`, `state push` and a
// saved plan. The paths and attributes are those of the client library hashicorp/go-tfe.
package fakehcp

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
)

// The workspace, and the only token that is accepted.
const (
	Organization = "acme"
	Workspace    = "shop-prod"
	Token        = "token-of-the-stand-in"
)

// pageSize is small, so that most listings have several pages.
const pageSize = 2

// Variable is a variable of the workspace, or of the variable set with the name Set.
type Variable struct {
	Key, Value, Set           string
	IsEnv, IsHCL, IsSensitive bool
}

// Server is the API. A test may change its fields between requests.
type Server struct {
	// Attributes replace those of the workspace, which by default has remote execution and no VCS connection.
	Attributes map[string]any
	// Variables may be in sets, whose names tell whether they are "global", and whether they have "priority".
	Variables []Variable
	// Failures has the status for requests whose path ends with a key.
	Failures map[string]int
	// Plan returns the JSON of a run's plan. It gets the stored state, and the run's own variables in HCL.
	Plan func(state []byte, variables map[string]string) []byte
	// State is the stored state.
	State []byte

	mu     sync.Mutex
	writes []string
	plan   []byte
}

type object = map[string]any

// Start serves the API on 127.0.0.1 without TLS. It returns the hostname for a backend, and a CLI configuration that leads to it.
func (s *Server) Start(t *testing.T) (host, cliConfiguration string) {
	t.Helper()
	server := httptest.NewServer(s)
	t.Cleanup(server.Close)
	host = server.Listener.Addr().String()
	return host, fmt.Sprintf(`
host %[1]q {
  services = { "tfe.v2" = %[2]q, "tfe.v2.1" = %[2]q }
}
credentials %[1]q {
  token = %[3]q
}
`, host, server.URL+"/api/v2/", Token)
}

// Writes returns the method and the path of each request that was no GET.
func (s *Server) Writes() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.writes)
}

// ServeHTTP implements http.Handler.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if r.Method != http.MethodGet {
		s.writes = append(s.writes, r.Method+" "+r.URL.Path)
	}
	for suffix, status := range s.Failures {
		if strings.HasSuffix(r.URL.Path, suffix) {
			w.WriteHeader(status)
			return
		}
	}
	path, isAPI := strings.CutPrefix(r.URL.Path, "/api/v2/")
	if isAPI && r.Header.Get("Authorization") != "Bearer "+Token {
		w.WriteHeader(http.StatusUnauthorized)
		return
	}
	w.Header().Set("TFP-API-Version", "2.6")
	w.Header().Set("Content-Type", "application/json")
	body := s.settings(r, path)
	if body == nil {
		body = s.operations(r, path)
	}
	switch body := body.(type) {
	case nil:
		w.WriteHeader(http.StatusNotFound)
	case []byte:
		_, _ = w.Write(body) //nolint:gosec // G705: JSON for a test. The client reports a failed write.
	default:
		_ = json.NewEncoder(w).Encode(body)
	}
}

func resource(kind, id string, attributes object) object {
	return object{"type": kind, "id": id, "attributes": attributes}
}

func reference(kind, id string) object { return object{"data": object{"type": kind, "id": id}} }

func (s *Server) workspace() object {
	attributes := object{
		"name": Workspace, "execution-mode": "remote", "terraform-version": "latest", "vcs-repo": nil,
		"permissions": object{"can-queue-run": true, "can-queue-apply": true, "can-update": true},
	}
	maps.Copy(attributes, s.Attributes)
	return resource("workspaces", "ws-1", attributes)
}

// settings responds to the requests about the workspace and its variables, and returns nil for others.
func (s *Server) settings(r *http.Request, path string) any {
	switch path {
	case "/.well-known/terraform.json":
		return object{"tfe.v2": "/api/v2/", "tfe.v2.1": "/api/v2/"}
	case "ping":
		return object{}
	case "organizations/" + Organization + "/entitlement-set":
		return object{"data": resource("entitlement-sets", "org-1", object{"operations": true, "state-storage": true})}
	case "organizations/" + Organization + "/workspaces/" + Workspace, "workspaces/ws-1",
		"workspaces/ws-1/actions/lock", "workspaces/ws-1/actions/unlock":
		return object{"data": s.workspace()}
	case "workspaces/ws-1/all-vars":
		return page(r, s.variables(func(Variable) bool { return true }))
	case "workspaces/ws-1/vars":
		return page(r, s.variables(func(v Variable) bool { return v.Set == "" }))
	case "workspaces/ws-1/varsets":
		var sets []object
		for n, v := range s.Variables {
			if v.Set != "" && !slices.ContainsFunc(s.Variables[:n], func(other Variable) bool { return other.Set == v.Set }) {
				sets = append(sets, resource("varsets", v.Set,
					object{"global": strings.Contains(v.Set, "global"), "priority": strings.Contains(v.Set, "priority")}))
			}
		}
		return page(r, sets)
	}
	if set, ok := strings.CutPrefix(path, "varsets/"); ok {
		return page(r, s.variables(func(v Variable) bool { return v.Set+"/relationships/vars" == set }))
	}
	return nil
}

func (s *Server) variables(isListed func(Variable) bool) (items []object) {
	for n, v := range s.Variables {
		attributes := object{"key": v.Key, "value": v.Value, "category": "terraform", "hcl": v.IsHCL, "sensitive": v.IsSensitive}
		if v.IsEnv {
			attributes["category"] = "env"
		}
		if v.IsSensitive {
			attributes["value"] = nil
		}
		item := resource("vars", "var-"+strconv.Itoa(n), attributes)
		if v.Set != "" {
			item["relationships"] = object{"varset": reference("varsets", v.Set)}
		}
		if isListed(v) {
			items = append(items, item)
		}
	}
	return items
}

func page(r *http.Request, items []object) object {
	number, _ := strconv.Atoi(r.URL.Query().Get("page[number]")) // the first page has none
	number = max(number, 1)
	start, end, pagination := min((number-1)*pageSize, len(items)), min(number*pageSize, len(items)), object{"next-page": nil}
	if end < len(items) {
		pagination["next-page"] = number + 1
	}
	return object{"data": append([]object{}, items[start:end]...), "meta": object{"pagination": pagination}}
}
