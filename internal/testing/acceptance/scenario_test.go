package acceptance

import (
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
)

// scenario is a workspace with steps that fail the test. Assertions about calls and diagnostics concern the last command.
type scenario struct {
	*Workspace
	t *testing.T

	// last is the last command, and mark the proxy's position before it.
	last Result
	mark int
}

// openScenario initialises a workspace with the wrapper and a configuration file. The account id 111122223333 in the file
// becomes the sandbox's, which keeps bucket names unique. TOFU_ESTATE is "shop" unless the file sets an estate.
func openScenario(t *testing.T, w *Workspace, file string) *scenario {
	t.Helper()
	text, err := os.ReadFile(file)
	must(t, err)
	s := &scenario{Workspace: w, t: t}
	s.write("main.tf", strings.ReplaceAll(string(text), "111122223333", w.Account))
	s.TakeAWS(wrapped)
	s.setenv("AWS_MAX_ATTEMPTS=3") // a call that the emulator lacks would be retried for minutes
	if !regexp.MustCompile(`\bestate += `).Match(text) {
		s.setenv("TOFU_ESTATE=shop")
	}
	if strings.Contains(string(text), `backend "s3"`) {
		s.createBucket("state")
	}
	s.run("init")
	return s
}

// secondDirectory initialises another directory with a configuration, in the same account.
func (s *scenario) secondDirectory(configuration string) *scenario {
	s.t.Helper()
	other := &scenario{Workspace: s.NewWorkspace(s.CLI, s.t.TempDir()), t: s.t}
	other.setenv(s.Env...)
	other.write("main.tf", configuration)
	other.run("init")
	return other
}

func (s *scenario) setenv(settings ...string) { s.Env = append(s.Env, settings...) }

func (s *scenario) read(file string) string {
	s.t.Helper()
	text, err := os.ReadFile(filepath.Join(s.Dir, file))
	must(s.t, err)
	return string(text)
}

func (s *scenario) write(file, text string) {
	s.t.Helper()
	must(s.t, s.Write(file, text))
}

// edit replaces text in main.tf.
func (s *scenario) edit(from, to string) {
	s.t.Helper()
	text := s.read("main.tf")
	s.require(strings.Contains(text, from), "main.tf does not contain %q", from)
	s.write("main.tf", strings.Replace(text, from, to, 1))
}

// require ends the test unless ok, and shows the diagnostics and write calls of the last command.
func (s *scenario) require(ok bool, format string, args ...any) {
	s.t.Helper()
	if !ok {
		s.t.Errorf(format, args...)
		s.t.Fatalf("last command: %s, exit code %d\n%swrite calls:\n%s", s.last.Command, s.last.Exit, s.last.explain(),
			faultproxy.Format(s.calls(faultproxy.Writes())))
	}
}

// try runs a CLI command that may fail.
func (s *scenario) try(verb string, args ...string) {
	if verb == "apply" || verb == "destroy" {
		args = append([]string{"-json", "-auto-approve"}, args...)
	}
	s.mark = s.Proxy.Mark()
	s.last = s.Run(s.t.Context(), append([]string{verb}, args...)...)
}

// run runs a CLI command that must succeed.
func (s *scenario) run(verb string, args ...string) {
	s.t.Helper()
	s.try(verb, args...)
	s.require(s.last.Err == nil, "%v", s.last.Err)
}

// runOurs runs a command of terraform-provider-estate that must succeed.
func (s *scenario) runOurs(verb string, args ...string) {
	s.t.Helper()
	defer func(cli CLI) { s.CLI = cli }(s.CLI)
	s.CLI = CLI{Name: "terraform-provider-estate", Path: s.program(own)}
	s.run(verb, args...)
}

// applyBare applies with hashicorp/aws alone.
func (s *scenario) applyBare() {
	s.t.Helper()
	s.TakeAWS(bare)
	s.run("apply")
	s.TakeAWS(wrapped)
}

// plan saves a plan, which must succeed and write nothing to AWS.
func (s *scenario) plan(args ...string) Plan {
	s.t.Helper()
	s.mark = s.Proxy.Mark()
	p := s.Plan(s.t.Context(), args...)
	s.last = p.Result
	s.require(p.Err == nil, "%v", p.Err)
	s.wroteNothing()
	return p
}

