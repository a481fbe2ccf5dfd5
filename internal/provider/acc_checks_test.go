package provider_test

import (
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/cenkalti/backoff/v5"
	"github.com/hashicorp/terraform-plugin-testing/helper/resource"
	"github.com/hashicorp/terraform-plugin-testing/terraform"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/sandbox"
)

// attributes returns the resource's attributes, or nil if it is not in the state.
func (c testAccCase) attributes(s *terraform.State) map[string]string {
	if r := s.RootModule().Resources[c.address()]; r != nil {
		return r.Primary.Attributes
	}
	return nil
}

// withRemote calls check with the remote objects of the type that have the state's ID or belong to the test's estate.
// A failure is retried on AWS, whose listings are eventually consistent.
func (c testAccCase) withRemote(s *terraform.State, check func([]sandbox.Resource) error) error {
	limit := backoff.WithMaxElapsedTime(2 * time.Minute)
	if testAccEmulator != nil {
		limit = backoff.WithMaxTries(1)
	}
	_, err := backoff.Retry(c.t.Context(), func() (any, error) {
		all, err := testAccClients.List(c.t.Context(), c.typeName)
		if err != nil {
			return nil, err
		}
		return nil, check(slices.DeleteFunc(all, func(r sandbox.Resource) bool {
			return r.ID != c.attributes(s)["id"] && r.Tags["tofu-estate"] != c.estate
		}))
	}, limit)
	return err
}

// checkExists requires exactly one remote object, with the state's ID, its tags and the ownership tags.
func (c testAccCase) checkExists(s *terraform.State) error {
	attributes := c.attributes(s)
	want := map[string]string{"tofu-estate": c.estate, "tofu-address": c.address(), "tofu-binding": attributes["tofu_binding"]}
	for name, value := range attributes {
		if key, ok := strings.CutPrefix(name, "tags."); ok && key != "%" {
			want[key] = value
		}
	}
	return c.withRemote(s, func(found []sandbox.Resource) error {
		if len(found) != 1 || found[0].ID != attributes["id"] {
			return fmt.Errorf("%s has the ID %q, but AWS has %v", c.address(), attributes["id"], found)
		}
		if !c.untaggable && !maps.Equal(found[0].Tags, want) {
			return fmt.Errorf("%s has the tags %v, want %v", c.address(), found[0].Tags, want)
		}
		return nil
	})
}

func (c testAccCase) checkDestroy(s *terraform.State) error {
	return c.withRemote(s, func(found []sandbox.Resource) error {
		if len(found) > 0 {
			return fmt.Errorf("%s still exists: %v", c.address(), found)
		}
		return nil
	})
}

func (c testAccCase) deleteRemote(s *terraform.State) error {
	return c.withRemote(s, func(found []sandbox.Resource) (err error) {
		for _, r := range found {
			err = errors.Join(err, r.Delete(c.t.Context()))
		}
		return err
	})
}

func (c testAccCase) checkAttributes(want map[string]string) resource.TestCheckFunc {
	var checks []resource.TestCheckFunc
	for name, pattern := range want {
		checks = append(checks, resource.TestMatchResourceAttr(c.address(), name, regexp.MustCompile("^(?:"+pattern+")$")))
	}
	return resource.ComposeAggregateTestCheckFunc(checks...)
}
