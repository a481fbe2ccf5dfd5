package verdict

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfplan"
)

// judgeShown judges the output of `show -json` that has some further keys.
func judgeShown(t *testing.T, keys string, instances ...report.Instance) *Verdict {
	t.Helper()
	entries, err := tfplan.ParseEntries([]byte(`{"format_version": "1.2", ` + keys + `}`))
	if err != nil {
		t.Fatal(err)
	}
	return Of(Plan{Changes: (&report.Result{}).ChangesOf(entries)}, instances)
}

func changeOf(typeName, fields string) string {
	return fmt.Sprintf(`"resource_changes": [{"address": "%s.a", "type": %[1]q, "mode": "managed", "change": {%s}}]`, typeName, fields)
}

func policy(statements ...string) string {
	return fmt.Sprintf(`{"policy": %q}`, `{"Version": "2012-10-17", "Statement": [`+strings.Join(statements, ",")+`]}`)
}

func TestUpdates(t *testing.T) {
	const (
		allow = `{"Effect": "Allow", "Action": "s3:GetObject", "Resource": "*"}`
		more  = `{"Effect": "Allow", "Action": ["s3:GetObject", "s3:PutObject"], "Resource": "*"}`
		deny  = `{"Effect": "Deny", "Action": "s3:GetObject", "Resource": "*"}`
	)
	rule := func(ranges, description string) string {
		return fmt.Sprintf(`{"ingress": [{"from_port": 443, "cidr_blocks": [%s], "description": %q}]}`, ranges, description)
	}
	const lifecycle = "aws_s3_bucket_lifecycle_configuration"
	expiry := func(prefix string, days int) string {
		return fmt.Sprintf(`{"rule": [{"prefix": %q, "expiration": [{"days": %d}]}]}`, prefix, days)
	}
	pod := func(image, memory string) string {
		return fmt.Sprintf(`{"spec": [{"template": [{"container": [{"name": "web", "image": %q, "memory": %q}]}]}]}`, image, memory)
	}
	for _, c := range []struct {
		typeName, before, after, more string
		want                          Kind
	}{
		{"aws_sqs_queue", `{"delay_seconds": 5}`, `{"delay_seconds": 0}`, "", ChangesValue},
		{"aws_iam_role", `{"description": "old"}`, `{"description": null}`, "", ChangesValue},
		{"aws_s3_bucket", `{"force_destroy": null}`, `{"force_destroy": false}`, "", ChangesState},
		{"aws_vpc", `{"timeouts": {"create": "5m"}}`, `{"timeouts": null}`, "", ChangesState},
		{"aws_vpc", `{"tags": {"A": "1"}, "tags_all": {"A": "1"}}`, `{"tags": null, "tags_all": {"B": "2"}}`, "", ChangesTags},
		{"aws_instance", `{"root_block_device": [{"tags": {"A": "1"}}]}`, `{"root_block_device": [{"tags": null}]}`, "", ChangesTags},
		{"terraform_data", `{"input": "a"}`, `{}`, `"after_unknown": {"input": true}`, ChangesState},

		{"aws_iam_policy", policy(allow), policy(more), "", ChangesValue},
		{"aws_iam_policy", policy(allow), policy(allow, deny), "", ChangesValue},
		{"aws_iam_policy", policy(deny, allow), policy(allow, deny), "", ChangesState},
		{"aws_iam_policy", policy(allow, deny), policy(allow), "", RemovesMembers},
		{"aws_iam_policy", policy(deny), policy(allow), "", RemovesMembers},
		{"aws_iam_policy", policy(more), policy(allow), "", RemovesMembers},
		{"aws_sqs_queue", policy(deny), `{"policy": null}`, "", RemovesMembers},
		{"aws_iam_policy", policy(deny), `{}`, `"after_unknown": {"policy": true}`, NotCompared},
		{"aws_vpc", `{"tags": {"A": "1"}}`, `{"tags": {}}`, `"after_unknown": {"tags": {"A": true}}`, NotCompared},

		{"aws_iam_group_membership", `{"users": ["ann"]}`, `{"users": ["ann", "bob"]}`, "", ChangesValue},
		{"aws_iam_group_membership", `{"users": ["ann", "bob"]}`, `{"users": ["ann"]}`, "", RemovesMembers},
		{"aws_iam_group_membership", `{"users": ["bob"]}`, `{"users": ["ann"]}`, "", RemovesMembers},
		{"aws_security_group", rule(`"a"`, "old"), rule(`"a", "b"`, "new"), "", ChangesValue},
		{"aws_security_group", rule(`"a", "b"`, ""), rule(`"a"`, ""), "", RemovesMembers},
		{"aws_lambda_function", `{"vpc_config": [{"vpc_id": "v"}]}`, `{"vpc_config": []}`, "", RemovesMembers},
		{"aws_lambda_function", `{"environment": [{"variables": {"A": "1", "B": "2"}}]}`, `{"environment": [{"variables": {"A": "1"}}]}`, "", RemovesMembers},
		{"kubernetes_service_v1", `{"selector": {"app": "a", "tier": "b"}}`, `{"selector": {"app": "a"}}`, "", RemovesMembers},
		{"aws_iam_instance_profile", `{"role": "theirs"}`, `{"role": "ours"}`, "", RemovesMembers},

		{"aws_ssm_parameter", `{"value": "real"}`, `{"value": "CHANGEME"}`, `"before_sensitive": {"value": true}`, SetsSecret},
		{"aws_db_instance", `{"password": null}`, `{"password": "placeholder"}`, "", SetsSecret},
		{"aws_db_instance", `{"password": null}`, `{}`, `"after_unknown": {"password": true}`, SetsSecret},
		{"aws_db_instance", `{"password_wo_version": null}`, `{"password_wo_version": 1}`, "", SetsSecret},
		{"aws_db_instance", `{"manage_master_user_password": null}`, `{"manage_master_user_password": true}`, "", SetsSecret},
		{"aws_lambda_function", `{"environment": [{"variables": {"A": "1"}}]}`, `{"environment": [{"variables": {"A": "2"}}]}`, "", SetsSecret},
		{"kubernetes_secret_v1", `{"data": {"key": "real"}}`, `{}`, `"after_unknown": {"data": true}`, SetsSecret},
		{"helm_release", `{"values": ["persistence: true"]}`, `{"values": ["replicas: 1"]}`, "", SetsSecret},
		{"other_thing", `{"a": "real"}`, `{"a": "fake"}`, `"after_sensitive": true`, SetsSecret},

		{"aws_instance", `{"user_data": "echo hello"}`, `{"user_data": null}`, "", Stops},
		{"aws_instance", `{"instance_type": "m5.large"}`, `{"instance_type": "t3.small"}`, "", Stops},
		{"aws_launch_template", `{"instance_type": "m5.large"}`, `{"instance_type": "t3.small"}`, "", ChangesValue},
		{"aws_db_instance", `{"instance_class": "db.m5.large"}`, `{"instance_class": "db.t3.micro"}`, "", Stops},
		{"aws_ecs_service", `{"desired_count": 4}`, `{"desired_count": 1}`, "", Stops},
		{"aws_ecs_service", `{"desired_count": 1}`, `{"desired_count": 4}`, "", ChangesValue},
		{"aws_cloudwatch_event_rule", `{"state": "ENABLED"}`, `{"state": "DISABLED"}`, "", Stops},
		{"aws_cloudwatch_event_rule", `{"state": "DISABLED"}`, `{"state": "ENABLED"}`, "", ChangesValue},
		{"aws_autoscaling_group", `{"launch_configuration": "a"}`, `{"launch_configuration": "b"}`, "", ChangesValue},
		{"aws_autoscaling_group", `{"launch_configuration": "a"}`, `{"launch_configuration": "b", "instance_refresh": [{"strategy": "Rolling"}]}`, "", Stops},
		{"kubernetes_deployment_v1", pod("web:1", "1Gi"), pod("web:1", "2Gi"), "", Stops},

		{"aws_lambda_function", `{"filename": null}`, `{"filename": "app.zip"}`, "", UploadsCode},
		{"aws_s3_object", `{"content_type": "text/plain"}`, `{"content_type": "text/html"}`, "", UploadsCode},
		{"helm_release", `{"version": "2.0.0"}`, `{"version": "1.0.0"}`, "", UploadsCode},
		{"kubernetes_deployment_v1", pod("web:2", "1Gi"), pod("web:1", "1Gi"), "", UploadsCode},

		{"aws_cloudwatch_log_group", `{"retention_in_days": 0}`, `{"retention_in_days": 7}`, "", DeletesData},
		{"aws_cloudwatch_log_group", `{"retention_in_days": 365}`, `{"retention_in_days": 7}`, "", DeletesData},
		{"aws_cloudwatch_log_group", `{"retention_in_days": 7}`, `{"retention_in_days": 365}`, "", ChangesValue},
		{"aws_cloudwatch_log_group", `{"retention_in_days": 7}`, `{"retention_in_days": 0}`, "", ChangesValue},
		{"aws_db_instance", `{"backup_retention_period": 7}`, `{"backup_retention_period": 0}`, "", DeletesData},
		{"aws_sqs_queue", `{"message_retention_seconds": 1209600}`, `{"message_retention_seconds": 345600}`, "", DeletesData},
		{"aws_dynamodb_table", `{"ttl": [{"enabled": false}]}`, `{"ttl": [{"enabled": true}]}`, "", DeletesData},
		{"aws_dynamodb_table", `{"ttl": [{"enabled": true}]}`, `{"ttl": [{"enabled": false}]}`, "", ChangesValue},
		{lifecycle, expiry("tmp/", 30), expiry("", 30), "", DeletesData},
		{lifecycle, expiry("tmp/", 30), expiry("tmp/", 1), "", DeletesData},
		{lifecycle, expiry("tmp/", 30), expiry("tmp/", 90), "", ChangesValue},
		{lifecycle, `{"rule": []}`, expiry("tmp/", 90), "", DeletesData},
		{"aws_ssm_parameter", `{"value_wo": "a"}`, `{"value_wo": "b"}`, "", SetsSecret},
		{"aws_ssm_parameter", `{"description": "a"}`, `{"description": "b"}`, "", ChangesValue},
		{"aws_ssm_parameter", `{"description": "a", "value_wo_version": 1}`, `{"description": "b", "value_wo_version": 1}`, "", SetsSecret},
		{"aws_thing", `{"body": "(not restored)", "size": 1}`, `{"body": "(not restored)", "size": 2}`, "", NotCompared},
		{"aws_vpc", `null`, `{}`, "", NotCompared},
	} {
		fields := strings.TrimSuffix(`"actions": ["update"], "before": `+c.before+`, "after": `+c.after+", "+c.more, ", ")
		v := judgeShown(t, changeOf(c.typeName, fields))
		e := v.Changes[0].Effects[0]
		if e.Kind != c.want || v.Harmless == c.want.IsHarmful() || !strings.Contains(e.Text, c.typeName+".a") || (e.Prevention != "") != c.want.IsHarmful() {
			t.Errorf("%s from %s to %s: got %+v, want %s", c.typeName, c.before, c.after, e, c.want)
		}
	}
}

