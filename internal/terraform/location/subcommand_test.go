package location

import (
	"strings"
	"testing"
)

func TestUnknownSubcommandAdoptsNothing(t *testing.T) {
	s := run(t).backend(t, "s3", `{"bucket":"b","key":"k"}`)
	known, unknown := locationOf(t, s), locationOf(t, s.args("emulator", "program", "test"))
	for _, binding := range []string{"", "01@" + known.ID, "01@" + unknown.ID} {
		if unknown.MayAdopt(binding) {
			t.Errorf("a run with an unknown subcommand may adopt %q", binding)
		}
	}
	if known.MayAdopt("01@"+unknown.ID) || !unknown.IsUnknown() {
		t.Errorf("the state may adopt what a possible test created: %s", unknown.ID)
	}
}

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
