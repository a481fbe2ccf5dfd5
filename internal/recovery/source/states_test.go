package source

import (
	"fmt"
	"testing"

	"github.com/vmihailenco/msgpack/v5"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// stateOf returns a state with one instance, which has the given fields.
func stateOf(t *testing.T, typeName, fields string) *tfstate.State {
	t.Helper()
	state, err := tfstate.Parse(fmt.Appendf(nil,
		`{"version": 4, "resources": [{"mode": "managed", "type": %q, "name": "x", "instances": [{%s}]}]}`, typeName, fields))
	if err != nil {
		t.Fatal(err)
	}
	return state
}

func TestStateOfAnyProviderVersionExcludesItsResources(t *testing.T) {
	const (
		queue = `"id": "https://sqs.us-east-1.amazonaws.com/1/orders", "name": "orders", "arn": "arn:aws:sqs:us-east-1:1:orders"`
		now   = `, "tags_all": {}, "region": "us-east-1"`
		topic = `"id": "arn:aws:sns:us-east-1:1:t", "arn": "arn:aws:sns:us-east-1:1:t"`
		rule  = `"security_group_id": "sg-1", "type": "ingress", "protocol": "tcp", "from_port": 80, "to_port": 80, "cidr_blocks": ["10.0.0.0/8"]`
	)
	for name, test := range map[string]struct {
		storedType, stored, liveType, live string
		want                               bool
	}{
		"no tags_all or region": {"aws_sqs_queue", queue, "", queue + now, true},
		"no arn": {
			"aws_eip", `"id": "eipalloc-1"`, "", `"id": "eipalloc-1", "arn": "arn:aws:ec2:us-east-1:1:elastic-ip/eipalloc-1"` + now, true,
		},
		"the live resource has no arn": {"aws_eip", `"id": "eipalloc-1", "arn": "arn:aws:ec2:us-east-1:1:elastic-ip/eipalloc-1"` + now, "", `"id": "eipalloc-1"`, true},
		"another id":                   {"aws_db_instance", `"id": "notes", "identifier": "notes"`, "", `"id": "db-A", "identifier": "notes"` + now, true},
		"another form of ARN": {
			"aws_cloudwatch_log_group", `"id": "app", "name": "app", "arn": "arn:aws:logs:us-east-1:1:log-group:app:*"`,
			"", `"id": "app", "name": "app", "arn": "arn:aws:logs:us-east-1:1:log-group:app"` + now, true,
		},
		"an earlier type": {
			"aws_s3_bucket_object", `"id": "a.txt", "bucket": "site", "key": "a.txt"`,
			"aws_s3_object", `"id": "site/a.txt", "bucket": "site", "key": "a.txt", "arn": "arn:aws:s3:::site/a.txt"` + now, true,
		},
		"an earlier type of rule": {
			"aws_security_group_rule", `"id": "sgrule-1", "security_group_rule_id": "sgr-1"`,
			"aws_vpc_security_group_ingress_rule", `"id": "sgr-1", "security_group_rule_id": "sgr-1"` + now, true,
		},
		"a key with numbers and lists": {"aws_security_group_rule", `"id": "sgrule-1", ` + rule, "", `"id": "sgrule-2", ` + rule, true},
		"a namesake in another account": {
			"aws_sqs_queue", `"name": "orders", "arn": "arn:aws:sqs:us-east-1:2:orders"`, "", queue + now, false,
		},
		"a namesake in another region": {
			"aws_sqs_queue", `"name": "orders", "arn": "arn:aws:sqs:eu-west-1:1:orders"`, "", queue + now, false,
		},
		"the same id in another parent": {
			"aws_apigatewayv2_stage", `"id": "$default", "name": "$default", "api_id": "a"`,
			"", `"id": "$default", "name": "$default", "api_id": "b"` + now, false,
		},
		"a part with its parent's ARN": {"aws_sns_topic_policy", topic, "aws_sns_topic", topic + now, false},
	} {
		if test.liveType == "" {
			test.liveType = test.storedType
		}
		others := NewOtherStates([]OtherState{{"other.json", stateOf(t, test.storedType, `"attributes": {`+test.stored+`}`)}})
		live := StoredValue(stateOf(t, test.liveType, `"attributes": {`+test.live+`}`).Objects[0])
		if got := others.holderOf(test.liveType, "1", live); (got != "") != test.want {
			t.Errorf("%s: got %q, want an exclusion to be %t", name, got, test.want)
		}
	}
}

func TestResourceWithoutAnARNIsWhereItsParentIs(t *testing.T) {
	const policy = `"attributes": {"id": "app", "repository": "app"%s}`
	for home, want := range map[string]bool{"us-east-1:1": true, "us-west-2:1": false, "us-east-1:2": false} {
		state := stateOf(t, "aws_ecr_lifecycle_policy", fmt.Sprintf(policy, ""))
		parent := stateOf(t, "aws_ecr_repository", `"attributes": {"id": "app", "name": "app", "arn": "arn:aws:ecr:`+home+`:repository/app"}`)
		state.Objects = append(state.Objects, parent.Objects...)
		live := StoredValue(stateOf(t, "aws_ecr_lifecycle_policy", fmt.Sprintf(policy, `, "region": "us-east-1"`)).Objects[0])
		if got := NewOtherStates([]OtherState{{"other.json", state}}).holderOf("aws_ecr_lifecycle_policy", "1", live); (got != "") != want {
			t.Errorf("with the repository in %s: got %q, want an exclusion to be %t", home, got, want)
		}
	}
}

func TestStoredReleaseIsToldApartByItsFirstDeployment(t *testing.T) {
	stored := stateOf(t, "helm_release", `"attributes": {"name": "web", "namespace": "shop", "metadata": {"first_deployed": 1700000000}}`)
	others := NewOtherStates([]OtherState{{Name: "other.tfstate", State: stored}})
	for deployed, isSame := range map[int64]bool{1700000000: true, 1700000001: false} {
		live := StoredValue(stored.Objects[0])
		live["metadata"], _ = msgpack.Marshal(map[string]int64{"first_deployed": deployed}) // as a provider encodes it
		if holder := others.holderOfNamed("helm_release", live); (holder != "") != isSame {
			t.Errorf("first deployed at %d: got the holder %q", deployed, holder)
		}
	}
}