func TestCreates(t *testing.T) {
	absent, missing := &report.Match{Status: match.StatusAbsent}, problem.Missing
	for name, c := range map[string]struct {
		instance report.Instance
		want     Kind
	}{
		"absent":                  {report.Instance{Type: "aws_vpc", Outcome: missing, Match: absent}, Creates},
		"new, with a provisioner": {report.Instance{Type: "aws_instance", Outcome: missing, Match: absent, HasProvisioner: true}, Creates},
		"repeatable":              {report.Instance{Type: "aws_acm_certificate_validation", Outcome: problem.Harmless}, Creates},
		"unused value":            {report.Instance{Type: "random_password", Outcome: missing}, Creates},
		"file of another clone":   {report.Instance{Type: "local_file", Outcome: problem.Kept, IsMissingFile: true}, Creates},
		"used value":              {report.Instance{Type: "tls_private_key", Outcome: missing, Effect: report.Update}, RegeneratesValue},
		"provisioner":             {report.Instance{Type: "null_resource", Outcome: missing, HasProvisioner: true}, RunsProvisioner},
		"other file":              {report.Instance{Type: "local_sensitive_file", Outcome: missing}, NotCompared},
		"unread settings":         {report.Instance{Type: "aws_setting", Outcome: problem.Harmless, Overwrites: true}, NotCompared},
		"other settings":          {report.Instance{Type: "aws_setting", Outcome: problem.Harmless, Changes: []string{"a"}}, NotCompared},
		"detaches":                {report.Instance{Type: "aws_list", Outcome: missing, Match: absent, Detaches: []string{"users: bob"}}, RemovesMembers},
		"unread members":          {report.Instance{Type: "aws_list", Outcome: missing, Match: absent, MembersNotCompared: true}, RemovesMembers},
		"other provider":          {report.Instance{Type: "github_repository", Outcome: missing}, MayDuplicate},
		"only in a given state":   {report.Instance{Type: "aws_vpc", Outcome: problem.Kept}, MayDuplicate},
		"not searched for":        {report.Instance{Type: "aws_vpc", Address: "aws_vpc.other", Outcome: problem.Harmless}, MayDuplicate},
		"ambiguous":               {report.Instance{Type: "aws_vpc", Outcome: missing, Match: &report.Match{Status: match.StatusAmbiguous}}, OpenQuestion},
		"another owner's":         {report.Instance{Type: "aws_vpc", Outcome: missing, Match: absent, Cause: problem.OtherOwner}, OpenQuestion},
	} {
		if c.instance.Address == "" {
			c.instance.Address = c.instance.Type + ".a"
		}
		v := judgeShown(t, changeOf(c.instance.Type, `"actions": ["create"], "after": {}`), c.instance)
		if len(v.Changes) != 1 || v.Changes[0].Effects[0].Kind != c.want || v.Harmless == c.want.IsHarmful() {
			t.Errorf("%s: got %+v, want %s", name, v, c.want)
		}
	}
}

