package upstream

import (
	"crypto/sha256"
	"slices"
	"sync"

	"google.golang.org/protobuf/proto"
)

// KeepReads has the provider answer a repeated import, read or plan from memory, unless that has failed. It is for a caller that
// changes nothing in AWS, and must precede those calls.
func (p *Provider) KeepReads() { p.responses = &sync.Map{} }

// keptResponse fills out if the response to a request is in memory. Otherwise it returns a function that puts out there.
func (p *Provider) keptResponse(method string, in, out proto.Message) (isKept bool, keep func()) {
	response, hasDiagnostics := out.(Response)
	if p.responses == nil || !hasDiagnostics || !slices.Contains([]string{"ImportResourceState", "ReadResource", "PlanResourceChange"}, method) {
		return false, func() {}
	}
	request, err := proto.MarshalOptions{Deterministic: true}.MarshalAppend([]byte(method), in)
	if err != nil { // the call reports it
		return false, func() {}
	}
	key := sha256.Sum256(request)
	stored, _ := p.responses.Load(key)
	if kept, ok := stored.(proto.Message); ok {
		proto.Merge(out, kept)
		return true, nil
	}
	return false, func() {
		if !HasErrors(response.GetDiagnostics()) {
			p.responses.Store(key, proto.Clone(out))
		}
	}
}
