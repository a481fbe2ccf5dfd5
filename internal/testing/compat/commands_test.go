package compat

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/service/cloudwatchlogs"
	"golang.org/x/tools/txtar"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// invocation is a command line and its result.
type invocation struct {
	Line string `json:"line"`
	Exit int    `json:"exit"`
	// Output is the JSON output, or the lines of a command whose text is meant for programs.
	Output any `json:"output,omitempty"`
}

var (
	machineReadable = regexp.MustCompile(`^(addresses|recover) `)
	unsupported     = regexp.MustCompile(`unknown command|flag provided but not defined`)
	listedCommand   = regexp.MustCompile(`(?m)^ +([a-z]+)  `)
	listedFlag      = regexp.MustCompile(`(?m)(?:^  |\[)(-[a-z][a-z-]*)`)
)

// TestCommands runs each release's command lines in their order, and compares exit codes and output.
func TestCommands(t *testing.T) {
	tier.Needs(t, tier.CI)
	t.Parallel()
	archive := txtar.Parse([]byte(readFile(t, "testdata/commands.txtar")))
	record := func() []invocation { return recordCommands(t, archive) }
	eachRelease(t, "commands", record, func(t *testing.T, recorded []invocation) {
		d := commandDirectory(t, archive)
		for _, was := range recorded {
			is, out := d.invoke(was.Line)
			if is.Exit != was.Exit {
				differs(t, "%s: exit code %d, was %d\n%s%s", was.Line, is.Exit, was.Exit, out.stdout, out.stderr)
			}
			for _, loss := range losses("output", was.Output, is.Output) {
				differs(t, "%s: %s", was.Line, loss)
			}
		}
	})
}

// commandDirectory extracts the archive, and creates the log groups that its states and command lines refer to.
func commandDirectory(t *testing.T, archive *txtar.Archive) *directory {
	d := newDirectory(t)
	for _, file := range archive.Files {
		d.write(file.Name, string(file.Data))
	}
	d.offerAWS()
	owned := func(estate, name string) map[string]string {
		return map[string]string{"tofu-estate": estate, "tofu-address": "aws_cloudwatch_log_group." + name}
	}
	for name, tags := range map[string]map[string]string{
		"app": {"Team": "web"}, "jobs": {"Team": "batch"}, "unowned": {"Team": "web"},
		"claimed": owned("other", "claimed"), "foreign": owned("other", "foreign"), "orphan": owned("shop", "orphan"),
		"copy-1": owned("shop", "copy"), "copy-2": owned("shop", "copy"),
	} {
		_, err := d.account.Clients.Logs.CreateLogGroup(t.Context(), &cloudwatchlogs.CreateLogGroupInput{LogGroupName: &name, Tags: tags})
		must(t, err)
	}
	stream := &cloudwatchlogs.CreateLogStreamInput{LogGroupName: new("app"), LogStreamName: new("main")}
	_, err := d.account.Clients.Logs.CreateLogStream(t.Context(), stream)
	must(t, err)
	return d
}

func (d *directory) invoke(line string) (invocation, output) {
	program, arguments := binary, strings.ReplaceAll(line, "-cli CLI", "-cli "+cli.Path)
	if rest, ok := strings.CutPrefix(line, "CLI "); ok {
		program, arguments = cli.Path, rest
	}
	out := d.run(program, arguments)
	text := d.anonymize(out.stdout)
	var value any
	if json.Unmarshal([]byte(text), &value) != nil && machineReadable.MatchString(line) && text != "" {
		var lines []any
		for line := range strings.SplitSeq(strings.TrimSpace(text), "\n") {
			lines = append(lines, line)
		}
		value = lines
	}
	return invocation{line, out.exit, mask(value, d.path)}, out
}

// recordCommands omits the lines that the release does not support, and requires a line for each flag in its help.
func recordCommands(t *testing.T, archive *txtar.Archive) (all []invocation) {
	d := commandDirectory(t, archive)
	for line := range strings.SplitSeq(string(archive.Comment), "\n") {
		if line == "" || line[0] == '#' {
			continue
		}
		if result, out := d.invoke(line); !unsupported.MatchString(out.stderr) || strings.Contains(line, "no-such") {
			all = append(all, result)
		}
	}
	commands := listedCommand.FindAllStringSubmatch(d.run(binary, "-help").stdout, -1)
	if len(commands) == 0 {
		t.Fatal("listedCommand matches nothing in the help")
	}
	for _, command := range commands {
		for _, flag := range listedFlag.FindAllStringSubmatch(d.run(binary, command[1]+" -help").stdout, -1) {
			// A line that fails anyway would not notice the flag's removal.
			if !slices.ContainsFunc(all, func(i invocation) bool {
				words := strings.Fields(i.Line)
				return i.Exit < 2 && words[0] == command[1] && slices.Contains(words, flag[1])
			}) {
				t.Errorf("testdata/commands.txtar needs a working line for %s %s", command[1], flag[1])
			}
		}
	}
	return all
}
