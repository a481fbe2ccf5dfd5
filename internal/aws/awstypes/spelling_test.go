package awstypes

import (
	"strings"
	"testing"
)

func TestOtherNames(t *testing.T) {
	const function = "arn:aws:lambda:eu-west-1:111122223333:function:worker"
	for _, test := range []struct{ typeName, id, live, want string }{
		{"aws_db_instance", "notes", "identifier=notes", ""},
		{"aws_db_instance", "Notes", "identifier=notes", ""},
		{"aws_db_instance", "notes", "identifier=payroll id=notes", "identifier"},
		{"aws_db_instance", "notes-main", "identifier=notes", "identifier"},
		{"aws_db_instance", "notes", "identifier=notes-main", "identifier"},
		{"aws_cloudwatch_log_group", "/shop/app", "name=/app", "name"},
		{"aws_sns_topic", "arn:aws:sns:eu-west-1:111122223333:orders", "name=orders", ""},
		{"aws_sns_topic", "arn:aws:sns:eu-west-1:111122223333:orders-2", "name=orders", "name"},
		{"aws_sqs_queue", "https://sqs.eu-west-1.amazonaws.com/111122223333/orders", "name=refunds", "name"},
		{"aws_iam_policy", "arn:aws:iam::111122223333:policy/team/read", "name=read path=/team/", ""},
		{"aws_iam_policy", "arn:aws:iam::111122223333:policy/team/read", "name=write path=/team/", "name"},
		{"aws_iam_openid_connect_provider", "arn:aws:iam::111122223333:oidc-provider/a.example/id", "url=https://a.example/id/", ""},
		{"aws_iam_role_policy", "app:read", "role=app name=write", "name"},
		{"aws_iam_role_policy", "app:read", "role=web name=write", "name role"},
		{"aws_iam_account_alias", "shop", "account_alias=payroll", "account_alias"},
		{"aws_s3_object", "site/a/b.txt", "bucket=site key=/a/b.txt", ""},
		{"aws_s3_object", "site/a/b.txt", "bucket=site key=b.txt", "bucket key"},
		{"aws_ssm_parameter", "/flag", "name=flag", ""},
		{"aws_ssm_parameter", "arn:aws:ssm:eu-west-1:111122223333:parameter/shop/flag", "name=/shop/flag", ""},
		{"aws_cloudformation_stack", "arn:aws:cloudformation:eu-west-1:111122223333:stack/web/1", "name=web", ""},
		{"aws_cloudwatch_event_rule", "orders/nightly", "event_bus_name=orders name=nightly", ""},
		{"aws_ecs_service", "main/web", "cluster=arn:aws:ecs:eu-west-1:111122223333:cluster/main name=web", ""},
		{"aws_ecs_service", "main/web", "cluster=arn:aws:ecs:eu-west-1:111122223333:cluster/main name=api", "name"},
		{"aws_lambda_permission", function + ":live/s3", "function_name=worker qualifier=live statement_id=s3", ""},
		{"aws_lambda_permission", "worker/s3", "function_name=" + function + " statement_id=s3", ""},
		{"aws_route53_record", "/hostedzone/Z1_www_A", "zone_id=Z1 name=www.example.com type=A", ""},
		{"aws_route53_record", "Z1_www_A", "zone_id=Z1 name=www.example.com type=AAAA", "type"},
		{"aws_network_acl_rule", "acl-1:100:tcp:false", "network_acl_id=acl-1 protocol=6", ""},
		{"aws_vpc", "vpc-1", "id=vpc-1", ""},
		{"aws_secretsmanager_secret", "arn:aws:secretsmanager:eu-west-1:111122223333:secret:db-Ab12Cd", "name=db", ""},
	} {
		live := map[string]string{}
		for pair := range strings.FieldsSeq(test.live) {
			name, value, _ := strings.Cut(pair, "=")
			live[name] = value
		}
		got := OtherNames(Of(test.typeName).NameFormats(), test.id, func(name string) string { return live[name] })
		if strings.Join(got, " ") != test.want {
			t.Errorf("%s %s with %s: got %q, want %q", test.typeName, test.id, test.live, got, test.want)
		}
	}
}

// Whatever a row's formats are, a resource agrees with the ID that its own names give, and not with that of other names.
func TestEveryNameFormatTellsResourcesApart(t *testing.T) {
	ours, theirs := func(string) string { return "ours" }, func(string) string { return "theirs" }
	for row := range All() {
		for _, format := range row.NameFormats() {
			id := Fill(format, func(name string) (string, bool) { return ours(name), true })
			if others := OtherNames(row.NameFormats(), id, ours); len(others) > 0 {
				t.Errorf("%s: the resource of %s differs from it in %q", row.Name, id, others)
			}
			isNamed := len(row.NamedBy) == 0 && len(row.ARNs) > 0 && row.ARNs[0].ImportID == "{name}"
			if isNamed && len(OtherNames(row.NameFormats(), id, theirs)) == 0 {
				t.Errorf("%s: another resource agrees with %s", row.Name, id)
			}
		}
	}
}
