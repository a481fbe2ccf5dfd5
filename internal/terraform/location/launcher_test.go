package location

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestSubcommand(t *testing.T) {
	bin := t.TempDir()
	for _, name := range []string{"terraform", "tofu", "tf"} {
		if err := os.WriteFile(filepath.Join(bin, name), nil, 0o700); err != nil {
			t.Fatal(err)
		}
	}
	t.Setenv("PATH", bin)
	t.Setenv("PWD", filepath.Dir(bin))
	paths := strings.NewReplacer("BIN", bin, "RELATIVE", filepath.Base(bin))
	// The first word is what the system reports as the executable.
	for _, c := range []struct{ line, verb, cli string }{
		{"BIN/tofu tofu test", "test", "tofu"},
		{"BIN/tf tf -chdir=terraform apply tofu", "apply", "tf"},
		{"BIN/tofu tofu -chdir apply test", "test", "tofu"},
		{"BIN/tf tf --chdir terraform apply", "apply", "tf"},
		{"BIN/terraform terraform test cleanup", "test", "terraform"},
		{"/rosetta/rosetta /rosetta/rosetta BIN/terraform test", "test", "terraform"},
		{"/run/rosetta/rosetta /run/rosetta/rosetta BIN/terraform terraform -chdir=x test", "test", "terraform"},
		{"/run/rosetta/rosetta BIN/terraform terraform test", "test", "terraform"},
		{"/run/rosetta/rosetta tofu plan", "plan", "tofu"},
		{"[rosetta] [rosetta] BIN/tf tf apply", "apply", "tf"},
		{"/usr/bin/qemu-x86_64 /usr/bin/qemu-x86_64 BIN/tofu BIN/tofu destroy", "destroy", "tofu"},
		{"/usr/bin/qemu-x86_64 qemu-x86_64 -L plan RELATIVE/tofu test", "test", "tofu"},
		{"/lib/ld.so /lib64/ld-linux-x86-64.so.2 --library-path /opt/terraform BIN/terraform test", "test", "terraform"},
		{"/bin/new-emulator new-emulator --fast BIN/tofu test", "test", "tofu"},

		{"/bin/new-emulator new-emulator BIN/tf test", "", ""},
		{"/bin/new-emulator new-emulator --mode plan BIN/tf test", "", ""},
		{"BIN/tofu tofu -new-option plan test", "", ""},
		{"BIN/terraform terraform stacks apply", "", ""},
		{"BIN/terraform terraform verify BIN/terraform apply", "", ""},
		{"BIN/terraform terraform", "", ""},
		{"/bin/timeout timeout 1h terraform-provider-aws", "", ""},
		{"unreadable", "", ""},
	} {
		words := strings.Fields(paths.Replace(c.line))
		s := run(t)
		s.caller.Executable, s.caller.Args = withoutLauncher(words[0], words[1:])
		p, err := s.locate()
		if err != nil {
			t.Fatal(err)
		}
		if c.cli != "" {
			c.cli = filepath.Join(bin, c.cli)
		}
		unknown := c.verb == ""
		if s.caller.Subcommand() != c.verb || p.Executable != c.cli || p.UnknownCommand != unknown || (p.Unknown != "") != unknown {
			t.Errorf("%s: subcommand %q, CLI %q, unknown: %q", c.line, s.caller.Subcommand(), p.Executable, p.Unknown)
		}
	}
}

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
