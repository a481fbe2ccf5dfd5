package ownership

import (
	"slices"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
)

func reasonOf(c *Conflict) Reason {
	if c == nil {
		return ""
	}
	return c.Reason
}

func TestDecide(t *testing.T) {
	var same, slotted Candidate
	slotted.Class.Observed.Slot = new(uint32(1))
	differs, member := Candidate{Differences: []Difference{{Attr: "cidr_block"}}}, Create{Address: address(t, "aws_vpc.a[1]")}
	for name, test := range map[string]struct {
		create Create
		found  []Candidate
		adopt  int
		others []int
		reason Reason
	}{
		"nothing exists":      {Create{OnExisting: ExistingError}, nil, -1, nil, ""},
		"one matches":         {Create{}, []Candidate{differs, same}, 1, []int{0}, ""},
		"two match":           {Create{}, []Candidate{same, slotted}, -1, nil, Ambiguous},
		"the slot decides":    {member, []Candidate{same, slotted}, 1, []int{0}, ""},
		"two have the slot":   {member, []Candidate{slotted, slotted}, -1, nil, Ambiguous},
		"differs":             {Create{}, []Candidate{differs}, -1, []int{0}, ""},
		"differs, fixed name": {Create{FixedName: true}, []Candidate{differs}, -1, nil, NeedsReplacement},
		"error":               {Create{OnExisting: ExistingError}, []Candidate{differs}, -1, nil, AlreadyExists},
		"create":              {Create{OnExisting: ExistingCreate}, []Candidate{same}, -1, []int{0}, ""},
		"create, fixed name":  {Create{OnExisting: ExistingCreate, FixedName: true}, []Candidate{same}, -1, nil, NameTaken},
	} {
		d := test.create.Decide(test.found)
		if d.Adopt != test.adopt || reasonOf(d.Conflict) != test.reason || !slices.Equal(slices.Concat(d.Tied, d.Beside), test.others) {
			t.Errorf("%s: got %+v, reason %q", name, d, reasonOf(d.Conflict))
		}
	}
}

func TestCheckAdoption(t *testing.T) {
	here := Create{Location: location.Location{ID: "s3/default/1"}}
	inTest := Create{Location: location.Location{ID: "test/default/3", Test: true}}
	ours, theirs := markers.NewBinding(here.Location.ID), markers.NewBinding("s3/prod/2")
	for name, test := range map[string]struct {
		create    Create
		candidate Candidate
		want      Reason
	}{
		"same location":       {here, Candidate{Binding: ours}, ""},
		"no binding":          {here, Candidate{}, ""},
		"other location":      {here, Candidate{Binding: theirs}, OtherState},
		"explicit":            {Create{Explicit: true}, Candidate{Binding: theirs}, ""},
		"in this state":       {here, Candidate{Binding: theirs, InState: true}, ""},
		"other provider":      {here, Candidate{Binding: ours, Class: markers.Classification{OtherPrefix: true}}, OtherProvider},
		"test":                {inTest, Candidate{Binding: ours}, PredatesTest},
		"test and no binding": {inTest, Candidate{}, PredatesTest},
	} {
		if got := reasonOf(test.create.CheckAdoption(test.candidate)); got != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}
