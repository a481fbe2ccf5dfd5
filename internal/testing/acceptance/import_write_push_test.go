//go:build linux

package acceptance

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/shirou/gopsutil/v4/process"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// pushTrial runs import -write against a backend in S3.
type pushTrial struct {
	*s3Backend
	// temporary is the command's TMPDIR.
	temporary string
}

// importWrite runs the command in a process group of its own, as a shell in a terminal does.
func (p pushTrial) importWrite(options string, started func(*process.Process)) Result {
	w := *p.Workspace
	w.Env, w.Started = append(slices.Clone(w.Env), "TMPDIR="+p.temporary, "TF_CLI_ARGS_state_push=-force -lock=false"), started
	return runInShell(p.t, &w, "exec setsid terraform-provider-estate import -write "+options)
}

// whileWriting runs the command, and calls strike while the proxy holds its write of the object with a suffix. The write goes
// on if strike returns true.
func (p pushTrial) whileWriting(suffix string, strike func(command *process.Process) bool) Result {
	p.t.Helper()
	reached, release, started, ended := make(chan struct{}), make(chan struct{}), make(chan *process.Process, 1), make(chan Result, 1)
	reach := sync.OnceFunc(func() { close(reached) })
	rule := p.Proxy.On(func(c faultproxy.Call) bool {
		isHeld := c.Name() == "s3:PutObject" && strings.HasSuffix(c.Path, p.key+suffix)
		if isHeld {
			reach()
		}
		return isHeld
	}, faultproxy.HoldUntil(release)).Times(1)
	defer rule.Remove()
	go func() { ended <- p.importWrite("-auto-approve", func(command *process.Process) { started <- command }) }()
	select {
	case r := <-ended:
		p.t.Fatalf("the command did not push\n%s", r.explain())
	case <-reached:
	}
	if strike(<-started) {
		close(release)
	}
	return <-ended
}

// mustGoOn runs the command again, which must end with the VPC in the state, no lock and no copy of the state in TMPDIR.
func (p pushTrial) mustGoOn() {
	p.t.Helper()
	p.importWrite("-auto-approve", nil).Must(p.t).MustSay(p.t, "No changes.")
	p.mustHaveVPC()
	must(p.t, fs.WalkDir(os.DirFS(p.temporary), ".", func(path string, entry fs.DirEntry, err error) error {
		if err == nil && entry.Type().IsRegular() {
			if text, _ := fs.ReadFile(os.DirFS(p.temporary), path); strings.Contains(string(text), p.vpc) {
				p.t.Errorf("%s has the state", path)
			}
		}
		return err
	}))
}

func (p pushTrial) mustHaveVPC() {
	p.t.Helper()
	if got := p.storedVPC(); got != p.vpc {
		p.t.Fatalf("the state has the VPC %q, want %s", got, p.vpc)
	}
}

// mustFollowSteps runs the command on a backend that it must leave to the user, and then the steps that it prints.
func (p pushTrial) mustFollowSteps(phrase string) {
	p.t.Helper()
	mark := p.Proxy.Mark()
	r := p.importWrite("-auto-approve", nil).MustFail(p.t, phrase)
	p.MustNotWrite(p.t, mark)
	followSteps(p.t, p.Workspace, Result{Stdout: r.Stderr}).Must(p.t).MustSay(p.t, "No changes.")
	p.mustHaveVPC()
	takeCopy(p.t, p.Workspace)
	files, _ := filepath.Glob(filepath.Join(p.Dir, "imported-*")) // the last step says to delete it
	for _, file := range files {
		must(p.t, os.Remove(file))
	}
}

func (p pushTrial) withoutApproval() {
	mark := p.Proxy.Mark()
	if r := p.importWrite("", nil).MustSay(p.t, "-auto-approve"); r.Exit != 1 {
		p.t.Errorf("the exit status is %d\n%s", r.Exit, r.explain())
	}
	p.MustNotWrite(p.t, mark)
}

