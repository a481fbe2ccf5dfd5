package faultproxy

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"regexp"
	"sync"
)

// Paginate cuts a list of tags, ec2:DescribeTags or tagging:GetResources, after its first items. Who brings the token of that page gets
// the rest.
func Paginate(size int) Fault {
	var mu sync.Mutex
	rests := map[string][]byte{}
	return Fault{
		name: "paginate",
		before: func(_ context.Context, c Call) (*answer, error) {
			mu.Lock()
			defer mu.Unlock()
			if rest, ok := rests[c.Params.Get("NextToken")+c.Params.Get("PaginationToken")]; ok {
				return &answer{status: http.StatusOK, header: http.Header{}, body: rest}, nil
			}
			return nil, nil
		},
		response: func(body []byte) []byte {
			mu.Lock()
			defer mu.Unlock()
			token := fmt.Sprintf("page-%d", len(rests)+1)
			first, rest := cutList(body, size, token)
			if rest != nil {
				rests[token] = rest
			}
			return first
		},
	}
}

// listItem is a member of EC2's list of tags.
var listItem = regexp.MustCompile(`(?s)<item>.*?</item>`)

// cutList returns the first items of a list, with a token, and the rest; nil where there is none.
func cutList(body []byte, size int, token string) (first, rest []byte) {
	var page struct {
		PaginationToken        string
		ResourceTagMappingList []json.RawMessage
	}
	if json.Unmarshal(body, &page) == nil {
		all := page.ResourceTagMappingList
		if len(all) <= size {
			return body, nil
		}
		page.ResourceTagMappingList = all[size:]
		rest, _ = json.Marshal(page) // it was JSON before
		page.PaginationToken, page.ResourceTagMappingList = token, all[:size]
		first, _ = json.Marshal(page)
		return first, rest
	}
	items := listItem.FindAllIndex(body, -1)
	if len(items) <= size {
		return body, nil
	}
	start, middle, end := items[0][0], items[size][0], items[len(items)-1][1]
	first = bytes.Replace(bytes.Join([][]byte{body[:middle], body[end:]}, nil), []byte("</tagSet>"), []byte("</tagSet><nextToken>"+token+"</nextToken>"), 1)
	return first, bytes.Join([][]byte{body[:start], body[middle:]}, nil)
}
