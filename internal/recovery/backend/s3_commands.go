package backend

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
)

// This file writes commands for the AWS CLI that reach the backend as the backend's settings do.

// roleFunction is the shell function that stands for the AWS CLI if the backend assumes a role. No option does that.
const roleFunction = "backend_aws"

// options formats pairs of a name and a value, without those whose value is empty.
func options(pairs ...string) (text string) {
	for pair := range slices.Chunk(pairs, 2) {
		if pair[1] != "" {
			text += " --" + pair[0] + " " + advice.Quote(pair[1])
		}
	}
	return text
}

func compactJSON(value any) string {
	text, _ := json.Marshal(value) // strings, and maps and lists of them
	return string(text)
}

// baseCLI returns the start and the end of a command that uses the credentials from before any role is assumed.
func (s *s3Store) baseCLI() (start, end string) {
	for _, pair := range [][2]string{{"AWS_CONFIG_FILE", "shared_config_files"}, {"AWS_SHARED_CREDENTIALS_FILE", "shared_credentials_files"}} {
		if files := s.texts(pair[1]); len(files) > 0 { // the AWS CLI reads one, and the last one takes precedence
			start += pair[0] + "=" + advice.Quote(files[len(files)-1]) + " "
		}
	}
	return start + "aws", options("profile", s.text("profile"))
}

func (s *s3Store) target(service string) string {
	region := s.text("region")
	if s.session != nil {
		region = cmp.Or(region, s.session.Region)
	}
	if service == "sts" {
		region = cmp.Or(s.text("sts_region"), region)
	}
	return options("region", region, "endpoint-url", s.object("endpoints").text(service), "ca-bundle", s.text("custom_ca_bundle"))
}

// aws returns a command. The arguments start with a space.
func (s *s3Store) aws(service, operation, arguments string) string {
	start, end := s.baseCLI()
	if len(s.roleCalls()) > 0 {
		start, end = roleFunction, ""
	}
	return start + " " + service + " " + operation + arguments + s.target(strings.TrimSuffix(service, "api")) + end
}

// roleCalls returns the operations of STS that give the backend its credentials, in order, with their arguments.
func (s *s3Store) roleCalls() (calls []string) {
	identify := func(role settings) string {
		return options("role-arn", role.text("role_arn"), "role-session-name", cmp.Or(role.text("session_name"), "estate-recover"))
	}
	if web := s.object(webIdentityArgument); web.text("role_arn") != "" {
		source := ` --web-identity-token "${WEB_IDENTITY_TOKEN:-file://$AWS_WEB_IDENTITY_TOKEN_FILE}"`
		if file := web.text("web_identity_token_file"); file != "" {
			source = options("web-identity-token", "file://"+file)
		}
		calls = append(calls, "assume-role-with-web-identity"+identify(web)+source)
	}
	if role := s.object(roleArgument); role.text("role_arn") != "" {
		call := "assume-role" + identify(role) +
			options("external-id", role.text("external_id"), "source-identity", role.text("source_identity"))
		var tags []settings
		for _, key := range slices.Sorted(maps.Keys(role.object("tags"))) {
			tags = append(tags, settings{"Key": key, "Value": role.object("tags")[key]})
		}
		if len(tags) > 0 {
			call += options("tags", compactJSON(tags))
		}
		if keys := role.texts("transitive_tag_keys"); len(keys) > 0 {
			call += options("transitive-tag-keys", compactJSON(keys))
		}
		calls = append(calls, call)
	}
	return calls
}

// access returns what the user does once, so that the other commands have the backend's credentials. It prints no secret.
func (s *s3Store) access() (step advice.Step) {
	if s.text("access_key") != "" {
		step.Text += " Give the AWS CLI the backend's access_key, secret_key and token."
	}
	if s.object(webIdentityArgument).text("web_identity_token") != "" {
		step.Text += " Set WEB_IDENTITY_TOKEN to the backend's web_identity_token."
	}
	if s.customerKey() != "" {
		step.Text += " Set " + customerKeyVariable + " to the backend's sse_customer_key."
	}
	calls := s.roleCalls()
	if len(calls) == 0 {
		return step
	}
	start, end := s.baseCLI()
	lines := []string{roleFunction + "() ("}
	for _, call := range calls {
		lines = append(lines,
			"  keys=$("+start+" sts "+call+s.target("sts")+end+
				" --query 'Credentials.[AccessKeyId,SecretAccessKey,SessionToken]' --output text) || exit",
			`  export AWS_ACCESS_KEY_ID="$(echo "$keys" | cut -f1)"`,
			`  export AWS_SECRET_ACCESS_KEY="$(echo "$keys" | cut -f2)"`,
			`  export AWS_SESSION_TOKEN="$(echo "$keys" | cut -f3)"`)
		start, end = "aws", ""
	}
	step.Text += " " + roleFunction + " runs the AWS CLI with the backend's role."
	step.Commands = []string{strings.Join(append(lines, `  aws "$@"`, ")"), "\n")}
	return step
}

