package tfcli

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
		var caller Caller
		caller.Executable, caller.Args = withoutLauncher(words[0], words[1:])
		if c.cli != "" {
			c.cli = filepath.Join(bin, c.cli)
		}
		if caller.Subcommand() != c.verb || caller.Path() != c.cli {
			t.Errorf("%s: subcommand %q, CLI %q", c.line, caller.Subcommand(), caller.Path())
		}
	}
}
