package service

import (
	"context"
	"errors"
	"slices"
	"testing"

	"github.com/aws/smithy-go"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
)

// Tags are removed first, and not set where that failed: a half-written address must not read as a third one.
func TestTaggerRemovesFirst(t *testing.T) {
	var calls []string
	var refusal error
	tagger := Tagger{
		Remove: func(context.Context, *awsclient.Session, engine.Key, []string) error {
			calls = append(calls, "remove")
			return refusal
		},
		Set: func(context.Context, *awsclient.Session, engine.Key, markers.Tags) error {
			calls = append(calls, "set")
			return nil
		},
	}
	set, remove := markers.Tags{"a": "1"}, []string{"b"}
	if err := tagger.Write(t.Context(), nil, nil, set, remove); err != nil || !slices.Equal(calls, []string{"remove", "set"}) {
		t.Errorf("got %q, %v", calls, err)
	}
	calls, refusal = nil, errors.New("no")
	if err := tagger.Write(t.Context(), nil, nil, set, remove); !errors.Is(err, refusal) || !slices.Equal(calls, []string{"remove"}) {
		t.Errorf("got %q, %v", calls, err)
	}
	calls = nil
	if err := tagger.Write(t.Context(), nil, nil, nil, nil); err != nil || calls != nil {
		t.Errorf("nothing to write: got %q, %v", calls, err)
	}
}

// Only a service's own words for it are an absence.
func TestAbsent(t *testing.T) {
	for code, gone := range map[string]bool{"NoSuchEntity": true, "AccessDenied": false} {
		err := &smithy.GenericAPIError{Code: code}
		if got := Absent(err, "NoSuchEntity"); errors.Is(got, engine.ErrNotFound) != gone || awsclient.Code(got) != code {
			t.Errorf("%s: got %v", code, got)
		}
	}
}
