package provider_test

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
	"github.com/hashicorp/terraform-plugin-testing/compare"
	"github.com/hashicorp/terraform-plugin-testing/helper/acctest"
	"github.com/hashicorp/terraform-plugin-testing/helper/resource"
	"github.com/hashicorp/terraform-plugin-testing/plancheck"
	"github.com/hashicorp/terraform-plugin-testing/statecheck"
	"github.com/hashicorp/terraform-plugin-testing/tfjsonpath"

	"github.com/tofu-estate/terraform-provider-estate/internal/provider"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/sandbox"
)

var testAccProtoV6ProviderFactories = map[string]func() (tfprotov6.ProviderServer, error){
	provider.TypeName: func() (tfprotov6.ProviderServer, error) { return provider.Server("testacc")(), nil },
}

// testAccResource describes the resource TYPE.test for the tests that every type has.
type testAccResource struct {
	typeName   string
	untaggable bool
	// parents are the resources that this one refers to.
	parents []*testAccResource
	// arguments are in every step. local.name is unique to the test.
	arguments        string
	created, updated testAccStage
	// updateAction is the planned action from created to updated, by default an in-place update.
	updateAction plancheck.ResourceActionType
	// remains is set if the resource cannot be deleted outside Terraform, only reset. The next plan is then an update.
	remains bool
	// importIgnore lists the arguments that AWS does not return.
	importIgnore []string
}

// testAccStage holds the arguments of one step, and patterns that the attributes must then match in full.
type testAccStage struct {
	arguments string
	want      map[string]string
}

func (r *testAccResource) address() string { return r.typeName + ".test" }

// ancestors returns the parents, their parents and so on, each once.
func (r *testAccResource) ancestors() (all []*testAccResource) {
	for _, parent := range r.parents {
		for _, a := range append(parent.ancestors(), parent) {
			if !slices.Contains(all, a) {
				all = append(all, a)
			}
		}
	}
	return all
}

func (r *testAccResource) block(stage testAccStage) string {
	arguments := r.arguments + "\n" + stage.arguments
	if !r.untaggable {
		arguments += fmt.Sprintf("\ntofu_address = %q", r.address())
	}
	return fmt.Sprintf("resource %q \"test\" {\n%s\n}\n", r.typeName, arguments)
}

func testAccProviderConfig(estate, arguments string) string {
	return fmt.Sprintf(`
terraform {
  required_providers {
    estate = { source = %q }
  }
}

locals { name = %q }

provider "estate" {
  estate = local.name
  %s
}
`, provider.Address, estate, arguments)
}

// testAccCase is one test of a resource, with an estate and a directory of its own.
type testAccCase struct {
	*testAccResource
	t           *testing.T
	estate, dir string
}

func newTestAccCase(t *testing.T, r *testAccResource) testAccCase {
	return testAccCase{r, t, testAccRun + "-" + acctest.RandString(8), t.TempDir()}
}

func (c testAccCase) run(steps ...resource.TestStep) {
	resource.ParallelTest(c.t, resource.TestCase{
		ProtoV6ProviderFactories: testAccProtoV6ProviderFactories,
		WorkingDir:               c.dir,
		CheckDestroy:             c.checkDestroy,
		Steps:                    steps,
	})
}

// baseConfig is the configuration without the resource under test.
func (c testAccCase) baseConfig() string {
	config := testAccProviderConfig(c.estate, fmt.Sprintf("allowed_account_ids = [%q]", os.Getenv(sandbox.AccountVariable)))
	for _, r := range c.ancestors() {
		stage := r.created
		if r == testAccInternetGateway { // which is attached to its VPC only then
			stage = r.updated
		}
		config += r.block(stage)
	}
	return config
}

