package acceptance

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
)

// typesEstate is that of the table's objects.
const typesEstate = "types"

// survey takes the rows through their lives.
type survey struct {
	t    *testing.T
	rows []*row
}

// TestTypes is `make types TYPES=all`. It takes the types of hashicorp/aws that carry tags through their life inside our wrapper, and writes a table
// of what came of each: whether the object is marked, whether the plan after it is that of hashicorp/aws alone, and by what the object is
// found again when the state is lost.
//
// The configurations are in testdata/types, the smallest that a type takes, a file for each group of services; a new type is a block there
// and nothing else. All of them go through one CLI together, for objects are cheap and commands are not. What the emulator cannot make, or
// hashicorp/aws alone cannot read there, is listed with the reason and goes no further.
func TestTypes(t *testing.T) {
	only := os.Getenv("ESTATE_TYPES")
	if only == "" {
		t.Skip("run it with make types TYPES=all")
	}
	version := regexp.MustCompile(`_v([0-9.]+)`).FindStringSubmatch(filepath.Base(harness.RealAWS))
	if version == nil {
		t.Fatal("name the real hashicorp/aws, by the file name that it was released with:\n  make types ESTATE_AWS=…/terraform-provider-aws_v5.100.0_x5")
	}
	s := &survey{t: t, rows: readBlocks(t, filepath.Join("testdata", "types"), only)}
	p := s.open(openSandbox(s.t), bare)
	s.settle(p, func(r *row) *outcome { return &r.alone })
	p = s.open(openSandbox(s.t), wrapped, fmt.Sprintf("estate = %q", typesEstate))
	s.settle(p, func(r *row) *outcome { return &r.wrapped })
	s.back(p)
	s.lose(p)
	report := filepath.Join(harness.Root, ".cache", "types-survey.md")
	must(t, os.WriteFile(report, []byte(s.markdown(version[1])), 0o644))
	step("wrote " + report)
}

// place is a workspace whose hashicorp/aws is one of the two.
type place struct {
	*Workspace
	kind string
}

func (s *survey) open(account *Sandbox, kind string, arguments ...string) *place {
	step(kind)
	p := &place{account.NewWorkspace(harness.CLIs[len(harness.CLIs)-1], s.t.TempDir()), kind}
	p.Env = []string{"TF_CLI_ARGS_plan=-parallelism=20", "TF_CLI_ARGS_apply=-parallelism=20"}
	startAWS(s.t, p.Workspace, kind, AWSBlock(append(arguments, "max_retries = 2")...), "")
	return p
}

// write gives the place those rows that keep chooses. Names of buckets are one space for all accounts: the account in testdata stands for
// that of the place.
func (s *survey) write(p *place, keep func(*row) bool) {
	must(s.t, p.Write("main.tf", strings.ReplaceAll(s.configuration(keep, p.kind == wrapped), "111122223333", p.Account)))
}

// settle makes what goes on and plans again, and notes what could not be made and what that plan would change.
func (s *survey) settle(p *place, in func(*row) *outcome) {
	s.plan(p, in)
	step("apply")
	if applied := p.ApplyPlan(s.t.Context()); applied.Err != nil {
		s.note(applied, in)
	}
	there := p.MustState(s.t)
	for _, r := range s.rows {
		i, ok := there[r.address]
		if ok {
			_, r.carries = i.Attributes["tags"]
		} else if r.lives() {
			in(r).failed = "what it refers to could not be made"
		}
	}
	plan := s.plan(p, in)
	for _, r := range s.rows {
		in(r).plan = plan.Change(r.address).Action
	}
}

// plan plans the rows that go on. What stops it is noted, and left out of the next try: of the configuration, and of the state, where an
// object that cannot be read stops every plan.
func (s *survey) plan(p *place, in func(*row) *outcome) Plan {
	for {
		step("plan")
		var gone []string
		for address := range p.MustState(s.t) {
			if !s.row(address).goesOn() {
				gone = append(gone, address)
			}
		}
		if len(gone) > 0 {
			p.StateRm(s.t.Context(), gone...).Must(s.t)
		}
		s.write(p, (*row).goesOn)
		plan := p.Plan(s.t.Context())
		if plan.Err == nil {
			return plan
		}
		s.note(plan.Result, in)
	}
}

func (s *survey) row(address string) *row {
	for _, r := range s.rows {
		if r.address == address {
			return r
		}
	}
	return nil
}

