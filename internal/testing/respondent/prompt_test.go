package respondent

import (
	"testing"
	"time"
)

func TestReadsAQuestionBelowEarlierOutput(t *testing.T) {
	const p prompt = `Is it vpc-1?
Q1.  aws_vpc.main is vpc-1.

Q2.  module.network.aws_iam_policy.this["read only"]
     (modules/network/main.tf:12)
  Is it arn:aws:iam::123456789012:policy/a-name-that-is-br
  oken? (candidate 1 of 5)
  Yes or no depends on this reason.

  Other candidates (4)
  Enter an ID
> Skip
Up and Down select, Enter confirms, Ctrl-C stops.
`
	if !p.isMenu() || !p.isQuestion() || !p.offers(skip) || p.offers(sayYes) || p.otherCandidates() != 4 {
		t.Errorf("menu %t, question %t, skip %t, yes %t, %d others", p.isMenu(), p.isQuestion(), p.offers(skip), p.offers(sayYes), p.otherCandidates())
	}
	if got, want := p.address(), squeeze(`module.network.aws_iam_policy.this["read only"]`); got != want {
		t.Errorf("the address is %s, want %s", got, want)
	}
	const policy = "arn:aws:iam::123456789012:policy/a-name"
	for id, want := range map[string]bool{policy + "-that-is-broken": true, policy: false, "vpc-1": false} {
		if p.proposes(id) != want {
			t.Errorf("proposes %s: %t", id, !want)
		}
	}
}

func TestWaitsLeaveOutTheFirstQuestion(t *testing.T) {
	r := Run{Answers: []Answer{{Waited: time.Hour}, {Waited: 9}, {Waited: 1}, {Waited: 2}}}
	if median, longest := r.Waits(); median != 2 || longest != 9 {
		t.Errorf("median %d, longest %d", median, longest)
	}
}
