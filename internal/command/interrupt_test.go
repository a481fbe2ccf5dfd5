package command

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
)

// Each command is interrupted at its first throttled call.
func TestInterruptUnderThrottling(t *testing.T) {
	for args, c := range map[string]command{
		"-estate=shop -write": &markCommand{}, "-estate=shop": &recoverCommand{}, "-html=report.html": &auditCommand{},
	} {
		t.Run(c.describe().name, func(t *testing.T) {
			enter(t, map[string]string{"main.tf": `resource "aws_sns_topic" "a" { count = 2 }`, "terraform.tfstate": indexedState("0")})
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			startFake(t)
			throttling := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
				http.Error(w, `{"__type":"ThrottledException"}`, http.StatusBadRequest)
				cancel()
			}))
			defer throttling.Close()
			t.Setenv("AWS_ENDPOINT_URL_RESOURCE_GROUPS_TAGGING_API", throttling.URL)
			var out bytes.Buffer
			r := newRunner(c, &out, io.Discard)
			noErrors(t, r.parse(strings.Fields("-json "+args)))
			status, err := c.run(ctx, r.in)
			if r.in.finish(status, err) != Failed || !errors.Is(err, console.ErrInterrupted) || !json.Valid(out.Bytes()) {
				t.Errorf("got %v, and the output %s", err, &out)
			}
			if files, _ := os.ReadDir("."); len(files) != 2 {
				t.Errorf("the directory has %v", files)
			}
		})
	}
}

func TestInterruptAbandonsAComputation(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	_, err := compute(ctx, &invocation{errs: io.Discard}, "step", func() (int, error) {
		cancel()
		<-t.Context().Done() // it does not end before the test
		return 0, nil
	})
	if !errors.Is(err, console.ErrInterrupted) {
		t.Errorf("got %v", err)
	}
}