// note notes what the errors of a command are about. One that no row explains ends the survey, as does a crash of hashicorp/aws, which
// takes down whatever else is under way.
func (s *survey) note(result Result, in func(*row) *outcome) {
	noted := false
	for _, d := range result.Errors() {
		r := s.row(d.Address)
		if r == nil || strings.Contains(d.Summary, "Plugin did not respond") {
			s.t.Fatalf("take out of testdata what this is about: %v", d)
		}
		if in(r).failed == "" {
			in(r).failed, noted = strings.TrimSpace(d.Summary+" "+d.Detail), true
		}
	}
	if !noted {
		result.Must(s.t)
	}
}

// back plans with hashicorp/aws alone from the state of the wrapped one, which shows the tags as they are on the objects.
func (s *survey) back(from *place) {
	p := s.open(from.Sandbox, bare)
	state, err := from.StateText()
	must(s.t, err)
	must(s.t, p.SetStateText(state))
	s.write(p, (*row).lives)
	plan := p.Plan(s.t.Context())
	plan.Must(s.t)
	for address, v := range plan.Values(s.t) {
		if r := s.row(address); r != nil {
			r.identity, r.tags = identity(v.Before), map[string]string{}
			r.arn, _ = v.Before["arn"].(string)
			tags, _ := v.Before["tags"].(map[string]any)
			for key, value := range tags {
				r.tags[key], _ = value.(string)
			}
		}
	}
}

// identity tells an object from others: by its ARN, for the emulator's queues have URLs of their own, and without its revision, which each
// change makes anew.
func identity(attributes map[string]any) string {
	for _, name := range []string{"arn_prefix", "arn", "id"} {
		if text, _ := attributes[name].(string); text != "" {
			return text
		}
	}
	return ""
}

// lose deletes the state and plans twice, before and after the objects are in the index of the tagging API; then it applies.
func (s *survey) lose(p *place) {
	must(s.t, p.ForgetState())
	for _, listed := range []bool{false, true} {
		s.index(p, listed)
		for _, d := range s.plan(p, func(r *row) *outcome { return &r.lost }).Warnings() {
			r := s.row(d.Address)
			switch {
			case r == nil || r.by != "" || !strings.HasSuffix(d.Summary, " will be adopted"):
			case listed:
				r.by = "list of tags"
			case strings.Contains(r.arn, ":ec2:"):
				r.by = "EC2's tags"
			default:
				r.by = "arguments"
			}
		}
	}
	step("apply")
	said := map[string]string{}
	for _, d := range p.ApplyPlan(s.t.Context()).Errors() {
		said[d.Address] = d.Summary + " " + d.Detail
	}
	now := p.MustState(s.t)
	for _, r := range s.rows {
		r.again = r.found(identity(now[r.address].Attributes), said[r.address])
	}
}

// index has the tagging API show nothing, as an index that lags, or all that AWS documents to be in it: the emulator's lists few types.
// https://docs.aws.amazon.com/resourcegroupstagging/latest/APIReference/supported-services.html has all but users and roles of IAM.
func (s *survey) index(p *place, full bool) {
	type tag struct{ Key, Value string }
	type resource struct {
		ResourceARN string
		Tags        []tag
	}
	shown := map[string][]resource{Region: {}, "us-east-1": {}} // the second has the objects of global services
	for _, r := range s.rows {
		parts := strings.SplitN(r.arn, ":", 6)
		if !full || !r.marked() || len(parts) < 6 || parts[2] == "iam" && (strings.HasPrefix(parts[5], "user/") || strings.HasPrefix(parts[5], "role/")) {
			continue
		}
		region := parts[3]
		if region == "" {
			region = "us-east-1"
		}
		o := resource{ResourceARN: r.arn}
		for key, value := range r.tags {
			o.Tags = append(o.Tags, tag{key, value})
		}
		shown[region] = append(shown[region], o)
	}
	p.Proxy.ClearRules()
	for region, resources := range shown {
		answer, _ := json.Marshal(map[string]any{"ResourceTagMappingList": resources}) // texts alone
		here := func(c faultproxy.Call) bool { return c.Region == region }
		p.Proxy.On(faultproxy.And(faultproxy.Action("tagging:GetResources"), here), faultproxy.Edit(func([]byte) []byte { return answer }))
	}
}

// step says how far the survey is.
func step(what string) { fmt.Fprintln(os.Stderr, time.Now().Format(time.TimeOnly), what) }
