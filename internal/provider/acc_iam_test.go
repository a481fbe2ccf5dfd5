package provider_test

import (
	"testing"

	"github.com/hashicorp/terraform-plugin-testing/plancheck"
)

func TestAccIAMRole_basic(t *testing.T) { testAccBasic(t, testAccRole) }

func TestAccIAMRole_disappears(t *testing.T) { testAccDisappears(t, testAccRole) }

func TestAccIAMRole_lostState(t *testing.T) { testAccLostState(t, testAccRole) }

var testAccRole = &testAccResource{
	typeName: "estate_iam_role",
	arguments: `
		name = local.name
		assume_role_policy = jsonencode({
		  Version   = "2012-10-17"
		  Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "ec2.amazonaws.com" } }]
		})`,
	created: testAccStage{
		arguments: `tags = { Stage = "created", Removed = "soon" }`,
		want:      map[string]string{"arn": "arn:.+:role/testacc-.+", "path": "/", "max_session_duration": "3600"},
	},
	updated: testAccStage{
		arguments: `
			description          = "updated"
			max_session_duration = 7200
			tags                 = { Stage = "updated" }`,
		want: map[string]string{"description": "updated", "max_session_duration": "7200"},
	},
}

func TestAccIAMRolePolicy_basic(t *testing.T) { testAccBasic(t, testAccRolePolicy) }

func TestAccIAMRolePolicy_disappears(t *testing.T) { testAccDisappears(t, testAccRolePolicy) }

func TestAccIAMRolePolicy_lostState(t *testing.T) { testAccLostState(t, testAccRolePolicy) }

var testAccRolePolicy = &testAccResource{
	typeName:   "estate_iam_role_policy",
	parents:    []*testAccResource{testAccRole},
	untaggable: true,
	arguments: `
		name = "inline"
		role = estate_iam_role.test.name`,
	created: testAccStage{
		arguments: `
			policy = jsonencode({
			  Version   = "2012-10-17"
			  Statement = [{ Effect = "Deny", Action = "s3:GetObject", Resource = "*" }]
			})`,
		want: map[string]string{"id": "testacc-.+:inline", "policy": ".+s3:GetObject.+"},
	},
	updated: testAccStage{
		arguments: `
			policy = jsonencode({
			  Version   = "2012-10-17"
			  Statement = [{ Effect = "Deny", Action = "s3:PutObject", Resource = "*" }]
			})`,
		want: map[string]string{"policy": ".+s3:PutObject.+"},
	},
}

func TestAccIAMRolePolicyAttachment_basic(t *testing.T) { testAccBasic(t, testAccRolePolicyAttachment) }

func TestAccIAMRolePolicyAttachment_disappears(t *testing.T) {
	testAccDisappears(t, testAccRolePolicyAttachment)
}

func TestAccIAMRolePolicyAttachment_lostState(t *testing.T) {
	testAccLostState(t, testAccRolePolicyAttachment)
}

var testAccRolePolicyAttachment = &testAccResource{
	typeName:     "estate_iam_role_policy_attachment",
	parents:      []*testAccResource{testAccRole},
	untaggable:   true,
	updateAction: plancheck.ResourceActionReplace, // No argument can change in place.
	arguments:    `role = estate_iam_role.test.name`,
	created: testAccStage{
		arguments: `policy_arn = "arn:aws:iam::aws:policy/AWSDenyAll"`,
		want:      map[string]string{"id": "testacc-.+/AWSDenyAll"},
	},
	updated: testAccStage{
		arguments: `policy_arn = "arn:aws:iam::aws:policy/AmazonVPCReadOnlyAccess"`,
		want:      map[string]string{"id": "testacc-.+/AmazonVPCReadOnlyAccess"},
	},
}

func TestAccIAMPolicy_basic(t *testing.T) { testAccBasic(t, testAccPolicy) }

func TestAccIAMPolicy_disappears(t *testing.T) { testAccDisappears(t, testAccPolicy) }

func TestAccIAMPolicy_lostState(t *testing.T) { testAccLostState(t, testAccPolicy) }

var testAccPolicy = &testAccResource{
	typeName:  "estate_iam_policy",
	arguments: `name = local.name`,
	created: testAccStage{
		arguments: `
			policy = jsonencode({
			  Version   = "2012-10-17"
			  Statement = [{ Effect = "Deny", Action = "s3:GetObject", Resource = "*" }]
			})
			tags = { Stage = "created", Removed = "soon" }`,
		want: map[string]string{"arn": "arn:.+:policy/testacc-.+", "path": "/", "attachment_count": "0"},
	},
	updated: testAccStage{
		arguments: `
			policy = jsonencode({
			  Version   = "2012-10-17"
			  Statement = [{ Effect = "Deny", Action = "s3:PutObject", Resource = "*" }]
			})
			tags = { Stage = "updated" }`,
		want: map[string]string{"policy": ".+s3:PutObject.+"},
	},
}
