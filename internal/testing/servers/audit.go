package servers

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"slices"
)

const (
	auditLog = "audit.log"
	// auditedUser is the user of Kubernetes.Token.
	auditedUser = "terraform"
	// auditPolicy records a request when it arrives, so that the record exists before the client has its response.
	auditPolicy = `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [ResponseStarted, ResponseComplete]
rules:
  - level: Metadata
    users: [` + auditedUser + `]
`
)

// Call is a request in the API server's audit log.
type Call struct {
	// Verb is the API's verb, such as get, list, create or patch.
	Verb string
	// URI is the request's path and query.
	URI string `json:"requestURI"`
	// Object is what the path names. Its fields are empty where the path does not have them, as in discovery requests.
	Object struct{ Resource, Namespace, Name string } `json:"objectRef"`
}

// String returns the verb and the URI.
func (c Call) String() string { return c.Verb + " " + c.URI }

// Writes reports whether the request asks for a change that is not a dry run.
func (c Call) Writes() bool {
	if slices.Contains([]string{"get", "list", "watch"}, c.Verb) {
		return false
	}
	parsed, err := url.Parse(c.URI)
	return err != nil || parsed.Query().Get("dryRun") != "All"
}

// Calls returns the requests with Token since the server started, in their order.
func (k *Kubernetes) Calls() ([]Call, error) {
	text, err := os.ReadFile(filepath.Join(k.dir, auditLog))
	if err != nil {
		return nil, fmt.Errorf("reading the audit log: %w", err)
	}
	var calls []Call
	for line := range bytes.Lines(text) {
		var c Call
		if err := json.Unmarshal(line, &c); err != nil {
			return nil, fmt.Errorf("reading the audit log: %w", err)
		}
		calls = append(calls, c)
	}
	return calls, nil
}