func TestCreateOfAnAbsentInstanceCanActOnAnotherResource(t *testing.T) {
	const newBucket = `{"address": "aws_s3_bucket.b", "type": "aws_s3_bucket", "mode": "managed", "change": {"actions": ["create"], "after": {"bucket": "new"}}}, `
	absent := func(address string) report.Instance {
		return report.Instance{Address: address, Outcome: problem.Missing, Match: &report.Match{Status: match.StatusAbsent}}
	}
	for _, c := range []struct {
		typeName, values string
		want             Kind
	}{
		{"aws_network_acl", `"after": {"subnet_ids": ["subnet-1"]}`, RemovesMembers},
		{"aws_network_acl", `"after": {"subnet_ids": [null]}, "after_unknown": {"subnet_ids": [true]}`, Creates},
		{"aws_main_route_table_association", `"after": {"vpc_id": "vpc-1"}`, RemovesMembers},
		{"estate_route_table_association", `"after": {"subnet_id": "subnet-1"}`, RemovesMembers},
		{"aws_s3_bucket_lifecycle_configuration", `"after": {"bucket": "old"}`, DeletesData},
		{"aws_s3_bucket_lifecycle_configuration", `"after": {"bucket": "new"}`, Creates},
		{"aws_ssm_parameter", `"after": {"value": "key=(not restored)"}`, NotCompared},
	} {
		keys := strings.Replace(changeOf(c.typeName, `"actions": ["create"], `+c.values), "[", "["+newBucket, 1)
		if v := judgeShown(t, keys, absent(c.typeName+".a"), absent("aws_s3_bucket.b")); v.Changes[0].Effects[0].Kind != c.want {
			t.Errorf("%s with %s: got %+v, want %s", c.typeName, c.values, v.Changes, c.want)
		}
	}
}

