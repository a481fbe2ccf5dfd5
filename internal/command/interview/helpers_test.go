package interview

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
)

func candidate(id string) report.Candidate {
	return report.Candidate{ID: id, Target: source.Target{ImportID: id}}
}

func open(address string, status match.Status) report.Instance {
	typeName, _, _ := strings.Cut(address, ".")
	return report.Instance{Address: address, Type: typeName, Outcome: problem.Missing, Match: &report.Match{Status: status}}
}

func ambiguous(address string, ids ...string) report.Instance {
	i := open(address, match.StatusAmbiguous)
	for _, id := range ids {
		i.Match.Candidates = append(i.Match.Candidates, candidate(id))
	}
	return i
}

func proposed(address, id, decision string, round int) report.Instance {
	i := open(address, match.StatusProposed)
	i.ID, i.Match.ImportID, i.Match.Decision, i.Match.Round = id, id, decision, round
	return i
}

func after(address string, i report.Instance) report.Instance {
	i.Match.WaitsFor = address
	return i
}

// account matches as far as an interview can tell: an answer settles its instance and the followers, and ends the waiting for it.
// It rejects the ID "wrong".
type account struct {
	instances []report.Instance
	// hold is called at the start of each Solve, if it is set.
	hold func(context.Context, recovery.Answers) error

	mu        sync.Mutex
	calls     []string
	isSolving bool
}

func (a *account) result(answers recovery.Answers) *report.Result {
	result := &report.Result{State: []byte(describe(answers))}
	for _, i := range a.instances {
		i.Match = new(*i.Match)
		switch answer, isAnswered := answers[i.Address]; {
		case answer.ID == "wrong":
			i.Match = &report.Match{Status: match.StatusUnknown, Refusal: "No resource has that ID."}
		case answer.IsNew, answers[i.Match.Decision].IsNew:
			i.Match = &report.Match{Status: match.StatusAbsent, Answered: isAnswered}
		case isAnswered, answers[i.Match.Decision].ID != "":
			i.Match = &report.Match{Status: match.StatusIdentified}
		case answers[i.Match.WaitsFor].ID != "":
			i.Match.WaitsFor = ""
		}
		result.Instances = append(result.Instances, i)
	}
	return result
}

func (a *account) solve(ctx context.Context, answers recovery.Answers) (*report.Result, error) {
	a.mu.Lock()
	if a.isSolving {
		panic("calls of Solve overlap")
	}
	a.isSolving, a.calls = true, append(a.calls, describe(answers))
	a.mu.Unlock()
	defer func() {
		a.mu.Lock()
		defer a.mu.Unlock()
		a.isSolving = false
	}()
	if a.hold != nil {
		if err := a.hold(ctx, answers); err != nil {
			return nil, err
		}
	}
	return a.result(answers), nil
}

// describe returns answers as "name=id name=new".
func describe(answers recovery.Answers) string {
	var all []string
	for address, a := range answers {
		_, name, _ := strings.Cut(address, ".")
		if a.IsNew {
			all = append(all, name+"=new")
		} else {
			all = append(all, name+"="+a.ID)
		}
	}
	slices.Sort(all)
	return strings.Join(all, " ")
}

// user follows a script. Each move is "text on the screen => option or typed text". The option ^C interrupts, and the option
// Enter takes the selected one.
type user struct {
	t       *testing.T
	moves   []string
	printed []string
	screens []string
}

func (u *user) canvas() canvas                      { return canvas{width: 79, height: 24} }
func (u *user) print(lines []string)                { u.printed = append(u.printed, lines...) }
func (u *user) wait(_ string, done <-chan struct{}) { <-done }

func (u *user) input(_ context.Context, lines []string) (string, error) {
	u.t.Helper()
	synctest.Wait() // reading takes long enough for the background to get as far as it can
	screen := strings.Join(lines, "\n")
	if u.screens = append(u.screens, screen); len(u.moves) == 0 {
		u.t.Fatalf("a prompt too many:\n%s", screen)
	}
	want, move, _ := strings.Cut(u.moves[0], " => ")
	if u.moves = u.moves[1:]; !strings.Contains(strings.Join(strings.Fields(screen), " "), want) {
		u.t.Fatalf("the prompt lacks %q:\n%s", want, screen)
	}
	if move == "^C" {
		return "", ErrInterrupted
	}
	return move, nil
}

func (u *user) menu(ctx context.Context, m menu) (int, error) {
	u.t.Helper()
	move, err := u.input(ctx, slices.Concat(m.lines, m.options))
	if err != nil || move == "Enter" {
		return m.selected, err
	}
	at := slices.IndexFunc(m.options, func(option string) bool { return strings.HasPrefix(option, move) })
	if at < 0 {
		u.t.Fatalf("no option %q in %q", move, m.options)
	}
	return at, nil
}

func load(t *testing.T, path, scope string) *Kept {
	t.Helper()
	k, err := Load(path, scope)
	if err != nil {
		t.Fatal(err)
	}
	return k
}

func nothingKept(t *testing.T) *Kept {
	t.Helper()
	return load(t, filepath.Join(t.TempDir(), "estate", "answers.json"), "scope")
}

// converse runs an interview, and checks that it uses all moves and returns the result for the answers want, or the error want.
func converse(t *testing.T, a *account, k *Kept, want string, moves ...string) *user {
	t.Helper()
	u := &user{moves: moves}
	synctest.Test(t, func(t *testing.T) {
		u.t = t
		o := Options{Solve: a.solve, First: a.result(k.Answers()), Kept: k, Locate: func(string) string { return "main.tf:23" }}
		result, err := run(t.Context(), o, u)
		got := fmt.Sprint(err)
		if err == nil {
			got = string(result.State)
		}
		if got != want || len(u.moves) > 0 || a.isSolving {
			t.Errorf("got %q, want %q; unused moves %q; still solving: %t", got, want, u.moves, a.isSolving)
		}
	})
	return u
}
