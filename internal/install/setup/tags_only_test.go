package setup

import (
	"fmt"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

func TestTagsOnlyEditsAndRestoresProviderBlocks(t *testing.T) {
	block := func(body string) string { return "provider \"aws\" {\n  region = \"a\"\n" + body + "}\n" }
	nested := func(body string) string { return block("\n  ignore_tags {\n" + body + "  }\n") }
	for name, c := range map[string]struct{ file, before, after string }{
		"no block":    {"a.tf", block(""), nested("    key_prefixes = [\"tofu-\"]\n")},
		"keys":        {"a.tf", nested("    keys = [\"a\"]\n"), nested("    key_prefixes = [\"tofu-\"]\n    keys         = [\"a\"]\n")},
		"prefixes":    {"a.tf", nested("    key_prefixes = [\"a\"]\n"), nested("    key_prefixes = [\"a\", \"tofu-\"]\n")},
		"lines":       {"a.tf", nested("    key_prefixes = [\n      \"a\", # why\n    ]\n"), `"a", "tofu-", # why`},
		"JSON":        {"a.tf.json", `{"provider": {"aws": {"region": "a"}}}`, "key_prefixes"},
		"no provider": {"a.tf", "", ""},
	} {
		t.Run(name, func(t *testing.T) {
			fake := enter(t, map[string]string{c.file: c.before, "terraform.tfstate": topicState("a")})
			before := snapshot()
			fake.must(finished, "-tags-only -estate=shop -write", "mark -estate shop -write", drilled)
			after := snapshot()
			if !strings.Contains(after[c.file], c.after) || after[lockFile] != before[lockFile] ||
				fake.Tags[topic("a")][markers.EstateKey] != "shop" {
				t.Errorf("the tags are %v, and the files %q", fake.Tags, after)
			}
			fake.must(finished, "-tags-only -estate=shop -write", "Nothing to change")
			fake.must(finished, "-undo -write", "from 1 resource", "The ownership tags are removed")
			if mustHaveFiles(t, before); len(fake.Tags[topic("a")]) > 0 {
				t.Errorf("tags after -undo: %v", fake.Tags)
			}
		})
	}
}

func TestMoveBetweenTagsOnlyAndTheWrapper(t *testing.T) {
	fake := enter(t, map[string]string{"main.tf": "provider \"aws\" {\n}\n", "terraform.tfstate": topicState("a")})
	fake.must(finished, "-tags-only -estate=shop -write")
	tagsOnly, writes := snapshot(), fake.Writes
	fake.must(finished, "-estate=shop -write", "Install the wrapper", `Remove "tofu-" from ignore_tags`)
	if text := snapshot()["main.tf"]; strings.Contains(text, "ignore_tags") || !strings.Contains(text, `"shop"`) || fake.Writes != writes {
		t.Errorf("after %d more writes, main.tf is:\n%s", fake.Writes-writes, text)
	}
	for _, suggested := range fake.mustStop("-tags-only -write", "Wrapper is installed") {
		fake.must(finished, suggested)
	}
	mustHaveFiles(t, tagsOnly)
}

func TestTagsOnlyLeavesWhatAnApplyWouldUntag(t *testing.T) {
	const child = "provider \"aws\" {\nregion = \"a\"\n%s\n}\nresource \"aws_sns_topic\" \"child\" {}"
	state := strings.Replace(topicState("child", "a"), `{"mode"`, `{"module":"module.m","mode"`, 1)
	fake := enter(t, map[string]string{"terraform.tfstate": state, "main.tf": `module "m" { source = "./m" }`, "m/main.tf": fmt.Sprintf(child, "")})
	fake.must(finished, "-tags-only -estate=shop -write", "module.m.aws", ignoreTags)
	if len(fake.Tags) != 1 || fake.Tags[topic("a")] == nil {
		t.Errorf("tags: %v", fake.Tags)
	}
	write(t, "m/main.tf", fmt.Sprintf(child, ignoreTags))
	if out := fake.must(finished, "-tags-only -estate=shop -write"); len(fake.Tags) != 2 || strings.Contains(out, "Warning") {
		t.Errorf("tags: %v\n%s", fake.Tags, out)
	}
}

func TestTagsOnlyNeedsAnEstateForEachBackend(t *testing.T) {
	fake := enter(t, map[string]string{"main.tf": `provider "aws" {}`, "terraform.tfstate": topicState("a")})
	fake.Tags[topic("theirs")] = topicTags("shop", "a", "u@s3/default/1")
	fake.must(finished, fake.mustStop("-tags-only -estate=shop -write", "Estate used by another state")[0], "mark -estate shop-2 -write")
}
