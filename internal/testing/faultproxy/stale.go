package faultproxy

import (
	"encoding/json"
	"net/http"
	"slices"
	"sync"
)

// StaleReads serves the previous response after each write. When a read is repeated after a successful write to its
// service, the given repetitions, counted from 1, get the response from before the write, as if they had reached another
// server. Its rule must select the writes too.
func StaleReads(repetitions ...int) Fault {
	type responses struct {
		previous, last *answer
		// writes is how many writes last came after, and reads how many reads have come since the latest of them.
		writes, reads int
	}
	var mu sync.Mutex
	writes, byRequest := map[string]int{}, map[string]*responses{}
	return Fault{name: "stale", replace: func(c Call, current *answer) *answer {
		mu.Lock()
		defer mu.Unlock()
		if c.Write {
			if current.status < http.StatusMultipleChoices {
				writes[c.Service]++
			}
			return current
		}
		request := c.Name() + " " + c.Region + " " + c.Path + " " + c.Params.Encode()
		r := byRequest[request]
		if r == nil {
			r = &responses{}
			byRequest[request] = r
		}
		if r.writes != writes[c.Service] {
			r.previous, r.writes, r.reads = r.last, writes[c.Service], 0
		}
		r.last = current
		if r.reads++; r.previous != nil && slices.Contains(repetitions, r.reads) {
			return r.previous
		}
		return current
	}}
}

// LagListing makes tagging:GetResources lag. New tags of a resource show only after n listings have had its previous
// ones, or have left it out if the fault has not listed it before.
func LagListing(n int) Fault {
	type listed struct {
		shown    json.RawMessage
		withheld int
	}
	var mu sync.Mutex
	byARN := map[string]*listed{}
	return Fault{name: "lag", response: func(body []byte) []byte {
		mu.Lock()
		defer mu.Unlock()
		var page struct {
			PaginationToken        string
			ResourceTagMappingList []json.RawMessage
		}
		if json.Unmarshal(body, &page) != nil || page.ResourceTagMappingList == nil {
			return body
		}
		for i, item := range page.ResourceTagMappingList {
			var resource struct{ ResourceARN string }
			_ = json.Unmarshal(item, &resource) // items without an ARN lag together
			l := byARN[resource.ResourceARN]
			if l == nil {
				l = &listed{}
				byARN[resource.ResourceARN] = l
			}
			if l.withheld++; l.withheld > n || slices.Equal(l.shown, item) {
				l.shown, l.withheld = item, 0
			}
			page.ResourceTagMappingList[i] = l.shown
		}
		page.ResourceTagMappingList = slices.DeleteFunc(page.ResourceTagMappingList, func(item json.RawMessage) bool { return item == nil })
		lagging, _ := json.Marshal(page) // it was JSON before
		return lagging
	}}
}
