package engine

import (
	"testing"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
	"github.com/hashicorp/terraform-plugin-go/tftypes"
)

// This file imitates how Terraform core reads data sources.

// dataResult is the result of reading a data source.
type dataResult struct {
	messages
	t     testing.TB
	value tftypes.Value
}

// data reads a data source as a plan does: it validates it unconfigured, then reads it in a walk of its own.
func (c *core) data(kind string, arguments conf) *dataResult {
	c.t.Helper()
	out := &dataResult{t: c.t}
	s := c.start(false)
	if s.validateData(&out.messages, kind, arguments) {
		return out
	}
	return c.start(true).data(kind, arguments)
}

func (s *session) dataConfig(kind string, arguments conf) tftypes.Value {
	s.c.t.Helper()
	level, ok := s.c.dataLevels[kind]
	if !ok {
		s.c.t.Fatalf("there is no data source %s", kind)
	}
	return configured(s.c.t, level, s.c.dataTypes[kind], arguments)
}

func (s *session) validateData(m *messages, kind string, arguments conf) (failed bool) {
	s.c.t.Helper()
	resp := sure(s.server.ValidateDataResourceConfig(s.c.t.Context(), &tfprotov6.ValidateDataResourceConfigRequest{
		TypeName: kind, Config: s.c.dynamic(s.dataConfig(kind, arguments)),
	}))
	return m.take("data."+kind, resp.Diagnostics)
}

// data reads a data source in this walk: core validates again, reads, and checks the response.
func (s *session) data(kind string, arguments conf) *dataResult {
	s.c.t.Helper()
	out := &dataResult{t: s.c.t}
	if s.validateData(&out.messages, kind, arguments) {
		return out
	}
	resp := sure(s.server.ReadDataSource(s.c.t.Context(), &tfprotov6.ReadDataSourceRequest{
		TypeName: kind, Config: s.c.dynamic(s.dataConfig(kind, arguments)),
	}))
	if out.take("data."+kind, resp.Diagnostics) {
		return out
	}
	out.value = sure(resp.State.Unmarshal(s.c.dataTypes[kind]))
	if out.value.IsNull() || !out.value.IsFullyKnown() {
		s.c.t.Errorf("data.%s: the result is not wholly known: %s", kind, out.value)
	}
	s.c.fault("data."+kind, "invalid result", s.c.dataLevels[kind].stateFaults(out.value))
	return out
}

// attr is an attribute of what was read.
func (o *dataResult) attr(name string) tftypes.Value {
	o.t.Helper()
	o.wantNone(o.t)
	return attribute(o.t, o.value, name)
}

// wantText fails the test unless the attribute has this value. "" means null.
func (o *dataResult) wantText(name, want string) {
	o.t.Helper()
	if got := o.attr(name); !got.Equal(str(want)) {
		o.t.Errorf("%s is %s, wanted %q", name, got, want)
	}
}
