// Package service has what the native resource types share: how a missing resource is recognized, and how tags are
// written. Each AWS service has a package below it.
package service

import (
	"context"
	"fmt"
	"iter"
	"strings"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
)

// BatchWait is how long a request waits for others that can share its call. It is about the latency of one call.
const BatchWait = 50 * time.Millisecond

// Absent adds engine.ErrNotFound to an error that has one of the codes by which a service reports a missing resource. No
// other error means absence, least of all a denial.
func Absent(err error, codes ...string) error {
	if awsclient.HasCode(err, codes...) {
		return fmt.Errorf("%w: %w", engine.ErrNotFound, err)
	}
	return err
}

// HasMessage reports whether an error has the code, and the phrase in its message. Some codes cover both temporary and
// permanent causes.
func HasMessage(err error, code, phrase string) bool {
	return awsclient.HasCode(err, code) && strings.Contains(awsclient.Message(err), phrase)
}

// FillAll collects a listing, lets add complete all its resources in a few calls, and then yields them.
func FillAll[M any](found iter.Seq2[engine.Live[M], error], add func([]*engine.Live[M]) error) iter.Seq2[engine.Live[M], error] {
	return func(yield func(engine.Live[M], error) bool) {
		var all []*engine.Live[M]
		err := awsclient.Each(found, func(l engine.Live[M]) { all = append(all, &l) })
		if err == nil {
			err = add(all)
		}
		if err != nil {
			yield(engine.Live[M]{}, err)
			return
		}
		for _, l := range all {
			if !yield(*l, nil) {
				return
			}
		}
	}
}

// Tagger writes tags in two calls. It removes before it sets, so that a shorter address is never read together with a
// leftover part of the previous one.
type Tagger struct {
	Remove func(ctx context.Context, s *awsclient.Session, k engine.Key, keys []string) error
	Set    func(ctx context.Context, s *awsclient.Session, k engine.Key, tags markers.Tags) error
	// IgnoresCase is set if the service compares keys without regard to case.
	IgnoresCase bool
}

var _ engine.Tagger = Tagger{}

// Write implements engine.Tagger.
func (t Tagger) Write(ctx context.Context, s *awsclient.Session, k engine.Key, set markers.Tags, remove []string) error {
	if len(remove) > 0 {
		if err := t.Remove(ctx, s, k, remove); err != nil {
			return fmt.Errorf("removing tags: %w", err)
		}
	}
	if len(set) > 0 {
		if err := t.Set(ctx, s, k, set); err != nil {
			return fmt.Errorf("setting tags: %w", err)
		}
	}
	return nil
}

// FoldsCase implements engine.Tagger.
func (t Tagger) FoldsCase() bool { return t.IgnoresCase }