func TestOtherActions(t *testing.T) {
	for keys, want := range map[string]Kind{
		changeOf("aws_vpc", `"actions": ["delete"]`):                                                                               Destroys,
		changeOf("aws_vpc", `"actions": ["create", "delete"]`):                                                                     Replaces,
		changeOf("aws_vpc", `"actions": ["forget"]`):                                                                               OtherAction,
		changeOf("aws_vpc", `"actions": ["import"]`):                                                                               OtherAction,
		changeOf("aws_vpc", `"actions": []`):                                                                                       OtherAction,
		changeOf("aws_vpc", `"actions": ["no-op"], "importing": {"id": "1"}`):                                                      Imports,
		`"action_invocations": [{"address": "action.aws_lambda_invoke.a"}]`:                                                        OtherAction,
		`"deferred_changes": [{"resource_change": {"address": "aws_vpc.a"}}]`:                                                      OtherAction,
		`"resource_changes": [{"address": "x.b", "mode": "new", "change": {"actions": ["update"]}}]`:                               NotCompared,
		`"resource_changes": [{"address": "x.b", "mode": "managed", "previous_address": "x.a", "change": {"actions": ["no-op"]}}]`: Moves,
	} {
		if v := judgeShown(t, keys); len(v.Changes) != 1 || v.Changes[0].Effects[0].Kind != want || v.Harmless == want.IsHarmful() {
			t.Errorf("%s: got %+v, want %s", keys, v, want)
		}
	}
	const untouched = `"resource_changes": [{"address": "data.x.a", "mode": "data", "change": {"actions": ["read"]}},
		{"address": "x.a", "mode": "managed", "change": {"actions": ["no-op"]}}]`
	if v := judgeShown(t, untouched); len(v.Changes) > 0 || !v.Harmless {
		t.Errorf("got %+v", v)
	}
}

