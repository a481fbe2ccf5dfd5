package recovery

import (
	"strings"
	"testing"
)

const roleWithPolicy = `
resource "aws_iam_role" "app" {; name = "staging"; }
resource "aws_iam_role_policy" "app" {; role = "staging"; name = "app"; }`

// addStaging creates the untagged resources of roleWithPolicy.
func (p *project) addStaging() (policy string) {
	p.add("aws_iam_role", nil, "name=staging")
	return p.add("aws_iam_role_policy", nil, "role=staging", "name=app")
}

func TestLocationTaggedWithAnotherEstateStopsARecovery(t *testing.T) {
	bothOutputs(t, roleWithPolicy, func(p *project, run func() *recovered) {
		policy := p.addStaging()
		p.Deployment = &Deployment{Confirmed: true}
		p.add("aws_vpc", tagged("shop-test", "aws_vpc.main", elsewhere), vpcArgs)
		run().has("aws_iam_role_policy.app", policy)

		p.add("aws_vpc", tagged("shop-prod", "aws_vpc.main", here), vpcArgs)
		r := run().has().explains("aws_iam_role_policy.app", "estate shop-prod").explains("aws_iam_role.app", "estate shop-prod")
		if r.result != nil && strings.Contains(strings.Join(r.instance("aws_iam_role.app").Choices, " "), "import") {
			t.Errorf("the other deployment's role is offered: %q", r.instance("aws_iam_role.app").Choices)
		}

		p.Deployment.Estates = []string{"shop-prod"} // as with previous_estates, or a second provider block
		run().has("aws_iam_role_policy.app", policy)
	})
}

func TestArgumentsAloneNeedAConfirmedEstate(t *testing.T) {
	bothOutputs(t, roleWithPolicy, func(p *project, run func() *recovered) {
		policy := p.addStaging()
		p.Deployment = &Deployment{}
		r := run().has().explains("aws_iam_role_policy.app", "another deployment's")
		if r.result != nil && strings.Contains(strings.Join(r.instance("aws_iam_role.app").Choices, " "), "push") {
			t.Errorf("there is nothing to push: %q", r.instance("aws_iam_role.app").Choices)
		}

		p.config += ";" + vpc
		network := p.own("aws_vpc.main", vpcArgs)
		run().has("aws_vpc.main", network, "aws_iam_role_policy.app", policy)
	})
}

func TestUntaggableResourcesAloneNeedExplicitVariables(t *testing.T) {
	bothOutputs(t, `resource "aws_iam_role_policy" "app" {; role = "staging"; name = "app"; }`, func(p *project, run func() *recovered) {
		policy := p.addStaging()
		p.Deployment = &Deployment{HasImplicitVariables: true}
		run().has()
		p.Deployment = &Deployment{}
		run().has("aws_iam_role_policy.app", policy)
	})
}

func TestTaggedDeploymentIsNotTakenForAMovedState(t *testing.T) {
	bothOutputs(t, vpc, func(p *project, run func() *recovered) {
		theirs := p.add("aws_vpc", tagged("shop", "aws_vpc.main", elsewhere), vpcArgs)
		p.Deployment, p.Anywhere = &Deployment{}, true
		run().has("aws_vpc.main", theirs)

		p.add("aws_vpc", tagged("shop-prod", "aws_vpc.main", here), vpcArgs)
		for _, p.Anywhere = range []bool{false, true} {
			run().has().explains("aws_vpc.main", "estate shop-prod")
		}
		p.Deployment.Confirmed = true
		run().has("aws_vpc.main", theirs)
	})
}
