package provider_test

import "testing"

func TestAccCloudWatchLogGroup_basic(t *testing.T) { testAccBasic(t, testAccLogGroup) }

func TestAccCloudWatchLogGroup_disappears(t *testing.T) { testAccDisappears(t, testAccLogGroup) }

func TestAccCloudWatchLogGroup_lostState(t *testing.T) { testAccLostState(t, testAccLogGroup) }

var testAccLogGroup = &testAccResource{
	typeName:  "estate_cloudwatch_log_group",
	arguments: `name = local.name`,
	created: testAccStage{
		arguments: `tags = { Stage = "created", Removed = "soon" }`,
		want:      map[string]string{"arn": "arn:.+:log-group:testacc-.+", "retention_in_days": "0"},
	},
	updated: testAccStage{
		arguments: `
			retention_in_days = 7
			tags              = { Stage = "updated" }`,
		want: map[string]string{"retention_in_days": "7"},
	},
}
