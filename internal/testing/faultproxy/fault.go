package faultproxy

import (
	"context"
	"fmt"
	"net/http"
	"slices"
)

// Fault is what happens to a call that a rule selects.
type Fault struct {
	name string
	// before runs instead of the call upstream if it returns an answer; an error cuts the connection.
	before func(context.Context, Call) (*answer, error)
	// response replaces the uncompressed body of the answer.
	response func([]byte) []byte
	// replace returns the response that the client gets in place of the one from upstream.
	replace func(Call, *answer) *answer
	// after runs when the answer is known and in the journal; an error cuts the connection.
	after func(Call) error
}

// CutBefore keeps the call from AWS and cuts the client's connection. The client cannot tell it from DropAnswer.
func CutBefore() Fault {
	return Fault{name: "cut", before: func(context.Context, Call) (*answer, error) { return nil, errCut }}
}

// DropAnswer lets AWS do the work and cuts the client's connection instead of passing the answer on.
func DropAnswer() Fault {
	return Fault{name: "drop", after: func(Call) error { return errCut }}
}

// Run lets AWS do the work, calls f with the answered call, and then cuts the client's connection. It is the place to kill the client:
// AWS has acted, and the client cannot know it.
func Run(f func(Call)) Fault {
	return Fault{name: "run", after: func(c Call) error { f(c); return errCut }}
}

// Edit passes the body of the answer, uncompressed and whatever its status, through f.
func Edit(f func(body []byte) []byte) Fault { return Fault{name: "edit", response: f} }

// Answer keeps the call from AWS and answers with an error in the shape of the call's own service.
func Answer(status int, code, message string) Fault {
	return instead(fmt.Sprintf("answer %d %s", status, code), func(Call) (int, string, string) { return status, code, message })
}

// RespondJSON returns a successful response without forwarding the call, for actions that the emulator lacks.
func RespondJSON(body string) Fault {
	return Fault{name: "respond", before: func(context.Context, Call) (*answer, error) {
		header := http.Header{"Content-Type": {"application/x-amz-json-1.1"}}
		return &answer{status: http.StatusOK, header: header, body: []byte(body)}, nil
	}}
}

// Deny keeps the call from AWS and answers as the service does when IAM policies forbid it.
func Deny() Fault { return instead("deny", denial) }

// Throttle keeps the call from AWS and answers as the service does to who calls too often. SDKs repeat such calls: limit the rule with
// Times.
func Throttle() Fault { return instead("throttle", throttling) }

// HoldUntil holds the call back until done is closed, and then makes it: two clients of one AWS are so brought into an order. It is not
// made if the client has given up by then, or the proxy is closed.
func HoldUntil(done <-chan struct{}) Fault {
	return Fault{name: "hold", before: func(ctx context.Context, _ Call) (*answer, error) {
		select {
		case <-done:
			return nil, nil
		case <-ctx.Done():
			return nil, errCut
		}
	}}
}

func instead(name string, failure func(Call) (status int, code, message string)) Fault {
	return Fault{name: name, before: func(_ context.Context, c Call) (*answer, error) { return failed(c, failure) }}
}

// Rule applies a fault to the calls that its match selects. Its methods are safe for concurrent use.
type Rule struct {
	proxy *Proxy
	match Match
	fault Fault

	// Guarded by proxy.mu: left is how many calls it takes still, where it is limited.
	left          int
	limited, used bool
}

// On adds a rule. Of several rules the one that was added first and is not used up acts, alone. A rule is at work from the
// moment On returns: call Times before the client starts.
func (p *Proxy) On(m Match, f Fault) *Rule {
	p.mu.Lock()
	defer p.mu.Unlock()
	r := &Rule{proxy: p, match: m, fault: f}
	p.rules = append(p.rules, r)
	return r
}

// ClearRules removes all rules. Calls that a fault already holds are not released.
func (p *Proxy) ClearRules() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, r := range p.rules {
		r.used = true
	}
	p.rules = nil
}

// Times limits the rule to n calls and returns it.
func (r *Rule) Times(n int) *Rule {
	r.proxy.mu.Lock()
	defer r.proxy.mu.Unlock()
	r.left, r.limited = n, true
	return r
}

// Remove takes the rule out.
func (r *Rule) Remove() {
	r.proxy.mu.Lock()
	defer r.proxy.mu.Unlock()
	r.used = true
	r.proxy.rules = slices.DeleteFunc(r.proxy.rules, func(other *Rule) bool { return other == r })
}

func (r *Rule) take() bool {
	r.proxy.mu.Lock()
	defer r.proxy.mu.Unlock()
	if r.used || r.limited && r.left == 0 {
		return false
	}
	r.left--
	return true
}
