package recovery

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/verdict"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
)

// moves requires exactly these moved blocks, each as "FROM TO".
func (r *recovered) moves(want ...string) *recovered {
	r.t.Helper()
	var got []string
	for _, move := range r.result.Moves {
		got = append(got, move.From+" "+move.To)
	}
	if !slices.Equal(slices.Sorted(slices.Values(got)), slices.Sorted(slices.Values(want))) {
		r.t.Fatalf("got the moves %q, want %q: %q", got, want, r.reasons)
	}
	return r
}

// withModule rebuilds the state of a configuration with the module ./m.
func (p *project) withModule(module string) *recovered {
	p.t.Helper()
	dir, o := p.write(), p.Options
	p.check(os.Mkdir(filepath.Join(dir, "m"), 0o700))
	p.check(os.WriteFile(filepath.Join(dir, "m", "main.tf"), []byte(strings.ReplaceAll(module, ";", "\n")), 0o600))
	o.CLI, o.Environment = p.cli.In(dir), fakeaws.Environment{Account: p.aws, Bare: p.bare}
	return p.recoveredFrom(Run(p.t.Context(), o))
}

// paste adds the blocks in the warnings of a result to the configuration, and requires that nothing is then created or destroyed.
func (p *project) paste(r *recovered, module string) {
	p.t.Helper()
	for line := range strings.Lines(strings.Join(r.warnings, "\n")) {
		if strings.HasPrefix(line, "  ") {
			p.config += line
		}
	}
	p.Prior = r.result.State
	after := p.withModule(module).has().moves()
	if actions := after.result.NextPlan.Actions; !after.result.Matched() || len(actions) > 1 || len(actions) == 1 && actions[report.Update] == 0 {
		p.t.Errorf("got the actions %v after the moves: %q", actions, after.reasons)
	}
}

func TestRenamedBlockGetsAMovedBlock(t *testing.T) {
	p := untaggedProject(t).declare("aws_iam_role.new", `name = "app"`, `description = "edited too"`)
	p.Prior = p.applied("aws_iam_role.old", p.add("aws_iam_role", nil, "name=app"))
	r := p.rebuildState().storesPrior(p).moves("aws_iam_role.old aws_iam_role.new").stands("aws_iam_role.new", report.NeedsDecision)
	old, renamed := r.instance("aws_iam_role.old"), r.instance("aws_iam_role.new")
	if old.MovedTo != renamed.Address || old.Action != report.Destroy || renamed.MovedFrom != old.Address || r.result.Matched() {
		t.Errorf("got %+v and %+v", old, renamed)
	}
	harms := verdict.Predict(r.result).Harms()
	if len(harms) != 2 || !harms[0].Has(verdict.Destroys) || !strings.Contains(harms[1].Effects[0].Prevention, "moved blocks") {
		t.Errorf("got the harms %+v, want the destroy and the create", harms)
	}
	p.paste(r, "")
}

func TestNetworkMovesIntoAModuleDespiteATwin(t *testing.T) {
	p := untaggedProject(t).network()
	module, addresses := p.config, map[string]string{}
	p.deployNetwork("prod")
	ours := p.deployNetwork("prod")
	p.config, p.Prior = `module "net" {;source = "./m";};`, p.applied(pairs(ours)...)
	var want []string
	for address, id := range ours {
		block, _, _ := strings.Cut(address, "[")
		want, addresses["module.old."+address] = append(want, block+" module.net."+block), id
	}
	p.paste(p.withModule(module).storesPrior(p).moves(slices.Compact(slices.Sorted(slices.Values(want)))...), module)

	p.config, p.Prior = `module "net" {;source = "./m";};`, p.applied(pairs(addresses)...)
	p.paste(p.withModule(module).storesPrior(p).moves("module.old module.net"), module)
}

func TestCountBecomesForEach(t *testing.T) {
	p := untaggedProject(t).declare("aws_vpc.v", `for_each = { a = "10.1.0.0/16", b = "10.0.0.0/16" }`, "cidr_block = each.value")
	p.Prior = p.applied("aws_vpc.v[0]", p.add("aws_vpc", nil, "cidr_block=10.0.0.0/16"), "aws_vpc.v[1]", p.add("aws_vpc", nil, "cidr_block=10.1.0.0/16"))
	p.paste(p.rebuildState().storesPrior(p).moves(`aws_vpc.v[0] aws_vpc.v["b"]`, `aws_vpc.v[1] aws_vpc.v["a"]`), "")
}

