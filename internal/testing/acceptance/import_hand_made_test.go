package acceptance

import (
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

func TestImportFindsWhatAPersonMade(t *testing.T) {
	tier.Needs(t, tier.CI)
	withCLI(t, func(t *testing.T, w *Workspace) {
		read := func(name string) string {
			text, err := os.ReadFile(filepath.Join("testdata", "hand-made", name))
			must(t, err)
			return string(text)
		}
		plantDecoys(t, w)
		startAWS(t, w, bare, AWSBlock(), read("console.tf"))
		must(t, w.Write("code.zip", "PK\x05\x06"+strings.Repeat("\x00", 18))) // an empty archive
		w.Apply(t.Context()).Must(t)
		live := ids(t, w)
		must(t, w.ForgetState())
		must(t, w.Write("main.tf", read("code.tf")))

		first := readOnly(t, w, 1, "terraform-provider-estate import >> "+importsFile)
		first.MustSay(t, "launch-wizard-1 created 2025-03-04")
		for _, address := range []string{"aws_vpc.main", "aws_iam_role.job", "aws_acm_certificate.assets", "aws_lambda_function.report"} {
			uncomment(t, w, address, live[address])
		}
		if second := readOnly(t, w, 1, "terraform-provider-estate import"); strings.Contains(second.Stderr, "Do not apply the import blocks") {
			t.Error("a state does not keep a function's permission from being replaced with the function")
		}
		var printed struct{ Import report.Result }
		must(t, json.Unmarshal([]byte(readOnly(t, w, 1, "terraform-provider-estate import -json").Stdout), &printed))
		got := map[string]string{}
		for _, i := range printed.Import.Instances {
			switch got[i.Address] = string(i.Match.Status); {
			case i.Address == "aws_security_group_rule.ssh":
				if !strings.Contains(i.Match.Evidence, "192.0.2.0/24") {
					t.Errorf("the range that exists is not named: %s", i.Match.Evidence)
				}
			case len(i.Match.Candidates) > 0:
				i.ID = i.Match.Candidates[0].ID
				fallthrough
			default:
				if i.ID != live[i.Address] {
					t.Errorf("%s: got %q, want %q", i.Address, i.ID, live[i.Address])
				}
			}
		}
		want := map[string]string{"aws_instance.bastion": "ambiguous", "aws_security_group_rule.ssh": "ambiguous", "aws_sqs_queue.new": "absent"}
		if maps.DeleteFunc(got, func(_, status string) bool { return status == "identified" }); !maps.Equal(got, want) {
			t.Errorf("got %v besides the identified instances, want %v", got, want)
		}
	})
}
