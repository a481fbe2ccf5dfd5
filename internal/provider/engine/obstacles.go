package engine

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// Obstacle is an object that keeps another from being made, changed or deleted.
type Obstacle struct {
	// Kind is what it is, such as "subnet". ID names it, and Note says more, such as its range.
	Kind, ID, Note string
	Tags           map[string]string
	// Passes says that it goes away by itself: it is waited for.
	Passes bool
}

func (o Obstacle) stays() bool { return !o.Passes }

// Obstructed is a refusal that can find out what stands in the way, where AWS only says that something does.
type Obstructed interface {
	error
	// Obstacles lists what it finds. What cannot be listed is left out: AWS's words have to do then.
	Obstacles(ctx context.Context) []Obstacle
}

// errObstructed is a refusal with what was found in the way, if anything.
type errObstructed struct {
	error
	by []Obstacle
}

func (e errObstructed) Unwrap() error { return e.error }

// obstacles asks an error for what stands in the way, each once. A listing may still show what this walk has deleted.
func (w *Walk) obstacles(ctx context.Context, err error) []Obstacle {
	var obstructed Obstructed
	if !errors.As(err, &obstructed) {
		return nil
	}
	seen := map[string]bool{}
	return slices.DeleteFunc(obstructed.Obstacles(ctx), func(o Obstacle) bool {
		_, gone := w.deleted.find(func(id objectID, _ *live) bool { return id.id == o.ID })
		again := seen[o.ID]
		seen[o.ID] = true
		return again || gone
	})
}

// obstaclesNamed is how many objects a message names.
const obstaclesNamed = 10

// obstacleLines name objects, and whose they are.
func obstacleLines(by []Obstacle) []string {
	var lines []string
	for i, o := range by {
		if i == obstaclesNamed {
			return append(lines, fmt.Sprintf("and %d more", len(by)-i))
		}
		line := o.Kind + " " + o.ID
		if o.Note != "" {
			line += " (" + o.Note + ")"
		}
		switch is := markers.Observe(o.Tags, false); is.Status {
		case markers.StatusUntagged:
			line += ", without ownership tags"
		case markers.StatusTagged:
			line += fmt.Sprintf(": %s of the estate %q", cmp.Or(is.Address.String(), is.Value), is.Estate)
		default:
			line += fmt.Sprintf(", of the estate %q with malformed ownership tags", is.Estate)
		}
		lines = append(lines, line)
	}
	return lines
}
