package inventory

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/audit"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

const account = "111122223333"

func topic(name string) string { return "arn:aws:sns:eu-west-1:" + account + ":" + name }

// TestAudit has an object of each class, and all of them on the page.
func TestAudit(t *testing.T) {
	queue := func(name string) string { return strings.Replace(topic(name), ":sns:", ":sqs:", 1) }
	live, all := map[string]map[string]string{}, []StateResource{}
	lives := func(object, estate, address string) {
		tags := map[string]string{"Team": "<b>"}
		if estate != "" {
			a, err := markers.Parse(address)
			if err != nil {
				t.Fatal(err)
			}
			if tags, err = (markers.Marker{Estate: estate, Address: a}).Tags(); err != nil {
				t.Fatal(err)
			}
		}
		live[object] = tags
	}
	holds := func(name string, taggable bool) {
		a, _ := arn.Parse(queue(name))
		all = append(all, StateResource{Address: markers.Address{Type: "aws_sqs_queue", Name: name}, ID: name, ARN: a, Region: "eu-west-1", Taggable: taggable})
	}
	for _, name := range []string{"fine", "quiet", "taken", "twice"} {
		holds(name, true)
	}
	holds("policy", false)
	lives(queue("fine"), "shop", "aws_sqs_queue.fine")
	lives(queue("taken"), "bank", "aws_sqs_queue.theirs")
	lives(queue("twice"), "shop", "aws_sqs_queue.twice")
	lives(queue("copy"), "shop", "aws_sqs_queue.twice")
	lives(queue("left"), "shop", "module.old.aws_sqs_queue.left")
	lives(queue("far"), "port", "aws_sqs_queue.far")
	lives(queue("free"), "", "")
	live["arn:aws:iam::"+account+":role/aws-service-role/x.amazonaws.com/X"] = nil

	got := map[string]string{}
	objects := Audit("", Listed{Area{awsclient.New(aws.Config{}, account, "eu-west-1"), []string{"eu-west-1"}, all}, Listing{Tags: live}})
	for _, o := range objects {
		got[o.ID] = o.Class
	}
	want := map[string]string{
		"fine": InState, "quiet": Unseen, "taken": Claimed, "twice": Collision, "policy": Untagged, "copy": Collision, "left": Orphan, "far": Others, "free": Nobody,
	}
	for name, class := range want {
		if got[name] != class {
			t.Errorf("%s is %q, want %q", name, got[name], class)
		}
	}
	if len(objects) != len(want) {
		t.Errorf("%d objects, want %d: %v", len(objects), len(want), got)
	}

	file := filepath.Join(t.TempDir(), "page.html")
	if err := WritePage(file, objects); err != nil {
		t.Fatal(err)
	}
	page, err := os.ReadFile(file) //nolint:gosec // G304: just written.
	if err != nil || strings.Count(string(page), "<li ") != len(want) || strings.Contains(string(page), "=<b>") {
		t.Errorf("the page has not one line for each object: %v\n%s", err, page)
	}
}

func TestIDOfAListedResourceHasItsWholeName(t *testing.T) {
	for _, c := range []struct{ service, resource, want string }{
		{"logs", "log-group:/shop/err", "log-group:/shop/err"},
		{"logs", "log-group:/shop/err:*", "log-group:/shop/err:*"},
		{"logs", "log-group:err", "log-group:err"},
		{"ssm", "parameter/shop/db/host", "/shop/db/host"},
		{"ssm", "parameter/host", "host"},
		{"ecr", "repository/shop/api", "shop/api"},
		{"cloudwatch", "alarm:shop/cpu", "alarm:shop/cpu"},
		{"secretsmanager", "secret:shop/db-AbCdEf", "secret:shop/db-AbCdEf"},
		{"iam", "oidc-provider/example.com/id/1", "example.com/id/1"},
		{"iam", "role/teams/shop/deploy", "deploy"},
		{"lambda", "function:resize", "function:resize"},
		{"ecs", "task-definition/web:3", "web:3"},
		{"ec2", "vpc/vpc-1", "vpc-1"},
		{"sqs", "orders", "orders"},
		{"new", "thing/t-1", "t-1"},
		{"ecs", "service/shop/web", "web"},
	} {
		if got := newEntry(audit.Resource{ARN: canned.ARN(c.service, c.resource)}, audit.Finding{}).ID; got != c.want {
			t.Errorf("the ID of %s:%s is %q, want %q", c.service, c.resource, got, c.want)
		}
	}
}

func TestTypeOfAnUntaggedResourceIsNotGuessed(t *testing.T) {
	for name, want := range map[string][2]string{
		canned.ARN("ec2", "vpc/vpc-1"):                    {"aws_vpc", "aws_vpc"},
		canned.ARN("ec2", "vpc-peering-connection/pcx-1"): {"aws_vpc_peering_connection", "aws_vpc_peering_connection"},
		canned.ARN("ec2", "security-group-rule/sgr-1"):    {"", "ec2:security-group-rule"},
		canned.ARN("rds", "cluster:orders"):               {"", "rds:cluster"},
		canned.ARN("apigateway", "/vpclinks/a"):           {"", "apigateway:vpclinks"},
		canned.ARN("new", "name"):                         {"", "new"},
	} {
		entry := newEntry(audit.Resource{ARN: name}, audit.Finding{})
		if got := [2]string{entry.Type, entry.Kind()}; got != want {
			t.Errorf("%s has the type and kind %q, want %q", name, got, want)
		}
	}
}

func TestOnlyFindingsOfTheGivenStatesNeedAttention(t *testing.T) {
	vpc := func(id string) string { return canned.ARN("ec2", "vpc/"+id) }
	s := awsclient.New(aws.Config{}, canned.Account, canned.Region)
	for name, c := range map[string]struct {
		own   string
		other map[string]string
		want  string
	}{
		"collision in another estate": {"shop u aws_vpc.a", map[string]string{"x": "bank v aws_vpc.x", "y": "bank w aws_vpc.x"}, ""},
		"collision in this estate":    {"shop u aws_vpc.a", map[string]string{"x": "shop v aws_vpc.a"}, "collision collision"},
		"orphan":                      {"shop u aws_vpc.a", map[string]string{"x": "shop v aws_vpc.x"}, "orphan"},
		"taken by another estate":     {"bank u aws_vpc.b", map[string]string{"x": "bank v aws_vpc.x"}, "claimed"},
	} {
		t.Run(name, func(t *testing.T) {
			live := Listing{Tags: tagsByARN{vpc("a"): canned.OwnershipTags(c.own)}}
			for id, tags := range c.other {
				live.Tags[vpc(id)] = canned.OwnershipTags(tags)
			}
			known := FromState(canned.State(t, "aws_vpc.a", `"id":"a"`))
			var got []string
			for _, entry := range Audit("", Listed{Area{Session: s, Known: known}, live}) {
				if entry.NeedsAttention() {
					got = append(got, entry.Class)
				}
			}
			if strings.Join(got, " ") != c.want {
				t.Errorf("%q need attention, want %q", got, c.want)
			}
		})
	}
}
