// Package sandbox gives tests an AWS account that they may fill and empty: one of the emulator, or the real account that
// ESTATE_TESTACC_ACCOUNT names. It lists and deletes resources with the SDK alone, so that no check relies on the code
// under test.
package sandbox

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"sync/atomic"
	"time"
)

// startLimit is how long the emulator may take to respond. An idle machine needs a few seconds.
const startLimit = 3 * time.Minute

// ErrMissing reports that a tool is missing which make installs.
var ErrMissing = errors.New("not prepared: run make test")

// Emulator is a running moto server with the corrections of internal/testing/emulator.
type Emulator struct {
	// URL is its address on 127.0.0.1.
	URL string

	kill     context.CancelFunc
	ended    chan struct{}
	output   bytes.Buffer
	accounts atomic.Int64
}

// StartEmulator starts the emulator and waits until it responds. root is the repository's directory. ESTATE_MOTO names
// moto's virtual environment, by default the one that make installs. env has more NAME=value settings for moto.
func StartEmulator(ctx context.Context, root string, env ...string) (*Emulator, error) {
	python := filepath.Join(cmp.Or(os.Getenv("ESTATE_MOTO"), filepath.Join(root, ".cache", "moto")), "bin", "python")
	if _, err := os.Stat(python); err != nil {
		return nil, fmt.Errorf("AWS emulator: %w (%w)", ErrMissing, err)
	}
	free, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	host, port, err := net.SplitHostPort(free.Addr().String())
	if err := errors.Join(err, free.Close()); err != nil {
		return nil, err
	}
	ctx, kill := context.WithCancel(ctx)
	e := &Emulator{URL: "http://" + free.Addr().String(), kill: kill, ended: make(chan struct{})}
	command := exec.CommandContext(ctx, python, filepath.Join(root, "internal/testing/emulator/server.py"), "-H", host, "-p", port)
	command.Env = append(append(os.Environ(), "MOTO_IAM_LOAD_MANAGED_POLICIES=true"), env...)
	command.Stdout, command.Stderr, command.SysProcAttr = &e.output, &e.output, dieWithParent()
	var failure error
	go func() {
		failure = command.Run()
		close(e.ended)
	}()
	defer time.AfterFunc(startLimit, kill).Stop()
	for {
		if response, err := http.Get(e.URL + "/moto-api/"); err == nil {
			return e, response.Body.Close()
		}
		select {
		case <-e.ended:
			return nil, fmt.Errorf("the AWS emulator did not start: %w\n%s", failure, &e.output)
		case <-time.After(200 * time.Millisecond):
		}
	}
}

// Wait waits until Stop or the context ends the emulator, and returns its output.
func (e *Emulator) Wait() []byte {
	<-e.ended
	return e.output.Bytes()
}

// Stop ends the emulator.
func (e *Emulator) Stop() {
	e.kill()
	<-e.ended
}
