package backend

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakecli"
)

const config = `
resource "aws_vpc" "main" {}
resource "aws_eip" "nat" {}
output "vpc" { value = 1 }
moved {
  from = aws_eip.old
  to   = aws_eip.nat
}
removed { from = aws_eip.kept }
`

// stateOf returns a state with the serial 5. Each resource is an address, and optionally the estate in its tags.
func stateOf(resources ...string) string {
	var items []string
	for _, r := range resources {
		address, estate, _ := strings.Cut(r, " ")
		typeName, name, _ := strings.Cut(address, ".")
		items = append(items, fmt.Sprintf(`{"mode": "managed", "type": %q, "name": %q,
			"instances": [{"attributes": {"id": "x", "tags_all": {"tofu-estate": %q}}}]}`, typeName, name, estate))
	}
	return `{"version": 4, "serial": 5, "lineage": "a", "resources": [` + strings.Join(items, ",") + `]}`
}

const encrypted = `{"serial": 1, "encrypted_data": "x"}`

// backend is a root module with a stored state.
type backend struct {
	// record is the backend that init has recorded, and local the content of the local state file.
	record, workspace, local string
	// pull is what the CLI prints. After "!", it is an error.
	pull    string
	answers canned.Answers
	given   *tfstate.State
	// more is added to the configuration.
	more string

	dir    string
	cli    fakecli.CLI
	aws    *canned.AWS
	opened awsclient.Config
}

func (b *backend) inspect(t *testing.T) (*Stored, error) {
	t.Helper()
	dir := t.TempDir()
	b.dir = dir
	files := map[string]string{"main.tf": config + b.more, "terraform.tfstate": b.local, ".terraform/environment": b.workspace}
	if b.record != "" {
		files[".terraform/terraform.tfstate"] = `{"backend": ` + b.record + `}`
	}
	for name, text := range files {
		path := filepath.Join(dir, name)
		check(t, os.MkdirAll(filepath.Dir(path), 0o700))
		check(t, os.WriteFile(path, []byte(text), 0o600))
	}
	tree, diags := configuration.Load(dir, tfcli.OpenTofu)
	if diags.HasErrors() {
		t.Fatal(diags)
	}
	b.cli.Subcommands = map[string]func(context.Context, tfcli.Command) ([]byte, error){
		"state": func(context.Context, tfcli.Command) ([]byte, error) {
			if message, fails := strings.CutPrefix(b.pull, "!"); fails {
				return nil, fakecli.Failure(message)
			}
			return []byte(b.pull), nil
		},
	}
	return Inspect(t.Context(), Options{
		CLI: b.cli.In(dir), Tree: tree, Estates: []string{"shop", ""}, PreviousEstates: []string{"whole"}, Given: b.given,
		Open: func(_ context.Context, block cty.Value) (s *awsclient.Session, err error) {
			b.opened, err = awsclient.DecodeConfig(block)
			s, b.aws = canned.New(t, b.answers)
			return s, err
		},
	})
}

