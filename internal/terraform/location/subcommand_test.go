package location

import (
	"strings"
	"testing"
)

func TestUnknownSubcommandIsReported(t *testing.T) {
	for line, unknown := range map[string]bool{"tofu apply": false, "tofu stacks apply": true, "": true} {
		s := run(t).args(strings.Fields(line)...)
		s.caller.Executable = "/bin/tofu"
		l := locationOf(t, s)
		if l.UnknownCommand != unknown || (l.Unknown != "") != unknown || (l.Executable == "") != unknown {
			t.Errorf("%q: %+v", line, l)
		}
	}
}

// The bindings of a run that may be a test must not name the real state, which could then adopt its resources.
func TestUnknownSubcommandHasItsOwnLocation(t *testing.T) {
	s := run(t).backend(t, "s3", `{"bucket":"b","key":"k"}`)
	known, unknown := locationOf(t, s), locationOf(t, s.args("emulator", "program", "test"))
	if known.Is(unknown.ID) || !unknown.IsUnknown() || !unknown.MayBeTest() {
		t.Errorf("the locations are %+v and %+v", known, unknown)
	}
}
