package ownership

import (
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
)

func TestMayAdopt(t *testing.T) {
	here := location.Location{ID: "s3/default/a", Earlier: []string{"s3/default/old"}}
	test := location.Location{ID: "test/default/t", Test: true}
	unknown := location.Location{ID: "unknown/default/u", Earlier: []string{here.ID}, UnknownCommand: true}
	for binding, want := range map[string][3]bool{ // for here, test and unknown
		"":                  {true, false, false},
		"01":                {},
		"01@" + here.ID:     {true, false, false},
		"01@s3/default/old": {true, false, false},
		"01@s3/other/b":     {},
		"01@" + test.ID:     {false, true, false},
		"01@" + unknown.ID:  {},
	} {
		if got := [3]bool{MayAdopt(here, binding), MayAdopt(test, binding), MayAdopt(unknown, binding)}; got != want {
			t.Errorf("%q: got %v, want %v", binding, got, want)
		}
	}
}

func TestOwnerCheck(t *testing.T) {
	for _, c := range []struct {
		estate, binding string
		anywhere        bool
		want            OtherOwner
	}{
		{estate: "shop", binding: "01@here"},
		{estate: "shop", binding: "01@earlier"},
		{estate: "shop", binding: "01"},
		{estate: "previous", binding: "01@here"},
		{estate: "", binding: "01@there"},
		{estate: "shop", binding: "01@there", want: OtherOwner{Location: "there"}},
		{estate: "shop", binding: "01@there", anywhere: true},
		{estate: "bank", binding: "01@here", anywhere: true, want: OtherOwner{Estate: "bank"}},
	} {
		o := Owner{Estate: "shop", Location: location.Location{ID: "here", Earlier: []string{"earlier"}}, Anywhere: c.anywhere}
		got := o.Check(map[string]string{markers.EstateKey: c.estate, markers.BindingKey: c.binding}, "previous")
		if (got == nil) != (c.want == OtherOwner{}) || got != nil && *got != c.want {
			t.Errorf("%+v: got %+v", c, got)
		}
	}
}
