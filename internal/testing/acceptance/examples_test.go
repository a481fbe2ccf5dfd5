package acceptance

import (
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	ec2types "github.com/aws/aws-sdk-go-v2/service/ec2/types"
	"github.com/aws/aws-sdk-go-v2/service/route53"
	r53types "github.com/aws/aws-sdk-go-v2/service/route53/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/permissions"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// examplesDir holds the published examples.
const examplesDir = "../../../examples"

// notEmulated are the configurations with an argument that the emulator drops. Tests with canned responses cover those.
var notEmulated = []string{
	"estate_vpc/ipv6_border_group",
	"estate_subnet/ipv6_only",
	"estate_subnet/dns64",
	"estate_cloudwatch_log_group/deletion_protection",
	"estate_route53_zone/accelerated_recovery",
	"estate_route53_record/geoproximity_coordinates",
	"estate_route53_record/geoproximity_region",
	"estate_route53_record/geoproximity_local_zone",
}

// mustGlob returns the files that match a pattern, and fails the test if there are none.
func mustGlob(t *testing.T, pattern ...string) []string {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(pattern...))
	if err != nil || len(files) == 0 {
		t.Fatalf("no files match %s: %v", filepath.Join(pattern...), err)
	}
	return files
}

// TestExamples applies the published example of each type and its variants in testdata/resources, as one estate. It then
// reads them with data sources, recovers a lost state, imports them, and destroys them.
func TestExamples(t *testing.T) {
	tier.Needs(t, tier.CI)
	withCLI(t, func(t *testing.T, w *Workspace) {
		variables := makeWhatExamplesTake(t.Context(), t, w.AWS)
		w.AWS.Regions = append(w.AWS.Regions, "us-west-2")
		writeExamples(t, w, "examples", w.Account[8:], variables, func(name string) bool { return !slices.Contains(notEmulated, name) })
		before := liveThrough(t, w, "examples")
		mustAgree(t, w, "examples")
		mustBePermitted(t, w)
		importAll(t, w)
		if after := ids(t, w); !maps.Equal(after, before) {
			t.Fatalf("the state held %v and holds %v", before, after)
		}
		mustBeShown(t, w, "examples")
		w.Destroy(t.Context()).Must(t)
		if left := w.AWS.MustEstate(t, "examples"); len(left) > 0 {
			t.Errorf("left after the destroy: %v", left)
		}
	})
}

// liveThrough applies the configuration of a workspace, plans it again, loses the state, and applies once more. It returns the ids by
// address.
func liveThrough(t *testing.T, w *Workspace, estate string) map[string]string {
	t.Helper()
	ctx := t.Context()
	w.Init(ctx).Must(t)
	w.Apply(ctx).Must(t)
	w.Plan(ctx).MustBeEmpty(t)
	before := ids(t, w)
	held := len(w.AWS.MustEstate(t, estate))
	must(t, w.ForgetState())
	p := w.Plan(ctx).MustOnly(t, Create, slices.Collect(maps.Keys(before))...)
	planned := p.Values(t)
	for address, id := range before {
		if got := planned[address].After["id"]; got != id {
			t.Errorf("the plan for %s shows the id %v, want %s", address, got, id)
		}
	}
	w.ApplyPlan(ctx).Must(t)
	if after := ids(t, w); !maps.Equal(after, before) {
		t.Fatalf("the state held %v and holds %v", before, after)
	}
	if now := len(w.AWS.MustEstate(t, estate)); now != held {
		t.Fatalf("the estate had %d objects and has %d", held, now)
	}
	w.Plan(ctx).MustBeEmpty(t)
	return before
}

// Where an example says its address, and what it calls its objects.
var (
	exampleAddress = regexp.MustCompile(`(tofu_address\s*=\s*")estate_`)
	exampleName    = regexp.MustCompile(`(?m)^ .*"[^"\n]*\bexample\b.*"`)
	openVariable   = regexp.MustCompile(`(?m)^variable "(\w+)" {\n(?:  .*\n)*?}`)
)

// writeExamples writes one configuration with a module for each wanted example or variant. In names, a number and the suffix
// replace "example". A file is left out if it has a required variable without a value.
func writeExamples(t *testing.T, w *Workspace, estate, suffix string, variables map[string]string, wanted func(name string) bool) {
	t.Helper()
	files := slices.Concat(
		mustGlob(t, examplesDir, "resources", "*", "resource.tf"),
		mustGlob(t, "testdata", "resources", "*", "*.tf"),
	)
	root := ProviderBlock(estate)
	types := map[string]bool{}
	for n, file := range files {
		kind, name := filepath.Base(filepath.Dir(file)), strings.TrimSuffix(filepath.Base(file), ".tf")
		if !wanted(kind + "/" + name) {
			continue
		}
		content, err := os.ReadFile(file)
		must(t, err)
		text, module := string(content), strings.TrimPrefix(kind, "estate_")+"_"+name
		call, complete := fmt.Sprintf("\nmodule %q {\n  source = \"./%[1]s\"\n", module), true
		for _, v := range openVariable.FindAllStringSubmatch(text, -1) {
			value, given := variables[v[1]]
			if given {
				call += fmt.Sprintf("  %s = %q\n", v[1], value)
			}
			complete = complete && (given || strings.Contains(v[0], "default "))
		}
		if !complete {
			continue
		}
		types[kind] = true
		root += call + "}\n"
		text = exampleName.ReplaceAllStringFunc(text, func(line string) string {
			if strings.Contains(line, "estate_") { // an address or a reference
				return line
			}
			return strings.ReplaceAll(line, "example", fmt.Sprintf("e%d-%s", n, suffix))
		})
		text = exampleAddress.ReplaceAllString(text, "${1}module."+module+".estate_")
		must(t, w.Write(filepath.Join(module, "main.tf"), text))
		must(t, w.Write(filepath.Join(module, "provider.tf"), strings.Split(ProviderBlock(""), "provider \"")[0]))
	}
	if served := len(provider.Types()); len(types) != served {
		t.Fatalf("there are examples of %d types, want %d", len(types), served)
	}
	must(t, w.Write("main.tf", root))
	withProgram(w, w.program(own)).Run(t.Context(), "stamp", "-write").Must(t) // the examples have equal VPCs
}