func TestOnlyAPersonAcceptsHarmWorstFirst(t *testing.T) {
	plan := Plan{Changes: []report.Change{
		{Address: "x.a", Action: report.ImportAction}, {Address: "x.b", Action: report.Forget}, {Address: "x.c", Action: report.Destroy},
	}}
	open := report.Instance{Address: "x.d", Outcome: problem.Missing, Match: &report.Match{Status: match.StatusAmbiguous}}
	for name, c := range map[string]struct {
		verdict      *Verdict
		accepts      []string
		asked        string
		wantHarmless bool
	}{
		"all":            {Of(plan, nil), []string{"x.b", "x.c"}, "x.c x.b", true},
		"only the first": {Of(plan, nil), []string{"x.c"}, "x.c x.b", false},
		"not the first":  {Of(plan, nil), []string{"x.b"}, "x.c", false},
		"open question":  {Of(plan, []report.Instance{open}), []string{"x.b", "x.c", "x.d"}, "", false},
		"failed plan":    {Of(Plan{Failures: []string{"no"}}, nil), nil, "", false},
	} {
		var asked []string
		err := c.verdict.Ask(func(change Change) (bool, error) {
			asked = append(asked, change.Address)
			return slices.Contains(c.accepts, change.Address), nil
		})
		if err != nil || strings.Join(asked, " ") != c.asked || c.verdict.Harmless != c.wantHarmless {
			t.Errorf("%s: asked about %v, and got %+v and %v", name, asked, c.verdict, err)
		}
	}
	v, interrupted := Of(plan, nil), errors.New("interrupted")
	if err := v.Ask(func(Change) (bool, error) { return true, interrupted }); !errors.Is(err, interrupted) || v.Harmless {
		t.Errorf("got %+v and %v after an interrupt", v, err)
	}
}
