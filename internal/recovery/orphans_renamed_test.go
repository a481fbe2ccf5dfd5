package recovery

import (
	"strings"
	"testing"
)

func TestResourceUnderAnOldAddressIsNamed(t *testing.T) {
	t.Parallel()
	p := newProject(t, vpc)
	old := p.own("aws_vpc.old", vpcArgs)
	gone := p.own("aws_subnet.gone", "vpc_id="+old)
	theirs := p.add("aws_vpc", tagged("shop", "aws_vpc.theirs", elsewhere), vpcArgs)
	r := p.rebuildState().has()
	for _, text := range []string{"aws_vpc.old (" + old + ")", "from = aws_vpc.old", "to   = aws_vpc.main", gone, "-orphans"} {
		r.warns(text)
	}
	if all := strings.Join(r.warnings, "\n"); strings.Contains(all, theirs) || strings.Contains(all, "from = aws_subnet") {
		t.Errorf("another state's resource is named, or one of another type is to be moved: %s", all)
	}
	if choices := r.instance("aws_vpc.main").Choices; !strings.Contains(choices[0], "moved block") {
		t.Errorf("the choices are %q", choices)
	}
	p.config += moved
	p.rebuildState().has("aws_vpc.main", old)
}

func TestMoveIsNotGuessed(t *testing.T) {
	t.Parallel()
	p := newProject(t, vpc)
	p.own("aws_vpc.first", vpcArgs)
	p.own("aws_vpc.second", vpcArgs)
	r := p.rebuildState().has()
	if r.warns("to   = NEW_ADDRESS"); strings.Contains(strings.Join(r.warnings, "\n"), "to   = aws_vpc.main") {
		t.Errorf("one of two resources was chosen: %q", r.warnings)
	}
}

func TestRenamedInstancesArePairedByKey(t *testing.T) {
	t.Parallel()
	p := newProject(t, `resource "aws_vpc" "new" {; count = 2; cidr_block = "10.0.0.0/16"; }`)
	p.own("aws_vpc.old[0]", vpcArgs)
	p.own("aws_vpc.old[1]", vpcArgs)
	p.rebuildState().has().warns("from = aws_vpc.old[1]\n    to   = aws_vpc.new[1]")
}
