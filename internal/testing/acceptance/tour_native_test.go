package acceptance

import (
	"bytes"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
)

// TestNativeTour takes examples/estates/web through a lost state, a rename, a crash, a conflict and an import.
func TestNativeTour(t *testing.T) {
	withCLI(t, func(t *testing.T, w *Workspace) {
		d := newStory(t, w, web, web)
		d.apply()
		d.inventory()
		d.loseState()
		d.rename()
		d.killedApply("estate_vpc.extra")
		foreign := d.refuse()
		d.adoptUntracked()
		d.destroy(foreign)
	})
}

// What the configuration in examples/estates/web declares, written out so that the counts below are claims.
const (
	web       = "web"
	network   = 1 + 1 + 4 + 2 + 2 // VPC, gateway, subnets, groups, addresses; none of them without tags
	service   = 3                 // role, log group, bucket
	untagged  = 2*2 + 4           // an inline policy and an attachment for each service; records
	tagged    = 2*network + 2*service + 1
	instances = tagged + untagged
	// late are tagged objects whose service takes no tags in the create call: the zone.
	late = 1
)

// makesTagged matches the calls that make an object with tags of its own.
func makesTagged(c faultproxy.Call) bool {
	return c.Write && (strings.HasPrefix(c.Action, "Create") && c.Action != "CreateTags" || strings.HasPrefix(c.Action, "Allocate"))
}

// carriesAddress matches calls that hold the key of the address, in whatever protocol.
func carriesAddress(c faultproxy.Call) bool {
	return bytes.Contains(c.RequestBody, []byte(TagAddress))
}

func (d *story) apply() {
	d.step("Apply an estate: two networks, a module called twice, buckets, roles, logs and DNS.")
	must(d.T, d.CopyEstate(d.source))
	d.Init(d.Context()).Must(d.T)
	mark := d.Proxy.Mark()
	d.Apply(d.Context()).Must(d.T)
	d.MustCall(d.T, mark, "make an object", tagged, makesTagged)
	d.MustCall(d.T, mark, "make an object and carry its address", tagged-late, faultproxy.And(makesTagged, carriesAddress))
	if got := len(d.AWS.MustEstate(d.T, d.estate)); got != tagged {
		d.Fatalf("AWS shows %d objects of the estate, want %d", got, tagged)
	}
	if got := len(d.MustState(d.T)); got != instances {
		d.Fatalf("the state has %d instances, want %d", got, instances)
	}
	d.proves("%d calls created %d tagged resources. %d of the calls included the tags; Route 53 needs a second call.",
		tagged, tagged, tagged-late)
	d.Plan(d.Context()).MustBeEmpty(d.T)
	d.proves("A second plan is empty.")
}

// add copies a file of a later step into the workspace.
func (d *story) add(step, file string) {
	must(d.T, d.CopyFile(filepath.Join("testdata", "tour", filepath.Base(d.source), step, file), file))
}

func (d *story) inventory() {
	d.step("List the estate's resources from their tags, without the state.")
	objects := d.AWS.MustEstate(d.T, d.estate)
	lines := make([]string, 0, len(objects))
	for _, o := range objects {
		lines = append(lines, o.Tags[TagAddress]+"  "+o.ID)
	}
	slices.Sort(lines)
	d.says("%s", strings.Join(lines, "\n"))
	if addresses := slices.Compact(lines); len(addresses) != tagged {
		d.Fatalf("the tags name %d objects, want %d", len(addresses), tagged)
	}
	d.proves("All %d tagged resources are listed with their addresses.", tagged)
}

func (d *story) loseState() {
	d.step("Delete the state file, and apply.")
	mark := d.lose(instances)
	d.MustNotCreate(d.T, mark)
	d.MustCall(d.T, mark, "take an object over", tagged, TagWrites())
	d.proves("Nothing was created: all %d instances were adopted, with %d tag writes. The next plan is empty.",
		instances, tagged)
}

// lose deletes the state and applies. Every instance must get its resource back. It returns the apply's position in the
// proxy's journal.
func (d *story) lose(instances int) (mark int) {
	before := d.MustState(d.T)
	must(d.T, d.ForgetState())
	mark = d.Proxy.Mark()
	d.Apply(d.Context()).Must(d.T)
	d.MustCall(d.T, mark, "delete", 0, Deletes())
	after := d.MustState(d.T)
	if len(before) != instances || len(after) != instances {
		d.Fatalf("the state had %d instances and has %d, want %d", len(before), len(after), instances)
	}
	for address, was := range before {
		if now := after[address]; now.ID() != was.ID() {
			d.Fatalf("%s was %s and is %q", address, was.ID(), now.ID())
		}
	}
	d.Plan(d.Context()).MustBeEmpty(d.T)
	return mark
}

