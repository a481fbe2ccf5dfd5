package compat

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/sandbox"
)

// request is a write call of a release. Sending it again creates the same resource with the same tags.
type request struct {
	Service     string `json:"service"`
	Method      string `json:"method"`
	URL         string `json:"url"`
	ContentType string `json:"content_type,omitempty"`
	Target      string `json:"target,omitempty"`
	Body        string `json:"body,omitempty"`
	// IDs are the identifiers in the response, by the name of their XML element.
	IDs map[string]string `json:"ids,omitempty"`
}

var assignedID = regexp.MustCompile(`<((?:vpc|subnet|group|internetGateway|allocation|Role)Id>|Id>/hostedzone/)([\w-]+)<`)

func assignedIDs(response []byte) map[string]string {
	ids := map[string]string{}
	for _, match := range assignedID.FindAllStringSubmatch(string(response), -1) {
		element, _, _ := strings.Cut(match[1], ">")
		ids[element] = match[2]
	}
	return ids
}

func (d *directory) recordRequest(c faultproxy.Call) request {
	url := c.Path
	if c.Params.Has("tagging") { // The only query string in these calls.
		url += "?tagging"
	}
	return request{
		Service: c.Service, Method: c.Method, URL: d.anonymize(url), ContentType: c.Header.Get("Content-Type"),
		Target: c.Header.Get("X-Amz-Target"), Body: d.anonymize(string(c.RequestBody)), IDs: assignedIDs(c.ResponseBody),
	}
}

// replay sends the requests to the account. It returns a function that replaces recorded identifiers by the new ones.
func (d *directory) replay(requests []request) (translate func(string) string) {
	var pairs []string
	translate = func(text string) string { return strings.NewReplacer(pairs...).Replace(d.localize(text)) }
	for _, r := range requests {
		call, err := http.NewRequestWithContext(d.t.Context(), r.Method, d.account.URL+translate(r.URL), strings.NewReader(translate(r.Body)))
		must(d.t, err)
		call.Header.Set("Authorization", sandbox.Authorization(r.Service))
		call.Header.Set("Content-Type", r.ContentType)
		if r.Target != "" {
			call.Header.Set("X-Amz-Target", r.Target)
		}
		response, err := d.account.Client().Do(call)
		must(d.t, err)
		body, err := io.ReadAll(response.Body)
		must(d.t, response.Body.Close())
		if err != nil || response.StatusCode >= http.StatusMultipleChoices {
			d.t.Fatalf("replaying %+v: %s (%v)\n%s", r, response.Status, err, body)
		}
		ids := assignedIDs(body)
		for element, recorded := range r.IDs {
			pairs = append(pairs, recorded, ids[element])
		}
	}
	return translate
}

var privateState = regexp.MustCompile(`"private": ?"([^"]+)"`)

// editState applies a text replacement to a state, including its private state, which is base64 within base64.
func editState(t *testing.T, state string, edit func(string) string) string {
	return privateState.ReplaceAllStringFunc(edit(state), func(field string) string {
		outer, err := base64.StdEncoding.DecodeString(privateState.FindStringSubmatch(field)[1])
		must(t, err)
		var keys map[string][]byte
		if json.Unmarshal(outer, &keys) == nil {
			for key, value := range keys {
				keys[key] = []byte(edit(string(value)))
			}
			outer, err = json.Marshal(keys)
			must(t, err)
		}
		return fmt.Sprintf(`"private": %q`, base64.StdEncoding.EncodeToString([]byte(edit(string(outer)))))
	})
}

var creationTime = regexp.MustCompile(`"created":\d+`)

// redate sets the creation time in a private state to that of the replayed resource. The provider would otherwise take
// it for another resource with the same name.
func redate(private string, resources []sandbox.Resource) string {
	for _, r := range resources {
		if !r.Created.IsZero() && strings.Contains(private, strconv.Quote(r.Tags["tofu-binding"])) {
			return creationTime.ReplaceAllString(private, fmt.Sprintf(`"created":%d`, r.Created.Unix()))
		}
	}
	return private
}