// makeWhatExamplesTake makes the objects that examples take as variables.
func makeWhatExamplesTake(ctx context.Context, t *testing.T, a *AWS) map[string]string {
	t.Helper()
	vpc, err := a.MakeVPC(ctx, nil)
	must(t, err)
	subnet, err := a.EC2.CreateSubnet(ctx, &ec2.CreateSubnetInput{VpcId: &vpc, CidrBlock: aws.String("10.0.1.0/24")})
	must(t, err)
	gateway, err := a.EC2.CreateInternetGateway(ctx, &ec2.CreateInternetGatewayInput{})
	must(t, err)
	_, err = a.EC2.AttachInternetGateway(ctx, &ec2.AttachInternetGatewayInput{VpcId: &vpc, InternetGatewayId: gateway.InternetGateway.InternetGatewayId})
	must(t, err)
	images, err := a.EC2.DescribeImages(ctx, &ec2.DescribeImagesInput{})
	must(t, err)
	instances, err := a.EC2.RunInstances(ctx, &ec2.RunInstancesInput{
		ImageId: images.Images[0].ImageId, InstanceType: ec2types.InstanceTypeT3Micro, SubnetId: subnet.Subnet.SubnetId,
		MinCount: aws.Int32(1), MaxCount: aws.Int32(1),
	})
	must(t, err)
	const private = "10.0.1.100"
	face, err := a.EC2.CreateNetworkInterface(ctx, &ec2.CreateNetworkInterfaceInput{SubnetId: subnet.Subnet.SubnetId, PrivateIpAddress: aws.String(private)})
	must(t, err)
	set, err := a.Route53.CreateReusableDelegationSet(ctx, &route53.CreateReusableDelegationSetInput{CallerReference: aws.String("examples")})
	must(t, err)
	check, err := a.Route53.CreateHealthCheck(ctx, &route53.CreateHealthCheckInput{CallerReference: aws.String("examples"), HealthCheckConfig: &r53types.HealthCheckConfig{
		Type: r53types.HealthCheckTypeTcp, IPAddress: aws.String("192.0.2.1"), Port: aws.Int32(80),
	}})
	must(t, err)
	return map[string]string{
		"instance_id": *instances.Instances[0].InstanceId, "network_interface_id": *face.NetworkInterface.NetworkInterfaceId, "private_ip": private,
		"address": "192.0.2.44", "health_check_id": *check.HealthCheck.Id,
		"delegation_set_id": strings.TrimPrefix(*set.DelegationSet.Id, "/delegationset/"),
		"organization":      "org-" + *subnet.Subnet.OwnerId, "account_id": *subnet.Subnet.OwnerId,
	}
}

// mustBePermitted fails the test where a call of the run needed an action that the guide's policies lack.
func mustBePermitted(t *testing.T, w *Workspace) {
	t.Helper()
	listed := map[string]bool{}
	for _, needs := range permissions.Types() {
		for _, n := range needs {
			for _, action := range strings.Fields(n.Actions) {
				listed[action] = true
			}
		}
	}
	for _, c := range faultproxy.Select(w.Proxy.Journal(), func(c faultproxy.Call) bool { return c.Service != "sts" }) {
		for _, action := range c.Permissions() {
			if !listed[action] {
				t.Errorf("%s needs %s, which no type has in internal/aws/permissions/actions.yaml", c.Name(), action)
				listed[action] = true
			}
		}
	}
}

// importAll loses the state and brings each object back by an import block: by its identity where the CLI knows identities and the
// instance's number is even, else by its address or id.
func importAll(t *testing.T, w *Workspace) {
	t.Helper()
	state := w.MustState(t)
	var imports strings.Builder
	for n, address := range slices.Sorted(maps.Keys(state)) {
		i := state[address]
		how := fmt.Sprintf("id = %q", i.ID())
		switch region := i.Text("region"); {
		case len(i.Identity) > 0 && n%2 == 0:
			how = "identity = {\n"
			for name, value := range i.Identity {
				if value != nil {
					how += fmt.Sprintf("    %s = %q\n", name, value)
				}
			}
			how += "  }"
		case region != "" && region != Region:
			how = fmt.Sprintf("id = %q", i.ID()+"@"+region)
		case i.Text("tofu_address") != "":
			how = "id = " + strconv.Quote(address)
		}
		fmt.Fprintf(&imports, "import {\n  to = %s\n  %s\n}\n", address, how)
	}
	must(t, w.Write("import.tf", imports.String()))
	must(t, w.ForgetState())
	p := w.Plan(t.Context())
	p.MustOnly(t, Update, p.With(Update)...)
	mark := w.Proxy.Mark()
	w.ApplyPlan(t.Context()).Must(t)
	w.MustCall(t, mark, "write anything but tags", 0, faultproxy.And(faultproxy.Writes(), faultproxy.Not(TagWrites())))
	must(t, w.Remove("import.tf"))
	w.Plan(t.Context()).MustBeEmpty(t)
}
