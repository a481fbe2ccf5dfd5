package ownership

import (
	"maps"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

type sharedNotes map[string]string

func (n sharedNotes) Note(key, value string)    { n[key] = value }
func (n sharedNotes) Planned(key string) string { return n[key] }

func TestWrites(t *testing.T) {
	tags := func(estate, address, binding string) map[string]string {
		return map[string]string{"Name": "n", markers.EstateKey: estate, markers.AddressKeys[0]: address, markers.BindingKey: binding}
	}
	first, renamed, adopted := tags("shop", "aws_vpc.a", "one"), tags("shop", "aws_vpc.b", "one"), tags("shop", "aws_vpc.b", "two")
	notes := sharedNotes{}
	writer, other := NewWrites(notes), NewWrites(notes)
	want := func(resource string, read, corrected map[string]string) {
		t.Helper()
		for _, w := range []*Writes{writer, other} {
			if got, stale := w.Correct(resource, read, false); !maps.Equal(got, corrected) || stale == maps.Equal(read, corrected) {
				t.Errorf("%v was corrected to %v (stale: %t), want %v", read, got, stale, corrected)
			}
		}
	}
	writer.Record("vpc", first, renamed, false)
	want("vpc", first, renamed)
	want("another", first, first)
	want("vpc", tags("bank", "aws_vpc.b", "one"), tags("bank", "aws_vpc.b", "one"))
	want("vpc", map[string]string{}, map[string]string{})

	other.Record("vpc", renamed, adopted, false)
	want("vpc", first, adopted)
	want("vpc", tags("shop", "aws_vpc.older", "one"), adopted)
	want("vpc", tags("shop", "aws_vpc.b", "three"), tags("shop", "aws_vpc.b", "three"))

	writer.Record("vpc", adopted, renamed, false) // the binding is restored
	want("vpc", adopted, renamed)
	want("vpc", renamed, renamed)

	other.Forget("vpc")
	want("vpc", adopted, adopted)
}
