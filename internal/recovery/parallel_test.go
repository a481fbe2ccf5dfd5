package recovery

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
)

func TestOneFailureCostsOneInstance(t *testing.T) {
	denied := errors.New("StatusCode: 403, RequestID: r, api error AccessDenied: not authorized")
	for _, c := range []struct {
		err error
		// advice is in the first choice; "" if the run ends.
		advice string
	}{
		{denied, "allow it"},
		{errors.New("StatusCode: 503, RequestID: r, api error Unavailable: later"), "temporary"},
		{fmt.Errorf("%w: unexpected format for ID", discovery.ErrImportID), "import it"},
		{discovery.ErrMayBeDeleted, "import it"},
		{listingError{denied}, ""},
		{errors.New("StatusCode: 400, RequestID: r, api error ExpiredTokenException: expired"), ""},
	} {
		failing, other := newInstance(t, "aws_x.failing"), newInstance(t, "aws_x.other")
		err := new(run).each(t.Context(), "", []*instance{failing, other}, func(_ context.Context, i *instance) error {
			if i == failing {
				return c.err
			}
			return nil
		})
		if (err != nil) != (c.advice == "") || other.problem != nil {
			t.Errorf("%v: the run has the error %v, and the other instance the problem %v", c.err, err, other.problem)
		} else if p := failing.problem; err == nil && (p.cause != Unreadable || !strings.Contains(p.choices[0], c.advice)) {
			t.Errorf("%v: %+v, want the advice %q", c.err, p, c.advice)
		}
	}
}
