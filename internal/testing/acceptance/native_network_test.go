package acceptance

import (
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

var networkExample = filepath.Join(examplesDir, "estates", "network")

func openNetwork(t *testing.T, w *Workspace) *scenario {
	t.Helper()
	s := &scenario{Workspace: w, t: t}
	must(t, s.CopyEstate(networkExample))
	s.setenv("TF_VAR_bucket_prefix=" + s.bucket("network"))
	return s
}

// TestNetworkExample takes the published network, which has no tofu_ argument, through a killed apply, a rename and a lost state.
func TestNetworkExample(t *testing.T) {
	tier.Needs(t, tier.CI)
	eachCLI(t, func(t *testing.T, w *Workspace) {
		s := openNetwork(t, w)
		s.run("init")
		s.killApplyAfter("ec2:CreateNatGateway")
		s.run("apply", "-lock=false")
		s.agreesWithTags()
		s.planIsEmpty()

		s.edit(`module "staging"`, `module "test"`)
		s.edit("module.staging.outbound", "module.test.outbound")
		s.write("moved.tf", movedBlock("module.staging", "module.test"))
		s.run("init")
		s.run("apply")
		s.wroteOnlyTags()
		s.agreesWithTags()
		must(t, s.Remove("moved.tf"))

		before := s.loseState()
		s.plan()
		s.mark = s.Proxy.Mark()
		s.last = s.ApplyPlan(t.Context()).Must(t)
		s.adopted(before)

		s.loseState()
		s.recoverWithCommand()
		s.require(maps.Equal(ids(t, w), before), "the recovered state has %v, want %v", ids(t, w), before)
		s.planIsEmpty()

		s.run("destroy")
		s.require(len(s.taggedIDs("network")) == 0, "left after the destroy: %v", s.taggedIDs("network"))
	})
}

// agreesWithTags requires that the state has every live resource of the network, at the address in its tags.
func (s *scenario) agreesWithTags() {
	s.t.Helper()
	mustAgree(s.t, s.Workspace, "network")
	live := s.taggedIDs("network")
	for address, i := range s.MustState(s.t) {
		if keysOfUntagged[i.Type] == nil {
			s.require(live[markers.Escape(address)] == i.ID(), "%s has %s, and its tag is on %q", address, i.ID(), live[markers.Escape(address)])
		}
	}
}

// TestNetworkMovesFromAWS applies the same example with hashicorp/aws, moves it to the native types, and compares the calls of a
// refresh.
func TestNetworkMovesFromAWS(t *testing.T) {
	tier.Needs(t, tier.All)
	eachCLI(t, func(t *testing.T, w *Workspace) {
		s := openNetwork(t, w)
		s.useRealAWS()
		s.TakeAWS(bare)
		toAWS := strings.NewReplacer("estate_", "aws_", `estate = { source = "tofu-estate/estate" }`, `aws = { source = "hashicorp/aws" }`,
			`provider "estate"`, `provider "aws"`, `estate = "network"`, "skip_credentials_validation = true")
		var moves string
		for _, file := range append(mustGlob(t, w.Dir, "two-tier", "*.tf"), filepath.Join(w.Dir, "main.tf")) {
			text, err := os.ReadFile(file)
			must(t, err)
			must(t, os.WriteFile(file, []byte(toAWS.Replace(string(text))), 0o600))
			for _, m := range regexp.MustCompile(`resource "estate_(\w+)" "(\w+)"`).FindAllStringSubmatch(string(text), -1) {
				moves += movedBlock("aws_"+m[1]+"."+m[2], "estate_"+m[1]+"."+m[2])
			}
		}
		s.run("init")
		s.run("apply")
		s.plan()
		_, theirs := callsSince(t, w, s.mark)

		must(t, s.CopyEstate(networkExample))
		s.write("two-tier/moved.tf", moves)
		s.run("init")
		s.run("apply")
		s.wroteOnlyTags()
		s.agreesWithTags()
		s.planIsEmpty()
		_, ours := callsSince(t, w, s.mark)
		s.require(3*ours <= theirs, "a refresh makes %d calls, and %d with hashicorp/aws; want at most a third", ours, theirs)
	})
}
