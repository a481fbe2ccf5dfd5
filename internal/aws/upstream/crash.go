package upstream

import (
	"context"
	"errors"
	"strings"
	"sync"
)

// Crashed begins the text of a CrashError, by which it is recognized after it has passed through a CLI.
const Crashed = "hashicorp/aws crashed"

// CrashError means that a request ends the provider's process, even a new process that has no other request.
type CrashError struct {
	// Method is the RPC, without its service. TypeName is the type in the request, or "".
	Method, TypeName string
	// Panic is the first line of the provider's panic, or "" if it has printed none.
	Panic string
}

// Activity completes "while it", as in "imported aws_vpc".
func (e *CrashError) Activity() string {
	verb := map[string]string{
		"ImportResourceState": "imported", "ReadResource": "read", "ReadDataSource": "read the data source",
		"ListResource": "listed", "PlanResourceChange": "planned",
	}[e.Method]
	switch {
	case verb != "":
		return verb + " " + e.TypeName
	case e.TypeName != "":
		return "handled " + e.Method + " for " + e.TypeName
	}
	return "handled " + e.Method
}

// LastWords returns the panic's first line, or says that there is none.
func (e *CrashError) LastWords() string {
	if e.Panic == "" {
		return "it printed no panic, as when the system ends a process for lack of memory"
	}
	return e.Panic
}

func (e *CrashError) Error() string {
	return Crashed + " while it " + e.Activity() + " (" + e.LastWords() + ")"
}

// IsOfSearch reports whether the request has only looked for resources, so that an import by an ID avoids it.
func (e *CrashError) IsOfSearch() bool {
	return e.Method == "ReadDataSource" || e.Method == "ListResource"
}

// CrashIn returns the crash in an error, or nil.
func CrashIn(err error) *CrashError {
	crash, _ := errors.AsType[*CrashError](err)
	return crash
}

type crashWatcher struct{}

// WatchCrashes returns a context whose requests report their crash to a function, even if their caller then goes on without them.
func WatchCrashes(ctx context.Context, note func(*CrashError)) context.Context {
	return context.WithValue(ctx, crashWatcher{}, note)
}

// Report tells the watcher of a context about a crash, and returns the crash.
func (e *CrashError) Report(ctx context.Context) error {
	if note, ok := ctx.Value(crashWatcher{}).(func(*CrashError)); ok {
		note(e)
	}
	return e
}

// maxPanic limits the length of a line, because a panic may quote a whole value.
const maxPanic = 240

// panicLog takes a provider's standard error, and keeps the first line of a panic.
type panicLog struct {
	mu    sync.Mutex
	line  []byte
	first string
}

func (l *panicLog) Write(text []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, b := range text {
		if b != '\n' {
			if len(l.line) < maxPanic {
				l.line = append(l.line, b)
			}
			continue
		}
		if line := string(l.line); l.first == "" && (strings.HasPrefix(line, "panic: ") || strings.HasPrefix(line, "fatal error: ")) {
			l.first = strings.ToValidUTF8(strings.TrimSpace(line), "")
		}
		l.line = l.line[:0]
	}
	return len(text), nil
}

func (l *panicLog) firstLine() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.first
}