func (d *story) rename() {
	d.step("Rename a module with moved: module.api becomes module.backend.")
	const name = "module.backend.estate_iam_role.service"
	id := d.MustState(d.T)["module.api.estate_iam_role.service"].ID()
	d.add("renamed", "services.tf")
	d.Workspace.Run(d.Context(), "get").Must(d.T)
	d.Plan(d.Context()).MustOnly(d.T, Update, "module.backend.estate_cloudwatch_log_group.service", name,
		"module.backend.estate_s3_bucket.artifacts")
	mark := d.Proxy.Mark()
	d.ApplyPlan(d.Context()).Must(d.T)
	d.MustCall(d.T, mark, "write", service, faultproxy.Writes())
	d.MustCall(d.T, mark, "write tags", service, TagWrites())
	if got := d.taggedWith(name); got != id {
		d.Fatalf("%s is held by %q, want %s", name, got, id)
	}
	d.Plan(d.Context()).MustBeEmpty(d.T)
	d.proves("%d writes, all tags: the role %s is now tagged tofu-address = %s. The next plan is empty.", service, id, name)
}

// taggedWith returns the ID of the estate's only resource with an address tag, or "".
func (d *story) taggedWith(address string) string {
	id := ""
	for _, o := range d.AWS.MustEstate(d.T, d.estate) {
		if o.Tags[TagAddress] != address {
			continue
		}
		if id != "" {
			d.Fatalf("%s and %s both carry the address %s", id, o.ID, address)
		}
		id = o.ID
	}
	return id
}

func (d *story) killedApply(address string) {
	d.step("Add a VPC, and kill the provider after AWS has created it, before the state is written. Then apply again.")
	d.add("killed", "extra.tf")
	create, mark := faultproxy.Action("ec2:CreateVpc"), d.Proxy.Mark()
	killAtFirst(d.T, d.Workspace, create, killProviders, func() Result { return d.Apply(d.Context()) })
	d.MustCall(d.T, mark, "create a VPC", 1, create)
	id := d.taggedWith(address)
	if id == "" {
		d.Fatalf("AWS made no VPC before the kill")
	}
	if _, known := d.MustState(d.T)[address]; known {
		d.Fatalf("the state knows the VPC: the kill came too late to show anything")
	}
	d.proves("%s exists in AWS, but not in the state.", id)

	mark = d.Proxy.Mark()
	d.Apply(d.Context()).Must(d.T)
	d.MustNotCreate(d.T, mark)
	if got := d.MustState(d.T)[address].ID(); got != id || d.taggedWith(address) != id {
		d.Fatalf("the state holds %q, want %s", got, id)
	}
	d.Plan(d.Context()).MustBeEmpty(d.T)
	d.proves("The next apply adopted %s and created no duplicate.", id)
}

// refuse returns the name of a role that another estate owns.
func (d *story) refuse() string {
	d.step("Declare a role with a name that another estate owns.")
	const foreign = "payments"
	must(d.T, d.AWS.MakeRole(d.Context(), foreign, map[string]string{TagEstate: "billing", TagAddress: "estate_iam_role.payments"}))
	d.add("refused", "refused.tf")
	mark := d.Proxy.Mark()
	d.showErrors(d.Plan(d.Context()).MustFail(d.T, foreign, "billing"))
	d.Apply(d.Context()).MustFail(d.T, foreign, "billing")
	d.MustNotWrite(d.T, mark)
	must(d.T, d.Remove("refused.tf"))
	d.proves("Plan and apply fail and name the owner. Nothing was written.")
	return foreign
}

func (d *story) adoptUntracked() {
	d.step("Import a VPC that was created by hand.")
	id, err := d.AWS.MakeVPC(d.Context(), map[string]string{"Name": "by hand"})
	must(d.T, err)
	d.Env = append(d.Env, "TF_VAR_untracked_vpc="+id)
	d.add("imported", "imported.tf")
	p := d.Plan(d.Context()).MustOnly(d.T, Update, "estate_vpc.imported")
	if !p.Change("estate_vpc.imported").Importing {
		d.Fatalf("the plan does not import: %s", p.Summary())
	}
	mark := d.Proxy.Mark()
	d.ApplyPlan(d.Context()).Must(d.T)
	d.MustNotCreate(d.T, mark)
	d.MustCall(d.T, mark, "delete", 0, Deletes())
	if got := d.taggedWith("estate_vpc.imported"); got != id {
		d.Fatalf("estate_vpc.imported is held by %q, want %s", got, id)
	}
	d.Plan(d.Context()).MustBeEmpty(d.T)
	d.proves("%s joined the estate by an in-place update that the plan showed. The next plan is empty.", id)
}

func (d *story) destroy(foreign string) {
	d.step("Destroy.")
	mark := d.Proxy.Mark()
	d.Destroy(d.Context()).Must(d.T)
	if left := d.AWS.MustEstate(d.T, d.estate); len(left) > 0 {
		d.Fatalf("left of the estate: %v", left)
	}
	deletes := len(faultproxy.Select(d.Proxy.Since(mark), Deletes()))
	d.AWS.MustHold(d.T, "billing", "estate_iam_role", 1)
	d.MustCall(d.T, mark, "touch the other estate's role", 0,
		faultproxy.And(faultproxy.Writes(), Mentioning(foreign)))
	d.proves("%d delete calls removed all of the estate's resources. The other estate's role %s still exists.", deletes, foreign)
}