func (s *scenario) planIsEmpty() {
	s.t.Helper()
	s.plan().MustBeEmpty(s.t)
}

// deletionAdvice matches an instruction to delete something.
var deletionAdvice = regexp.MustCompile(`(?i)([.,:;]|\bor) delete (it|them|the)\b`)

// refuses runs a command that must fail before any write, without advising a deletion.
func (s *scenario) refuses(verb string, args ...string) {
	s.t.Helper()
	s.try(verb, args...)
	s.require(s.last.Err != nil, "%s succeeded, want a refusal", verb)
	s.wroteNothing()
	s.require(!deletionAdvice.MatchString(s.last.Text()), "the refusal suggests deleting a resource")
}

// said requires each phrase in the output.
func (s *scenario) said(phrases ...string) {
	s.t.Helper()
	for _, phrase := range phrases {
		s.require(strings.Contains(s.last.Text(), phrase), "the output lacks %q", phrase)
	}
}

// warnings returns the warnings with this summary.
func (s *scenario) warnings(summary string) []Diagnostic {
	return slices.DeleteFunc(s.last.Warnings(), func(d Diagnostic) bool { return d.Summary != summary })
}

// warned requires a warning with this summary and all the phrases.
func (s *scenario) warned(summary string, phrases ...string) {
	s.t.Helper()
	s.require(slices.ContainsFunc(s.warnings(summary), func(d Diagnostic) bool {
		return !slices.ContainsFunc(phrases, func(phrase string) bool { return !strings.Contains(d.String(), phrase) })
	}), "no warning %q with %q", summary, phrases)
}

// calls returns the matching calls, without those of the S3 backend.
func (s *scenario) calls(m faultproxy.Match) []faultproxy.Call {
	return faultproxy.Select(s.Proxy.Since(s.mark), faultproxy.And(m, faultproxy.Not(Mentioning(s.bucket("state")))))
}

// called requires exactly n calls of each action.
func (s *scenario) called(n int, actions ...string) {
	s.t.Helper()
	for _, action := range actions {
		got := len(s.calls(faultproxy.Action(action)))
		s.require(got == n, "%d calls of %s, want %d", got, action, n)
	}
}

func (s *scenario) wroteNothing() {
	s.t.Helper()
	s.require(len(s.calls(faultproxy.Writes())) == 0, "want no write calls")
}

func (s *scenario) wroteOnlyTags() {
	s.t.Helper()
	others := s.calls(faultproxy.And(faultproxy.Writes(), faultproxy.Not(TagWrites())))
	s.require(len(others) == 0, "want only tag writes, got:\n%s", faultproxy.Format(others))
}

// attribute returns a string attribute from the state, which must be set.
func (s *scenario) attribute(address, name string) string {
	s.t.Helper()
	value := s.MustState(s.t)[address].Text(name)
	s.require(value != "", "the state has no %s.%s", address, name)
	return value
}

func (s *scenario) id(address string) string {
	s.t.Helper()
	return s.attribute(address, "id")
}

// loseState deletes the local state and returns the ids that its AWS resources had, by address.
func (s *scenario) loseState() map[string]string {
	s.t.Helper()
	before := ids(s.t, s.Workspace)
	maps.DeleteFunc(before, func(address, _ string) bool {
		return !strings.HasPrefix(address, "aws_") && !strings.Contains(address, "estate_")
	})
	s.require(len(before) > 0, "the state holds no AWS resources")
	must(s.t, s.ForgetState())
	return before
}

// adopted requires that only tags were written, that the state holds these ids, and that the next plan is empty.
func (s *scenario) adopted(want map[string]string) {
	s.t.Helper()
	s.wroteOnlyTags()
	for address, id := range want {
		s.require(s.id(address) == id, "%s was %s and is now %s", address, id, s.id(address))
	}
	s.planIsEmpty()
}

// recoverState loses the state and requires that one apply adopts everything.
func (s *scenario) recoverState() {
	s.t.Helper()
	before := s.loseState()
	s.run("apply")
	s.adopted(before)
}

// outdateState binds the resources to a recovered state and then restores the previous one. It returns the recovered state.
func (s *scenario) outdateState() string {
	s.t.Helper()
	old := s.read(stateFile)
	s.loseState()
	s.run("apply")
	current := s.read(stateFile)
	s.write(stateFile, old)
	return current
}
