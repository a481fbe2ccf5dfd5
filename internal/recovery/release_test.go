package recovery

import (
	"encoding/json"
	"errors"
	"maps"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
)

func inStack(name, logicalID string) map[string]string {
	return map[string]string{
		"aws:cloudformation:stack-id": "id-" + name, "aws:cloudformation:stack-name": name, "aws:cloudformation:logical-id": logicalID,
	}
}

// heldProject declares a topic, and a bucket with its policy. They exist, with the tags that tagsOf returns for their names.
func heldProject(t *testing.T, tagsOf func(name string) map[string]string) (p *project, topic string) {
	p = untaggedProject(t).declare("aws_s3_bucket.b", `bucket = "logs"`).declare("aws_sns_topic.t", `name = "t"`)
	p.declare("aws_s3_bucket_policy.b", "bucket = aws_s3_bucket.b.bucket", `policy = "{}"`)
	p.add("aws_s3_bucket", tagsOf("bucket"), "bucket=logs")
	p.add("aws_s3_bucket_policy", nil, "bucket=logs", "policy={}")
	return p, p.add("aws_sns_topic", tagsOf("topic"), "name=t")
}

// importsAs sets the only import block.
func (p *project) importsAs(address, id string) {
	typeName, _, _ := strings.Cut(address, ".")
	r := p.aws.Find(typeName, id, "")
	tags := maps.Clone(r.Tags)
	maps.DeleteFunc(tags, func(key, _ string) bool { return strings.HasPrefix(key, "aws:") }) // hashicorp/aws hides them
	attributes := map[string]any{}
	for name, value := range r.Attributes {
		attributes[name] = value
	}
	attributes["tags"], attributes["tags_all"] = tags, tags
	text, err := json.Marshal(attributes)
	p.check(err)
	p.cli.Imports = map[string]string{address: string(text)}
}

func (r *recovered) hasEvidence(address, text string) *recovered {
	r.t.Helper()
	if got := r.instance(address).Match.Evidence; !strings.Contains(got, text) {
		r.t.Errorf("the evidence for %s is %q, want %q in it", address, got, text)
	}
	return r
}

func TestStackManagesOnlyWhatItStillHas(t *testing.T) {
	p, topic := heldProject(t, func(name string) map[string]string { return inStack("web", name) })
	p.aws.Stacks, p.aws.Calls = map[string]discovery.Stack{"id-web": {IsDeleted: true}}, map[string]int{}
	p.rebuildState().has("aws_s3_bucket.b", "logs", "aws_s3_bucket_policy.b", "logs", "aws_sns_topic.t", topic).
		hasEvidence("aws_sns_topic.t", `"web", but that stack is deleted`).warnsOfNothing()
	if got := p.aws.Calls["Stack"]; got != 1 {
		t.Errorf("CloudFormation was asked %d times about one stack", got)
	}

	p.aws.Stacks["id-web"] = discovery.Stack{LogicalIDs: map[string]bool{"bucket": true}}
	p.rebuildState().has("aws_sns_topic.t", topic).hasEvidence("aws_sns_topic.t", "no longer has it")

	p.aws.Stacks, p.aws.ReadErrors = nil, map[string]error{"stack": errors.New("AccessDenied: not authorized")}
	p.rebuildState().has().explains("aws_sns_topic.t", "could not be checked")
}

func TestOneAnswerReleasesTheResourcesOfOneOwner(t *testing.T) {
	t.Parallel()
	for letGo, tagsOf := range map[string]func(owner, name string) map[string]string{
		"UpdateReplacePolicy": inStack,
		"destroy = false":     func(owner, name string) map[string]string { return tagged(owner, "aws_s3_bucket."+name, elsewhere) },
	} {
		t.Run(letGo, func(t *testing.T) {
			p, topic := heldProject(t, func(name string) map[string]string { return tagsOf("web", name) })
			p.declare("aws_s3_bucket.other", `bucket = "other"`).add("aws_s3_bucket", tagsOf("other", "other"), "bucket=other")
			p.declare("aws_vpc.v", `cidr_block = "10.0.0.0/16"`, `tags = { Name = "v" }`)
			tags := tagsOf("web", "vpc")
			tags["Name"] = "v"
			vpc := p.add("aws_vpc", tags, "cidr_block=10.0.0.0/16")

			r := p.rebuildState().has().is("aws_vpc.v", match.StatusAmbiguous, vpc).is("aws_sns_topic.t", match.StatusAmbiguous, topic)
			r.explains("aws_vpc.v", `"web" releases its other resources`)
			for _, address := range []string{"aws_vpc.v", "aws_s3_bucket_policy.b", "aws_sns_topic.t"} {
				if m := r.instance(address).Match; m.WaitsFor != "aws_s3_bucket.b" || !m.Candidates[0].Releasable {
					t.Errorf("%s does not wait for the answer about the bucket: %+v", address, m)
				}
			}

			p.importsAs("aws_vpc.v", vpc)
			r = p.rebuildState().has("aws_vpc.v", vpc, "aws_s3_bucket.b", "logs", "aws_s3_bucket_policy.b", "logs", "aws_sns_topic.t", topic)
			r.is("aws_s3_bucket.other", match.StatusAmbiguous, "other").hasEvidence("aws_sns_topic.t", "released, because aws_vpc.v")
			r.warns("aws_sns_topic.t, aws_vpc.v")
			if r.warns(letGo); len(r.result.Holders) != 1 || len(r.warnings) != 1 {
				t.Errorf("the holders %q have the warnings %q, want one of each", r.result.Holders, r.warnings)
			}
		})
	}
}

