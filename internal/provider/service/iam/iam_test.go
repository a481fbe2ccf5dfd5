package iam

import (
	"errors"
	"net/url"
	"slices"
	"testing"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	iamtypes "github.com/aws/aws-sdk-go-v2/service/iam/types"
	"github.com/aws/smithy-go"
	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

const readOnly = "arn:aws:iam::aws:policy/ReadOnlyAccess"

// IAM answers documents as they would stand in a URL, where a plus sign is itself; a new role has no ARN for a moment.
func TestLiveRole(t *testing.T) {
	const trust = `{"Statement":[{"Principal":"a+b c%"}]}`
	l, err := liveRole(iamtypes.Role{Arn: aws.String("AROA1"), AssumeRolePolicyDocument: aws.String(url.PathEscape(trust)), RoleName: aws.String("app")})
	if err != nil || l.Model.TrustPolicy.ValueString() != trust || l.State != engine.Pending {
		t.Errorf("got %+v, %v", l, err)
	}
	if _, err := liveRole(iamtypes.Role{AssumeRolePolicyDocument: aws.String("%zz")}); err == nil {
		t.Error("a document that cannot be decoded is taken for a policy")
	}
}

// One listing serves all three types, page by page; its failure is that of each.
func TestListings(t *testing.T) {
	const details = `<RoleDetailList><member><RoleName>app</RoleName><AssumeRolePolicyDocument>%7B%7D</AssumeRolePolicyDocument>
		<Tags><member><Key>tofu-estate</Key><Value>prod</Value></member></Tags>
		<RolePolicyList><member><PolicyName>a</PolicyName><PolicyDocument>%7B%7D</PolicyDocument></member></RolePolicyList>
		<AttachedManagedPolicies><member><PolicyArn>` + readOnly + `</PolicyArn></member></AttachedManagedPolicies></member></RoleDetailList>`
	const denied = "!AccessDenied no"
	s, server := canned.New(t, canned.Answers{
		"GetAccountAuthorizationDetails": {denied, denied, denied, "<RoleDetailList/><IsTruncated>true</IsTruncated><Marker>m</Marker>", details},
		"ListRoles":                      {"", "<Roles><member><RoleName>app</RoleName><Description>For apps.</Description><MaxSessionDuration>7200</MaxSessionDuration></member></Roles>"},
	})
	read := func() ([]*engine.Live[role], []string, []error) {
		var keys []string
		var found []*engine.Live[role]
		roles := awsclient.Each(listRoles(t.Context(), s, markers.Filter{}), func(l engine.Live[role]) { found = append(found, &l) })
		policies := awsclient.Each(listRolePolicies(t.Context(), s, markers.Filter{}), func(l engine.Live[rolePolicy]) { keys = append(keys, l.Key.String()) })
		attachments := awsclient.Each(listRolePolicyAttachments(t.Context(), s, markers.Filter{}), func(l engine.Live[rolePolicyAttachment]) { keys = append(keys, l.Key.String()) })
		return found, keys, []error{roles, policies, attachments}
	}
	if _, _, errs := read(); slices.ContainsFunc(errs, func(err error) bool { return !awsclient.IsDenied(err) }) {
		t.Errorf("got %v, want three denials", errs)
	}
	live, keys, errs := read()
	if err := errors.Join(errs...); err != nil || len(live) != 1 || live[0].Partial || live[0].Tags["tofu-estate"] != "prod" ||
		!slices.Equal(keys, []string{"app:a", "app:" + readOnly}) {
		t.Fatalf("got %v and %q, %v", live, keys, err)
	}
	if live[0].Model.Description.ValueString() != "For apps." || live[0].Model.MaxSessionDuration.ValueInt64() != 7200 {
		t.Errorf("got %+v", live[0].Model)
	}
	if calls := server.Calls(); len(calls) != 7 || calls[6] != "GetAccountAuthorizationDetails Filter.member.1=Role Marker=m MaxItems=1000" {
		t.Errorf("calls %q", calls)
	}
}

func TestIncompleteListingIsAnError(t *testing.T) {
	const first = "<RoleDetailList><member><RoleName>app</RoleName></member></RoleDetailList><IsTruncated>true</IsTruncated><Marker>m</Marker>"
	s, _ := canned.New(t, canned.Answers{"GetAccountAuthorizationDetails": {first, "!Throttling slow down", first}})
	if _, err := awsclient.All(listRolePolicies(t.Context(), s, markers.Filter{})); !awsclient.HasCode(err, "Throttling") {
		t.Errorf("a failed second page gives %v", err)
	}
	if _, err := awsclient.All(listRolePolicies(awsclient.LimitPages(t.Context(), 1), s, markers.Filter{})); !errors.Is(err, awsclient.ErrPageLimit) {
		t.Errorf("a page limit gives %v", err)
	}
}

// An attachment is looked for on all pages, and a lost page is no absence.
func TestGetRolePolicyAttachment(t *testing.T) {
	page := func(arn string) string {
		return "<AttachedPolicies><member><PolicyArn>" + arn + "</PolicyArn></member></AttachedPolicies>"
	}
	const more = "<IsTruncated>true</IsTruncated><Marker>more</Marker>"
	for name, tt := range map[string]struct {
		pages       []string
		found, gone bool
	}{
		"on the second page": {[]string{page("x") + more, page(readOnly)}, true, false},
		"on none":            {[]string{page(readOnly + "Too")}, false, true},
		"no role":            {[]string{"!NoSuchEntity no role"}, false, true},
		"a lost page":        {[]string{page("x") + more, "!Throttling slow down"}, false, false},
	} {
		s, _ := canned.New(t, canned.Answers{"ListAttachedRolePolicies": tt.pages})
		if _, err := getRolePolicyAttachment(t.Context(), s, engine.Key{"app", readOnly}); (err == nil) != tt.found || errors.Is(err, engine.ErrNotFound) != tt.gone {
			t.Errorf("%s: got %v", name, err)
		}
	}
}

// That the role or the policy of a new object is not known passes, and is no absence of the object; AWS's own policies are always known.
func TestTooFresh(t *testing.T) {
	s, _ := canned.New(t, canned.Answers{
		"PutRolePolicy": {"!NoSuchEntity no role"}, "AttachRolePolicy": {"!NoSuchEntity no policy"}, "PutRolePermissionsBoundary": {"!NoSuchEntity no policy"},
	})
	inline := &rolePolicy{RoleName: types.StringValue("app"), PolicyName: types.StringValue("read"), PolicyDocument: attrs.Policy{}.FromAWS("{}")}
	_, put := createRolePolicy(t.Context(), s, inline, nil, "")
	_, attach := createRolePolicyAttachment(t.Context(), s, &rolePolicyAttachment{RoleName: types.StringValue("app"), PolicyArn: types.StringValue(readOnly)}, nil, "")
	bound := setRoleBoundary(t.Context(), s, engine.Key{"app"}, nil, &role{Boundary: types.StringValue("arn:aws:iam::111122223333:policy/new")})
	for _, err := range []error{put, attach, bound} {
		if !notVisibleYet(err) || errors.Is(err, engine.ErrNotFound) {
			t.Errorf("got %v, want the bare error", err)
		}
	}
	if notVisibleYet(&smithy.GenericAPIError{Code: "NoSuchEntity", Message: "Policy arn:aws:iam::aws:policy/Slip does not exist or is not attachable"}) {
		t.Error("a policy of AWS's own that does not exist is waited for")
	}
}

// A role that is gone has no tags to guard by; one that may not be read is an error.
func TestRolePolicyParents(t *testing.T) {
	s, _ := canned.New(t, canned.Answers{"GetRole": {
		"<Role><RoleName>app</RoleName><Tags><member><Key>tofu-estate</Key><Value>prod</Value></member></Tags></Role>", "!NoSuchEntity gone", "!AccessDenied no",
	}})
	k := engine.Key{"app", "read"}
	got, err := rolePolicyParents(t.Context(), s, k)
	want := []engine.Parent{{Type: "iam_role", ID: "app", Tags: map[string]string{"tofu-estate": "prod"}, FoldsCase: true}}
	if diff := cmp.Diff(want, got); diff != "" || err != nil {
		t.Errorf("%v, want - got +\n%s", err, diff)
	}
	if got, err := rolePolicyParents(t.Context(), s, k); len(got) != 0 || err != nil {
		t.Errorf("a role that is gone: got %v, %v", got, err)
	}
	if _, err := rolePolicyParents(t.Context(), s, k); !awsclient.IsDenied(err) {
		t.Errorf("got %v, want the denial", err)
	}
}

// Policies go with a role by force alone, all pages of them, and a role that stays keeps them and its instance profiles. What others have
// taken away meanwhile is no error.
func TestDeleteRole(t *testing.T) {
	const conflict = "!DeleteConflict Cannot delete entity, must detach all policies first."
	const profiles = "<InstanceProfiles><member><InstanceProfileName>p</InstanceProfileName></member></InstanceProfiles>"
	s, server := canned.New(t, canned.Answers{
		"ListInstanceProfilesForRole": {profiles, ""}, "RemoveRoleFromInstanceProfile": {"!NoSuchEntity gone"},
		"DeleteRole": {"!AccessDenied no", conflict, conflict, "", conflict, ""},
		"ListAttachedRolePolicies": {
			"<AttachedPolicies><member><PolicyArn>a</PolicyArn></member></AttachedPolicies>",
			"<AttachedPolicies><member><PolicyArn>a</PolicyArn></member></AttachedPolicies><IsTruncated>true</IsTruncated><Marker>m</Marker>",
			"<AttachedPolicies><member><PolicyArn>b</PolicyArn></member></AttachedPolicies>",
			"!AccessDenied no",
		},
		"DetachRolePolicy": {"!NoSuchEntity gone", ""}, "ListRolePolicies": {"!AccessDenied no", "<PolicyNames><member>x</member></PolicyNames>"}, "DeleteRolePolicy": {""},
	})
	k := engine.Key{"app"}
	force := &role{ForceDetach: types.BoolValue(true)}
	if err := deleteRole(t.Context(), s, k, force); !awsclient.IsDenied(err) {
		t.Errorf("got %v, want the denial", err)
	}
	err := deleteRole(t.Context(), s, k, &role{})
	if _, waited := errors.AsType[engine.RetryableError](err); !waited || !awsclient.HasCode(err, "DeleteConflict") {
		t.Errorf("got %v, want the conflict, which may come of policies that have just gone", err)
	}
	for _, prior := range []*role{force, {}} { // the second may not see policies
		if err := deleteRole(t.Context(), s, k, prior); err != nil {
			t.Error(err)
		}
	}
	const remove, list, profilesOf = "DeleteRole RoleName=app", "ListAttachedRolePolicies RoleName=app", "ListInstanceProfilesForRole RoleName=app"
	const inline = "ListRolePolicies RoleName=app"
	server.Want(remove, remove, list, inline,
		remove, list, "ListAttachedRolePolicies Marker=m RoleName=app", inline, profilesOf,
		"DetachRolePolicy PolicyArn=a RoleName=app", "DetachRolePolicy PolicyArn=b RoleName=app", "DeleteRolePolicy PolicyName=x RoleName=app",
		"RemoveRoleFromInstanceProfile InstanceProfileName=p RoleName=app", remove,
		remove, list, profilesOf, remove)
}

// UpdateRole resets a session length that it is not told, and a principal that was made a moment ago is not known everywhere. One that
// does not exist is refused in the same words.
func TestUpdateRole(t *testing.T) {
	const principal = `!MalformedPolicyDocument Invalid principal in policy: "AWS":"arn:aws:iam::1:role/new"`
	s, server := canned.New(t, canned.Answers{
		"UpdateRole": {""}, "CreateRole": {principal}, "UpdateAssumeRolePolicy": {principal, "!MalformedPolicyDocument Syntax errors in policy."},
	})
	if err := updateRole(t.Context(), s, engine.Key{"app"}, nil, &role{Description: types.StringValue(""), MaxSessionDuration: types.Int64Value(7200)}); err != nil {
		t.Error(err)
	}
	server.Want("UpdateRole Description= MaxSessionDuration=7200 RoleName=app")
	plan := &role{RoleName: types.StringValue("app"), TrustPolicy: attrs.Policy{}.FromAWS("{}")}
	_, created := createRole(t.Context(), s, plan, nil, "")
	changed, broken := setRoleTrust(t.Context(), s, engine.Key{"app"}, nil, plan), setRoleTrust(t.Context(), s, engine.Key{"app"}, nil, plan)
	for err, want := range map[error]time.Duration{created: 2 * time.Minute, changed: 2 * time.Minute, broken: 0} {
		if passing, _ := errors.AsType[engine.RetryableError](err); passing.Within != want {
			t.Errorf("%v is borne for %s", err, passing.Within)
		}
	}
}
