package wrapper

import "testing"

func TestOnlyDatabaseIsNotInTheWayOfAnotherIdentifier(t *testing.T) {
	d := newWorkdir(t, `resource "aws_db_instance" "notes" { identifier = "notes" }`)
	d.aws.Add("aws_db_instance", map[string]string{"identifier": "payroll"}, map[string]string{"tofu-estate": "payroll"})
	r := d.apply().writesOnly("create aws_db_instance.notes")
	r.require(len(r.diagnostics) == 0, "no diagnostics")
}

func TestSettingWithAnotherValueIsNotAdopted(t *testing.T) {
	const alias = `resource "aws_iam_account_alias" "a" { account_alias = "shop" }`
	d := newWorkdir(t, alias)
	d.aws.Add("aws_iam_account_alias", map[string]string{"account_alias": "payroll"}, nil)
	d.plan().succeeds().warns("in the way", `account_alias = "payroll"`)

	d.edit("shop", "payroll")
	d.importResource("aws_iam_account_alias.a", "payroll").succeeds()
	d.plan().isEmpty()
}
