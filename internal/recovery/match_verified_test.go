package recovery

import (
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
)

func TestOnlyDatabaseIsNotTakenForAnotherIdentifier(t *testing.T) {
	p := untaggedProject(t).declare("aws_db_instance.notes", `identifier = "notes"`)
	p.add("aws_db_instance", nil, "identifier=payroll")
	p.Matching.AcceptProposals = true
	p.rebuildState().has().explains("aws_db_instance.notes", "No resource has the configured identifier")
	p.add("aws_db_instance", nil, "identifier=notes")
	p.rebuildState().has("aws_db_instance.notes", "notes")
}

func TestRecoverDoesNotOfferADatabaseWithAnotherIdentifier(t *testing.T) {
	t.Parallel()
	p := newProject(t, "").declare("aws_db_instance.notes", `identifier = "notes"`).declare("aws_vpc.main")
	vpc := p.own("aws_vpc.main")
	p.add("aws_db_instance", map[string]string{"tofu-estate": "shop"}, "identifier=payroll")
	p.aws.Lagging = true
	p.rebuildState().has("aws_vpc.main", vpc)
}

func TestSettingWithAnotherValueIsNeitherTakenNorAbsent(t *testing.T) {
	const address = "aws_iam_account_alias.a"
	p := untaggedProject(t).declare(address, `account_alias = "shop"`)
	p.add("aws_iam_account_alias", nil, "account_alias=payroll")
	r := p.rebuildState().has().is(address, match.StatusUnknown).explains(address, `account_alias = "payroll"`)
	if choices := strings.Join(r.instance(address).Choices, " "); !strings.Contains(choices, "correct the configuration's account_alias") {
		t.Errorf("got the advice %q", choices)
	}
	p.config = strings.Replace(p.config, "shop", "payroll", 1)
	p.rebuildState().has(address, "payroll")
}

func TestResourceOfAnotherAccountIsNotTaken(t *testing.T) {
	p := untaggedProject(t).declare("aws_s3_bucket.b", `bucket = "logs"`).declare("aws_iam_role.r", `name = "app"`)
	p.declare("aws_s3_bucket_policy.b", `bucket = "logs"`, `policy = "{}"`)
	p.add("aws_s3_bucket", nil, "bucket=logs")
	p.add("aws_iam_role", nil, "name=app")
	p.add("aws_s3_bucket_policy", nil, "bucket=logs", "policy={}")
	p.rebuildState().has("aws_s3_bucket.b", "logs", "aws_s3_bucket_policy.b", "logs", "aws_iam_role.r", "app")

	p.aws.Resources[0].IsShared, p.aws.Resources[1].Attributes["arn"] = true, "arn:aws:iam::222222222222:role/app"
	r := p.rebuildState().has()
	for _, address := range []string{"aws_s3_bucket.b", "aws_s3_bucket_policy.b", "aws_iam_role.r"} {
		r.is(address, match.StatusUnknown).explains(address, "belongs to another account than 111111111111")
	}
}

func TestAdviceNamesTheRegionOfABucket(t *testing.T) {
	const address = "aws_s3_bucket.b"
	p := untaggedProject(t).declare(address, `bucket = "old"`)
	p.add("aws_s3_bucket", nil, "bucket=old", "region=us-west-2")
	p.aws.ListError = &discovery.OtherRegionError{Bucket: "old", Region: "us-west-2", Configured: "us-east-1"}
	r := p.rebuildState().has().is(address, match.StatusUnknown)
	if choices := strings.Join(r.instance(address).Choices, " "); !strings.Contains(choices, "the region us-west-2") {
		t.Errorf("got the advice %q", choices)
	}
	p.config, p.aws.ListError = "", nil
	p.declare(address, `bucket = "old"`, `region = "us-west-2"`).rebuildState().has(address, "old")
}

func TestFitIsNotTheOnlyOneIfADenialHidOthers(t *testing.T) {
	const address = "aws_kms_key.k"
	p := untaggedProject(t).declare(address, `description = "data"`)
	p.Matching.AcceptProposals, p.aws.Unlistable = true, map[string]int{"aws_kms_key": 2}
	p.rebuildState().has().is(address, match.StatusUnknown).explains(address, "may not read 2 more")
	key := p.add("aws_kms_key", nil, "description=data")
	p.rebuildState().has().is(address, match.StatusAmbiguous, key).explains(address, "may not read 2 more")
	p.aws.Unlistable = nil
	p.rebuildState().has(address, key)
}