// signalled sends a signal to the command's process group during the push, which must go on, and release its lock.
func (p pushTrial) signalled(signal syscall.Signal) {
	unlocked := make(chan struct{})
	p.Proxy.On(faultproxy.Action("s3:DeleteObject"), faultproxy.Edit(func(body []byte) []byte {
		close(unlocked)
		return body
	})).Times(1)
	p.whileWriting("", func(command *process.Process) bool {
		must(p.t, syscall.Kill(-int(command.Pid), signal))
		return true
	}).MustFail(p.t)
	select {
	case <-unlocked:
	case <-time.After(commandLimit):
		p.t.Fatalf("the push did not release its lock after %v", signal)
	}
	p.mustHaveVPC()
	p.mustGoOn()
}

func (p pushTrial) killedWithTheCLI() {
	p.whileWriting("", func(command *process.Process) bool {
		for _, member := range append([]*process.Process{command}, below(command)...) {
			_ = member.Kill() // it may have ended with its parent
		}
		return false
	}).MustFail(p.t)
	p.mustFollowSteps("state-push")
}

func (p pushTrial) lockedMeanwhile() {
	r := p.whileWriting(".tflock", func(*process.Process) bool {
		p.lock(staleLock)
		return true
	}).MustFail(p.t, "State is locked", "ci@runner")
	p.require(p.get() == "", "the state was written in spite of the lock")
	_, advice, _ := strings.Cut(r.Stderr, "remove the lock first:\n")
	unlock, _, _ := strings.Cut(advice, "\n")
	runInShell(p.t, p.Workspace, "echo yes | "+unlock).Must(p.t)
	p.mustGoOn()
}

func (p pushTrial) appliedMeanwhile() {
	var applied string
	p.whileWriting(".tflock", func(*process.Process) bool {
		p.Apply(p.t.Context(), "-target=terraform_data.note").Must(p.t)
		applied = p.get()
		return true
	}).MustFail(p.t, "State has changed")
	p.require(p.get() == applied, "the result of the apply was overwritten")
	p.mustGoOn()
	copies, _ := filepath.Glob(filepath.Join(p.Dir, ".state-backups", "*.tfstate.*"))
	p.require(len(copies) == 1, "the copies are %q", copies)
	p.require(p.read(filepath.Join(".state-backups", filepath.Base(copies[0]))) == applied, "the copy is not the result of the apply")
}

func (p pushTrial) throughBlocks() {
	const options = "-blocks-out imports.tf"
	mark := p.Proxy.Mark()
	p.importWrite(options, nil).Must(p.t).MustSay(p.t, "1 to import")
	blocks := p.read("imports.tf")
	p.importWrite(options, nil).Must(p.t).MustSay(p.t, "1 to import")
	p.require(p.read("imports.tf") == blocks, "the second run changed the file")
	p.MustNotWrite(p.t, mark)

	p.Apply(p.t.Context()).Must(p.t)
	p.mustHaveVPC()
	p.write("imports.tf", blocks+"\nimport {\n  to = estate_vpc.removed\n  id = \"vpc-1\"\n}\n")
	p.importWrite(options, nil).Must(p.t).MustSay(p.t, "No changes.")
	_, err := os.Stat(filepath.Join(p.Dir, "imports.tf"))
	p.require(err != nil, "the file remains after its blocks were applied")
}

func TestImportWriteLeavesTheStateWhole(t *testing.T) {
	tier.Needs(t, tier.CI)
	eachCLI(t, func(t *testing.T, w *Workspace) {
		temporary, err := os.MkdirTemp("", "t") //nolint:usetesting // the path of t.TempDir is too long for a socket.
		must(t, err)
		t.Cleanup(func() { must(t, os.RemoveAll(temporary)) })
		p := pushTrial{newS3Backend(t, w, withLockFile, ""), temporary}
		for _, afterLoss := range []func(){
			p.withoutApproval,
			func() { p.signalled(syscall.SIGINT) },
			func() { p.signalled(syscall.SIGKILL) },
			p.killedWithTheCLI,
			p.lockedMeanwhile,
			p.appliedMeanwhile,
			p.throughBlocks,
		} {
			p.deleteState()
			afterLoss()
		}
		p.put("", p.get()[:500])
		p.mustFollowSteps("is truncated")
	})
}
