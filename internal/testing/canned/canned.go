// Package canned answers AWS calls in tests from a list of texts and keeps the requests, for what an emulator does not
// keep or cannot be made to answer. Test only.
//
// It speaks the protocols of EC2 and IAM (query), CloudWatch Logs (JSON), and S3 and Route 53 (XML over REST). It lacks
// state: what was created is not found unless the list says so. TagStore is the exception, for tags.
package canned

import (
	"encoding/xml"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	awsmiddleware "github.com/aws/aws-sdk-go-v2/aws/middleware"
	"github.com/aws/aws-sdk-go-v2/credentials"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

const (
	// Account is the account of a canned Session.
	Account = "111122223333"
	// Region is the region of a canned Session.
	Region = "eu-west-1"
)

// Answers are the bodies for each action, such as "DescribeVpcs", in the order of its calls. A call that has no body left
// fails the test. What a body holds depends on the protocol:
//
//   - query: what stands inside the response element (for IAM, inside its result element);
//   - JSON and XML over REST: the whole body. Lines "@Header: value" before it are headers of the answer.
//
// "!Code some words" is an error of AWS, with status 400; "!404 Code some words" one with another status.
type Answers map[string][]string

// AWS gives the answers, in place of the network.
type AWS struct {
	t       *testing.T
	mu      sync.Mutex
	answers Answers
	calls   []string
}

// New returns the answers for the test, with a Session that is given them.
func New(t *testing.T, answers Answers) (*awsclient.Session, *AWS) {
	t.Helper()
	a := &AWS{t: t, answers: answers}
	return awsclient.New(aws.Config{
		Region:       Region,
		BaseEndpoint: aws.String("http://127.0.0.1"),
		Credentials:  credentials.NewStaticCredentialsProvider("canned", "canned", ""),
		HTTPClient:   a,
		Retryer:      func() aws.Retryer { return aws.NopRetryer{} },
	}, Account, Region), a
}

// Calls returns the requests so far, one line each: "Action key=value key=value", keys in order; "Action {...}" for JSON; and for REST
// "Action METHOD /path?query", then "x-amz-...: value" for each header of the service's own, then the body.
func (a *AWS) Calls() []string {
	a.mu.Lock()
	defer a.mu.Unlock()
	return slices.Clone(a.calls)
}

// Want fails the test unless these are the requests so far.
func (a *AWS) Want(calls ...string) {
	a.t.Helper()
	if got := a.Calls(); !slices.Equal(got, calls) {
		a.t.Errorf("calls\n got  %s\n want %s", strings.Join(got, "\n      "), strings.Join(calls, "\n      "))
	}
}

// Do implements aws.HTTPClient.
func (a *AWS) Do(r *http.Request) (*http.Response, error) {
	var raw []byte
	if r.Body != nil {
		raw, _ = io.ReadAll(r.Body) // what could not be read shows as a call that nobody wants
	}
	action := awsmiddleware.GetOperationName(r.Context())
	isJSON, isQuery := r.Header.Get("X-Amz-Target") != "", r.Header.Get("Content-Type") == "application/x-www-form-urlencoded"
	line := action + " " + string(raw)
	if isQuery {
		line = queryLine(action, string(raw))
	} else if !isJSON {
		line = restLine(action, r, string(raw))
	}
	a.mu.Lock()
	a.calls = append(a.calls, line)
	body := "!NoAnswer the test has no answer for " + action
	if left := a.answers[action]; len(left) > 0 {
		body, a.answers[action] = left[0], left[1:]
	} else {
		a.t.Errorf("a call that the test does not expect: %s", line)
	}
	a.mu.Unlock()

	answer := &http.Response{StatusCode: http.StatusOK, Header: http.Header{}, Request: r}
	for strings.HasPrefix(body, "@") {
		header, rest, _ := strings.Cut(body[1:], "\n")
		name, value, _ := strings.Cut(header, ": ")
		answer.Header.Set(name, value)
		body = rest
	}
	switch failure, failed := strings.CutPrefix(body, "!"); {
	case failed:
		answer.StatusCode, body = refusal(failure, isJSON)
	case isJSON && body == "":
		body = "{}"
	case isQuery: // EC2 reads what stands in the response, and others what stands in its result
		body = "<" + action + "Response>" + body + "<" + action + "Result>" + body + "</" + action + "Result></" + action + "Response>"
	}
	if r.Method == http.MethodHead {
		body = ""
	}
	answer.Body = io.NopCloser(strings.NewReader(body))
	return answer, nil
}

func queryLine(action, body string) string {
	form, _ := url.ParseQuery(body)
	form.Del("Action")
	form.Del("Version")
	rest, _ := url.QueryUnescape(strings.ReplaceAll(form.Encode(), "&", " "))
	return strings.TrimSpace(action + " " + rest)
}

func restLine(action string, r *http.Request, body string) string {
	query := r.URL.Query()
	query.Del("x-id") // the SDK's own name of the operation
	var own []string
	for name := range r.Header {
		name = strings.ToLower(name)
		if strings.HasPrefix(name, "x-amz-") && !slices.Contains(signing, name) && !strings.HasPrefix(name, "x-amz-checksum") {
			own = append(own, name+": "+r.Header.Get(name))
		}
	}
	slices.Sort(own)
	words := append([]string{action, r.Method, (&url.URL{Path: r.URL.Path, RawQuery: query.Encode()}).String()}, own...)
	return strings.TrimSpace(strings.Join(append(words, body), " "))
}

// signing are headers that the SDK adds to every request.
var signing = []string{"x-amz-content-sha256", "x-amz-date", "x-amz-sdk-checksum-algorithm", "x-amz-trailer"}

// refusal makes an error of "Code some words", or of a status before them. In XML each SDK finds it where its service has it, and leaves
// the others alone.
func refusal(text string, isJSON bool) (status int, body string) {
	if n, _ := fmt.Sscanf(text, "%3d ", &status); n == 1 {
		_, text, _ = strings.Cut(text, " ")
	} else {
		status = http.StatusBadRequest
	}
	code, message, _ := strings.Cut(text, " ")
	if isJSON {
		return status, fmt.Sprintf(`{"__type":%q,"message":%q}`, code, message)
	}
	var escaped strings.Builder
	_ = xml.EscapeText(&escaped, []byte(message)) // a Builder takes everything
	inner := "<Code>" + code + "</Code><Message>" + escaped.String() + "</Message>"
	return status, "<ErrorResponse>" + inner + "<Error>" + inner + "</Error><Errors><Error>" + inner + "</Error></Errors><RequestId>r</RequestId></ErrorResponse>"
}
