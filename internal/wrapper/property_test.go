package wrapper

import (
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

var seedCount = flag.Int("seeds", 200, "the number of sequences that TestRandomSequences runs")

// sequenceParts are the pieces of a random configuration. NAME changes with a rename, SOFT with an update, and HARD
// with a replacement.
var sequenceParts = []string{
	`resource "aws_vpc" "NAME" {; cidr_block = "10.HARD.0.0/16"; tags = { rev = "SOFT" }; }
	resource "aws_subnet" "NAME" {; count = 2; vpc_id = aws_vpc.NAME.id; cidr_block = "10.0.${count.index}.0/24"; }`,
	`resource "aws_route_table" "NAME" { vpc_id = "vpc-HARD" }
	resource "aws_route" "NAME" {; route_table_id = aws_route_table.NAME.id; destination_cidr_block = "0.0.0.0/0"; gateway_id = "igw-SOFT"; }`,
	`resource "aws_s3_bucket" "NAME" {; bucket = "data-HARD"; force_destroy = true; }
	resource "aws_s3_bucket_policy" "NAME" {; bucket = aws_s3_bucket.NAME.id; policy = "SOFT"; }`,
	`resource "aws_iam_role" "NAME" {; name_prefix = "app-HARD-"; description = "SOFT"; }
	resource "aws_iam_role_policy" "NAME" {; role = aws_iam_role.NAME.id; policy = "read"; }`,
	`resource "aws_iam_user" "NAME" { name = "ci-HARD" }
	resource "aws_iam_access_key" "NAME" { user = aws_iam_user.NAME.name }`,
	`resource "aws_instance" "NAME" {; ami = "ami-HARD"; instance_type = "SOFT"; lifecycle { create_before_destroy = true }; }`,
	`resource "aws_launch_template" "NAME" { image_id = "ami-SOFT" }`,
	`resource "aws_vpc_security_group_ingress_rule" "NAME" { description = "SOFT" }`,
	`resource "aws_sns_topic" "NAME" {; name = "events-HARD"; display_name = "SOFT"; }`,
	`resource "aws_ssm_parameter" "NAME" {; name = "/app/key"; value = "SOFT"; lifecycle { ignore_changes = [value] }; }`,
	`resource "aws_db_instance" "NAME" {; identifier = "db-HARD"; instance_class = "SOFT"; password = "secret"; }`,
	`resource "aws_future_widget" "NAME" {; count = 2; size = "SOFT"; }`,
}

type sequencePart struct {
	template         string
	name, soft, hard int
	removed          bool
}

var (
	declaredType = regexp.MustCompile(`resource "(\w+)"`)
	renamedName  = regexp.MustCompile(`\.r\d+`)
)

func (p *sequencePart) String() string {
	if p.removed {
		return ""
	}
	out := strings.NewReplacer("NAME", fmt.Sprint("r", p.name), "SOFT", strconv.Itoa(p.soft), "HARD", strconv.Itoa(p.hard)).Replace(p.template)
	for _, match := range declaredType.FindAllStringSubmatch(p.template, -1) {
		for n := range p.name {
			out += fmt.Sprintf("\nmoved {; from = %[1]s.r%[2]d; to = %[1]s.r%[3]d; }", match[1], n, n+1)
		}
	}
	return out + "\n"
}

// sequence is the life of one estate.
type sequence struct {
	*workdir
	dice    *rand.Rand
	parts   []*sequencePart
	history []cliState
	// healthy is set while the state is known to describe the account.
	healthy bool
}

// TestRandomSequences checks the four guarantees after every run of a random sequence. To repeat one sequence, pass
// -run 'TestRandomSequences/seed_7$'. To try more, pass -seeds.
func TestRandomSequences(t *testing.T) {
	for seed := range *seedCount {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			if seed >= 50 {
				tier.Needs(t, tier.Test)
			}
			t.Parallel()
			synctest.Test(t, func(t *testing.T) { // bindings contain the time
				dice := rand.New(rand.NewPCG(uint64(seed), 0)) //nolint:gosec // G404: the sequence must be repeatable.
				s := &sequence{workdir: newWorkdir(t, ""), dice: dice, healthy: true}
				for _, n := range dice.Perm(len(sequenceParts))[:2] {
					s.parts = append(s.parts, &sequencePart{template: sequenceParts[n]})
				}
				for range 8 {
					for range dice.IntN(3) {
						s.disturb()
					}
					time.Sleep(time.Minute)
					s.run()
				}
			})
		})
	}
}

// isProtected reports whether the guarantees about lost states and other owners apply.
func (s *sequence) isProtected() bool {
	return s.provider != "" && !slices.ContainsFunc(s.aws.Resources, func(r *fakeaws.Resource) bool {
		return !fakeaws.Types[r.TypeName].Untaggable && r.Binding() == ""
	})
}

// disturb does one of the things that happen between two runs.
func (s *sequence) disturb() {
	part := s.parts[s.dice.IntN(len(s.parts))]
	typeName := declaredType.FindStringSubmatch(part.template)[1]
	switch n := s.dice.IntN(10); {
	case n == 0:
		s.t.Log("edit", typeName)
		part.soft++
	case n == 1:
		s.t.Log("edit to replace", typeName)
		part.hard++
	case n == 2:
		s.t.Log("rename", typeName)
		part.name++
	case n == 3:
		s.t.Log("remove or add", typeName)
		part.removed = !part.removed
	case n == 4 && s.healthy || s.provider == "":
		s.provider = strings.TrimPrefix(shopEstate, s.provider)
		s.t.Logf("set the provider block to {%s}", s.provider)
	case !s.isProtected():
	case n <= 6:
		s.t.Log("lose the state")
		s.state, s.healthy = nil, false
	case n <= 8 && len(s.history) > 0:
		at := s.dice.IntN(len(s.history))
		if predatesProtection(s.history[at]) {
			return
		}
		s.t.Log("restore the state of run", at)
		s.state, s.healthy = s.history[at], false
	default:
		s.intrude()
	}
}

