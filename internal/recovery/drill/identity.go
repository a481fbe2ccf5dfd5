package drill

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
)

// attributes are the values of a resource instance in a state.
type attributes map[string]any

// text returns the value at a path such as "block.argument", or "" if it is not set.
func (a attributes) text(path string) string {
	name, rest, nested := strings.Cut(path, ".")
	value := a[name]
	if list, _ := value.([]any); nested && len(list) > 0 {
		value = list[0]
	}
	if block, _ := value.(map[string]any); nested {
		return attributes(block).text(rest)
	}
	switch v := value.(type) {
	case nil:
		return ""
	case bool:
		if !v {
			return ""
		}
	case []any:
		var items []string
		for _, item := range v {
			items = append(items, fmt.Sprint(item))
		}
		slices.Sort(items)
		return strings.Join(items, ",")
	}
	return fmt.Sprint(value)
}

func (a attributes) id() string { return cmp.Or(a.text("id"), a.text("arn")) }

// sameValue compares instances of other providers. The id of a random_password is a constant, and random_bytes has none.
func sameValue(want, got attributes) bool {
	return !slices.ContainsFunc([]string{"id", "result", "hex"}, func(name string) bool {
		return want.text(name) != got.text(name)
	})
}

// contradicts returns whether an attribute has another value elsewhere. After an import, a state lacks the secrets.
func (a attributes) contradicts(other attributes) func(name string) bool {
	return func(name string) bool { return a.text(name) != "" && a.text(name) != other.text(name) }
}

// sameResource reports whether two state entries describe one AWS resource.
//
// The id attribute alone does not decide that. Different resources share an id if it is a name within a parent or a
// region, or the family of a task definition. One resource has different ids if the provider generates them, or if an
// import spells them differently than a create.
func sameResource(typeName string, want, got attributes) bool {
	differs := func(name string) bool { return !equivalent(typeName, want.text(name), got.text(name)) }
	bothSet := func(name string) bool { return want.text(name) != "" && got.text(name) != "" }
	conflicts := func(name string) bool { return bothSet(name) && differs(name) }
	if conflicts("region") || conflicts("arn") {
		return false
	}
	if _, taggable := want["tags"]; taggable && bothSet("arn") {
		return true
	}
	row := awstypes.Of(typeName)
	format := cmp.Or(row.Key, row.ImportID, row.StateID)
	key := awstypes.Placeholders(format)
	switch {
	case slices.ContainsFunc(awstypes.Placeholders(row.ParentID), conflicts):
		return false
	case bothSet("id") && !differs("id"):
		// Unless the id is only a name, it is more reliable than the arguments, which a read may normalize.
		isName := slices.ContainsFunc(key, func(name string) bool { return want.text(name) == want.text("id") })
		return !isName || !slices.ContainsFunc(key, conflicts)
	case format != "" && (len(key) == 0 || slices.ContainsFunc(key, bothSet)):
		return !slices.ContainsFunc(key, differs)
	case bothSet("id") && !generatedID.MatchString(want.text("id")):
		return false
	}
	// The id means nothing, and the identifying arguments are not known. Documents are skipped: AWS reformats them.
	for name, value := range want {
		if text, ok := value.(string); ok && name != "id" && !strings.ContainsAny(text, "{\n") && conflicts(name) {
			return false
		}
	}
	return true
}

// isOtherVersion reports whether two different resources are versions of one secret.
func isOtherVersion(typeName string, want, got attributes) bool {
	return typeName == "aws_secretsmanager_secret_version" && want.text("secret_id") == got.text("secret_id")
}

// generatedID matches the time and counter that end an id which the plugin SDK generated.
var generatedID = regexp.MustCompile(`20\d{16}[0-9a-f]{8}$`)

// equivalent reports whether two values name the same thing. Many arguments accept either a name or its ARN.
func equivalent(typeName, a, b string) bool {
	if strings.HasPrefix(awstypes.Name(typeName), "aws_route53_") { // DNS names
		return strings.EqualFold(strings.TrimSuffix(a, "."), strings.TrimSuffix(b, "."))
	}
	a, b = strings.TrimSuffix(a, ":*"), strings.TrimSuffix(b, ":*") // log groups
	if arn.IsARN(b) {
		a, b = b, a
	}
	return a == b || arn.IsARN(a) && b != "" && (strings.HasSuffix(a, ":"+b) || strings.HasSuffix(a, "/"+b) || hasImportID(typeName, a, b))
}

// hasImportID reports whether an ARN of a type gives an import ID. An import can keep that ID where a create stores the ARN.
func hasImportID(typeName, text, importID string) bool {
	a, err := arn.Parse(text)
	return err == nil && slices.ContainsFunc(awstypes.Of(typeName).ARNs, func(f *awstypes.ARN) bool {
		parts := f.Match(a)
		return parts != nil && awstypes.Fill(f.ImportID, func(name string) (string, bool) { return parts[name], true }) == importID
	})
}
