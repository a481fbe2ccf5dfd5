package ownership

import (
	"maps"
	"slices"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

type env map[string]string

func (e env) get(name string) string { return e[name] }

func TestEstatePrecedence(t *testing.T) {
	for name, test := range map[string]struct {
		arguments Arguments
		want      []string
	}{
		"not set":  {Arguments{}, []string{"bank"}},
		"set":      {Arguments{Estate: new("shop")}, []string{"shop"}},
		"empty":    {Arguments{Estate: new("")}, []string{"bank"}},
		"unknown":  {Arguments{EstateUnknown: true}, []string{""}},
		"previous": {Arguments{PreviousEstates: []string{"", "bank", "old"}}, []string{"bank", "old"}},
	} {
		s, errs := ReadSettings(test.arguments, env{EstateVariable: "bank"}.get)
		if len(errs) > 0 || !slices.Equal(s.Estates(), test.want) {
			t.Errorf("%s: got %q, %v; want %q", name, s.Estates(), errs, test.want)
		}
	}
}

func TestInvalidSettings(t *testing.T) {
	for _, test := range []struct {
		want      string
		arguments Arguments
		env       env
	}{
		{EstateArgument, Arguments{Estate: new("Shop")}, nil},
		{EstateArgument, Arguments{Estate: new(""), Native: true}, env{EstateVariable: "bank"}},
		{PreviousEstatesArgument, Arguments{PreviousEstates: []string{"old one"}}, nil},
		{PreviousEstatesArgument, Arguments{Estate: new("shop"), PreviousEstates: []string{"shop"}, Native: true}, nil},
		{OnExistingArgument, Arguments{OnExisting: "eror"}, env{OnExistingVariable: "adopt"}},
		{ExcludeTypesArgument, Arguments{ExcludeTypes: []string{"aws_vpc.main"}}, nil},
		{ExcludeAddressesArgument, Arguments{ExcludeAddresses: []string{"aws_vpc"}}, nil},
		{EstateVariable, Arguments{}, env{EstateVariable: "Shop"}},
		{OnExistingVariable, Arguments{}, env{OnExistingVariable: "Error"}},
		{FindAddressesVariable, Arguments{}, env{FindAddressesVariable: "maybe"}},
		{AllowCreateVariable, Arguments{}, env{AllowCreateVariable: "true"}},
	} {
		if _, errs := ReadSettings(test.arguments, test.env.get); len(errs) != 1 || errs[0].Name != test.want {
			t.Errorf("%+v, %v: got %v, want one error for %s", test.arguments, test.env, errs, test.want)
		}
	}
}

func TestVariables(t *testing.T) {
	e := env{OnExistingVariable: "error", FindAddressesVariable: "0", AllowCreateVariable: `aws_eip, aws_vpc.a["x, y"]`}
	s, errs := ReadSettings(Arguments{OnExisting: "adopt"}, e.get)
	if len(errs) > 0 || s.OnExisting != ExistingError || s.FindAddresses || !maps.Equal(s.Variables, e) {
		t.Fatalf("got %+v, %v", s, errs)
	}
	for text, want := range map[string]bool{`aws_eip.b`: true, `aws_vpc.a["x, y"]`: true, `aws_vpc.a["x"]`: false} {
		if a := address(t, text); s.AllowCreate.Covers(a.Type, a) != want {
			t.Errorf("%s: want covered = %t", text, want)
		}
	}
}

func address(t *testing.T, text string) markers.Address {
	t.Helper()
	a, err := markers.Parse(text)
	if err != nil {
		t.Fatal(err)
	}
	return a
}
