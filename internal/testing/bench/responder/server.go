// Package responder is an in-memory AWS account for benchmarks. It has few resource types, but it pages, lags and
// throttles, and its indexes keep calls cheap in a large account. It rejects and records whatever it does not implement.
package responder

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
)

const (
	account   = "123456789012"
	region    = "eu-west-1"
	createdAt = "2025-01-01T00:00:00Z"
)

// Conditions say how slow the account is. The zero value responds at once.
type Conditions struct {
	// Latency delays each response.
	Latency time.Duration `json:"latency_ns"`
	// Lag is how long the tagging API takes to show a change.
	Lag time.Duration `json:"lag_ns"`
	// Rate multiplies AWS's request rates. Zero turns throttling off.
	Rate float64 `json:"rate"`
}

// Counts are numbers of requests. The maps' keys are "service:Operation".
type Counts struct {
	// Calls excludes the attempts that were throttled.
	Calls     map[string]int `json:"calls"`
	Throttled map[string]int `json:"throttled,omitempty"`
	Writes    int            `json:"writes"`
	// Unsupported counts, by message, the requests that the responder does not implement.
	Unsupported map[string]int `json:"unsupported,omitempty"`
}

// NewCounts returns empty counts.
func NewCounts() Counts {
	return Counts{Calls: map[string]int{}, Throttled: map[string]int{}, Unsupported: map[string]int{}}
}

// Add counts a call that was not throttled.
func (c *Counts) Add(call faultproxy.Call) {
	c.Calls[call.Name()]++
	if call.Write {
		c.Writes++
	}
}

// Server is one account with one region. It is safe for concurrent use.
type Server struct {
	mu sync.Mutex
	store
	operations map[string]map[string]operation
	conditions Conditions
	counts     Counts
	buckets    map[string]*bucket
	listings   []any // The results of the listings that have more than one page.
	// lookalikes are the VPCs of AddLookalikes.
	lookalikes []*resource
}

// operation implements an API operation. It understands only the space-separated parameters.
type operation struct {
	parameters string
	handle     func(*Server, request) (object, *failure)
}

// failure is an error response.
type failure struct {
	status        int
	code, message string
}

func reject(code, format string, args ...any) *failure {
	return &failure{http.StatusBadRequest, code, fmt.Sprintf(format, args...)}
}

const unsupportedCode = "NotImplementedByResponder"

func unsupported(what string) *failure {
	return reject(unsupportedCode, "the benchmark's responder does not implement %s", what)
}

// New returns an empty account.
func New() *Server {
	s := &Server{store: newStore(), operations: map[string]map[string]operation{
		"ec2": ec2Operations(), "iam": iamOperations(), "logs": logsOperations(), "tagging": taggingOperations(),
		"sts":            {"GetCallerIdentity": {"", constant(object{"Account": account, "Arn": callerARN, "UserId": "AIDABENCH"})}},
		"cloudformation": {"ListStacks": {"StackStatusFilter", constant(object{})}},
		"autoscaling":    {"DescribeAutoScalingGroups": {"Filters MaxRecords IncludeInstances", constant(object{})}},
	}}
	s.TakeCounts()
	return s
}

func constant(response object) func(*Server, request) (object, *failure) {
	return func(*Server, request) (object, *failure) { return response, nil }
}

// SetConditions applies to all later requests.
func (s *Server) SetConditions(c Conditions) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.conditions = c
}

// TakeCounts returns the requests since it was last called, and refills the token buckets.
func (s *Server) TakeCounts() Counts {
	s.mu.Lock()
	defer s.mu.Unlock()
	counts := s.counts
	s.counts, s.buckets = NewCounts(), map[string]*bucket{}
	return counts
}

// ServeHTTP responds to AWS requests. The path /counts returns the result of TakeCounts.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.URL.Path == "/counts" {
		_ = json.NewEncoder(w).Encode(s.TakeCounts()) // It fails only if the client is gone.
		return
	}
	call, err := faultproxy.ReadCall(r)
	if err != nil {
		return
	}
	response, latency, failed := s.respond(call)
	time.Sleep(latency)
	if failed != nil {
		call.WriteError(w, failed.status, failed.code, failed.message)
		return
	}
	writeResponse(w, call, response)
}

func (s *Server) respond(call faultproxy.Call) (object, time.Duration, *failure) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if failed := s.throttle(call); failed != nil {
		return nil, s.conditions.Latency, failed
	}
	s.counts.Add(call)
	response, failed := s.dispatch(call)
	if failed != nil && failed.code == unsupportedCode {
		s.counts.Unsupported[call.Name()+": "+failed.message]++
	}
	return response, s.conditions.Latency, failed
}

func (s *Server) dispatch(call faultproxy.Call) (object, *failure) {
	op, ok := s.operations[call.Service][call.Action]
	if !ok {
		return nil, unsupported("this operation")
	}
	known := strings.Fields("Action Version " + op.parameters)
	for path := range call.Params {
		if name, _, _ := strings.Cut(path, "."); !slices.Contains(known, name) {
			return nil, unsupported("the parameter " + name)
		}
	}
	return op.handle(s, request{call.Params, call.Region})
}