func TestFoundInstanceDoesNotBlockTheMoveOfItsSiblings(t *testing.T) {
	p := untaggedProject(t).declare("aws_iam_role.new", "count = 2", `name = "r${count.index}"`)
	p.Prior = p.applied("aws_iam_role.old[0]", p.add("aws_iam_role", nil, "name=r0"))
	p.add("aws_iam_role", nil, "name=r1")
	p.paste(p.rebuildState().has("aws_iam_role.new[1]", "r1").moves("aws_iam_role.old[0] aws_iam_role.new[0]"), "")
}

func TestChangedResourceIsPairedOnlyIfItStays(t *testing.T) {
	for arguments, isPaired := range map[string]bool{
		`ami = "a";instance_type = "large";tags = { Name = "web" }`:    true,
		`ami = "b";instance_type = "small";tags = { Name = "web" }`:    false,
		`ami = "a";instance_type = "small";tags = { Name = "worker" }`: false,
	} {
		t.Run(arguments, func(t *testing.T) {
			p := untaggedProject(t).declare("aws_instance.new", arguments)
			p.Prior = p.applied("aws_instance.old", p.add("aws_instance", nameTag("web"), "ami=a", "instance_type=small"))
			if r := p.rebuildState().storesPrior(p); isPaired {
				p.paste(r.moves("aws_instance.old aws_instance.new"), "")
			} else {
				r.moves()
			}
		})
	}
}

func TestOtherResourceIsNotPaired(t *testing.T) {
	for name, change := range map[string]func(*project){
		"name":    func(p *project) { p.config = strings.Replace(p.config, `"app"`, `"other"`, 1) },
		"removed": func(p *project) { p.config += "removed {;from = aws_iam_role.old;};" },
		"account": func(p *project) {
			p.Prior = []byte(strings.ReplaceAll(string(p.Prior), fakeaws.AccountID, "999999999999"))
		},
	} {
		t.Run(name, func(t *testing.T) {
			p := untaggedProject(t).declare("aws_iam_role.new", `name = "app"`, `description = "same"`)
			p.Prior = p.applied("aws_iam_role.old", p.add("aws_iam_role", nil, "name=app", "description=same"))
			change(p)
			if r := p.rebuildState().moves(); strings.Contains(strings.Join(r.warnings, " "), "moved block") {
				t.Errorf("got the warnings %q, want no advice to move it", r.warnings)
			}
		})
	}
}

func TestEqualResourcesAreLeftToTheUser(t *testing.T) {
	p := untaggedProject(t).declare("aws_eip.e", `for_each = toset(["a", "b"])`, `domain = "vpc"`)
	first, second := p.add("aws_eip", nil, "domain=vpc"), p.add("aws_eip", nil, "domain=vpc")
	p.Prior = p.applied("aws_eip.e[0]", first, "aws_eip.e[1]", second)
	p.inSession(func(_ *Session, solve func(Answers) *recovered) {
		solve(nil).storesPrior(p).moves().warns("add a moved block")
		solve(choose(`aws_eip.e["a"]`, second)).storesPrior(p).moves(`aws_eip.e[1] aws_eip.e["a"]`, `aws_eip.e[0] aws_eip.e["b"]`)
	})
}

func TestImportBlockDoesNotStoreAResourceTwice(t *testing.T) {
	p := untaggedProject(t).declare("aws_vpc.new", `cidr_block = "10.0.0.0/16"`)
	vpc := p.aws.Add("aws_vpc", map[string]string{"cidr_block": "10.0.0.0/16"}, nil)
	p.Prior = p.applied("aws_vpc.old", vpc.ID())
	p.cli.Imports = map[string]string{"aws_vpc.new": `{"id": "` + vpc.ID() + `", "arn": "` + vpc.Attributes["arn"] + `", "cidr_block": "10.0.0.0/16"}`}
	p.rebuildState().storesPrior(p).moves("aws_vpc.old aws_vpc.new")
}

func TestRenamedRandomValueIsPaired(t *testing.T) {
	p := untaggedProject(t).declare("random_id.new", "byte_length = 2")
	p.Prior = []byte(`{"version":4,"serial":1,"lineage":"l","resources":[{"mode":"managed","type":"random_id","name":"old",` +
		`"provider":"provider[\"hashicorp/random\"]","instances":[{"attributes":{"id":"AAE","hex":"0001","byte_length":2}}]}]}`)
	p.paste(p.rebuildState().storesPrior(p).moves("random_id.old random_id.new"), "")
}

func TestRenamedEntryWithoutAResourceNeedsNoMove(t *testing.T) {
	p, _ := goneDatabase(t)
	p.config = strings.Replace(p.config, `"aws_db_instance" "orders"`, `"aws_db_instance" "main"`, 1)
	p.rebuildState().storesPrior(p).moves().reports("aws_db_instance.main", problem.Missing, problem.NotFound)
}
