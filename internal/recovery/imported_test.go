package recovery

import (
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

const (
	suffixedBucket = `resource "random_id" "s" { byte_length = 4 };resource "aws_s3_bucket" "b" { bucket = "b-${random_id.s.hex}" };`
	// importedSuffix has the value 01020304, and solvedSuffix is the id of 0a0b0c0d.
	importedSuffix, solvedSuffix = `{"id": "AQIDBA", "hex": "01020304", "dec": "16909060", "byte_length": 4}`, "CgsMDQ"
)

func TestStateHasWhatImportBlocksName(t *testing.T) {
	p := untaggedProject(t)
	p.config = suffixedBucket
	p.declare("random_password.unused", "length = 6").declare("time_static.t")
	p.cli.Imports = map[string]string{
		"random_id.s": importedSuffix, "random_password.unused": `{"id": "none", "result": "a/b/c/", "length": 6}`,
		"time_static.t": `{"id": "then", "rfc3339": "then"}`,
	}
	p.add("aws_s3_bucket", nil, "bucket=b-01020304")
	p.add("aws_s3_bucket", nil, "bucket=b-0a0b0c0d")
	r := p.rebuildState().has("random_id.s", "AQIDBA", "aws_s3_bucket.b", "b-01020304", "random_password.unused", "none", "time_static.t", "then")
	r.reports("random_id.s", problem.Recovered, "").warnsOfNothing()
	if got := r.attribute("random_password.unused", "result"); got != "a/b/c/" || len(r.result.NextPlan.Actions) > 0 {
		t.Errorf("the password is %q, and the next plan %v", got, r.result.NextPlan.Actions)
	}
	if i := p.forImportBlocks().instance("random_id.s"); i.Match != nil {
		t.Errorf("it would get a second import block: %+v", i.Match)
	}
}

func TestLiveValueOutranksAnImportBlock(t *testing.T) {
	t.Parallel()
	p := newProject(t, suffixedBucket+`resource "random_integer" "n" {; min = 1; max = 5000; };
		resource "aws_iam_role" "app" { name = "app-${random_integer.n.id}" }`)
	p.cli.Imports = map[string]string{"random_id.s": importedSuffix, "random_integer.n": `{"id": "7", "min": 1, "max": 5000}`}
	bucket, role := p.own("aws_s3_bucket.b", "bucket=b-0a0b0c0d"), p.own("aws_iam_role.app", "name=app-4242")
	r := p.rebuildState().has("random_id.s", solvedSuffix, "aws_s3_bucket.b", bucket, "random_integer.n", "4242", "aws_iam_role.app", role)
	r.warns("An import block gives random_id.s another value than AWS shows in aws_s3_bucket.b.bucket")
	if got := r.result.NextPlan.Actions; len(got) > 0 {
		t.Errorf("the next plan is %v", got)
	}
}

func TestOnlyTheWrongOneOfTwoImportBlocksIsNamed(t *testing.T) {
	t.Parallel()
	p := newProject(t, strings.Replace(suffixedBucket, "b-", "${random_string.r.result}-", 1)).declare("random_string.r", "length = 3")
	p.cli.Imports = map[string]string{"random_id.s": importedSuffix, "random_string.r": `{"id": "abc", "result": "abc", "length": 3}`}
	bucket := p.own("aws_s3_bucket.b", "bucket=abc-0a0b0c0d")
	r := p.rebuildState().has("random_id.s", solvedSuffix, "random_string.r", "abc", "aws_s3_bucket.b", bucket)
	if len(r.warnings) != 1 || !strings.Contains(r.warnings[0], "random_id.s") {
		t.Errorf("got the warnings %q", r.warnings)
	}
}

func TestImportBlockStandsIfUsesDisagree(t *testing.T) {
	t.Parallel()
	p := newProject(t, suffixedBucket+`resource "aws_iam_role" "app" {; name = "app"; description = random_id.s.hex; }`)
	p.cli.Imports = map[string]string{"random_id.s": importedSuffix}
	bucket, role := p.own("aws_s3_bucket.b", "bucket=b-01020304"), p.own("aws_iam_role.app", "name=app", "description=0a0b0c0d")
	r := p.rebuildState().has("random_id.s", "AQIDBA", "aws_s3_bucket.b", bucket, "aws_iam_role.app", role)
	r.warns("The state has the value that an import block gives random_id.s")
	if r.instance("aws_s3_bucket.b").Replace {
		t.Error("the next plan replaces the bucket")
	}
}

func TestRecoveryTakesOnlyUntaggedImports(t *testing.T) {
	t.Parallel()
	p := newProject(t, "").declare("aws_kms_key.untagged").declare("aws_kms_key.foreign")
	untagged, foreign := p.add("aws_kms_key", nil), p.add("aws_kms_key", tagged("bank", "aws_kms_key.k", elsewhere))
	p.cli.Imports = map[string]string{
		"aws_kms_key.untagged": `{"id": "` + untagged + `", "region": "us-east-1"}`,
		"aws_kms_key.foreign":  `{"id": "` + foreign + `", "region": "us-east-1", "tags_all": {"tofu-estate": "bank"}}`,
	}
	p.rebuildState().has("aws_kms_key.untagged", untagged).reports("aws_kms_key.foreign", problem.Harmless, "")
}

func TestTypeWithoutAnImportComesBackInAState(t *testing.T) {
	p := untaggedProject(t).declare("aws_ebs_snapshot_copy.c", `source_snapshot_id = "snap-base"`, "encrypted = true", `tags = { Name = "golden" }`)
	copied, twin := p.add("aws_ebs_snapshot_copy", nameTag("golden")), p.aws.Add("aws_ebs_snapshot_copy", nil, nameTag("golden"))
	p.Matching.AcceptProposals = true
	advice := strings.Join(p.rebuildState().has().instance("aws_ebs_snapshot_copy.c").Choices, " ")
	if strings.Contains(advice, "add an import block") || !strings.Contains(advice, "a Name tag that no other") {
		t.Errorf("the advice is %q", advice)
	}
	twin.Tags["Name"] = "silver"
	r := p.rebuildState().has("aws_ebs_snapshot_copy.c", copied)
	if i := r.instance("aws_ebs_snapshot_copy.c"); i.Action != "" || strings.Join(i.Assumed, " ") != "encrypted source_snapshot_id" {
		t.Errorf("got %+v", i)
	}
	m := p.forImportBlocks().instance("aws_ebs_snapshot_copy.c").Match
	if !m.IsZero() || !strings.HasPrefix(m.NoBlock, "Its type cannot be imported") || !strings.Contains(m.NoBlock, "writing the state") {
		t.Errorf("got %+v", m)
	}
}

func TestCopyAndOriginalCannotHaveOneResource(t *testing.T) {
	t.Parallel()
	snapshot := object(t, attributes{"id": "snap-1"})
	if match.KeyOf("aws_ebs_snapshot", snapshot) != match.KeyOf("aws_ebs_snapshot_copy", snapshot) {
		t.Error("a copy could take the snapshot that the original has")
	}
}
