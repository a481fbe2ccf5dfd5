package recovery

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
)

// These rules hold for both outputs.

const (
	vpc     = `resource "aws_vpc" "main" { cidr_block = "10.0.0.0/16" };`
	vpcArgs = "cidr_block=10.0.0.0/16"
	role    = `resource "aws_iam_role" "app" { name = "app" };`
	policy  = `resource "aws_iam_role_policy" "app" {; role = "app"; name = "p"; policy = "{}"; };`
	moved   = `moved {; from = aws_vpc.old; to = aws_vpc.main; };`
)

func (p *project) addPolicy() string {
	return p.add("aws_iam_role_policy", nil, "role=app", "name=p", "policy={}")
}

func TestDependentsAreFoundThroughTheirParents(t *testing.T) {
	const config = vpc + `resource "aws_route_table" "main" { vpc_id = aws_vpc.main.id };
		resource "aws_route" "out" {; route_table_id = aws_route_table.main.id; destination_cidr_block = "0.0.0.0/0"; }`
	bothOutputs(t, config, func(p *project, run func() *recovered) {
		network := p.own("aws_vpc.main", vpcArgs)
		table := p.own("aws_route_table.main", "vpc_id="+network)
		route := p.add("aws_route", nil, "route_table_id="+table, "destination_cidr_block=0.0.0.0/0")
		run().has("aws_vpc.main", network, "aws_route_table.main", table, "aws_route.out", route)
	})
}

func TestAnotherEstateIsNotRecovered(t *testing.T) {
	bothOutputs(t, vpc+role, func(p *project, run func() *recovered) {
		p.add("aws_vpc", tagged("bank", "aws_vpc.main", here), vpcArgs)
		p.add("aws_iam_role", tagged("bank", "aws_iam_role.app", here), "name=app")
		p.Anywhere = true
		if r := run().has(); r.result != nil {
			r.reports("aws_iam_role.app", problem.Missing, problem.OtherOwner)
		}
	})
}

func TestAnotherLocationIsRecoveredOnlyWhenAsked(t *testing.T) {
	bothOutputs(t, vpc, func(p *project, run func() *recovered) {
		id := p.add("aws_vpc", tagged("shop", "aws_vpc.main", elsewhere), vpcArgs)
		run().has().explains("aws_vpc.main", "is managed by the state at "+elsewhere)
		p.Anywhere = true
		run().has("aws_vpc.main", id)
	})
}

func TestBindingWithoutALocationIsRecovered(t *testing.T) {
	bothOutputs(t, vpc, func(p *project, run func() *recovered) {
		id := p.add("aws_vpc", tagged("shop", "aws_vpc.main", ""), vpcArgs)
		run().has("aws_vpc.main", id)
	})
}

func TestLocationChoosesAmongResourcesWithOneAddress(t *testing.T) {
	bothOutputs(t, vpc, func(p *project, run func() *recovered) {
		p.add("aws_vpc", tagged("shop", "aws_vpc.main", elsewhere), vpcArgs)
		id := p.own("aws_vpc.main", vpcArgs)
		run().has("aws_vpc.main", id)
	})
}

func TestTwoResourcesWithOneAddressAreAmbiguous(t *testing.T) {
	bothOutputs(t, vpc, func(p *project, run func() *recovered) {
		p.own("aws_vpc.main", vpcArgs)
		second := p.own("aws_vpc.main", vpcArgs)
		if r := run().has(); r.result == nil {
			r.explains("aws_vpc.main", second)
		} else {
			r.reports("aws_vpc.main", problem.Missing, problem.Ambiguous)
		}
	})
}

func TestOneResourceForTwoInstances(t *testing.T) {
	const config = `resource "aws_vpc" "a" { tofu_address = "aws_vpc.main" };resource "aws_vpc" "b" { tofu_address = "aws_vpc.main" }`
	bothOutputs(t, config, func(p *project, run func() *recovered) {
		p.own("aws_vpc.main")
		run().has().explains("aws_vpc.a", "same resource also fits aws_vpc.b")
	})
}

func TestDeclaredAddressIsLookedUp(t *testing.T) {
	const config = `resource "aws_vpc" "renamed" {; count = 2; tofu_address = "aws_vpc.main"; tofu_key = count.index; }`
	bothOutputs(t, config, func(p *project, run func() *recovered) {
		p.own("aws_vpc.main")
		first, second := p.own("aws_vpc.main[0]"), p.own("aws_vpc.main[1]")
		run().has("aws_vpc.renamed[0]", first, "aws_vpc.renamed[1]", second)
	})
}

