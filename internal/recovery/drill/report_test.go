package drill

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
)

func TestFixHasOneCommandLineInJSON(t *testing.T) {
	var out strings.Builder
	encoder := json.NewEncoder(&out)
	encoder.SetEscapeHTML(false)
	err := encoder.Encode(Instance{Fixes: Fixes{advice.Do("Adopt it.", "tofu state rm a.b", "tofu apply"), advice.Do("Wait.")}})
	const want = `"fixes":[{"text":"Adopt it.","command":"tofu state rm a.b && tofu apply"},{"text":"Wait."}]`
	if err != nil || !strings.Contains(out.String(), want) {
		t.Errorf("got %s, %v", out.String(), err)
	}
}
