package wrapper

import (
	"strings"
	"testing"
)

func TestOrphanOfAMovedBlockIsNotOfferedToAnotherInstance(t *testing.T) {
	d := newWorkdir(t, `resource "aws_vpc" "old" { instance_tenancy = "default" }`)
	d.apply().succeeds()
	id := d.live("aws_vpc.old").ID()
	d.state = nil
	d.config = `resource "aws_vpc" "new" { instance_tenancy = "dedicated" };
		resource "aws_vpc" "renamed" { instance_tenancy = "default" };moved {; from = aws_vpc.old; to = aws_vpc.renamed; }`
	r := d.plan().warns("aws_vpc.renamed (" + id + ") exists already")
	r.require(!strings.Contains(r.String(), "'aws_vpc.new' "+id) && !r.failed(), "no advice to import %s", id)
}
