package recovery

import (
	"context"
	"errors"
	"os"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
)

func TestStateHasWhatAnImportLacks(t *testing.T) {
	t.Parallel()
	p := newProject(t, `resource "aws_db_instance" "main" {; identifier = "db"; password = "hunter22"; }`)
	p.own("aws_db_instance.main", "identifier=db")
	r := p.rebuildState().has("aws_db_instance.main", "db").reports("aws_db_instance.main", problem.Recovered, "")
	_, wrapped, err := ownership.SplitPrivate(r.object("aws_db_instance.main").Private)
	if err != nil || wrapped.Binding != p.aws.Resources[0].Binding() || wrapped.Recovery != nil {
		t.Errorf("the private state is %+v, %v", wrapped, err)
	}
	if got := r.attribute("aws_db_instance.main", "password"); got != "hunter22" || !r.result.Complete() {
		t.Errorf("the password is %q", got)
	}
}

func TestCLINeverAppliesOrUsesTheBackend(t *testing.T) {
	t.Parallel()
	p := newProject(t, vpc)
	p.rebuildState().has()
	for _, call := range p.cli.Calls() {
		if !strings.HasPrefix(call, "plan ") || !strings.Contains(call, " -lock=false ") || !strings.Contains(call, " -state=") {
			t.Errorf("ran %s", call)
		}
	}
}

func TestIncompleteStateKeepsTheWrapperCautious(t *testing.T) {
	t.Parallel()
	p := newProject(t, vpc+role)
	network := p.own("aws_vpc.main", vpcArgs)
	r := p.rebuildState().has("aws_vpc.main", network).reports("aws_iam_role.app", problem.Missing, problem.NotFound)
	if _, wrapped, _ := ownership.SplitPrivate(r.object("aws_vpc.main").Private); wrapped.Recovery == nil || r.result.Complete() {
		t.Errorf("the private state does not record the unfinished recovery: %+v", wrapped)
	}
}

func TestDeniedReadCostsOneInstance(t *testing.T) {
	t.Parallel()
	p := newProject(t, vpc+role)
	p.own("aws_vpc.main", vpcArgs)
	id := p.own("aws_iam_role.app", "name=app")
	p.aws.ReadErrors = map[string]error{"aws_vpc": fakeaws.ErrDenied}
	r := p.rebuildState().has("aws_iam_role.app", id).reports("aws_vpc.main", problem.Missing, problem.Unreadable)
	if !r.instance("aws_vpc.main").ReadFailed {
		t.Error("the denial is not told from a wrong import ID")
	}
}

func TestFailedCredentialsEndTheRecovery(t *testing.T) {
	t.Parallel()
	p := newProject(t, vpc)
	p.own("aws_vpc.main", vpcArgs)
	p.aws.ReadErrors = map[string]error{"aws_vpc": errors.New("StatusCode: 400, api error ExpiredToken: the token has expired")}
	p.rebuildState().fails("ExpiredToken")
}

func TestDamagedStateIsNotEmpty(t *testing.T) {
	t.Parallel()
	p := newProject(t, vpc)
	p.Prior = []byte(`{"version": 4, "resources": [`)
	p.rebuildState().fails("what remains of the state")
}

func TestFailedPlanEndsTheRecovery(t *testing.T) {
	t.Parallel()
	newProject(t, `resource "aws_vpc" "main" { nonsense = 1 }`).rebuildState().fails("unsupported argument nonsense")
}

func TestEstateMustBeTheConfiguredOne(t *testing.T) {
	t.Parallel()
	p := newProject(t, vpc)
	p.Estate = "bank"
	p.add("aws_vpc", tagged("bank", "aws_vpc.main", here), vpcArgs)
	p.rebuildState().fails("sets the estate shop, not bank")
}

func TestDifferenceThatForcesReplacementIsReported(t *testing.T) {
	t.Parallel()
	p := newProject(t, vpc)
	id := p.own("aws_vpc.main", "cidr_block=10.9.0.0/16")
	p.rebuildState().has("aws_vpc.main", id).reports("aws_vpc.main", problem.Partial, problem.Mismatch)
}

func TestLostSecretsAreReported(t *testing.T) {
	t.Parallel()
	p := newProject(t, `resource "aws_iam_user" "u" { name = "u" };resource "aws_iam_access_key" "k" { user = aws_iam_user.u.name };
		resource "tls_private_key" "k" { algorithm = "RSA" }`)
	user, key := p.own("aws_iam_user.u", "name=u"), p.add("aws_iam_access_key", nil, "user=u")
	p.rebuildState().has("aws_iam_user.u", user, "aws_iam_access_key.k", key).
		reports("aws_iam_access_key.k", problem.Partial, problem.Secret).reports("tls_private_key.k", problem.Missing, problem.Secret)
}

func TestProvisionerIsNotRecordedAsDone(t *testing.T) {
	t.Parallel()
	p := newProject(t, vpc+`resource "null_resource" "plain" {};
		resource "null_resource" "run" {; provisioner "local-exec" { command = "true" }; }`)
	network := p.own("aws_vpc.main", vpcArgs)
	r := p.rebuildState()
	r.has("aws_vpc.main", network, "null_resource.plain", r.ids["null_resource.plain"]).reports("null_resource.run", problem.Missing, problem.Provisioner)
}

func TestReplacedInstanceOfAnOldStateIsReported(t *testing.T) {
	t.Parallel()
	p := newProject(t, vpc)
	old := p.add("aws_vpc", nil, vpcArgs)
	p.remains("aws_vpc.main", old)
	current := p.own("aws_vpc.main", vpcArgs)
	p.rebuildState().has("aws_vpc.main", old).reports("aws_vpc.main", problem.Partial, problem.Mismatch).explains("aws_vpc.main", current)
}

