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

func TestAccS3BucketPolicy_basic(t *testing.T) { testAccBasic(t, testAccBucketPolicy) }

func TestAccS3BucketPolicy_disappears(t *testing.T) { testAccDisappears(t, testAccBucketPolicy) }

func TestAccS3BucketPolicy_lostState(t *testing.T) { testAccLostState(t, testAccBucketPolicy) }

var testAccBucketPolicy = &testAccResource{
	typeName:   "estate_s3_bucket_policy",
	parents:    []*testAccResource{testAccBucket},
	untaggable: true,
	arguments:  `bucket = estate_s3_bucket.test.id`,
	created: testAccStage{
		arguments: `
			policy = jsonencode({
			  Version   = "2012-10-17"
			  Statement = [{ Effect = "Deny", Action = "s3:GetObject", Principal = "*", Resource = "${estate_s3_bucket.test.arn}/*" }]
			})`,
		want: map[string]string{"id": "testacc-.+", "policy": ".+s3:GetObject.+"},
	},
	updated: testAccStage{
		arguments: `
			policy = jsonencode({
			  Version   = "2012-10-17"
			  Statement = [{ Effect = "Deny", Action = "s3:RestoreObject", Principal = "*", Resource = "${estate_s3_bucket.test.arn}/*" }]
			})`,
		want: map[string]string{"policy": ".+s3:RestoreObject.+"},
	},
}

func TestAccS3BucketVersioning_basic(t *testing.T) { testAccBasic(t, testAccBucketVersioning) }

func TestAccS3BucketVersioning_disappears(t *testing.T) {
	testAccDisappears(t, testAccBucketVersioning)
}

func TestAccS3BucketVersioning_lostState(t *testing.T) { testAccLostState(t, testAccBucketVersioning) }

var testAccBucketVersioning = &testAccResource{
	typeName:   "estate_s3_bucket_versioning",
	parents:    []*testAccResource{testAccBucket},
	untaggable: true,
	arguments:  `bucket = estate_s3_bucket.test.id`,
	remains:    true,
	created: testAccStage{
		arguments: `versioning_configuration { status = "Enabled" }`,
		want:      map[string]string{"versioning_configuration.0.status": "Enabled", "versioning_configuration.0.mfa_delete": "Disabled"},
	},
	updated: testAccStage{
		arguments: `
			versioning_configuration { status = "Enabled" }
			tofu_on_destroy = "delete"`,
		want: map[string]string{"tofu_on_destroy": "delete"},
	},
	importIgnore: []string{"tofu_on_destroy"},
}

func TestAccS3BucketPublicAccessBlock_basic(t *testing.T) { testAccBasic(t, testAccPublicAccessBlock) }

func TestAccS3BucketPublicAccessBlock_disappears(t *testing.T) {
	testAccDisappears(t, testAccPublicAccessBlock)
}

func TestAccS3BucketPublicAccessBlock_lostState(t *testing.T) {
	testAccLostState(t, testAccPublicAccessBlock)
}

var testAccPublicAccessBlock = &testAccResource{
	typeName:   "estate_s3_bucket_public_access_block",
	parents:    []*testAccResource{testAccBucket},
	untaggable: true,
	arguments:  `bucket = estate_s3_bucket.test.id`,
	created: testAccStage{
		arguments: `block_public_acls = true`,
		want:      map[string]string{"block_public_acls": "true", "block_public_policy": "false"},
	},
	updated: testAccStage{
		arguments: `block_public_policy = true`,
		want:      map[string]string{"block_public_acls": "false", "block_public_policy": "true"},
	},
}
