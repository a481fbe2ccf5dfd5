package discovery

import (
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
)

func response(status, text string) string {
	return "operation error SSM: GetParameter, https response error StatusCode: " + status + ", RequestID: r, " + text
}

const refreshing = "operation error SSM: GetParameter, get identity: get credentials: failed to refresh cached credentials, "

func TestReportsOfAbsence(t *testing.T) {
	for _, message := range []string{
		"no matching EC2 VPC found",
		"no matching CloudFront Cache Policy (app)",
		"reading IAM Role (app): couldn't find resource",
		"reading Metric Filter (AccessDenied-Throttling): couldn't find resource (21 retries)",
		"reading Glue Catalog ID: app\nCause: While finding, empty result",
		"Your query returned no results. Please change your search criteria and try again.",
		"no Identity Store Group found matching criteria; try different search",
		"no Step Functions State Machines matched",
		"No association found between route table ID rtb-1 and target ID subnet-1",
		"WAFv2 IPSet not found for name: app",
		"Glue Connection (1:app) not found",
		"Route in Route Table (rtb-1) with IPv4 destination (0.0.0.0/0) not found",
		"VPC Endpoint (vpce-1) Subnet (subnet-1) Association not found",
		"reading SSO Permission Set: not found",
		"reading SSM Parameter (/a): " + response("400", "ParameterNotFound: "),
		"reading a queue: " + response("400", "AWS.SimpleQueueService.NonExistentQueue: no queue"),
		"reading a role: " + response("404", "HostID: h, api error NoSuchEntity: no role"),
		"reading a stack: " + response("400", "api error ValidationError: Stack with id app does not exist"),
		"Cause: operation error EC2: DescribeVpnConnections, , RequestID: r, api error InvalidVpnConnectionID.NotFound: none",
		"reading IAM Role (app): NoSuchEntity: The role cannot be found.\n\tstatus code: 404, request id: r",
	} {
		if err := unlessNotFound(upstream.DiagnosticError(message), "app"); err != nil {
			t.Errorf("not absence: %s", message)
		}
	}
}

func TestOtherErrorsAreNotAbsence(t *testing.T) {
	credentials := []string{
		refreshing + "operation error SSO: GetRoleCredentials, https response error StatusCode: 401, RequestID: r, " +
			"UnauthorizedException: Session token not found or invalid",
		refreshing + "operation error SSO: GetRoleCredentials, https response error StatusCode: 404, RequestID: r, " +
			"ResourceNotFoundException: no role",
		refreshing + "no EC2 IMDS role found",
		"UnauthorizedException: Session token not found or invalid",
		"reading SSM Parameter (/app/notfound): " + response("400", "api error ExpiredTokenException: the token is expired"),
		"reading IAM Role (NoSuchEntity): " + response("403", "api error ExpiredToken: the token is expired"),
		response("401", "api error AuthFailure: AWS was not able to validate the provided access credentials"),
		response("401", "UnauthorizedException: The security token included in the request is expired"),
		"NoCredentialProviders: no valid providers in chain",
	}
	others := []string{
		`unexpected format for ID ("/app/notfound"), expected NAME,INSTANCE`,
		`unexpected format for ID (a: empty result), expected NAME,INSTANCE`,
		"parsing an ID: NoSuchThing: too few parts",
		"reading SSM Parameter (/app/notfound): something new went wrong",
		"reading an alarm (ExpiredToken): " + response("400", "api error ValidationException: /app/notfound is invalid"),
		"reading a VPC: " + response("400", "api error InvalidVpcID.Malformed: it does not exist"),
		"reading a role: " + response("403", "api error AccessDenied: the role does not exist"),
		"reading a role: " + response("500", "api error NoSuchEntity: no role"),
		"reading a role: " + response("404", "api error UnknownOperationException: Not Found"),
		"operation error IAM: GetRole, https response error StatusCode: 0, RequestID: , request send failed, no such host",
		"operation error S3: GetObject, resolve auth scheme: endpoint rule error, partition not found",
		"multiple EC2 VPCs matched; use additional constraints to reduce matches to a single EC2 VPC",
		"reading a policy: too many results: wanted 1, got 2",
		response("401", "api error NotFoundException: no session"),
		"NotFoundException: no session\n\tstatus code: 401, request id: r",
		"open policy.json: file does not exist",
	}
	for n, message := range append(credentials, others...) {
		if unlessNotFound(upstream.DiagnosticError(message), "/app/notfound", "a: empty result", "NoSuchThing") == nil {
			t.Errorf("absence: %s", message)
		}
		if want := n < len(credentials); CredentialsFailed(message) != want || want && IsDenied(message) {
			t.Errorf("failed credentials %v, denied %v: %s", CredentialsFailed(message), IsDenied(message), message)
		}
	}
}

// The statuses and codes are those of the API models of QuickSight, Security Hub, AppSync and Pinpoint.
func TestDenialsAreNotFailedCredentials(t *testing.T) {
	for _, message := range []string{
		response("401", "AccessDeniedException: User: u is not authorized to perform: quicksight:DescribeGroup"),
		response("401", "InvalidAccessException: The account has no permission for this action"),
		response("401", "UnauthorizedException: denied"),
		"Cause: operation error AppSync: GetApi, , RequestID: r, UnauthorizedException: denied",
		"Cause: operation error SecurityHub: DescribeHub, , RequestID: r, InvalidAccessException: denied",
		"Cause: operation error Pinpoint: GetApp, , RequestID: r, ForbiddenException: denied",
		"UnauthorizedException: denied\n\tstatus code: 401, request id: r",
	} {
		if CredentialsFailed(message) || !IsDenied(message) || unlessNotFound(upstream.DiagnosticError(message)) == nil {
			t.Errorf("failed credentials %v, denied %v: %s", CredentialsFailed(message), IsDenied(message), message)
		}
	}
}
