package compat

import (
	"fmt"
	"regexp"
	"testing"
)

// exceptions are the accepted differences. Each pattern is matched against "TEST/RELEASE: difference".
var exceptions = []struct{ pattern, reason string }{
	{
		`^TestCommands/81bb2aa: .*\.snippet is map`,
		"The releases contradict each other. 985db33 made the string an object, as in terraform validate -json.",
	},
	{
		`^TestSchemas/native/81bb2aa: provider: endpoints is "list block", was "set block"`,
		"Both accept the same configuration, and no expression can refer to a provider block.",
	},
	{
		`^TestCommands/985db33: mark .* renamed: (exit code 1,|.*\.result is left,|.*\.arn is <nil>)`,
		"985db33 wrote an estate other than the provider block's, which locked the configuration out of its resources.",
	},
	{
		`^TestCommands/\w+: check .*unstamped: (exit code 0, was 1|output\.check\.marked is 1,|output\.diagnostics is \[\],)`,
		"check reported a native block without tofu_address because its plan failed. That plan succeeds now.",
	},
}

// differs fails the test unless the difference is an exception.
func differs(t *testing.T, format string, args ...any) {
	t.Helper()
	difference := fmt.Sprintf(format, args...)
	for _, e := range exceptions {
		if regexp.MustCompile(e.pattern).MatchString(t.Name() + ": " + difference) {
			if testing.Verbose() {
				t.Logf("accepted: %s", e.reason)
			}
			return
		}
	}
	t.Error(difference)
}
