package acceptance

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// routed is a network whose route can lead to another gateway.
const routed = `
resource "aws_route_table" "a" {
  vpc_id = aws_vpc.a.id
}

resource "aws_internet_gateway" "x" {
  tags = { Name = "x" }
}

resource "aws_internet_gateway" "y" {
  tags = { Name = "y" }
}

resource "aws_route" "a" {
  route_table_id         = aws_route_table.a.id
  destination_cidr_block = "0.0.0.0/0"
  gateway_id             = aws_internet_gateway.%s.id
}
`

// TestWrappedAdvice does to the letter what messages around hashicorp/aws offer to whoever keeps an object: nothing is made or destroyed,
// and nothing is left to do. What all types say the engine's TestAdvice follows.
func TestWrappedAdvice(t *testing.T) {
	tier.Needs(t, tier.CI)
	withWrapped(t, onlyVpc("")+fmt.Sprintf(routed, "x"), func(t *testing.T, w *Workspace) {
		ctx := t.Context()
		w.Apply(ctx).Must(t)
		before := ids(t, w)
		copied := w.NewWorkspace(w.CLI, t.TempDir())
		startAWS(t, copied, wrapped, AWSBlock(`estate = "shop"`), onlyVpc("")+fmt.Sprintf(routed, "y"))
		for _, c := range []struct {
			says    string
			in      *Workspace
			happens func()
		}{
			{"Existing aws_route is in the way", w, func() {
				w.StateRm(ctx, "aws_route.a").Must(t)
				must(t, w.Write("main.tf", onlyVpc("")+fmt.Sprintf(routed, "y")))
			}},
			{"Resource managed by another state", copied, func() {}},
			{"Resource managed by another state", w, func() { must(t, w.Write("main.tf", onlyVpc("enable_dns_hostnames = true")+fmt.Sprintf(routed, "y"))) }},
		} {
			c.happens()
			refused, mark := c.in.Apply(ctx).MustFail(t), w.Proxy.Mark()
			c.in.follow(t, refused, c.says)
			c.in.Plan(ctx).MustBeEmpty(t)
			if now := ids(t, c.in); !maps.Equal(now, before) {
				t.Errorf("%s: the state held %v and holds %v", c.says, before, now)
			}
			w.MustNotCreate(t, mark)
			w.MustCall(t, mark, "delete", 0, Deletes())
		}
	})
}

// follow runs the last lines that a message offers. What stops a run comes before what is only a warning about other objects.
func (w *Workspace) follow(t *testing.T, r Result, summary string) {
	t.Helper()
	said := slices.DeleteFunc(slices.Clone(r.Diagnostics), func(d Diagnostic) bool { return d.Summary != summary })
	if len(said) == 0 {
		t.Fatalf("%s did not say %q\n%s", r.Command, summary, r.explain())
	}
	slices.SortStableFunc(said, func(a, b Diagnostic) int { return strings.Compare(a.Severity, b.Severity) }) // error, warning
	ways := regexp.MustCompile(`(?m)(^  \S.*\n?)+`).FindAllString(said[0].Detail, -1)
	env := w.Env
	defer func() { w.Env = env }()
	for line := range strings.Lines(ways[len(ways)-1]) {
		set, command, _ := strings.Cut(strings.ReplaceAll(strings.TrimSpace(line), "'", ""), w.CLI.Command()+" ")
		w.Env = append(slices.Clip(env), strings.Fields(set)...)
		args := strings.Fields(command)
		if args[0] == "apply" {
			args = append(args, "-auto-approve")
		}
		w.Run(t.Context(), args...).Must(t)
	}
}
