package interview

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

func accountWith(instances ...report.Instance) *account { return &account{instances: instances} }

func network() *account {
	return accountWith(
		open("aws_acl.unlisted", match.StatusUnknown), open("aws_queue.absent", match.StatusAbsent),
		ambiguous("aws_key.key", "key-1", "key-2"), after("aws_vpc.vpc", ambiguous("aws_group.group", "sg-1")),
		proposed("aws_role.role", "role-1", "aws_role.role", 2), proposed("aws_vpc.vpc", "vpc-1", "aws_vpc.vpc", 1),
		proposed("aws_subnet.subnet", "subnet-1", "aws_vpc.vpc", 1))
}

func mustHaveCalls(t *testing.T, a *account, want ...string) {
	t.Helper()
	if !slices.Equal(a.calls, want) {
		t.Errorf("solved for %q, want %q", a.calls, want)
	}
}

func TestAsksInOrderAndSolvesOnceForEachRound(t *testing.T) {
	a := network()
	u := converse(t, a, nothingKept(t), "group=sg-1 key=key-1 role=role-1 unlisted=acl-1 vpc=vpc-1",
		"Q1. aws_vpc.vpc (main.tf:23) Is it vpc-1? => Show what follows",
		"too: - aws_subnet.subnet (subnet-1). These instances wait for the answer, which may settle them: - aws_group.group => Back",
		"1 more instance follows, and 1 more instance waits => Enter",
		"Q2. aws_key.key => Yes", "Q3. aws_role.role => Yes", "Q4. aws_group.group => Yes",
		"Q5. aws_acl.unlisted => Enter", `Enter the ID =>  "acl-1" `)
	mustHaveCalls(t, a, "key=key-1 vpc=vpc-1", "group=sg-1 key=key-1 role=role-1 vpc=vpc-1", "group=sg-1 key=key-1 role=role-1 unlisted=acl-1 vpc=vpc-1")
	if len(u.printed) != 6 || u.printed[1] != "Q1.  aws_vpc.vpc is vpc-1." {
		t.Errorf("left on the screen: %q", u.printed)
	}
}

func TestSolvesWhileTheUserReads(t *testing.T) {
	a := accountWith(ambiguous("aws_key.a", "key-1"))
	converse(t, a, nothingKept(t), "interrupted", "aws_key.a => ^C")
	mustHaveCalls(t, a, "a=key-1")
}

func TestAnotherAnswerCancelsTheBackground(t *testing.T) {
	a := accountWith(ambiguous("aws_key.a", "key-1", "key-2"))
	a.hold = func(ctx context.Context, answers recovery.Answers) error {
		if describe(answers) == "a=key-1" {
			select {
			case <-ctx.Done():
			case <-time.After(time.Hour): // the clock of the test, which moves only if all else waits
				return errors.New("the match was not canceled")
			}
		}
		return ctx.Err()
	}
	converse(t, a, nothingKept(t), "a=key-2", "Is it key-1? => Other", "key-1 key-2 => Enter", "Is it key-2? (candidate 2 of 2) => Yes")
	converse(t, a, nothingKept(t), "", "Is it key-1? => Skip")
	mustHaveCalls(t, a, "a=key-1", "a=key-2", "a=key-1")
}

func TestOnlyANeededSolveCanFail(t *testing.T) {
	a := accountWith(ambiguous("aws_key.a", "key-1"))
	a.hold = func(context.Context, recovery.Answers) error { return errors.New("denied") }
	converse(t, a, nothingKept(t), "", "aws_key.a => Skip")
	k := nothingKept(t)
	converse(t, a, k, "denied", "aws_key.a => Yes")
	if got := describe(load(t, k.path, k.scope).Answers()); got != "a=key-1" {
		t.Errorf("kept %q", got)
	}
}

func TestATakenResourceIsNotOffered(t *testing.T) {
	a := accountWith(proposed("aws_vpc.vpc", "vpc-1", "aws_vpc.vpc", 1), proposed("aws_key.follower", "key-0", "aws_vpc.vpc", 1),
		ambiguous("aws_key.a", "key-0", "key-1", "key-2"), ambiguous("aws_key.b", "key-1", "key-2"), ambiguous("aws_alias.c", "key-1"))
	converse(t, a, nothingKept(t), "a=key-1 b=key-2 c=key-1 vpc=vpc-1", "aws_vpc.vpc => Yes", "Is it key-1? (candidate 1 of 2) => Yes",
		"Is it key-2? Yes Enter => Enter an ID", "aws_key.b => key-1", "has made it the resource of aws_key.a => Yes", "Is it key-1? => Yes")
	mustHaveCalls(t, a, "a=key-1 b=key-2 c=key-1 vpc=vpc-1")
}

func TestNewWarnsIfThePlaceIsTaken(t *testing.T) {
	i := ambiguous("aws_subnet.a", "subnet-1")
	i.Match.Evidence = match.PlaceIsTaken + " The subnet subnet-1 has its range."
	converse(t, accountWith(i), nothingKept(t), "a=new", "It is new: creating it will FAIL => It is new")
}

func TestNewWarnsIfTheCreateTakesOver(t *testing.T) {
	for _, typeName := range []string{"aws_default_security_group", "aws_s3_bucket_notification"} {
		i := ambiguous(typeName+".a", "x-1")
		i.Type, i.Match.Evidence = typeName, match.PlaceIsTaken
		converse(t, accountWith(i), nothingKept(t), "a=new", "It is new: the block TAKES OVER => It is new")
	}
}

