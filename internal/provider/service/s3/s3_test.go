package s3

import (
	"errors"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

// The emulator has one account, knows no owners, and takes every name.

// owner is the header that names the account that a bucket must belong to.
const owner = " x-amz-expected-bucket-owner: " + canned.Account

// Calls about the bucket "b", and answers.
const (
	getTags   = "GetBucketTagging GET /b?tagging=" + owner
	head      = "HeadBucket HEAD /b" + owner
	getLock   = "GetObjectLockConfiguration GET /b?object-lock=" + owner
	listOwn   = "ListBuckets GET /?prefix=b"
	delBucket = "DeleteBucket DELETE /b" + owner

	denied = "!403 AccessDenied Access Denied"
	xmlns  = ` xmlns="http://s3.amazonaws.com/doc/2006-03-01/"`
)

// listed is an answer to ListBuckets.
func listed(names ...string) string {
	return "<ListAllMyBucketsResult><Buckets><Bucket><Name>" + strings.Join(names, "</Name></Bucket><Bucket><Name>") + "</Name></Bucket></Buckets></ListAllMyBucketsResult>"
}

// says checks an error: words are what it holds, none stands for no error.
func says(t *testing.T, err error, words ...string) {
	t.Helper()
	if (err != nil) != (len(words) > 0) {
		t.Errorf("got %v, want %q", err, words)
	}
	for _, word := range words {
		if err != nil && !strings.Contains(err.Error(), word) {
			t.Errorf("%q is not in %v", word, err)
		}
	}
}

// What a refusal means is found out by the list of one's own buckets, and never by another call about the bucket.
func TestRefusals(t *testing.T) {
	for name, tt := range map[string]struct {
		answer, list string
		foreign      bool
		says         []string
	}{
		"no such bucket":    {"!404 NoSuchBucket gone", "", false, []string{"not found"}},
		"another account's": {denied, listed("b-2", "b2"), true, nil},
		"ours, and denied":  {denied, listed("b-2", "b"), false, []string{"AccessDenied"}},
		"denied by our own policies, as S3 says": {
			"!403 AccessDenied User: u is not authorized to perform: s3:GetBucketTagging because no identity-based policy allows the s3:GetBucketTagging action",
			"", false, []string{"s3:GetBucketTagging"},
		},
		"nobody tells": {denied, "!403 AccessDenied no listing", false, []string{
			`the name "b" belongs to a bucket of another account, or s3:GetBucketTagging is not allowed`, "s3:ListAllMyBuckets", "no listing",
		}},
		"in another region": {"@X-Amz-Bucket-Region: us-west-2\n!301 PermanentRedirect elsewhere", "", false, []string{`exists in us-west-2`, `region = "us-west-2"`}},
	} {
		t.Run(name, func(t *testing.T) {
			s, server := canned.New(t, canned.Answers{"GetBucketTagging": {tt.answer}, "ListBuckets": {tt.list}})
			l, err := getBucket(t.Context(), s, engine.Key{"b"})
			says(t, err, tt.says...)
			if calls := []string{getTags, listOwn}; tt.list == "" {
				server.Want(calls[0])
			} else {
				server.Want(calls...)
			}
			if (l.Owner == engine.OtherAccount) != tt.foreign || tt.foreign && (l.Partial || len(l.Tags) > 0) {
				t.Errorf("got %+v", l)
			}
		})
	}
}

// Region and object lock follow the tags, of which a guard needs no more.
func TestFillBucket(t *testing.T) {
	for name, tt := range map[string]struct {
		head, lock string
		calls      []string
		locked     bool
		says       []string
	}{
		"locked":                                         {"@X-Amz-Bucket-Region: eu-west-1\n", "<C><ObjectLockEnabled>Enabled</ObjectLockEnabled></C>", []string{head, getLock}, true, nil},
		"a region without object lock":                   {"@X-Amz-Bucket-Region: eu-west-1\n", "!405 MethodNotAllowed no", []string{head, getLock}, false, nil},
		"a lock that may not be read":                    {"@X-Amz-Bucket-Region: eu-west-1\n", denied, []string{head, getLock}, false, []string{"AccessDenied"}},
		"an endpoint that serves others":                 {"@X-Amz-Bucket-Region: us-east-1\n", "", []string{head}, false, []string{"exists in us-east-1"}},
		"another account's, which lets its tags be read": {"!403 -", "", []string{head, listOwn}, false, []string{"the bucket b belongs to another account"}},
	} {
		t.Run(name, func(t *testing.T) {
			s, server := canned.New(t, canned.Answers{"HeadBucket": {tt.head}, "GetObjectLockConfiguration": {tt.lock}, "ListBuckets": {listed("b-2")}})
			l := engine.Live[bucket]{Key: engine.Key{"b"}, Tags: map[string]string{}}
			says(t, fillBucket(t.Context(), s, &l), tt.says...)
			server.Want(tt.calls...)
			if l.Model.ObjectLock.ValueBool() != tt.locked {
				t.Errorf("got %+v", l)
			}
		})
	}
}

func TestModelOf(t *testing.T) {
	s, _ := canned.New(t, nil)
	china := s.In("cn-north-1")
	china.Partition = "aws-cn"
	m := modelOf(china, "logs-abcdefghijklmnopqrstuvwxyz")
	for got, want := range map[types.String]string{
		m.ARN: "arn:aws-cn:s3:::logs-abcdefghijklmnopqrstuvwxyz", m.Prefix: "logs-", m.WebsiteZone: "Z5CN8UMXT92WN",
		m.RegionalDomainName: "logs-abcdefghijklmnopqrstuvwxyz.s3.cn-north-1.amazonaws.com.cn",
	} {
		if got.ValueString() != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
	for name, want := range map[string]string{
		"logs": "global", "logs-111122223333-eu-west-1-an": "account-regional", "logs-111122223333-us-east-1-an": "global", "logs-111122223333-eu-west-1-an-x": "global",
	} {
		if got := namespaceOf(name, "eu-west-1"); string(got) != want {
			t.Errorf("%s: got %s, want %s", name, got, want)
		}
	}
}

// In us-east-1 a create hands out the bucket that the account has already, so that the name is asked for first. Where S3 takes no tags
// with the bucket, or the caller may not send them, it is made without; for no other reason.
func TestCreateBucket(t *testing.T) {
	const (
		begin, end = "<CreateBucketConfiguration" + xmlns + ">", "</CreateBucketConfiguration>"
		west       = "<LocationConstraint>eu-west-1</LocationConstraint>"
		sent       = "<Tags><Tag><Key>a</Key><Value>1</Value></Tag></Tags>"
		tagged     = "CreateBucket PUT /b " + begin + west + sent + end
		eastern    = "CreateBucket PUT /b " + begin + sent + end
		noTags     = "!403 AccessDenied User: u is not authorized to perform: s3:TagResource on resource: b"
		regional   = "b-" + canned.Account + "-eu-west-1-an"
	)
	for name, tt := range map[string]struct {
		region, bucket, head string
		answers, calls, says []string
		exists               bool
	}{
		"in the account's own namespace": {
			bucket: regional, answers: []string{""},
			calls: []string{"CreateBucket PUT /" + regional + " x-amz-bucket-namespace: account-regional " + begin + west + sent + end},
		},
		"another account's":       {answers: []string{"!409 BucketAlreadyExists theirs"}, calls: []string{tagged}, says: []string{"theirs"}, exists: true},
		"free in us-east-1":       {region: "us-east-1", head: "!404 -", answers: []string{""}, calls: []string{head, eastern}},
		"owned already there":     {region: "us-east-1", head: "-", calls: []string{head}, says: []string{"exists already"}, exists: true},
		"another account's there": {region: "us-east-1", head: "@X-Amz-Bucket-Region: us-east-1\n!403 -", calls: []string{head}, says: []string{"exists already"}, exists: true},
		"no answer there":         {region: "us-east-1", head: "!503 -", calls: []string{head}, says: []string{"503"}},
		"tags are unsupported":    {answers: []string{"!400 UnsupportedArgument no", ""}, calls: []string{tagged, "CreateBucket PUT /b " + begin + west + end}},
		"tags are denied":         {region: "us-east-1", head: "!404 -", answers: []string{noTags, ""}, calls: []string{head, eastern, "CreateBucket PUT /b"}},
		"the create is denied":    {answers: []string{denied}, calls: []string{tagged}, says: []string{"Access Denied"}},
		"tags are denied, and whether the name is free is not known": {
			region: "us-east-1", head: "!403 -", answers: []string{noTags}, calls: []string{head, eastern}, says: []string{"allow s3:TagResource, or s3:ListBucket"},
		},
		"made by somebody else in between": {
			answers: []string{noTags, "!409 BucketAlreadyOwnedByYou yours"}, calls: []string{tagged, "CreateBucket PUT /b " + begin + west + end},
			says: []string{"BucketAlreadyOwnedByYou", "without tags", "s3:TagResource"}, exists: true,
		},
		"a name of before 2018": {bucket: "a_b", says: []string{nameRule}},
	} {
		t.Run(name, func(t *testing.T) {
			s, server := canned.New(t, canned.Answers{"HeadBucket": {tt.head}, "CreateBucket": tt.answers})
			if tt.bucket == "" {
				tt.bucket = "b"
			}
			_, err := createBucket(t.Context(), s.In(tt.region), &bucket{Name: types.StringValue(tt.bucket)}, markers.Tags{"a": "1"}, "")
			says(t, err, tt.says...)
			server.Want(tt.calls...)
			if exists(err) != tt.exists {
				t.Errorf("%v means that it exists: %v", err, !tt.exists)
			}
		})
	}
}

// Objects go by force alone, where S3 says that they keep the bucket, with all their versions, holds and retention.
func TestDeleteBucket(t *testing.T) {
	const list = "ListObjectVersions GET /b?encoding-type=url&versions=" + owner
	const forced = "x-amz-bypass-governance-retention: true"
	versions := func(keys ...string) string {
		out := "<ListVersionsResult><EncodingType>url</EncodingType>"
		for _, key := range keys {
			out += "<Version><Key>" + key + "</Key><VersionId>1</VersionId></Version>"
		}
		return out + "<DeleteMarker><Key>m</Key><VersionId>2</VersionId></DeleteMarker></ListVersionsResult>"
	}
	remove := func(headers string, keys ...string) string {
		out := "DeleteObjects POST /b?delete=" + headers + " <Delete" + xmlns + ">"
		for _, key := range keys {
			out += "<Object><Key>" + key + "</Key><VersionId>1</VersionId></Object>"
		}
		return out + "<Object><Key>m</Key><VersionId>2</VersionId></Object><Quiet>true</Quiet></Delete>"
	}
	failed := func(codes ...string) string {
		out := "<DeleteResult>"
		for _, code := range codes {
			out += "<Error><Key>a</Key><VersionId>1</VersionId><Code>" + code + "</Code><Message>held</Message></Error>"
		}
		return out + "</DeleteResult>"
	}
	const done, none, full = "<DeleteResult/>", "<ListVersionsResult/>", "!409 BucketNotEmpty it is not empty"
	for name, tt := range map[string]struct {
		force, lock  bool
		list, remove []string
		first, then  string // what DeleteBucket answers
		calls, says  []string
		again        bool
	}{
		"not empty":                         {first: full, says: []string{"force_destroy is off"}},
		"empty":                             {force: true},
		"forced and gone":                   {force: true, first: "!404 NoSuchBucket gone", says: []string{"not found"}},
		"forced, and the bucket may not go": {force: true, first: "!403 AccessDenied no", says: []string{"AccessDenied"}},
		"forced, page by page": {
			force: true, list: []string{versions("a", "b%20c"), versions("z"), none}, remove: []string{done, done},
			calls: []string{list, remove(owner, "a", "b c"), list, remove(owner, "z"), list, delBucket},
		},
		"forced, with a key that XML cannot hold": {
			force: true, list: []string{versions("a%01"), none}, remove: []string{done},
			calls: []string{list, "DeleteObject DELETE /b/a%01?versionId=1" + owner, remove(owner), list, delBucket},
		},
		"forced and locked": {
			force: true, lock: true, list: []string{versions("a"), none}, remove: []string{failed("AccessDenied")},
			calls: []string{
				list, remove(" "+forced+owner, "a"), "PutObjectLegalHold PUT /b/a?legal-hold=&versionId=1" + owner + " <LegalHold" + xmlns + "><Status>OFF</Status></LegalHold>",
				"DeleteObject DELETE /b/a?versionId=1 " + forced + owner, list, delBucket,
			},
		},
		"forced, and an object stays while S3 cannot keep up": {
			force: true, list: []string{versions("a")}, remove: []string{failed("SlowDown", "AccessDenied")},
			calls: []string{list, remove(owner, "a")}, says: []string{`S3 did not delete the object "a" (version 1): AccessDenied: held`},
		},
		"forced, and S3 cannot keep up": {
			force: true, list: []string{versions("a")}, remove: []string{failed("SlowDown")}, calls: []string{list, remove(owner, "a")}, says: []string{"SlowDown"}, again: true,
		},
		"forced, and S3 lists what it has deleted": {
			force: true, list: []string{versions("a"), versions("a")}, remove: []string{done}, calls: []string{list, remove(owner, "a"), list}, says: []string{"still lists"}, again: true,
		},
		"forced, and filled meanwhile": {
			force: true, list: []string{none}, then: full, calls: []string{list, delBucket}, says: []string{"BucketNotEmpty"}, again: true,
		},
	} {
		t.Run(name, func(t *testing.T) {
			if tt.list != nil {
				tt.first = full
			}
			s, server := canned.New(t, canned.Answers{
				"ListObjectVersions": tt.list, "DeleteObjects": tt.remove, "DeleteBucket": {tt.first, tt.then}, "DeleteObject": {""}, "PutObjectLegalHold": {""},
			})
			err := deleteBucket(t.Context(), s, engine.Key{"b"}, &bucket{ForceDestroy: types.BoolValue(tt.force), ObjectLock: types.BoolValue(tt.lock)})
			says(t, err, tt.says...)
			server.Want(append([]string{delBucket}, tt.calls...)...)
			if _, passes := errors.AsType[engine.RetryableError](err); passes != tt.again || name == "forced and gone" && !errors.Is(err, engine.ErrNotFound) {
				t.Errorf("got %v", err)
			}
		})
	}
}