func TestPreviousEstatesAreRecovered(t *testing.T) {
	bothOutputs(t, vpc+role, func(p *project, run func() *recovered) {
		network := p.add("aws_vpc", tagged("old", "aws_vpc.main", here), vpcArgs)
		retagged := p.own("aws_iam_role.app", "name=app")
		run().has("aws_iam_role.app", retagged)
		p.provider += `;previous_estates = ["old"]`
		run().has("aws_iam_role.app", retagged, "aws_vpc.main", network)
	})
}

// An environment that was given its own estate keeps the shared name in previous_estates, while another still uses it.
func TestPreviousEstateOfAnotherStateIsReported(t *testing.T) {
	bothOutputs(t, vpc+role, func(p *project, run func() *recovered) {
		p.provider += `;previous_estates = ["old"]`
		ours := p.add("aws_iam_role", tagged("old", "aws_iam_role.app", here), "name=app")
		network := p.add("aws_vpc", tagged("old", "aws_vpc.main", elsewhere), vpcArgs)
		const warning = `previous estate "old" whose tags do not name this state: aws_vpc.main. If`
		retag := func(estate, at string) { p.aws.Find("aws_vpc", network, "").Tags = tagged(estate, "aws_vpc.main", at) }
		run().has("aws_iam_role.app", ours).warnsOfNothing()
		retag("old", "") // a binding in format 1
		run().has("aws_iam_role.app", ours, "aws_vpc.main", network).warns(warning)
		p.Anywhere = true
		retag("shop", elsewhere)
		run().has("aws_iam_role.app", ours, "aws_vpc.main", network).warnsOfNothing()
		retag("old", elsewhere)
		run().has("aws_iam_role.app", ours, "aws_vpc.main", network).warns(warning)

		p.provider = `estate = "shop"` // as the warning advises
		run().has()
	})
}

func TestChildInAPreviousEstateIsReported(t *testing.T) {
	bothOutputs(t, policy, func(p *project, run func() *recovered) {
		p.provider += `;previous_estates = ["old"]`
		p.Anywhere = true
		p.add("aws_iam_role", tagged("old", "aws_iam_role.app", elsewhere), "name=app")
		id := p.addPolicy()
		run().has("aws_iam_role_policy.app", id).warns("do not name this state: aws_iam_role_policy.app. If")
	})
}

func TestMovedBlockIsFollowed(t *testing.T) {
	bothOutputs(t, vpc, func(p *project, run func() *recovered) {
		id := p.own("aws_vpc.old", vpcArgs)
		run().has()
		p.config += moved
		run().has("aws_vpc.main", id)
	})
}

func TestCurrentAddressPrecedesAMovedOne(t *testing.T) {
	bothOutputs(t, vpc+moved, func(p *project, run func() *recovered) {
		p.own("aws_vpc.old", vpcArgs)
		id := p.own("aws_vpc.main", vpcArgs)
		run().has("aws_vpc.main", id)
	})
}

func TestRemainingInstancesAreKept(t *testing.T) {
	bothOutputs(t, vpc+moved+`resource "aws_route_table" "main" { vpc_id = aws_vpc.main.id }`, func(p *project, run func() *recovered) {
		network := p.own("aws_vpc.old", vpcArgs)
		table := p.own("aws_route_table.main", "vpc_id="+network)
		p.remains("aws_vpc.old", network)
		r := run().has("aws_route_table.main", table)
		if r.reasons["aws_vpc.main"] != "" {
			p.t.Errorf("an instance of the state is reported: %q", r.reasons)
		}
		if r.state != nil && (r.attribute("aws_vpc.main", "id") != network || r.state.Lineage != "old" || r.state.Serial != 8) {
			p.t.Errorf("the state is %s", r.result.State)
		}
	})
}

func TestResourceOfARemainingInstanceIsNotGivenToAnother(t *testing.T) {
	bothOutputs(t, vpc+`resource "aws_vpc" "other" {}`, func(p *project, run func() *recovered) {
		p.remains("aws_vpc.other", p.own("aws_vpc.main", vpcArgs))
		run().has()
	})
}