func TestGoBack(t *testing.T) {
	a, k := network(), nothingKept(t)
	u := converse(t, a, k, "key=new vpc=new",
		"aws_vpc.vpc => Yes", "aws_key.key => Yes", "Go back to aws_key.key => Go back", "Q2. aws_key.key => Go back",
		"Q1. aws_vpc.vpc => It is new", "aws_key.key => Skip", "aws_role.role => Go back", "aws_key.key => It is new",
		"aws_role.role => Skip all")
	if strings.Contains(u.screens[0], "Go back") {
		t.Errorf("the first question can go back:\n%s", u.screens[0])
	}
	if got := describe(load(t, k.path, k.scope).Answers()); got != "key=new vpc=new" {
		t.Errorf("kept %q", got)
	}
}

func TestSkippedQuestionsComeBackOnlyInTheNextRun(t *testing.T) {
	a, k := network(), nothingKept(t)
	converse(t, a, k, "key=key-1", "aws_vpc.vpc => Skip", "may rest on the one for aws_vpc.vpc, which you skipped => Skip",
		"aws_key.key => Yes", "Q4. aws_acl.unlisted => Skip")
	if u := converse(t, a, k, "key=key-1"); len(u.printed) > 0 {
		t.Errorf("a second call printed %q", u.printed)
	}
	converse(t, a, load(t, k.path, k.scope), "key=key-1", "Q2. aws_vpc.vpc => Skip all the rest")
}

func TestARefusedAnswerIsAskedAgain(t *testing.T) {
	a, k := accountWith(ambiguous("aws_key.a", "key-1"), ambiguous("aws_vpc.b", "vpc-1")), nothingKept(t)
	u := converse(t, a, k, "interrupted", "aws_key.a => Enter an ID", "aws_key.a => ", "Is it key-1? => Enter an ID", "aws_key.a => wrong",
		"Q1. aws_key.a (main.tf:23) wrong cannot be used. No resource has that ID. Is it key-1? => Enter", "Enter the ID => ^C")
	if got := describe(load(t, k.path, k.scope).Answers()); got != "" || strings.Contains(strings.Join(u.printed, " "), "is wrong") {
		t.Errorf("kept %q, and printed %q", got, u.printed)
	}
}

func TestARefusedAnswerOfAnEarlierRunIsDropped(t *testing.T) {
	k := nothingKept(t)
	for _, address := range []string{"aws_key.a", "aws_queue.absent"} {
		if err := k.add(step{Address: address, Answer: recovery.Answer{ID: "wrong"}}); err != nil {
			t.Fatal(err)
		}
	}
	a := accountWith(ambiguous("aws_key.a", "key-1"), open("aws_queue.absent", match.StatusAbsent))
	u := converse(t, a, k, "a=key-1", "No resource has that ID. Is it key-1? => Yes")
	if last := u.printed[len(u.printed)-1]; last != "aws_queue.absent: wrong cannot be used. No resource has that ID." {
		t.Errorf("the reason for an instance that is no question is missing: %q", u.printed)
	}
}

func TestTheNextRunGoesOnAndCanGoBack(t *testing.T) {
	a, k := network(), nothingKept(t)
	converse(t, a, k, "interrupted", "aws_vpc.vpc => Yes", "aws_key.key => Yes", "aws_role.role => ^C")
	u := converse(t, a, load(t, k.path, k.scope), "key=new vpc=vpc-1", "Q3. aws_role.role => Go back", "Q2. aws_key.key => It is new",
		"aws_role.role => Skip all")
	if text := strings.Join(u.printed, "\n"); !strings.Contains(text, "Using 2 answers") || !strings.Contains(text, "aws_key.key is key-1.") {
		t.Errorf("the kept answers are not shown:\n%s", text)
	}
}

func TestAnotherOwnersResource(t *testing.T) {
	i := ambiguous("aws_key.a", "key-1", "key-2")
	i.Match.Candidates[0].Owner, i.Match.Candidates[0].Releasable = "The stack base has it.", true
	i.Match.Candidates[1].Owner = "AWS manages it."
	converse(t, accountWith(i), nothingKept(t), "", "The stack base has it. If you adopt it => Enter")
	u := converse(t, accountWith(i), nothingKept(t), "a=key-1", "key-1 => Enter an ID", "aws_key.a => key-2",
		"key-2 is similar, but cannot be chosen. AWS manages it. => Other", "key-1 has another owner => key-1", "key-1 => Yes, adopt it")
	if strings.Contains(u.screens[2], "Yes") {
		t.Errorf("a resource that cannot be released can be chosen:\n%s", u.screens[2])
	}
}

func TestOpenInstancesThatWaitAreNotAsked(t *testing.T) {
	child := open("aws_rule.child", match.StatusUnknown)
	child.FollowsFrom = "aws_acl.parent"
	a := accountWith(child, open("aws_acl.parent", match.StatusUnknown), open("random_id.other", match.StatusUnknown),
		after("aws_x.b", ambiguous("aws_x.a", "x-1")), after("aws_x.a", ambiguous("aws_x.b", "x-2")))
	converse(t, a, nothingKept(t), "", "aws_x.a => Skip", "aws_x.b => Skip", "1 more instance waits for the answer: aws_rule.child. => Skip")
}
