package acceptance

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

const poolOfAddresses = `
variable "size" { default = 3 }
resource "%s_eip" "pool" {
  count = var.size
  %s
}
output "all" { value = sort(%[1]s_eip.pool[*].id) }
`

const explicitMember = "tofu_address = \"estate_eip.pool\"\n  tofu_key = count.index"

// shrinkAndLose deletes the middle of three members, sets the count to two and loses the state. It returns the survivors.
func (s *scenario) shrinkAndLose(block string) []string {
	s.t.Helper()
	members := s.hasPool(block, 3)
	s.releaseAddress(members[1])
	s.loseState()
	s.setenv("TF_VAR_size=2")
	return []string{members[0], members[2]}
}

func TestNativeSlotsBind(t *testing.T) {
	for name, arguments := range map[string]string{"written": explicitMember, "inferred": ""} {
		t.Run(name, func(t *testing.T) {
			eachCLI(t, func(t *testing.T, w *Workspace) {
				s := openNative(t, w, fmt.Sprintf(poolOfAddresses, "estate", arguments))
				s.run("apply")
				survivors := s.shrinkAndLose("estate_eip.pool")
				s.run("apply")
				s.wroteOnlyTags()
				s.require(slices.Equal(s.hasPool("estate_eip.pool", 2), survivors), "the survivors %v are not bound in order", survivors)
				s.planIsEmpty()
			})
		})
	}
}

// The address tags of a pool without tofu_address are in any order, which nothing may take for a fault.
func TestNativePoolWithoutAddresses(t *testing.T) {
	tier.Needs(t, tier.CI)
	eachCLI(t, func(t *testing.T, w *Workspace) {
		s := openNative(t, w, fmt.Sprintf(poolOfAddresses, "estate", "lifecycle { create_before_destroy = true }"))
		s.run("apply")
		s.run("state", "mv", "estate_eip.pool[0]", "estate_eip.pool[9]")
		s.run("state", "mv", "estate_eip.pool[2]", "estate_eip.pool[0]")
		s.run("state", "mv", "estate_eip.pool[9]", "estate_eip.pool[2]")
		s.planIsEmpty()
		s.runOursWithCLI("drill")
		s.runOurs("audit", "-state", stateFile)
		s.runOurs("mark", "-state", stateFile)
		s.wroteNothing()

		old := s.id("estate_eip.pool[1]")
		s.plan("-replace=estate_eip.pool[1]", "-var=size=5")
		s.ApplyPlan(t.Context()).Must(t)
		s.require(!slices.Contains(s.hasPool("estate_eip.pool", 5), old), "%s was not replaced", old)

		s.releaseAddress(s.id("estate_eip.pool[0]"))
		s.run("apply", "-var=size=2")
		s.hasPool("estate_eip.pool", 2)
		s.plan("-var=size=2").MustBeEmpty(t)
	})
}

func TestRecoverBindsSlots(t *testing.T) {
	tier.Needs(t, tier.CI)
	recoveries := map[string]func(*scenario){
		"state": func(s *scenario) { s.recoverWithCommand() },
		"import blocks": func(s *scenario) {
			s.runOursWithCLI("recover")
			s.said("Slots have decided the indexes")
			s.write("imports.tf", s.last.Stdout)
		},
		"import": func(s *scenario) {
			readOnly(s.t, s.Workspace, 0, "terraform-provider-estate import >> imports.tf")
		},
	}
	for _, provider := range []string{"estate", "aws"} {
		for name, recoverPool := range recoveries {
			t.Run(provider+" "+name, func(t *testing.T) {
				withCLI(t, func(t *testing.T, w *Workspace) {
					s, block := &scenario{Workspace: w, t: t}, provider+"_eip.pool"
					if provider == "aws" {
						s.setenv("TOFU_ESTATE=shop")
						startAWS(t, w, wrapped, "", fmt.Sprintf(poolOfAddresses, provider, strings.Replace(explicitMember, "estate", "aws", 1)))
					} else {
						s = openNative(t, w, fmt.Sprintf(poolOfAddresses, provider, explicitMember))
					}
					s.run("apply")
					survivors := s.shrinkAndLose(block)
					recoverPool(s)
					s.run("apply", "-var=size=3")
					s.called(1, "ec2:AllocateAddress")
					s.require(slices.Equal(s.hasPool(block, 3)[:2], survivors), "the survivors %v are not bound in order", survivors)
					s.plan("-var=size=3").MustBeEmpty(t)
				})
			})
		}
	}
}