func TestFailedListingEndsTheRecovery(t *testing.T) {
	bothOutputs(t, vpc+role, func(p *project, run func() *recovered) {
		p.own("aws_vpc.main", vpcArgs)
		p.aws.TagListError = fakeaws.ErrOutage
		run().fails("aws_")
	})
}

func TestDeniedListingCostsOnlyItsInstances(t *testing.T) {
	t.Parallel()
	p := newProject(t, vpc+role)
	network, id := p.own("aws_vpc.main", vpcArgs), p.own("aws_iam_role.app", "name=app")
	p.aws.TagListError, p.Orphans = fakeaws.ErrDenied, true
	r := p.rebuildState().has("aws_iam_role.app", id).reports("aws_vpc.main", problem.Missing, problem.Unreadable)
	if !slices.ContainsFunc(r.warnings, func(text string) bool { return strings.Contains(text, "A denied call may hide") }) {
		t.Errorf("the search for orphans was denied, and the warnings are %q", r.warnings)
	}
	p.aws.TagListError = nil
	p.rebuildState().has("aws_iam_role.app", id, "aws_vpc.main", network)
}

func TestDeniedListingCostsOnlyItsImportBlocks(t *testing.T) {
	t.Parallel()
	p := newProject(t, vpc+role+policy)
	network := p.own("aws_vpc.main", vpcArgs)
	p.addPolicy()
	withoutRoles := func(ctx context.Context, estates []string) ([]inventory.Listed, error) {
		all, err := fakeaws.Environment{Account: p.aws}.OpenAndList(ctx, estates)
		all[0].Unlisted["aws_iam_role"], all[0].IsOnlyDenied = fakeaws.ErrDenied.Error(), true
		return all, err
	}
	r := p.findImportsWith(ImportOptions{List: withoutRoles}).has("aws_vpc.main", network)
	r.explains("aws_iam_role.app", "a second time")
	r.explains("aws_iam_role_policy.app", "its parent")
}

func TestChildOfAnotherOwnerIsNotRecovered(t *testing.T) {
	bothOutputs(t, vpc+policy, func(p *project, run func() *recovered) {
		network, id := p.own("aws_vpc.main", vpcArgs), p.addPolicy()
		p.own("aws_iam_role.app", "name=app")
		run().has("aws_vpc.main", network, "aws_iam_role_policy.app", id)
		for want, tags := range map[string]map[string]string{
			`estate "bank"`: tagged("bank", "aws_iam_role.app", here), elsewhere: tagged("shop", "aws_iam_role.app", elsewhere),
		} {
			p.aws.Find("aws_iam_role", "app", "").Tags = tags
			run().has("aws_vpc.main", network).explains("aws_iam_role_policy.app", want)
		}
	})
}

// Nothing but the location tells a second workspace from a lost state.
func TestUntaggableResourcesOfAnotherLocationAreNotRecovered(t *testing.T) {
	const alias = `resource "aws_kms_alias" "a" {; name = "alias/a"; target_key_id = "k"; }`
	bothOutputs(t, vpc+alias, func(p *project, run func() *recovered) {
		network := p.add("aws_vpc", tagged("shop", "aws_vpc.main", elsewhere), vpcArgs)
		p.add("aws_kms_alias", nil, "name=alias/a", "target_key_id=k")
		run().has().explains("aws_kms_alias.a", "the tagged resources are not this state's")
		p.Anywhere = true
		run().has("aws_vpc.main", network, "aws_kms_alias.a", "alias/a")
	})
}

func TestNameAloneIdentifiesNoTaggableResource(t *testing.T) {
	bothOutputs(t, role, func(p *project, run func() *recovered) {
		p.add("aws_iam_role", nil, "name=app")
		run().has()
		p.aws.Resources[0].Tags = tagged("shop", "aws_iam_role.other", here)
		run().has()
	})
}

func TestImportTakesNoLookalikeIfTheEstateCannotBeListed(t *testing.T) {
	p := untaggedProject(t).declare("aws_security_group.web", `name = "web"`, `vpc_id = "vpc-1"`)
	p.Estate, p.aws.TagListError = "shop", fakeaws.ErrDenied
	p.add("aws_security_group", nil, "name=web", "vpc_id=vpc-1")
	p.rebuildState().has().is("aws_security_group.web", match.StatusUnknown)
}
