package source

import (
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/vmihailenco/msgpack/v5"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// Without the wrapper, users keep ownership tags out of their plans with ignore_tags. Our own hashicorp/aws has to see
// those tags.

// ignoreTagVariables are the environment variables that add to the arguments of ignore_tags.
var ignoreTagVariables = map[string]string{
	"keys": "TF_AWS_IGNORE_TAGS_KEYS", "key_prefixes": "TF_AWS_IGNORE_TAGS_KEY_PREFIXES",
}

// withoutOwnershipKeys returns the items of an argument of ignore_tags that hide no ownership tag.
func withoutOwnershipKeys(argument string, items []string) []string {
	return slices.DeleteFunc(slices.Clone(items), func(item string) bool {
		item = strings.TrimSpace(item)
		return item != "" && slices.ContainsFunc(markers.Keys(), func(key string) bool {
			return key == item || argument == "key_prefixes" && strings.HasPrefix(key, item)
		})
	})
}

// withoutIgnoredTagVariables returns overrides for the variables that hide ownership tags.
func withoutIgnoredTagVariables() (env []string) {
	for argument, variable := range ignoreTagVariables {
		items := strings.Split(os.Getenv(variable), ",")
		if kept := withoutOwnershipKeys(argument, items); len(kept) < len(items) {
			env = append(env, variable+"="+strings.Join(kept, ","))
		}
	}
	return env
}

// revealOwnership returns a provider block that ignores no ownership tag, and whether the user's settings ignore any.
func revealOwnership(config tfvalue.Object) (revealed tfvalue.Object, ignored bool) {
	var blocks [][]byte
	for _, raw := range tfvalue.AsList(config["ignore_tags"]) {
		block := tfvalue.AsObject(raw)
		for argument := range ignoreTagVariables {
			items := tfvalue.AsStrings(block[argument])
			if kept := withoutOwnershipKeys(argument, items); len(kept) < len(items) {
				block[argument], _ = msgpack.Marshal(kept) // strings can be encoded
				ignored = true
			}
		}
		blocks = append(blocks, block.Encode())
	}
	if revealed = maps.Clone(config); ignored {
		revealed["ignore_tags"] = tfvalue.EncodeList(blocks...)
	}
	return revealed, ignored || len(withoutIgnoredTagVariables()) > 0
}
