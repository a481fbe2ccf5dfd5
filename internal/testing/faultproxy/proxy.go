// Package faultproxy is an HTTP proxy between an AWS client and an AWS API, for tests. It names each call as IAM does
// ("ec2:CreateVpc"), keeps a journal of all calls, and applies faults to those that a rule selects ([Proxy.On]). A fault rejects
// the call, drops, delays or replaces the response, or runs a function after AWS has acted and before the client knows.
//
// It reads the query, EC2 query, JSON and REST protocols. Of the REST services, it names the operations of S3 and Route 53 that
// the tests need, and identifies others by method and path. Bodies are kept in memory, and the journal grows without bound.
package faultproxy

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strconv"
	"sync"
	"time"
)

// errCut is what a fault returns to have the client's connection cut.
var errCut = errors.New("connection cut")

// Proxy forwards calls to one upstream. Its methods are safe for concurrent use.
type Proxy struct {
	upstream  *url.URL
	server    *httptest.Server
	transport *http.Transport
	// ctx ends at Close: what a fault holds lives no longer.
	ctx  context.Context
	stop context.CancelFunc

	mu      sync.Mutex
	seq     int
	journal []*Call
	rules   []*Rule
}

// Start listens on a free port of 127.0.0.1 and forwards to upstream, such as "http://127.0.0.1:4601".
func Start(upstream string) (*Proxy, error) {
	u, err := url.Parse(upstream)
	if err != nil || u.Host == "" {
		return nil, fmt.Errorf("upstream %q is not of the form http://host:port: %w", upstream, err)
	}
	// Compression stays as the client asked for it, and no proxy of the environment stands between us and upstream.
	p := &Proxy{upstream: u, transport: &http.Transport{DisableCompression: true, MaxIdleConnsPerHost: 64, IdleConnTimeout: time.Minute}}
	p.ctx, p.stop = context.WithCancel(context.Background())
	p.server = httptest.NewServer(http.HandlerFunc(p.serve))
	return p, nil
}

// URL returns the address that clients use as their endpoint, without a trailing slash.
func (p *Proxy) URL() string { return p.server.URL }

// Close ends hanging calls and cuts all connections. The journal stays readable.
func (p *Proxy) Close() {
	p.stop()
	p.server.CloseClientConnections()
	p.server.Close()
	p.transport.CloseIdleConnections()
}

// serve handles one call.
func (p *Proxy) serve(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return // half a request is no call
	}
	seen := name(r, inflate(r.Header, body))
	call := p.enterJournal(seen)
	seen.Seq = call.Seq
	fault := Fault{}
	if rule := p.pick(seen); rule != nil {
		fault = rule.fault
	}
	p.note(call, func(c *Call) { c.Fault = fault.name })
	a, err := p.answer(r, body, seen, fault)
	if err == nil {
		p.note(call, func(c *Call) {
			c.Status, c.ResponseBody = a.status, inflate(a.header, a.body)
			c.ErrorCode = errorCode(*c, a.header)
			seen = *c
		})
		if fault.after != nil {
			err = fault.after(seen)
		}
	} else if !errors.Is(err, errCut) {
		p.note(call, func(c *Call) { c.Fault += " upstream: " + err.Error() })
	}
	if err != nil {
		cut(w)
		return
	}
	a.write(w, r.Method)
}

// answer gets the answer to a call from its fault or from upstream.
func (p *Proxy) answer(r *http.Request, body []byte, c Call, fault Fault) (*answer, error) {
	if fault.before != nil {
		ctx, cancel := context.WithCancel(r.Context())
		defer context.AfterFunc(p.ctx, cancel)()
		defer cancel()
		if a, err := fault.before(ctx, c); a != nil || err != nil {
			return a, err
		}
	}
	a, err := p.send(r, body)
	if err == nil && fault.response != nil {
		a = a.with(fault.response(inflate(a.header, a.body)))
	}
	if err == nil && fault.replace != nil {
		a = fault.replace(c, a)
	}
	return a, err
}

// send makes the call upstream. It does not end when the client goes away: AWS would not undo its work either.
func (p *Proxy) send(r *http.Request, body []byte) (*answer, error) {
	u := *r.URL
	u.Scheme, u.Host = p.upstream.Scheme, p.upstream.Host
	out, err := http.NewRequestWithContext(p.ctx, r.Method, u.String(), bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	out.Host = r.Host // part of the signature, and names the bucket in S3's virtual-host style
	out.Header = r.Header.Clone()
	out.Header.Del("Expect") // which the server has met by reading the body
	in, err := p.transport.RoundTrip(out)
	if err != nil {
		return nil, err
	}
	answered, err := io.ReadAll(in.Body)
	return &answer{status: in.StatusCode, header: in.Header, body: answered}, errors.Join(err, in.Body.Close())
}

// answer is a whole HTTP response.
type answer struct {
	status int
	header http.Header
	body   []byte
}

// with returns the answer with another body, uncompressed and without the checksums of the old one.
func (a *answer) with(body []byte) *answer {
	header := a.header.Clone()
	for _, name := range []string{"Content-Length", "Content-Encoding", "Content-Md5", "X-Amz-Crc32", "X-Amz-Checksum-Crc32"} {
		header.Del(name)
	}
	return &answer{status: a.status, header: header, body: body}
}

func (a *answer) write(w http.ResponseWriter, method string) {
	for name, values := range a.header {
		w.Header()[name] = values
	}
	w.Header().Del("Transfer-Encoding")
	if method != http.MethodHead && a.status != http.StatusNoContent {
		w.Header().Set("Content-Length", strconv.Itoa(len(a.body)))
	}
	w.WriteHeader(a.status)
	_, _ = w.Write(a.body) // an error means that the client is gone
}

// cut ends the client's connection in the middle of the first line of an answer. Cutting before its first byte would not do: Go's
// transport then repeats a GET by itself, and the SDK would see nothing.
func cut(w http.ResponseWriter) {
	conn, _, err := http.NewResponseController(w).Hijack()
	if err != nil {
		panic(http.ErrAbortHandler)
	}
	_, _ = io.WriteString(conn, "HTTP/1.1 ") // the client may be gone already
	_ = conn.Close()
}

// pick returns the rule that acts on c, or nil. Matches run outside the lock, as they are the user's code.
func (p *Proxy) pick(c Call) *Rule {
	p.mu.Lock()
	rules := slices.Clone(p.rules)
	p.mu.Unlock()
	for _, r := range rules {
		if r.match(c) && r.take() {
			return r
		}
	}
	return nil
}
