package setup

import (
	"context"
	"fmt"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

const (
	// DefaultWait is the default of -wait.
	DefaultWait = 5 * time.Minute
	// The pause between two listings doubles from the first to the longest.
	firstPause, longestPause = time.Second / 2, 15 * time.Second
)

// awaitListing waits until AWS lists the tags that were just written, because the drill finds resources by them. It
// warns about those that are not listed within the limit.
func (s *run) awaitListing(ctx context.Context) error {
	if s.count(retag.Changed) == 0 {
		return nil
	}
	deadline := time.Now().Add(s.Wait)
	pending, err := retag.Unlisted(ctx, s.session, s.result.Resources)
	if len(pending) > 0 && s.Wait > 0 {
		s.UI.Print("\nWaiting up to %s until AWS lists the new tags of %s.", s.Wait, countResources(len(pending)))
		advance, end := s.UI.Progress("Waiting for the tags to be listed", len(pending))
		pause := firstPause
		for len(pending) > 0 && !awsclient.IsDenied(err) && time.Now().Before(deadline) &&
			sleep(ctx, min(pause, time.Until(deadline))) {
			before := len(pending)
			pending, err = retag.Unlisted(ctx, s.session, pending)
			advance(before - len(pending))
			pause = min(2*pause, longestPause)
		}
		end()
	}
	if ctx.Err() != nil || len(pending) == 0 {
		return ctx.Err()
	}
	var addresses []string
	for _, r := range pending {
		addresses = append(addresses, r.Address)
	}
	heading := fmt.Sprintf("After %s, AWS does not list the new tags of these resources, so the drill may not find them:", s.Wait)
	if err != nil {
		heading = fmt.Sprintf("The new tags of these resources could not be listed (%s):", awsclient.Message(err))
	}
	s.UI.Warn("Tags not listed yet", diagnostics.Listed(heading, diagnostics.Abridged(addresses))+"\n\n"+
		diagnostics.Advice("In a few minutes, run", s.commands().Drill()))
	return nil
}

// sleep returns false if the context ends first.
func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-ctx.Done():
		return false
	case <-time.After(d):
		return true
	}
}