// apply is a step that must plan the action, and leave exactly one remote object with the stage's attributes.
func (c testAccCase) apply(stage testAccStage, action plancheck.ResourceActionType, checks ...statecheck.StateCheck) resource.TestStep {
	return resource.TestStep{
		Config: c.baseConfig() + c.block(stage),
		ConfigPlanChecks: resource.ConfigPlanChecks{
			PreApply: []plancheck.PlanCheck{plancheck.ExpectResourceAction(c.address(), action)},
		},
		Check:             resource.ComposeAggregateTestCheckFunc(c.checkExists, c.checkAttributes(stage.want)),
		ConfigStateChecks: checks,
	}
}

// testAccBasic creates, updates, imports and destroys a resource.
func testAccBasic(t *testing.T, r *testAccResource) {
	c := newTestAccCase(t, r)
	steps := []resource.TestStep{
		c.apply(r.created, plancheck.ResourceActionCreate),
		c.apply(r.updated, cmp.Or(r.updateAction, plancheck.ResourceActionUpdate)),
		{
			ResourceName:      r.address(),
			ImportState:       true,
			ImportStateVerify: true,
			// The apply that follows an import binds the resource to the new state.
			ImportStateVerifyIgnore: append([]string{"tofu_binding"}, r.importIgnore...),
		},
	}
	if r.untaggable { // Destroying the parent too would hide a delete that does nothing.
		steps = append(steps, resource.TestStep{Config: c.baseConfig(), Check: c.checkDestroy})
	}
	c.run(steps...)
}

// testAccDisappears deletes a resource outside Terraform. The next plan must create it again.
func testAccDisappears(t *testing.T, r *testAccResource) {
	c, action := newTestAccCase(t, r), plancheck.ResourceActionCreate
	if r.remains {
		action = plancheck.ResourceActionUpdate
	}
	c.run(resource.TestStep{
		Config:             c.baseConfig() + r.block(r.created),
		Check:              resource.ComposeTestCheckFunc(c.checkExists, c.deleteRemote, c.checkDestroy),
		ExpectNonEmptyPlan: true,
		ConfigPlanChecks: resource.ConfigPlanChecks{
			PostApplyPostRefresh: []plancheck.PlanCheck{plancheck.ExpectResourceAction(r.address(), action)},
		},
	})
}

// testAccLostState deletes the state. The next apply must adopt the resource instead of creating another.
func testAccLostState(t *testing.T, r *testAccResource) {
	c := newTestAccCase(t, r)
	sameID := statecheck.CompareValue(compare.ValuesSame())
	create := c.apply(r.updated, plancheck.ResourceActionCreate, sameID.AddStateValue(r.address(), tfjsonpath.New("id")))
	adopt := c.apply(r.updated, plancheck.ResourceActionCreate, sameID.AddStateValue(r.address(), tfjsonpath.New("id")))
	adopt.PreConfig = func() {
		states, _ := filepath.Glob(filepath.Join(c.dir, "*", "terraform.tfstate"))
		if len(states) != 1 {
			t.Fatalf("found the state files %q, want one", states)
		}
		if err := os.Remove(states[0]); err != nil {
			t.Fatal(err)
		}
	}
	c.run(create, adopt)
}

// testAccResources has one resource of each type.
var testAccResources = []*testAccResource{
	testAccVPC, testAccSubnet, testAccSecurityGroup, testAccInternetGateway, testAccEIP, testAccLogGroup, testAccBucket,
	testAccRole, testAccRolePolicy, testAccRolePolicyAttachment, testAccZone, testAccRecord, testAccPolicy,
	testAccIngressRule, testAccEgressRule, testAccRouteTable, testAccRoute, testAccAssociation, testAccNATGateway,
	testAccBucketPolicy, testAccBucketVersioning, testAccPublicAccessBlock,
}

func TestEveryTypeHasAcceptanceTests(t *testing.T) {
	tested := map[string]bool{}
	for _, r := range testAccResources {
		tested[r.typeName] = true
	}
	for _, kind := range provider.Types() {
		if name := provider.TypeName + "_" + kind.Name(); !tested[name] {
			t.Errorf("%s is missing from testAccResources, so it has no acceptance tests and no sweeper", name)
		}
	}
}
