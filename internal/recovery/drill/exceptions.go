package drill

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/input"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// ExceptionsFile is the default name of the exceptions file, in the root module's directory.
const ExceptionsFile = ".estate-drill-accept"

// Exception accepts that some instances would not come back.
type Exception struct {
	pattern string
	covers  func(Instance) bool
	// wrong also accepts the outcome Wrong. That must be explicit, because such a recovery changes another resource.
	wrong bool
}

var (
	// A quoted instance key may contain spaces and number signs.
	exceptionLine = regexp.MustCompile(`^((?:"(?:\\.|[^"\\])*"|[^\s"#])*)(\s+wrong)?\s*(?:#.*)?$`)
	resourceType  = regexp.MustCompile(`^[a-z][a-z0-9-]*(_[a-z0-9]+)+$`)
)

// ReadExceptions reads the exceptions file that the user has chosen. If that is "", it reads the one in the root
// module's directory, which need not exist.
func ReadExceptions(dir, chosen string) (exceptions []Exception, path string, err error) {
	const maxSize = 16 << 20
	path = cmp.Or(chosen, filepath.Join(dir, ExceptionsFile))
	text, err := input.ReadFile(path, maxSize)
	if errors.Is(err, fs.ErrNotExist) && chosen == "" {
		return nil, path, nil
	}
	if err != nil {
		return nil, path, fmt.Errorf("reading the exceptions: %w", err)
	}
	if exceptions, err = ParseExceptions(string(input.ToUTF8(text))); err != nil {
		return nil, path, fmt.Errorf("%s, %w", path, err)
	}
	return exceptions, path, nil
}

// ParseExceptions reads an exceptions file. Each line has a resource type or an address as for -target, optionally
// followed by the word "wrong". A number sign starts a comment.
func ParseExceptions(text string) ([]Exception, error) {
	var out []Exception
	for n, line := range strings.Split(text, "\n") {
		match := exceptionLine.FindStringSubmatch(strings.TrimSpace(line))
		if match != nil && match[1] == "" {
			continue
		}
		var e Exception
		if match != nil {
			e = Exception{pattern: match[1], covers: parsePattern(match[1]), wrong: match[2] != ""}
		}
		if e.covers == nil {
			return nil, fmt.Errorf("line %d: expected one resource type or address, such as tls_private_key, "+
				"aws_iam_access_key.ci or module.legacy", n+1)
		}
		out = append(out, e)
	}
	return out, nil
}

// parsePattern returns nil if the pattern is invalid.
func parsePattern(pattern string) func(Instance) bool {
	if resourceType.MatchString(pattern) {
		return func(i Instance) bool { return i.Type == pattern }
	}
	if target, err := markers.ParseTarget(pattern); err == nil {
		return func(i Instance) bool { return target.Covers(i.address) }
	}
	if _, _, err := addrs.ParseInstance(pattern); err == nil { // with a key that tags cannot store
		address := report.Canonical(pattern)
		return func(i Instance) bool { return i.Address == address }
	}
	return nil
}

// Accept marks the instances that the exceptions cover, and warns about exceptions that cover none.
func (r *Report) Accept(exceptions []Exception) {
	var unused []string
	for _, e := range exceptions {
		used := false
		for n, i := range r.Instances {
			if i.lost() && e.covers(i) && (i.Outcome != Wrong || e.wrong) {
				r.Instances[n].Accepted, used = true, true
			}
		}
		if !used {
			unused = append(unused, e.pattern)
		}
	}
	r.warnAbout(unused, "Unused exceptions", "These lines of the exceptions file accepted nothing")
	r.tally()
}
