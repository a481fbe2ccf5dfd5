package handoff

import (
	"encoding/gob"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"os/signal"
	"path/filepath"
	"strconv"
	"syscall"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// HolderCommand is the hidden subcommand that runs Hold.
const HolderCommand = "hold-notes"

// watchPause is the time between two checks that the CLI is still running.
const watchPause = 100 * time.Millisecond

// Hold serves the notes of one command until its CLI has ended. The arguments are the socket's path, and the CLI's
// process id and identity. If several holders start at once, all but one fail to bind the socket.
func Hold(args []string) error {
	if len(args) != 3 {
		return errors.New(HolderCommand + " takes a socket, a process id and a process identity")
	}
	pid, err := strconv.Atoi(args[1])
	if err != nil {
		return fmt.Errorf("%s: %w", HolderCommand, err)
	}
	// An interrupted CLI finishes its running operations, which still need their notes.
	signal.Ignore(os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	listener, err := net.Listen("unix", args[0])
	if err != nil {
		return err
	}
	go accept(listener, newStore())
	go removeStaleSockets(filepath.Dir(args[0]))
	for tfcli.Identify(pid) == args[2] {
		time.Sleep(watchPause)
	}
	return listener.Close() // which removes the socket
}

func accept(listener net.Listener, s *store) {
	for {
		switch conn, err := listener.Accept(); {
		case err == nil:
			go serve(conn, s)
		case errors.Is(err, net.ErrClosed):
			return
		default:
			time.Sleep(retryPause)
		}
	}
}

func serve(conn net.Conn, s *store) {
	in, out := gob.NewDecoder(conn), gob.NewEncoder(conn)
	var process string
	for {
		var q request
		if in.Decode(&q) != nil {
			break
		}
		if process = q.Process; out.Encode(s.handle(q)) != nil {
			break
		}
	}
	s.release(process)
	_ = conn.Close()
}

// removeStaleSockets cleans up after holders that were killed. A recent socket stays: it tells a command that is
// still running that its notes are lost.
func removeStaleSockets(dir string) {
	entries, _ := os.ReadDir(dir) // the next holder tries again
	for _, e := range entries {
		info, err := e.Info()
		if err != nil || info.Mode()&fs.ModeSocket == 0 || time.Since(info.ModTime()) < 24*time.Hour {
			continue
		}
		path := filepath.Join(dir, e.Name())
		if conn, err := net.Dial("unix", path); err == nil { //nolint:gosec // G704: a socket in our private directory.
			_ = conn.Close()
		} else {
			_ = os.Remove(path) //nolint:gosec // G703: the same socket.
		}
	}
}
