package engine

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// Obstacle is a resource that prevents the create, update or deletion of another.
type Obstacle struct {
	// Kind is a noun such as "subnet". Note adds detail to the ID, such as an address range.
	Kind, ID, Note string
	Tags           map[string]string
	// Transient is set if the obstacle goes away by itself, so that the engine waits for it.
	Transient bool
}

func (o Obstacle) isPermanent() bool { return !o.Transient }

// Obstructed is an error that can look up its obstacles, for calls where AWS does not name them.
type Obstructed interface {
	error
	// Obstacles omits what cannot be listed. AWS's own message then has to suffice.
	Obstacles(ctx context.Context) []Obstacle
}

// errObstructed is an error with the obstacles that were found, if any.
type errObstructed struct {
	error
	by []Obstacle
}

func (e errObstructed) Unwrap() error { return e.error }

// obstacles returns the distinct obstacles of an error, except those that this walk has deleted and a listing still
// shows.
func (w *Walk) obstacles(ctx context.Context, err error) []Obstacle {
	var obstructed Obstructed
	if !errors.As(err, &obstructed) {
		return nil
	}
	seen := map[string]bool{}
	return slices.DeleteFunc(obstructed.Obstacles(ctx), func(o Obstacle) bool {
		_, gone := w.deleted.find(func(id resourceID, _ *live) bool { return id.id == o.ID })
		again := seen[o.ID]
		seen[o.ID] = true
		return again || gone
	})
}

// obstaclesNamed is how many obstacles a diagnostic lists.
const obstaclesNamed = 10

// obstacleLines describes obstacles and their owners.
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
