package interview

import (
	"fmt"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"github.com/tofu-estate/terraform-provider-estate/internal/command/importreport"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

func difference(argument string, configured, live any) report.Difference {
	return report.Difference{Argument: argument, Kind: report.OtherValue, Values: report.Values{Configured: configured, Live: live}}
}

func webGroup() *account {
	i := ambiguous("aws_security_group.web", "sg-0d768a9a", "sg-2")
	i.Match.Evidence = "No security group has the configured name."
	description, tags := difference("description", nil, "launch-wizard-1 created"), difference("tags", nil, nil)
	description.Replaces = true
	tags.Parts = []report.Part{{Path: "tags.Name", Values: report.Values{Configured: "shop", Live: "shop-web"}}}
	c := &i.Match.Candidates[0]
	c.Traits, c.Configured = []string{`tags.Name = "shop-web"`, `vpc_id = "vpc-1"`, `owner_id = "123456789012"`}, []string{`vpc_id = "vpc-1"`}
	c.ReadOnly = []string{`domain_name = "computed.example.com"`}
	c.Traits = append(c.Traits, c.ReadOnly...)
	c.Values = []report.Difference{description, tags, difference("token", report.Sensitive, report.Sensitive)}
	c.Reasons = []string{"Your instance uses it."}
	return accountWith(i, after(i.Address, open("aws_rule.ssh", "unknown")))
}

func TestQuestionShowsCodeAndResourceSideBySide(t *testing.T) {
	const want = `
Q1.  aws_security_group.web (main.tf:23)
  Is it sg-0d768a9a? (candidate 1 of 2)
                 Your code          AWS
  ! description  not set            "launch-wizard-1 created"
  ~ tags.Name    "shop"             "shop-web"
  = vpc_id       "vpc-1"            "vpc-1"
    owner_id                        "123456789012"
  ~ token        (sensitive value)  (sensitive value)

  An apply would REPLACE it, unless you change the values marked with !.
  Your instance uses it. No security group has the configured name.
  1 more instance waits for the answer: aws_rule.ssh.
Yes
Other candidates (1)
List the instances that wait
Enter an ID
It is new: the next apply will create it
Skip`
	if got := converse(t, webGroup(), nothingKept(t), "", " => Skip").screens[0]; got != want {
		t.Errorf("got:%s\nwant:%s", got, want)
	}
}

const longARN = "arn:aws:elasticloadbalancing:eu-central-1:123456789012:listener-rule/app/shop-production/50dc6c495c0c9188/f2f7dc8efc522ab2/"

// crowded has a question with more of everything than a screen holds, and with text that would control a terminal.
func crowded() *account {
	const address = `aws_lb_listener_rule.production_services_of_the_shop["checkout-and-payment-service.eu-central-1.example.com"]`
	i := ambiguous(address, longARN+"1", longARN+"2\x1b[2J")
	i.Match.Evidence = strings.Repeat("Several rules fit the configuration. ", 12) + "\x1b]0;title\a"
	c := &i.Match.Candidates[0]
	c.Owner, c.Releasable = "The stack base has it.", true
	c.Traits = []string{"tags.\x1b[1m = \"" + strings.Repeat("世界", 40) + "\"", `listener_arn = "` + longARN + `"`}
	c.Values = []report.Difference{difference("target_group_arn", longARN+"blue", longARN+"green")}
	for n := range 20 {
		c.Values = append(c.Values, difference(fmt.Sprintf("condition[%d].http_header[0].http_header_name", n), "a", "b\nc"))
	}
	a := accountWith(ambiguous("aws_vpc.first", "vpc-1"), i, ambiguous("aws_vpc.last", "vpc-2"))
	for n := range 30 {
		a.instances = append(a.instances, after(address, open(fmt.Sprintf("aws_route53_record.aliases_of_the_shop[%d]", n), "unknown")))
	}
	return a
}

func TestShortCardCountsWithoutNaming(t *testing.T) {
	q := &card{number: 1}
	q.Instance = ambiguous("aws_vpc.main", "vpc-1")
	q.Waiting = []report.Instance{{Address: `module.service["s0"].aws_vpc_security_group_ingress_rule.https`}}
	lines, isWhole := canvas{width: 79}.card(q, 1)
	if got := lines[len(lines)-1]; isWhole || got != "  1 more instance waits for the answer." {
		t.Errorf("the card ends with %q", got)
	}
}

func TestEveryPromptFitsTheScreen(t *testing.T) {
	u := converse(t, crowded(), nothingKept(t), "", "aws_vpc.first => Skip",
		"The stack base has it. => List the instances that wait", "aliases_of_the_shop[0] => More", "aliases_of_the_shop[29] => Back",
		`/green" => Show all details`, "Several rules => More", `blue" => Back`,
		"30 more instances wait => Other", "Which candidate => Enter", "candidate 2 of 2 => Enter an ID", "Enter the ID => ", " => Skip all")
	for _, screen := range append(u.screens, strings.Join(u.printed, "\n")) {
		lines := strings.Split(screen, "\n")
		if len(lines)+menuMargin > 24 || strings.ContainsAny(screen, "\x1b\a") {
			t.Errorf("%d lines, or a control character:\n%q", len(lines), screen)
		}
		for _, line := range lines {
			if ansi.StringWidth(line) >= 80 {
				t.Errorf("too wide: %s", line)
			}
		}
	}
}

func TestYesIsNotSelectedAmongTwins(t *testing.T) {
	i := ambiguous("aws_vpc.main", "vpc-1", "vpc-2")
	for n, isLikelyWanted := range []bool{true, false} {
		i.Match.Candidates[n].Reasons = []string{"It has the configured cidr_block."}
		q := importreport.New(&report.Result{Instances: []report.Instance{i}}, true).Agenda()[0]
		warnings := (&card{Question: q}).warnings()
		if isLikely(q, q.Offers[0]) != isLikelyWanted || (len(warnings) == 0) != isLikelyWanted {
			t.Errorf("with the same reason for %d candidates: likely is %t, and the warnings are %q", n+1, !isLikelyWanted, warnings)
		}
	}
}
