package acceptance

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/aws/aws-sdk-go-v2/service/ec2"
	"github.com/shirou/gopsutil/v4/process"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
)

// openNative initializes a workspace with the native provider, the estate "shop" and a configuration.
func openNative(t *testing.T, w *Workspace, configuration string) *scenario {
	t.Helper()
	start(t, w, "shop", configuration)
	s := &scenario{Workspace: w, t: t}
	s.setenv("TOFU_ESTATE=shop")
	return s
}

// runOursWithCLI runs a command of terraform-provider-estate that takes -cli.
func (s *scenario) runOursWithCLI(verb string, args ...string) {
	s.t.Helper()
	s.runOurs(verb, append([]string{"-cli", s.CLI.Path}, args...)...)
}

// recoverWithCommand rebuilds a lost state with recover -state-out, and pushes it.
func (s *scenario) recoverWithCommand() {
	s.t.Helper()
	s.runOursWithCLI("recover", "-state-out", rebuiltFile)
	s.run("state", "push", rebuiltFile)
	must(s.t, s.Remove(rebuiltFile))
}

// killApplyAfter kills an apply and its providers when AWS has carried out the first call of an action.
func (s *scenario) killApplyAfter(action string) {
	s.t.Helper()
	var cli atomic.Pointer[process.Process]
	s.Started = cli.Store
	defer s.Proxy.On(faultproxy.Action(action), faultproxy.Run(func(faultproxy.Call) {
		if err := killBoth(cli.Load()); err != nil {
			s.t.Error(err)
		}
	})).Times(1).Remove()
	s.try("apply")
	s.require(s.last.Err != nil, "the apply was not killed")
}

// taggedIDs returns the IDs of the estate's live resources by their address tag. No two may have the same one.
func (s *scenario) taggedIDs(estate string) map[string]string {
	s.t.Helper()
	out := map[string]string{}
	for _, o := range s.AWS.MustEstate(s.t, estate) {
		s.require(out[o.Tags[TagAddress]] == "", "two resources are tagged as %q", o.Tags[TagAddress])
		out[o.Tags[TagAddress]] = o.ID
	}
	return out
}

// hasTagged requires that the estate "shop" has exactly these address tags, and returns the ID for each.
func (s *scenario) hasTagged(addresses ...string) map[string]string {
	s.t.Helper()
	live := s.taggedIDs("shop")
	got := slices.Sorted(maps.Keys(live))
	s.require(slices.Equal(got, slices.Sorted(slices.Values(addresses))), "the address tags are %q, want %q", got, addresses)
	return live
}

// hasPool is hasTagged for the first n members of a block.
func (s *scenario) hasPool(block string, n int) (ids []string) {
	s.t.Helper()
	var addresses []string
	for index := range n {
		addresses = append(addresses, fmt.Sprint(block, ":", index))
	}
	live := s.hasTagged(addresses...)
	for _, a := range addresses {
		ids = append(ids, live[a])
	}
	return ids
}

func (s *scenario) releaseAddress(id string) {
	s.t.Helper()
	_, err := s.AWS.EC2.ReleaseAddress(s.t.Context(), &ec2.ReleaseAddressInput{AllocationId: &id})
	must(s.t, err)
}

func movedBlock(from, to string) string {
	return strings.Join([]string{"", "moved {", "  from = " + from, "  to   = " + to, "}", ""}, "\n")
}
