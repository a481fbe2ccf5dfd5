package retag

import (
	"fmt"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// TestMove follows an address in a state that has been moved already, or not yet. A new count adds instances that
// have not moved.
func TestMove(t *testing.T) {
	if _, _, err := Move([]inventory.StateResource{{Address: markers.Address{Type: "aws_eip", Name: "a"}}}, "aws_eip.a", "aws_vpc.a"); err == nil {
		t.Error("an Elastic IP address was moved to a VPC")
	}
	for _, c := range []struct{ state, from, to, want string }{
		{"aws_eip.a aws_eip.b", "aws_eip.a", "aws_eip.c", "aws_eip.a -> aws_eip.c"},
		{"aws_eip.a", "aws_eip.a", "aws_eip.a[0]", "aws_eip.a -> aws_eip.a[0]"},
		{"aws_eip.a[0] aws_eip.a[1]", "aws_eip.a", "aws_eip.a[0]", "aws_eip.a -> aws_eip.a[0]"},
		{"aws_eip.a", "aws_eip.a[0]", "aws_eip.a", "aws_eip.a[0] -> aws_eip.a"},
		{"module.m[0].aws_eip.a module.m[1].aws_eip.a", "module.m", "module.m[0]", "module.m.aws_eip.a -> module.m[0].aws_eip.a"},
	} {
		var all []inventory.StateResource
		for _, text := range strings.Fields(c.state) {
			a, err := markers.Parse(text)
			if err != nil {
				t.Fatal(err)
			}
			all = append(all, inventory.StateResource{Address: a})
		}
		var got []string
		moved, before, err := Move(all, c.from, c.to)
		for _, h := range moved {
			got = append(got, fmt.Sprintf("%s -> %s", before[h.Address.String()], h.Address))
		}
		if err != nil || strings.Join(got, ", ") != c.want {
			t.Errorf("%s, from %s to %s: %q, %v", c.state, c.from, c.to, got, err)
		}
	}
}
