package command

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

// stampIn returns the arguments of the first stamp command in a message.
func stampIn(t *testing.T, message string) []string {
	t.Helper()
	args := regexp.MustCompile(`stamp( -override)? -write`).FindString(strings.Join(strings.Fields(message), " "))
	if args == "" {
		t.Fatalf("there is no stamp command in %s", message)
	}
	return strings.Fields(args)
}

func TestAdviceAfterARenameWorksWhereverTheAddressesAre(t *testing.T) {
	renames := map[string][2]string{
		"resource": {`"estate_vpc" "a"`, "moved {\n  from = estate_vpc.a\n  to   = estate_vpc.z\n}\n"},
		"module":   {`module "a"`, "moved {\n  from = module.a\n  to   = module.z\n}\n"},
	}
	for kind, rename := range renames {
		for _, form := range []string{"stamp -write", "stamp -override -write"} {
			t.Run(kind+"/"+form, func(t *testing.T) {
				enter(t, map[string]string{
					"main.tf":   "resource \"estate_vpc\" \"a\" {\n  count = 2\n}\nmodule \"a\" {\n  source = \"./m\"\n}\n",
					"m/main.tf": "resource \"estate_vpc\" \"inner\" {\n}\n",
				})
				must(t, Fine, strings.Fields(form)...)
				text, err := os.ReadFile("main.tf")
				if err != nil {
					t.Fatal(err)
				}
				renamed := strings.Replace(string(text), rename[0], strings.Replace(rename[0], `"a"`, `"z"`, 1), 1) + rename[1]
				if err := os.WriteFile("main.tf", []byte(renamed), 0o600); err != nil { //nolint:gosec // G703: the name is a constant.
					t.Fatal(err)
				}

				_, errs := must(t, Findings, "check")
				errs = strings.Join(strings.Fields(errs), " ")
				// A renamed call gets no path from the override file, so its resources declare addresses that no block moves.
				lostPath := kind == "module" && form != "stamp -write"
				if strings.Contains(errs, "still exists") || !lostPath && strings.Contains(errs, "add a moved block") {
					t.Errorf("check objects to the moved block: %s", errs)
				}
				if strings.Count(errs, form) != strings.Count(errs, "Error:") {
					t.Errorf("not every error advises %s: %s", form, errs)
				}
				if form != "stamp -write" {
					_, refusal := must(t, Failed, "stamp", "-write")
					if got := strings.Join(stampIn(t, refusal), " "); got != form {
						t.Errorf("stamp advises %s", got)
					}
				}
				must(t, Fine, stampIn(t, errs)...)
				must(t, Fine, "check")
			})
		}
	}
}

func TestCheckQuotesTheWrongArgument(t *testing.T) {
	for _, c := range []struct {
		address, key, quoted string
		mayBeRenamed         bool
	}{
		{"estate_vpc.old", "count.index", `tofu_address = "estate_vpc.old"`, true},
		{"estate_vpc.a", "count.index + 1", "tofu_key = count.index + 1", false},
	} {
		enter(t, map[string]string{
			"main.tf": "resource \"estate_vpc\" \"a\" {\n  count = 2\n  tofu_address = \"" + c.address + "\"\n  tofu_key = " + c.key + "\n}\n",
		})
		_, errs := must(t, Findings, "check")
		errs = strings.Join(strings.Fields(errs), " ")
		if !strings.Contains(errs, c.quoted) || strings.Contains(errs, "add a moved block") != c.mayBeRenamed {
			t.Errorf("for %s, check prints %s", c.quoted, errs)
		}
	}
}
