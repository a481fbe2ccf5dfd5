package importids

import (
	"slices"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/tables"
)

func TestMarksMatchTheTable(t *testing.T) {
	marks := Recorded()
	for _, name := range marks.Outdated() {
		t.Errorf("the import ID of %s has changed: run make import-ids, or delete its line in marks.yaml; then run make types", name)
	}
	if len(marks.Verified) == 0 {
		t.Error("no type is verified")
	}
}

func TestMarks(t *testing.T) {
	verdicts := map[string]Verdict{"aws_lb": Verified, "aws_new": Assumed, "aws_vpc": Unchecked, "aws_ami_copy": NoImport}
	marks := tables.Of[Marks](NewMarks("6.0.0", verdicts).YAML())()
	verdicts["aws_alb"] = Verified
	for name, want := range verdicts {
		if got := marks.Verdict(name); got != want {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
	marks.Verified["aws_vpc"] = "{name}"
	if got := marks.Outdated(); !slices.Equal(got, []string{"aws_vpc"}) {
		t.Errorf("outdated: %q", got)
	}
}
