package acceptance

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// TestKeepValueAdvice follows the advice for a lost random value. Each block has arguments that an import does not restore.
func TestKeepValueAdvice(t *testing.T) {
	cases := map[string]struct{ arguments, value string }{
		"random_bytes":    {"length = 4", "base64"},
		"random_id":       {"byte_length = 4\n prefix = \"p-\"", "hex"},
		"random_integer":  {"min = 1\n max = 9999\n seed = \"s\"", "id"},
		"random_password": {"length = 12\n special = false\n min_upper = 2", "result"},
		"random_string":   {"length = 6\n special = false\n upper = false", "result"},
		"random_uuid":     {"", "result"},
	}
	lifecycleBlock := regexp.MustCompile(`lifecycle {.*}`)
	configuration := func(advised bool) (text string) {
		for typeName, c := range cases {
			lifecycle := ""
			if advice, _ := diagnostics.KeepValue(diagnostics.Subject{Type: typeName}); advised {
				lifecycle = lifecycleBlock.FindString(advice)
			}
			text += fmt.Sprintf("resource %q \"a\" {\n keepers = { k = 1 }\n %s\n %s\n}\n", typeName, c.arguments, lifecycle)
		}
		return text
	}
	withCLI(t, func(t *testing.T, w *Workspace) {
		ctx := t.Context()
		must(t, w.Write("main.tf", configuration(false)))
		w.Init(ctx).Must(t)
		w.Apply(ctx).Must(t)
		lost := w.MustState(t)
		must(t, w.ForgetState())

		must(t, w.Write("main.tf", configuration(true)))
		for typeName, c := range cases {
			address := typeName + ".a"
			_, command := diagnostics.KeepValue(diagnostics.Subject{Type: typeName, Address: address})
			value := lost[address].Text(c.value)
			id := strings.NewReplacer("RESULT", value, "BASE64", value, "[PREFIX,]", "p-,", "ID", lost[address].ID(),
				"MIN", "1", "MAX", "9999").Replace(command[strings.LastIndex(command, " ")+1:])
			w.Run(ctx, "import", "--", address, id).Must(t)
			if got := w.MustState(t)[address].Text(c.value); got != value || got == "" {
				t.Errorf("%s was %q, and is %q after the import", address, value, got)
			}
		}
		w.Plan(ctx).MustBeEmpty(t)
	})
}