// predatesProtection reports whether a state has a resource without its binding. The guarantees do not cover restoring
// one: it cannot be told from the latest state after `mark -write`.
func predatesProtection(state cliState) bool {
	return slices.ContainsFunc(state, func(o tfstate.Object) bool {
		return strings.Contains(string(o.Attributes), `"tofu_binding":null`)
	})
}

// intrude applies and destroys the same configuration in a second workspace.
func (s *sequence) intrude() {
	other := s.workspace()
	other.provider = []string{shopEstate, `estate = "bank"`}[s.dice.IntN(2)]
	s.t.Logf("apply and destroy in a second workspace with {%s}", other.provider)
	for _, r := range []*cliResult{other.apply(), other.destroy().succeeds()} {
		for _, w := range r.writes {
			r.require(w.Resource.Creator.Location == other.location, "no write to the first workspace's resources")
		}
	}
}

// run applies or destroys, and compares that with what the bare provider does with a state that was never lost.
func (s *sequence) run() {
	s.config, s.saved = s.parts[0].String()+s.parts[1].String(), s.dice.IntN(2) == 0
	destroy, crashIn := s.dice.IntN(8) == 0, 0
	if s.isProtected() && s.dice.IntN(4) == 0 {
		crashIn = 1 + s.dice.IntN(6)
	}
	s.t.Logf("run %d: destroy=%t saved=%t crashIn=%d healthy=%t", len(s.history), destroy, s.saved, crashIn, s.healthy)
	plan, fenced, twin := s.makePlan(destroy), s.fenced(), s.bareTwin()
	bare := twin.applyPlan(twin.makePlan(destroy), false).succeeds()
	s.aws.CrashIn = crashIn
	r := s.applyPlan(plan, s.saved)
	s.aws.CrashIn, s.history = 0, append(s.history, s.state)
	s.t.Logf("  wrote %q, failed=%t", r.writes, r.failed())

	for _, w := range r.writes {
		r.require(!fenced[w.Resource] && !fenced[w.Resource.Parent], "no write to what a later state has adopted: %s", w)
	}
	// A duplicate is a create that the bare provider does not make, and a harmful adoption is such an update.
	expected := withoutNames(bare.effects())
	for _, effect := range withoutNames(r.effects()) {
		at := slices.Index(expected, effect)
		r.require(at >= 0, "only writes that the bare provider makes: %q", bare.effects())
		expected = slices.Delete(expected, at, at+1)
	}
	if s.healthy && upstream.ErrorText(r.diagnostics) != "Killed" {
		r.succeeds().require(len(expected) == 0, "the writes of the bare provider: %q", bare.effects())
		r.require(slices.Equal(disruptions(r), disruptions(bare)), "the plan of the bare provider: %q", bare.actions())
		r.require(s.provider == "" || s.isProtected(), "ownership tags on every resource")
	}
	s.healthy = !r.failed() && len(s.state) == len(s.aws.Resources) && len(s.fenced()) == 0
	if s.healthy && (destroy || s.parts[0].removed || s.parts[1].removed) {
		s.dataDir = s.t.TempDir() // an interrupted create that was never repeated would still count as evidence
	}
	if s.healthy && !destroy && len(r.writes) > 0 {
		s.plan().isEmpty()
	}
}

func withoutNames(lines []string) []string {
	for i, line := range lines {
		lines[i] = renamedName.ReplaceAllString(line, "")
	}
	slices.Sort(lines)
	return lines
}

// disruptions returns the planned actions other than updates.
func disruptions(r *cliResult) []string {
	return withoutNames(slices.DeleteFunc(r.actions(), func(action string) bool { return strings.HasPrefix(action, "update ") }))
}

// fenced returns the resources that the state knows by another binding than they have.
func (s *sequence) fenced() map[*fakeaws.Resource]bool {
	out := map[*fakeaws.Resource]bool{}
	for _, o := range s.state {
		var stored struct {
			ID      string `json:"id"`
			Binding string `json:"tofu_binding"`
		}
		if err := json.Unmarshal(o.Attributes, &stored); err != nil {
			s.t.Fatal(err)
		}
		if r := s.aws.Find(o.Address.Type, stored.ID, ""); r != nil && stored.Binding != "" && r.Binding() != stored.Binding {
			out[r] = true
		}
	}
	return out
}

// bareTwin returns a copy of the account without ownership tags, and a state that has all its resources.
func (s *sequence) bareTwin() *workdir {
	twin := *s.workdir
	twin.bare, twin.aws, twin.state = true, &fakeaws.Account{Serial: s.aws.Serial}, nil
	copies := map[*fakeaws.Resource]*fakeaws.Resource{}
	for _, r := range s.aws.Resources {
		copies[r] = &fakeaws.Resource{
			TypeName: r.TypeName, Attributes: maps.Clone(r.Attributes), Tags: fakeaws.UserTags(r.Tags),
			Parent: copies[r.Parent], Creator: r.Creator,
		}
		twin.aws.Resources = append(twin.aws.Resources, copies[r])
		address := must(markers.Parse(renamedName.ReplaceAllString(r.Creator.Address, ".r0")))
		if at := twin.state.index(address, ""); at >= 0 { // an unfinished create_before_destroy
			twin.state[at].Deposed = r.ID()
		}
		stored := maps.Clone(r.Attributes)
		maps.DeleteFunc(stored, func(_, value string) bool { return value == "" })
		twin.state = append(twin.state, tfstate.Object{Address: address, Attributes: must(json.Marshal(stored))})
	}
	return &twin
}
