package tfcli

import (
	"slices"
	"strings"
	"testing"
)

func TestWarningsAreNoWorkspaces(t *testing.T) {
	const list = "  default\n* prod\n\n"
	for name, output := range map[string]string{
		"none":     list,
		"Windows":  strings.ReplaceAll(list, "\n", "\r\n"),
		"color":    "\x1b[33m╷\x1b[0m\n\x1b[33m│\x1b[0m \x1b[1mWarning: Deprecated Parameter\n\x1b[33m╵\x1b[0m\n\x1b[0m" + list,
		"no color": list + "Warning: Deprecated Parameter\n\n  on main.tf line 5, in terraform:\n   5:   dynamodb_table = \"a\"\n",
	} {
		if got := workspaceNames(output); !slices.Equal(got, []string{"default", "prod"}) {
			t.Errorf("%s: got %q", name, got)
		}
	}
}
