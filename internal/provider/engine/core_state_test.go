package engine

import (
	"encoding/json"

	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

// This file lets tests inspect and edit the state.

// rename is a moved block within one type, which keeps the state, private state and identity.
func (c *core) rename(from, to string) {
	c.t.Helper()
	if c.entries[to] != nil || c.entries[from] == nil {
		c.t.Fatalf("cannot move %s to %s", from, to)
	}
	c.entries[to] = c.entries[from]
	delete(c.entries, from)
	if arguments, ok := c.config[from]; ok {
		c.config[to] = arguments
		delete(c.config, from)
	}
}

// taint marks an instance for replacement, and untaint undoes that. lose removes it from the state, like state rm or a
// crash.
func (c *core) taint(address string)   { c.current(address).tainted = true }
func (c *core) untaint(address string) { c.current(address).tainted = false }

func (c *core) lose(address string) {
	c.t.Helper()
	if c.entries[address] == nil {
		c.t.Fatalf("the state holds no %s", address)
	}
	delete(c.entries, address)
}

// current returns an instance in the state.
func (c *core) current(address string) *stored {
	c.t.Helper()
	if e := c.entries[address]; e != nil && e.current != nil {
		return e.current
	}
	c.t.Fatalf("the state holds no %s", address)
	return nil
}

// hasInstance reports whether an instance is in the state.
func (c *core) hasInstance(address string) bool {
	e := c.entries[address]
	return e != nil && e.current != nil
}

// attr is an attribute in the state.
func (c *core) attr(address, name string) tftypes.Value {
	c.t.Helper()
	return attribute(c.t, c.current(address).value, name)
}

// text is a string attribute in the state, "" for null.
func (c *core) text(address, name string) string {
	c.t.Helper()
	return text(c.attr(address, name))
}

// id returns the ID of an instance in the state.
func (c *core) id(address string) string {
	c.t.Helper()
	return c.text(address, attrID)
}

// expectation returns the private state, or nil if it is empty.
func (c *core) expectation(address string) *ownership.NativeState {
	c.t.Helper()
	var private map[string][]byte
	if raw := c.current(address).private; len(raw) == 0 {
		return nil
	} else if err := json.Unmarshal(raw, &private); err != nil {
		c.t.Fatal(err)
	}
	data, ok := private[ownership.NativeStateKey]
	if !ok {
		return nil
	}
	var e ownership.NativeState
	if err := json.Unmarshal(data, &e); err != nil {
		c.t.Fatal(err)
	}
	return &e
}

// setPrivate replaces the expectation in private state by raw JSON; "" empties private state.
func (c *core) setPrivate(address, raw string) {
	c.t.Helper()
	if raw == "" {
		c.current(address).private = nil
		return
	}
	c.current(address).private = sure(json.Marshal(map[string][]byte{ownership.NativeStateKey: []byte(raw)}))
}

// differing shows in which attributes two values differ.
func differing(a, b *stored) []string {
	if a == nil || b == nil {
		return []string{"one is gone"}
	}
	var out []string
	was, is := attrsOf(a.value), attrsOf(b.value)
	for _, name := range sortedKeys(is) {
		if !was[name].Equal(is[name]) {
			out = append(out, name+": "+was[name].String()+" -> "+is[name].String())
		}
	}
	return out
}
