package tfcli

import (
	"encoding/json"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclwrite"
)

// plainMethod names the encryption method of the scratch state and plans.
const plainMethod = "estate_recover"

// enforcedSummary is OpenTofu's error if encryption is enforced.
const (
	enforcedSummary = "Unencrypted method is forbidden"
	enforcedAdvice  = "A state is rebuilt in unencrypted temporary files. If that is acceptable, remove enforced from the " +
		"encryption settings for this command."
)

// withoutEncryption returns a value of TF_ENCRYPTION under which OpenTofu leaves the scratch files unencrypted. It
// keeps the user's keys, which terraform_remote_state may need, and also enforced, with which OpenTofu refuses the run.
// A value that cannot be parsed is left for OpenTofu to report.
func withoutEncryption(current string) string {
	var document map[string]any
	if json.Unmarshal([]byte(current), &document) == nil && document != nil {
		childObject(childObject(childObject(document, "method"), "unencrypted"), plainMethod)
		for _, target := range []string{"state", "plan"} {
			childObject(document, target)["method"] = "method.unencrypted." + plainMethod
		}
		text, _ := json.Marshal(document) // it was JSON
		return string(text)
	}
	file, diags := hclwrite.ParseConfig([]byte(current+"\n"), "TF_ENCRYPTION", hcl.InitialPos)
	if diags.HasErrors() {
		return current
	}
	file.Body().AppendNewBlock("method", []string{"unencrypted", plainMethod})
	for _, target := range []string{"state", "plan"} {
		old := file.Body().FirstMatchingBlock(target, nil)
		body := file.Body().AppendNewBlock(target, nil).Body()
		body.SetAttributeRaw("method", hclwrite.TokensForIdentifier("method.unencrypted."+plainMethod))
		if old == nil {
			continue
		}
		if enforced := old.Body().GetAttribute("enforced"); enforced != nil {
			body.SetAttributeRaw("enforced", enforced.Expr().BuildTokens(nil))
		}
		file.Body().RemoveBlock(old)
	}
	return string(file.Bytes())
}

// childObject returns the object under a key, and adds it if there is none.
func childObject(parent map[string]any, key string) map[string]any {
	child, ok := parent[key].(map[string]any)
	if !ok {
		child = map[string]any{}
		parent[key] = child
	}
	return child
}
