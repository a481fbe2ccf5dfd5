package provider_test

import "testing"

func TestAccS3Bucket_basic(t *testing.T) { testAccBasic(t, testAccBucket) }

func TestAccS3Bucket_disappears(t *testing.T) { testAccDisappears(t, testAccBucket) }

func TestAccS3Bucket_lostState(t *testing.T) { testAccLostState(t, testAccBucket) }

var testAccBucket = &testAccResource{
	typeName:     "estate_s3_bucket",
	importIgnore: []string{"force_destroy"},
	arguments:    `bucket = local.name`,
	created: testAccStage{
		arguments: `tags = { Stage = "created", Removed = "soon" }`,
		want:      map[string]string{"arn": "arn:.+:s3:::testacc-.+", "force_destroy": "false"},
	},
	updated: testAccStage{
		arguments: `
			force_destroy = true
			tags          = { Stage = "updated" }`,
		want: map[string]string{"force_destroy": "true"},
	},
}
