package hcp

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/input"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

const (
	// maxSize limits a response.
	maxSize = 64 << 20
	// maxPages ends a listing that never ends.
	maxPages       = 200
	maxAttempts    = 4
	requestTimeout = 30 * time.Second
)

// errNotFound is also the API's answer to a token that lacks a permission.
var errNotFound = errors.New("it does not exist, or the token may not read it")

// client reads the API of one host. It sends only GET requests.
type client struct {
	base  *url.URL
	token string
}

// connect finds the API of a host. token is that of the backend's own settings, or "".
func connect(ctx context.Context, tool tfcli.Tool, host, token string) (c client, err error) {
	settings := readCLISettings(tool, host)
	if c.token = token; token == "" {
		if c.token, err = settings.findToken(ctx, host); err != nil {
			return c, err
		}
	}
	if c.token == "" {
		return c, fmt.Errorf("found no token for %s", host)
	}
	discovery, services := &url.URL{Scheme: "https", Host: host, Path: "/.well-known/terraform.json"}, settings.services
	if services == nil {
		if err := c.get(ctx, discovery, &services); err != nil {
			return c, err
		}
	}
	for _, name := range []string{"tfe.v2", "tfe.v2.1"} {
		if address, ok := services[name].(string); ok {
			c.base, err = discovery.Parse(address)
			return c, err
		}
	}
	return c, fmt.Errorf("%s does not offer the API of HCP Terraform", host)
}

// get decodes a response. It repeats a request that was throttled, or that the server has failed.
func (c client) get(ctx context.Context, address *url.URL, into any) error {
	for attempt := 1; ; attempt++ {
		status, body, err := c.request(ctx, address)
		switch {
		case err != nil:
		case status == http.StatusOK:
			err = json.Unmarshal(body, into)
		case status == http.StatusNotFound:
			err = errNotFound
		case attempt < maxAttempts && (status == http.StatusTooManyRequests || status >= http.StatusInternalServerError):
			select {
			case <-ctx.Done():
				return context.Cause(ctx)
			case <-time.After(time.Duration(attempt) * time.Second / 2):
				continue
			}
		default:
			err = fmt.Errorf("status %d %s", status, http.StatusText(status))
		}
		if err != nil {
			return fmt.Errorf("reading %s: %w", address.Path, err)
		}
		return nil
	}
}

func (c client) request(ctx context.Context, address *url.URL) (status int, body []byte, err error) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address.String(), http.NoBody)
	if err != nil {
		return 0, nil, err
	}
	request.Header.Set("Authorization", "Bearer "+c.token)
	request.Header.Set("Accept", "application/vnd.api+json, application/json")
	response, err := http.DefaultClient.Do(request) //nolint:gosec // G704: the host of the user's backend.
	if err != nil {
		return 0, nil, cmp.Or(errors.Unwrap(err), err) // the outer error repeats the address
	}
	defer func() { err = errors.Join(err, response.Body.Close()) }()
	body, err = input.ReadAll(response.Body, maxSize)
	return response.StatusCode, body, err
}

// list returns the items of all pages.
func list[T any](ctx context.Context, c client, path ...string) (all []T, err error) {
	address := c.base.JoinPath(path...)
	for number := 1; number <= maxPages; number++ {
		var page struct {
			Data []T
			Meta struct {
				Pagination struct {
					Next int `json:"next-page"`
				}
			}
		}
		if number > 1 {
			address.RawQuery = url.Values{"page[number]": {strconv.Itoa(number)}}.Encode()
		}
		if err := c.get(ctx, address, &page); err != nil {
			return nil, err
		}
		if page.Data == nil {
			return nil, fmt.Errorf("reading %s: the response has no list", address.Path)
		}
		if all = append(all, page.Data...); page.Meta.Pagination.Next == 0 {
			return all, nil
		}
	}
	return nil, fmt.Errorf("reading %s: it has more than %d pages", address.Path, maxPages)
}
