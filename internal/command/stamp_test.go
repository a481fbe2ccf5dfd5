package command

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const unstampedVPC = "resource \"estate_vpc\" \"main\" {\n  cidr_block = \"10.0.0.0/16\"\n}\n"

func TestStampPrintsAndWrites(t *testing.T) {
	enter(t, map[string]string{"main.tf": unstampedVPC})
	const diff = `--- a/main.tf
+++ b/main.tf
@@ -1,3 +1,5 @@
 resource "estate_vpc" "main" {
+  tofu_address = "estate_vpc.main"
+
   cidr_block = "10.0.0.0/16"
 }
`
	if out, errs := must(t, Findings, "stamp"); out != diff || errs != "" {
		t.Errorf("got\n%s%s\nwant\n%s", out, errs, diff)
	}
	var printed struct{ Stamp []map[string]string }
	out, _ := must(t, Findings, "stamp", "-json")
	if err := json.Unmarshal([]byte(out), &printed); err != nil || len(printed.Stamp) != 1 ||
		printed.Stamp[0]["file"] != "main.tf" || printed.Stamp[0]["diff"] != diff {
		t.Errorf("-json printed %s: %v", out, err)
	}
	if out, _ := must(t, Fine, "stamp", "-write"); out != "main.tf\n" {
		t.Errorf("-write printed %q", out)
	}
	if out, _ := must(t, Fine, "stamp", "-json"); !strings.Contains(out, `"stamp": []`) {
		t.Errorf("-json printed %s after -write", out)
	}
}

func TestStampPassesOptions(t *testing.T) {
	enter(t, map[string]string{
		"main.tf": unstampedVPC + "variable \"n\" {}\nresource \"aws_vpc\" \"a\" {\n  count = var.n\n}\n",
	})
	for args, want := range map[string]string{
		"stamp -var n=1 -override":         "+++ b/estate_override.tf",
		"stamp -var n=1 -tags -estate net": `provider::estate::marker_tags("net", "aws_vpc.a[${count.index}]", count.index)`,
	} {
		if out, _ := must(t, Findings, strings.Fields(args)...); !strings.Contains(out, want) {
			t.Errorf("%s printed\n%s\nwant %s", args, out, want)
		}
	}
}

func TestStampWritesNothingAfterAnError(t *testing.T) {
	const text = unstampedVPC + `resource "estate_eip" "e" { count = var.no }`
	enter(t, map[string]string{"main.tf": text})
	if _, errs := must(t, Failed, "stamp", "-write"); !strings.Contains(errs, "count = var.no") {
		t.Errorf("the error does not quote the source: %s", errs)
	}
	if got, err := os.ReadFile("main.tf"); err != nil || string(got) != text {
		t.Errorf("main.tf is %s: %v", got, err)
	}
}

// TestStampLeavesTheExamples finds nothing to change in the example estates.
func TestStampLeavesTheExamples(t *testing.T) {
	dirs, err := filepath.Glob("../../examples/estates/*")
	if err != nil || len(dirs) == 0 {
		t.Fatalf("no examples: %v", err)
	}
	for _, dir := range dirs {
		if filepath.Base(dir) == "network" { // it leaves its addresses to the provider
			must(t, Fine, "check", "-var=bucket_prefix=example", dir)
			continue
		}
		if out, errs := must(t, Fine, "stamp", dir); out+errs != "" {
			t.Errorf("%s: %s%s", dir, out, errs)
		}
	}
}

// BenchmarkStamp stamps one file of 4,000 blocks. It should take about a second, and scale linearly.
func BenchmarkStamp(b *testing.B) {
	enter(b, map[string]string{"main.tf": unmarked(4000)})
	for b.Loop() {
		must(b, Findings, "stamp")
	}
}
