package faultproxy

import (
	"fmt"
	"slices"
	"strings"
)

// Journal returns all calls since Start in the order in which they came. The calls
// share their bodies and maps with the proxy: do not write to them.
func (p *Proxy) Journal() []Call { return p.Since(0) }

// Mark returns the number of the latest call, 0 if there was none: Since(mark) returns what came after it.
func (p *Proxy) Mark() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.seq
}

// Since returns the calls that came after Mark returned mark, in order.
func (p *Proxy) Since(mark int) []Call {
	p.mu.Lock()
	defer p.mu.Unlock()
	var out []Call
	for _, c := range p.journal {
		if c.Seq > mark {
			out = append(out, *c)
		}
	}
	return out
}

// Count returns how many calls of the journal match, those included that a fault kept from AWS.
func (p *Proxy) Count(m Match) int { return len(Select(p.Journal(), m)) }

// Select returns the calls that match, in order.
func Select(calls []Call, m Match) []Call {
	return slices.DeleteFunc(slices.Clone(calls), func(c Call) bool { return !m(c) })
}

// Format returns one line a call, "seq service:Action status code [fault]", for the message of a failing test.
func Format(calls []Call) string {
	var b strings.Builder
	for _, c := range calls {
		fmt.Fprintf(&b, "%d %s %d", c.Seq, c.Name(), c.Status)
		if c.ErrorCode != "" {
			b.WriteString(" " + c.ErrorCode)
		}
		if c.Fault != "" {
			b.WriteString(" [" + c.Fault + "]")
		}
		b.WriteString("\n")
	}
	return b.String()
}

// enterJournal numbers a call and appends it; the result is written to by note alone.
func (p *Proxy) enterJournal(c Call) *Call {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.seq++
	c.Seq = p.seq
	p.journal = append(p.journal, &c)
	return &c
}

func (p *Proxy) note(c *Call, change func(*Call)) {
	p.mu.Lock()
	defer p.mu.Unlock()
	change(c)
}
