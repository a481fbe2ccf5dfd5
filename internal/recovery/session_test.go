package recovery

import (
	"context"
	"errors"
	"maps"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
)

// inSession runs a test with a function that solves the project with some answers.
func (p *project) inSession(test func(s *Session, solve func(Answers) *recovered)) {
	p.t.Helper()
	o := p.Options
	o.CLI, o.Environment = p.cli.In(p.write()), fakeaws.Environment{Account: p.aws, Bare: p.bare}
	p.check(InSession(p.t.Context(), o, func(ctx context.Context, s *Session) error {
		test(s, func(answers Answers) *recovered { return p.recoveredFrom(s.Solve(ctx, answers)) })
		return nil
	}))
}

func (r *recovered) stands(address string, want report.Standing) *recovered {
	r.t.Helper()
	if i := r.instance(address); i.Standing() != want {
		r.t.Errorf("%s is %q, want %q: %+v", address, i.Standing(), want, i.Match)
	}
	return r
}

// twinNetworks declares a VPC with a subnet. The account has two VPCs that fit, each with a subnet.
func twinNetworks(t *testing.T) (p *project, vpcs, subnets [2]string) {
	p = untaggedProject(t).declare("aws_vpc.main", `cidr_block = "10.0.0.0/16"`)
	p.declare("aws_subnet.a", "vpc_id = aws_vpc.main.id", `cidr_block = "10.0.1.0/24"`)
	for n := range vpcs {
		vpcs[n] = p.add("aws_vpc", nil, "cidr_block=10.0.0.0/16")
		subnets[n] = p.add("aws_subnet", nil, "vpc_id="+vpcs[n], "cidr_block=10.0.1.0/24")
	}
	return p, vpcs, subnets
}

func choose(address, id string) Answers {
	return Answers{address: {Target: source.Target{ImportID: id}}}
}

func TestAnswersCanBeGivenAndTakenBack(t *testing.T) {
	p, vpcs, subnets := twinNetworks(t)
	p.aws.Calls = map[string]int{}
	p.inSession(func(_ *Session, solve func(Answers) *recovered) {
		solve(nil).has().stands("aws_vpc.main", report.NeedsDecision).stands("aws_subnet.a", report.NeedsDecision)
		for _, n := range []int{0, 1} {
			got := solve(choose("aws_vpc.main", vpcs[n])).has("aws_vpc.main", vpcs[n], "aws_subnet.a", subnets[n])
			if m := got.instance("aws_vpc.main").Match; !m.Answered || m.Declared || m.ImportID != vpcs[n] {
				t.Errorf("got %+v, want an answer that no import block declares", m)
			}
		}
		solve(Answers{"aws_vpc.main": {IsNew: true}}).has().stands("aws_vpc.main", report.Absent).stands("aws_subnet.a", report.Absent)

		before := maps.Clone(p.aws.Calls)
		solve(nil).has().stands("aws_vpc.main", report.NeedsDecision)
		solve(choose("aws_vpc.main", vpcs[0])).has("aws_vpc.main", vpcs[0], "aws_subnet.a", subnets[0])
		if before["ListAll aws_vpc"] != 1 || !maps.Equal(before, p.aws.Calls) {
			t.Errorf("repeated answers have listed or read again: %v, then %v", before, p.aws.Calls)
		}
	})
}

func TestAnswerWithAWrongIDIsRefused(t *testing.T) {
	p, _, subnets := twinNetworks(t)
	p.inSession(func(_ *Session, solve func(Answers) *recovered) {
		for _, id := range []string{"vpc-0123456789abcdef0", subnets[0]} {
			got := solve(choose("aws_vpc.main", id)).has().stands("aws_vpc.main", report.NeedsDecision)
			if m := got.instance("aws_vpc.main").Match; !strings.Contains(m.Refusal, id) {
				t.Errorf("got the refusal %q, want one that names %s", m.Refusal, id)
			}
			if got.instance("aws_subnet.a").Standing() == report.Absent {
				t.Error("a wrong ID for its VPC has made the subnet absent")
			}
		}
	})
}

func TestAbandonedSolveLeavesTheSessionUsable(t *testing.T) {
	p, vpcs, subnets := twinNetworks(t)
	p.inSession(func(s *Session, solve func(Answers) *recovered) {
		ctx, cancel := context.WithCancel(t.Context())
		cancel()
		if _, err := s.Solve(ctx, nil); !errors.Is(err, context.Canceled) {
			t.Errorf("got %v, want the end of the context", err)
		}
		solve(Answers{"aws_vpc.main": {ID: vpcs[1]}}).has("aws_vpc.main", vpcs[1], "aws_subnet.a", subnets[1])
	})
}