func TestPriorStateReleasesAStack(t *testing.T) {
	p, topic := heldProject(t, func(name string) map[string]string { return inStack("web", name) })
	p.remains("aws_sns_topic.t", topic)
	p.rebuildState().has("aws_s3_bucket.b", "logs", "aws_s3_bucket_policy.b", "logs").warns("DeletionPolicy")
}

func TestWhatAGroupLaunchedNeitherReleasesNorIsReleased(t *testing.T) {
	p, topic := heldProject(t, func(name string) map[string]string { return inStack("web", name) })
	maps.Copy(p.aws.Resources[0].Tags, map[string]string{"aws:autoscaling:groupName": "nodes"})
	p.importsAs("aws_sns_topic.t", topic)
	p.rebuildState().has("aws_sns_topic.t", topic).explains("aws_s3_bucket.b", "Auto Scaling")

	p.importsAs("aws_s3_bucket.b", "logs")
	p.rebuildState().has("aws_s3_bucket.b", "logs", "aws_s3_bucket_policy.b", "logs").is("aws_sns_topic.t", match.StatusAmbiguous, topic)
}

// The tags of this estate at another location are those of a second deployment, or of this state before it moved.
func TestImportBlockDoesNotReleaseAnotherStateOfThisEstate(t *testing.T) {
	p, topic := heldProject(t, func(name string) map[string]string { return tagged("shop", "aws_s3_bucket."+name, elsewhere) })
	p.Estate = "shop"
	p.importsAs("aws_sns_topic.t", topic)
	p.rebuildState().has("aws_sns_topic.t", topic).explains("aws_s3_bucket.b", "-anywhere")
}

func TestStackIsRecognizedWithoutItsTags(t *testing.T) {
	p := untaggedProject(t).declare("aws_iam_role.r", `name = "r"`).declare("aws_iam_role.free", `name = "free"`)
	p.declare("aws_s3_bucket.b", `bucket = "logs"`).declare("aws_iam_role_policy.p", "role = aws_iam_role.r.name", `name = "p"`, `policy = "{}"`)
	p.add("aws_iam_role", nil, "name=r")
	p.add("aws_iam_role", nil, "name=free")
	p.add("aws_iam_role_policy", nil, "role=r", "name=p", "policy={}")
	p.add("aws_s3_bucket", inStack("web", "bucket"), "bucket=logs")
	p.aws.StackMembers = map[string]discovery.StackName{"r": {ID: "id-web", Name: "web"}}
	p.rebuildState().has("aws_iam_role.free", "free").is("aws_iam_role.r", match.StatusAmbiguous, "r").explains("aws_iam_role.r", `stack "web"`)

	all := []string{"aws_iam_role.free", "free", "aws_iam_role.r", "r", "aws_iam_role_policy.p", "r:p", "aws_s3_bucket.b", "logs"}
	p.importsAs("aws_iam_role.r", "r")
	p.rebuildState().has(all...).warns("aws_iam_role.r, aws_s3_bucket.b")

	p.cli.Imports, p.aws.StackMembers, p.aws.ReadErrors = nil, nil, map[string]error{"stack members": errors.New("AccessDenied: no")}
	r := p.rebuildState().has(all[:6]...)
	if r.warns("allow cloudformation:ListStacks"); len(r.warnings) != 1 {
		t.Errorf("got the warnings %q, want one", r.warnings)
	}
}