// objectOptions select an object, if it still has the ETag.
func (s *s3Store) objectOptions(key, etag string) string {
	text := options("bucket", s.bucket, "key", key, "if-match", etag)
	if secret := s.customerKey(); secret != "" {
		text += fmt.Sprintf(` --sse-customer-algorithm AES256 --sse-customer-key "${%s:?}"`, customerKeyVariable) +
			options("sse-customer-key-md5", keyDigest(secret))
	}
	return text
}

func (s *s3Store) itemOptions(id string) string {
	return options("table-name", s.table, "key", compactJSON(settings{"LockID": settings{"S": id}}))
}

func (s *s3Store) getItemTo(id string) string {
	return s.aws("dynamodb", "get-item", s.itemOptions(id)+" --consistent-read") + " >"
}

// deleteItem deletes an item if a condition holds, in which :value is the given value.
func (s *s3Store) deleteItem(id, condition, value string) string {
	return s.aws("dynamodb", "delete-item", s.itemOptions(id)+options("condition-expression", condition,
		"expression-attribute-values", compactJSON(settings{":value": settings{"S": value}})))
}

func (s *s3Store) lockItem(l lock) lock {
	l.save, l.remove = s.getItemTo(s.path()), s.deleteItem(s.path(), "contains(Info, :value)", l.ID)
	if l.ID == "" { // the lock of any new run names its holder
		l.remove = s.deleteItem(s.path(), "NOT contains(Info, :value)", `"Who":"`)
	}
	return l
}

func (s *s3Store) lockFile(l lock, etag string) lock {
	key := s.key + lockFileSuffix
	l.save = s.aws("s3api", "get-object", s.objectOptions(key, etag))
	l.remove = s.aws("s3api", "head-object", s.objectOptions(key, etag)) + " && " +
		s.aws("s3api", "delete-object", options("bucket", s.bucket, "key", key))
	return l
}

func (s *s3Store) save(c contents, prefix string) []advice.Step {
	var commands []string
	add := func(command, suffix string) {
		commands = append(commands, ifNew(prefix+suffix, command+" "+advice.Quote(prefix+suffix)))
	}
	if len(c.state) > 0 {
		add(s.aws("s3api", "get-object", s.objectOptions(s.key, c.etag)), stateSuffix)
	}
	if c.digestDiffers() {
		add(s.getItemTo(s.path()+digestSuffix), ".digest.json")
	}
	if len(commands) == 0 && len(c.locks) > 0 {
		add(c.locks[0].save, ".lock.json")
	}
	access := s.access()
	return []advice.Step{advice.Do(saveText+access.Text, append(access.Commands, commands...)...)}
}

func (s *s3Store) unchanged(c contents, saved string) string {
	condition := "test -s " + advice.Quote(saved)
	if !c.known {
		return condition
	}
	return condition + " && " + s.aws("s3api", "head-object", s.objectOptions(s.key, c.etag))
}

// clear writes an empty object as the backend would write a state. That keeps the workspace, and takes no permission
// that the backend lacks.
func (s *s3Store) clear(c contents, saved string) advice.Step {
	if !c.known {
		return otherStore{}.clear(c, saved)
	}
	arguments := s.objectOptions(s.key, c.etag) + options("acl", s.text("acl"))
	if key := s.text("kms_key_id"); s.flag("encrypt") && key != "" {
		arguments += options("server-side-encryption", "aws:kms", "ssekms-key-id", key)
	} else if s.flag("encrypt") && s.customerKey() == "" {
		arguments += options("server-side-encryption", "AES256")
	}
	return advice.Do(clearText, "test -s "+advice.Quote(saved)+" && "+s.aws("s3api", "put-object", arguments))
}

func (s *s3Store) removeDigest(c contents) advice.Step {
	return advice.Do(
		"Delete the digest. The CLI reads no state that differs from it, and the next push writes a new one.",
		s.deleteItem(s.path()+digestSuffix, "Digest = :value", c.digest),
	)
}

func (s *s3Store) backups() advice.Step {
	return advice.Do("Look for an earlier version in the bucket. "+useBackup, s.aws("s3api", "list-object-versions",
		options("bucket", s.bucket, "prefix", s.key, "query", "Versions[].[Key,VersionId,LastModified,Size]", "output", "text")))
}