func TestResourcesWithoutAnAddressTag(t *testing.T) {
	t.Parallel()
	p := newProject(t, vpc)
	p.add("aws_vpc", tagged("shop", "", here), "cidr_block=10.9.0.0/16")
	p.add("aws_vpc", tagged("shop", "", elsewhere), vpcArgs)
	p.rebuildState().has()
	id := p.add("aws_vpc", tagged("shop", "", here), vpcArgs)
	p.rebuildState().has("aws_vpc.main", id)
	p.add("aws_vpc", tagged("shop", "", here), vpcArgs)
	p.rebuildState().has().reports("aws_vpc.main", problem.Missing, problem.Ambiguous)
}

func TestOrphansAreIncludedOnlyWhenAsked(t *testing.T) {
	t.Parallel()
	p := newProject(t, vpc+moved)
	network := p.own("aws_vpc.old", vpcArgs)
	orphan := p.own("aws_subnet.gone", "vpc_id="+network)
	p.add("aws_subnet", tagged("shop", "aws_subnet.theirs", elsewhere), "vpc_id="+network)
	p.add("aws_iam_role", tagged("bank", "aws_iam_role.theirs", here), "name=theirs")
	p.rebuildState().has("aws_vpc.main", network)
	p.Orphans = true
	p.rebuildState().has("aws_vpc.main", network, "aws_subnet.gone", orphan).reports("aws_subnet.gone", problem.Orphan, "")
}

// After a split, or in an environment that got its own estate, another state still uses the previous name.
func TestResourcesOfAPreviousEstateAreOrphansOnlyIfBoundHere(t *testing.T) {
	t.Parallel()
	for _, anywhere := range []bool{false, true} {
		p := newProject(t, vpc)
		p.provider += `;previous_estates = ["old"]`
		p.Orphans, p.Anywhere = true, anywhere
		network := p.own("aws_vpc.main", vpcArgs)
		orphan := p.add("aws_subnet", tagged("old", "aws_subnet.gone", here), "vpc_id="+network)
		p.add("aws_subnet", tagged("old", "aws_subnet.theirs", elsewhere), "vpc_id="+network)
		p.add("aws_subnet", tagged("old", "aws_subnet.unlocated", ""), "vpc_id="+network)
		p.rebuildState().has("aws_vpc.main", network, "aws_subnet.gone", orphan).warns(`tagged with the previous estate "old"`)
	}
}

const third = "s3/third/cccccccc"

func TestOrphansOfSeveralStatesNeedADeclaredResource(t *testing.T) {
	t.Parallel()
	p := newProject(t, "")
	p.Orphans, p.Anywhere = true, true
	network := p.add("aws_vpc", tagged("shop", "aws_vpc.main", elsewhere), vpcArgs)
	orphan := p.add("aws_subnet", tagged("shop", "aws_subnet.gone", elsewhere), "vpc_id="+network)
	p.rebuildState().has("aws_vpc.main", network, "aws_subnet.gone", orphan)
	p.add("aws_subnet", tagged("shop", "aws_subnet.theirs", third), "vpc_id="+network)
	p.rebuildState().has().warns("several states use this estate")
	p.config = vpc // as the warning advises
	p.rebuildState().has("aws_vpc.main", network, "aws_subnet.gone", orphan)
}

func TestOrphansComeOnlyFromTheLocationsOfRecoveredResources(t *testing.T) {
	t.Parallel()
	p := newProject(t, vpc)
	p.Orphans, p.Anywhere = true, true
	network := p.add("aws_vpc", tagged("shop", "aws_vpc.main", elsewhere), vpcArgs)
	orphan := p.add("aws_subnet", tagged("shop", "aws_subnet.gone", elsewhere), "vpc_id="+network)
	p.add("aws_subnet", tagged("shop", "aws_subnet.theirs", third), "vpc_id="+network)
	p.rebuildState().has("aws_vpc.main", network, "aws_subnet.gone", orphan).warns("bound to the state at " + third)
}

// The next apply would destroy them, although one of them is the instance's resource.
func TestAmbiguousResourcesAreNotOrphans(t *testing.T) {
	t.Parallel()
	p := newProject(t, vpc+`resource "aws_route_table" "main" { vpc_id = "vpc-1" };moved {; from = aws_route_table.old; to = aws_route_table.main; }`)
	p.own("aws_vpc.main", vpcArgs)
	p.own("aws_vpc.main", vpcArgs)
	p.own("aws_route_table.old", "vpc_id=vpc-1")
	table := p.own("aws_route_table.main", "vpc_id=vpc-1")
	p.Orphans = true
	p.rebuildState().has("aws_route_table.main", table)
}

func TestInterruptedRecoveryLeavesNoFiles(t *testing.T) {
	p := newProject(t, vpc)
	dir, scratch := p.write(), t.TempDir()
	t.Setenv("TMPDIR", scratch)
	ctx, cancel := context.WithCancel(t.Context())
	p.Progress = func(progress Progress) {
		if progress.Step == "Finding resources" {
			cancel()
		}
	}
	p.CLI, p.Environment = p.cli.In(dir), fakeaws.Environment{Account: p.aws}
	result, err := Run(ctx, p.Options)
	if left, _ := os.ReadDir(scratch); result != nil || !errors.Is(err, context.Canceled) || len(left) > 0 {
		t.Errorf("got %v, %v and the files %v", result, err, left)
	}
}