func (b *backend) mustFind(t *testing.T, want ...Kind) *Stored {
	t.Helper()
	s, err := b.inspect(t)
	check(t, err)
	if !slices.EqualFunc(s.Findings, want, func(f Finding, kind Kind) bool { return f.Kind == kind }) {
		t.Fatalf("found %v, want %v", s.Findings, want)
	}
	return s
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// script returns the commands of all steps.
func script(s *Stored) string {
	lines, commands := advice.NewCommands(tfcli.CLI{Dir: "."}, "", nil), []string{}
	for _, step := range append(s.Repair(lines, "copy"), s.Push(lines, "copy", "new")) {
		commands = append(commands, step.Commands...)
	}
	return strings.Join(commands, "\n")
}

func mustHaveInOrder(t *testing.T, text string, parts ...string) {
	t.Helper()
	rest := text
	for _, part := range parts {
		var found bool
		if _, rest, found = strings.Cut(rest, part); !found {
			t.Fatalf("%q is missing or too early in\n%s", part, text)
		}
	}
}

func TestOnlyThisConfigurationsStateIsKept(t *testing.T) {
	outputs := func(name string) string { return `{"version": 4, "outputs": {"` + name + `": {}}}` }
	for name, c := range map[string]struct {
		state string
		want  []Kind
	}{
		"no state":                       {"", nil},
		"a part":                         {stateOf("aws_vpc.main"), nil},
		"moved and removed blocks":       {stateOf("aws_eip.old", "aws_eip.kept"), nil},
		"this estate's removed blocks":   {stateOf("aws_eip.a shop", "aws_eip.b"), nil},
		"before the estate was renamed":  {stateOf("aws_vpc.main whole"), nil},
		"its own outputs":                {outputs("vpc"), nil},
		"a block without a known estate": {stateOf("aws_vpc.main", "aws_eip.a"), []Kind{Undeclared}},
		"two estates":                    {stateOf("aws_vpc.main shop", "aws_eip.a bank"), []Kind{Undeclared}},
		"another estate's same address":  {stateOf("aws_vpc.main bank"), []Kind{Unrelated}},
		"one address by chance":          {stateOf("aws_vpc.main", "aws_eip.a", "aws_eip.b"), []Kind{Unrelated}},
		"the other part of a split":      {stateOf("aws_eip.a whole"), []Kind{Unrelated}},
		"other outputs":                  {outputs("a"), []Kind{Unrelated}},
	} {
		t.Run(name, func(t *testing.T) {
			s := (&backend{local: c.state, pull: c.state}).mustFind(t, c.want...)
			if kept := string(s.Remaining) == c.state; kept == s.Has(Unrelated) {
				t.Errorf("kept %q", s.Remaining)
			}
			if s.Has(Unrelated) {
				mustHaveInOrder(t, script(s), "test ! -s copy.tfstate && cp -p", "\ncmp ", "copy.tfstate && tofu state push -force new")
			} else if strings.Contains(script(s), "-force") {
				t.Errorf("the push is forced:\n%s", script(s))
			}
		})
	}
}

func TestAnotherEnvironmentsStateIsDropped(t *testing.T) {
	const here = "s3/default/aaaaaaaa"
	for _, c := range []struct {
		boundTo           string
		displaced         int
		anywhere, dropped bool
	}{
		{"s3/staging/bbbbbbbb", 2, false, true},
		{"s3/staging/bbbbbbbb", 1, false, false},
		{"s3/staging/bbbbbbbb", 2, true, false},
		{here, 2, false, false},
	} {
		attributes := `"tags": {}, "tofu_binding": "b@` + c.boundTo + `", "id"`
		s := &Stored{Remaining: []byte(strings.ReplaceAll(stateOf("aws_vpc.main", "aws_eip.nat"), `"id"`, attributes))}
		owner := ownership.Owner{Location: location.Location{ID: here}, Anywhere: c.anywhere}
		if got := s.Reconsider(owner, c.displaced); got != c.dropped || s.Has(Unrelated) != got || (s.Remaining == nil) != got {
			t.Errorf("%+v: got %t and %v", c, got, s.Findings)
		}
		if s.Has(OtherLocation) != (c.displaced == 1) {
			t.Errorf("%+v: found %v", c, s.Findings)
		}
	}
}

const httpBackend = `{"type": "http", "config": {}}`

func TestFailedReadIsNotDamage(t *testing.T) {
	sound := stateOf("aws_vpc.main")
	for name, b := range map[string]*backend{
		"denied":              {record: httpBackend, pull: "!403 Forbidden"},
		"key service down":    {local: encrypted, pull: "!Unable to fetch encryption key data"},
		"no key configured":   {local: encrypted, pull: "!can not be read without an encryption configuration"},
		"newer format":        {local: `{"version": 5}`, pull: "!Unsupported state file format"},
		"not yet encrypted":   {local: sound, pull: "!decryption failed for all provided methods"},
		"denied in S3":        {record: s3Record(""), answers: canned.Answers{"GetObject": {"!403 AccessDenied no"}}, pull: "!403"},
		"a mistyped bucket":   {record: s3Record(""), workspace: "prod", answers: canned.Answers{"GetObject": {"!404 NoSuchBucket"}}, pull: "!404"},
		"another file's JSON": {local: sound, pull: "!The state file could not be parsed as JSON"},
	} {
		if s, err := b.inspect(t); err == nil {
			t.Errorf("%s: the recovery goes on with %+v", name, s)
		}
	}
	s := (&backend{record: httpBackend, pull: "!403 Forbidden", given: &tfstate.State{}}).mustFind(t, Unreadable)
	if got := script(s); got != "test ! -s copy.tfstate && tofu state pull > copy.tfstate\ntofu state push new" {
		t.Errorf("the steps are\n%s", got)
	}
}

func TestUnusableStates(t *testing.T) {
	const wrong = "!decryption failed for all provided methods"
	for _, c := range []struct {
		*backend
		want Kind
	}{
		{&backend{local: `{"version": 4, "reso`}, Unparsable},
		{&backend{local: "\x00\x00"}, Unparsable},
		{&backend{local: "\n"}, Unparsable},
		{&backend{local: `{"name": "a"}`}, Unparsable},
		{&backend{local: encrypted, pull: wrong}, Undecryptable},
		{&backend{local: encrypted, pull: "!Unable to fetch encryption key data", given: &tfstate.State{}}, Undecryptable},
		{&backend{record: httpBackend, pull: wrong}, Undecryptable},
		{&backend{record: httpBackend, pull: "!The state file could not be parsed as JSON"}, Unparsable},
	} {
		s := c.mustFind(t, c.want)
		if steps := s.Repair(advice.Commands{}, "copy"); !strings.Contains(fmt.Sprint(steps[0]), "copy.tfstate") {
			t.Errorf("the first step is %v", steps[0])
		}
		if c.record == "" {
			mustHaveInOrder(t, script(s), "cp -p", "\ncmp ", "copy.tfstate && cp /dev/null", "\ntofu state push new")
		}
	}
}

func TestStateWithAByteOrderMarkIsKept(t *testing.T) {
	if s := (&backend{local: "\ufeff" + stateOf("aws_vpc.main")}).mustFind(t, Unparsable); len(s.Remaining) == 0 {
		t.Error("its instances are not kept")
	}
}

func TestStepsFitTheBackendIfAStateIsGiven(t *testing.T) {
	sound := stateOf("aws_vpc.main")
	(&backend{local: sound, pull: sound, given: &tfstate.State{Lineage: "a", Serial: 5}}).mustFind(t)
	(&backend{local: stateOf(), pull: stateOf(), given: &tfstate.State{}}).mustFind(t)
	for _, given := range []*tfstate.State{{}, {Lineage: "a", Serial: 4}, {Lineage: "b", Serial: 9}} {
		s := (&backend{record: httpBackend, pull: sound, given: given}).mustFind(t, Disregarded)
		mustHaveInOrder(t, script(s), "state pull > copy.tfstate", "test -s copy.tfstate && tofu state push -force")
	}
}

func s3Record(settings string) string {
	return `{"type": "s3", "config": {` + settings + ` "bucket": "b", "key": "k", "region": "eu-west-1", "token": null}}`
}

const (
	table     = `"dynamodb_table": "locks",`
	noSuchKey = "!404 NoSuchKey"
	held      = `{"ID": "1-2", "Who": "ci"}`
)

func item(attribute, value string) string {
	text, _ := json.Marshal(value)
	return fmt.Sprintf(`{"Item": {%q: {"S": %s}}}`, attribute, text)
}

func digestItem(state string) string { return item("Digest", digestOf([]byte(state))) }

func TestWriteInFlightIsNotDamage(t *testing.T) {
	old, written := stateOf(), stateOf("aws_vpc.main")
	b := &backend{record: s3Record(table), answers: canned.Answers{
		"GetObject": {written, written}, "GetItem": {digestItem(old), "", digestItem(written), ""},
	}}
	if s, err := b.inspect(t); err == nil || !strings.Contains(err.Error(), "another run") {
		t.Errorf("got %+v, %v", s, err)
	}
}

func TestReplacedStateIsKept(t *testing.T) {
	restored := stateOf("aws_vpc.main")
	for state, needsRepair := range map[string]bool{restored: false, encrypted: true} {
		s := (&backend{record: s3Record(table), answers: canned.Answers{
			"GetObject": {state, state}, "GetItem": {digestItem("newer"), "", digestItem("newer"), ""},
		}}).mustFind(t, DigestMismatch)
		if s.NeedsRepair != needsRepair || (string(s.Remaining) == state) == needsRepair || strings.Contains(script(s), "put-object") {
			t.Errorf("got %+v with the steps\n%s", s, script(s))
		}
		mustHaveInOrder(t, script(s), "get-object", "get-item", "delete-item", "b/k-md5", "Digest = :value", digestOf([]byte("newer")))
	}
}

func TestClearingIsConditionalAndRemovesTheDigest(t *testing.T) {
	s := (&backend{record: s3Record(table + `"encrypt": true, "kms_key_id": "alias/k",`), answers: canned.Answers{
		"GetObject": {"@ETag: e1\n{"}, "GetItem": {digestItem("{"), item("Info", held)},
	}}).mustFind(t, Unparsable, Locked)
	mustHaveInOrder(t, script(s), "get-object --bucket b --key k --if-match e1",
		"test -s copy.tfstate && aws s3api put-object --bucket b --key k --if-match e1 --server-side-encryption aws:kms",
		"delete-item", "tofu force-unlock -force 1-2", "tofu state push new")
}

// In a workspace without a state, `state pull` writes one, and force-unlock fails.
func TestMissingWorkspaceIsNotPulled(t *testing.T) {
	for setting, key := range map[string]string{
		"": "env:/prod/k", `"workspace_key_prefix": "",`: "prod/k", `"workspace_key_prefix": "a/b",`: "a/b/prod/k",
	} {
		b := &backend{record: s3Record(setting + `"use_lockfile": true,`), workspace: "prod", answers: canned.Answers{
			"GetObject": {noSuchKey, "@ETag: e1\n" + held},
		}}
		s := b.mustFind(t, Locked)
		if b.aws.Want("GetObject GET /b/"+key, "GetObject GET /b/"+key+".tflock"); len(b.cli.Calls()) > 0 {
			t.Errorf("ran %q", b.cli.Calls())
		}
		mustHaveInOrder(t, script(s), "copy.lock.json", "--if-match e1", "&& aws s3api delete-object --bucket b --key "+key+".tflock")
	}
}

func TestWorkspaceThatIsNotListedIsNotPulled(t *testing.T) {
	for _, exists := range []bool{false, true} {
		b := &backend{record: `{"type": "pg"}`, workspace: "prod", pull: stateOf("aws_vpc.main shop")}
		if exists {
			b.cli.States = map[string]string{"prod": b.pull}
		}
		s := b.mustFind(t)
		if isPulled := slices.Contains(b.cli.Calls(), "state pull -no-color"); isPulled != exists || (len(s.Remaining) > 0) != exists {
			t.Errorf("with the workspace (%t), ran %q and kept %s", exists, b.cli.Calls(), s.Remaining)
		}
	}
}

func TestLocationNamesTheBackendAndTheKeyStaysAsReleased(t *testing.T) {
	s := (&backend{record: `{"type": "http", "config": {"address": "https://ci:secret@states.test/shop"}}`}).mustFind(t)
	if s.Location != `the http backend (address https://states.test/shop, workspace "default")` || s.Key() != `the state of the workspace "default"` {
		t.Errorf("the location is %s, and the key %s", s.Location, s.Key())
	}
	if s = (&backend{}).mustFind(t); s.Key() != s.Location {
		t.Errorf("the key of a local state is %s", s.Key())
	}
}

func TestLockCannotInjectACommand(t *testing.T) {
	s := (&backend{record: s3Record(table), answers: canned.Answers{
		"GetObject": {noSuchKey}, "GetItem": {"", item("Info", `{"ID": "1; echo injected"}`)},
	}}).mustFind(t, Locked)
	if strings.Contains(script(s), "injected") {
		t.Errorf("the steps are\n%s", script(s))
	}
}

func TestDeniedLockIsReportedAsUnchecked(t *testing.T) {
	s := (&backend{record: s3Record(`"use_lockfile": true,`), answers: canned.Answers{
		"GetObject": {noSuchKey, "!403 AccessDenied no"},
	}}).mustFind(t)
	if len(s.Unchecked) != 1 {
		t.Errorf("unchecked: %q", s.Unchecked)
	}
}

func TestBackendsOwnAccessIsUsedAndNoSecretPrinted(t *testing.T) {
	const secrets = `"access_key": "a", "secret_key": "c2VjcmV0", "encrypt": true, "sse_customer_key": "c2VjcmV0", "profile": "p",`
	for _, settings := range []string{
		`"assume_role": {"role_arn": "arn:r", "external_id": "x", "tags": null}, "endpoints": {"s3": "https://s3.test", "sts": null},
		 "use_path_style": true,`,
		`"assume_role": null, "role_arn": "arn:r", "external_id": "x", "endpoint": "s3.test", "force_path_style": true,`,
	} {
		b := &backend{record: s3Record(secrets + settings), answers: canned.Answers{"GetObject": {"{"}}}
		steps, c := script(b.mustFind(t, Unparsable)), &b.opened
		if c.Profile != "p" || c.SecretKey == "" || c.Endpoints["s3"] != "https://s3.test" || !c.S3UsePathStyle ||
			len(c.AssumeRole) != 1 || c.AssumeRole[0].ExternalID != "x" {
			t.Errorf("connected with %+v", c)
		}
		mustHaveInOrder(t, steps, "aws sts assume-role --role-arn arn:r", "--external-id x", "--profile p",
			"backend_aws s3api get-object", "--sse-customer-key", "--endpoint-url https://s3.test")
		if strings.Contains(steps, "c2VjcmV0") || !strings.Contains(b.aws.Calls()[0], "customer-key: c2VjcmV0") {
			t.Errorf("the key is printed, or not sent:\n%s\n%s", steps, b.aws.Calls())
		}
	}
}
