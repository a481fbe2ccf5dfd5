package faultproxy

import (
	"io"
	"net/http"
	"strings"
	"testing"
)

func TestStaleReads(t *testing.T) {
	p := behind(t)
	p.On(Action("*:*"), StaleReads(1, 3))
	var got []string
	for _, action := range strings.Fields("GetA GetA PutA GetB GetA GetA GetA GetA") {
		request, _ := http.NewRequestWithContext(t.Context(), http.MethodPost, p.URL(), http.NoBody)
		request.Header.Set("X-Amz-Target", "Service."+action)
		response, err := http.DefaultClient.Do(request)
		if err != nil {
			t.Fatal(err)
		}
		body, _ := io.ReadAll(response.Body)
		_ = response.Body.Close()
		got = append(got, string(body))
	}
	if want := "1 2 3 4 2 6 2 8"; strings.Join(got, " ") != want {
		t.Errorf("got the responses %v, want %s", got, want)
	}
}

func TestLagListing(t *testing.T) {
	page := func(tags string) string {
		if tags != "" {
			tags = `{"ResourceARN":"a","Tags":"` + tags + `"}`
		}
		return `{"PaginationToken":"","ResourceTagMappingList":[` + tags + `]}`
	}
	lag := LagListing(1)
	for n, c := range []struct{ live, listed string }{{"old", ""}, {"old", "old"}, {"old", "old"}, {"new", "old"}, {"new", "new"}} {
		if got := string(lag.response([]byte(page(c.live)))); got != page(c.listed) {
			t.Errorf("listing %d: got %s, want %s", n, got, page(c.listed))
		}
	}
}
