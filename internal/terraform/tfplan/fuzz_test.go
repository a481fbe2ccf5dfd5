package tfplan

import (
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/encoding/protowire"
)

func bytesField(number protowire.Number, parts ...[]byte) []byte {
	return protowire.AppendBytes(protowire.AppendTag(nil, number, protowire.BytesType), slices.Concat(parts...))
}

func numberField(number protowire.Number, value uint64) []byte {
	return protowire.AppendVarint(protowire.AppendTag(nil, number, protowire.VarintType), value)
}

// planWithVariable returns a tfplan message with a backend, one create, and a variable in MessagePack.
func planWithVariable(value string) []byte {
	packed := func(text string) []byte { return bytesField(valueMsgpack, []byte(text)) }
	return slices.Concat(
		numberField(planVersion, planFormat),
		bytesField(planBackend, bytesField(backendType, []byte("s3")), bytesField(backendConfig, packed("\x81\xa1k\xa1v"))),
		bytesField(planVariables, bytesField(entryKey, []byte("v")), bytesField(entryValue, packed(value))),
		bytesField(planChanges, bytesField(resourceAddress, []byte(`module.m["k"].a.b[0]`)),
			bytesField(resourceChange, numberField(changeAction, actionCreate), bytesField(changeValues, packed("\x80")))),
	)
}

// numberList is followed by the value of a list of numbers.
const numberList = "\x92\xc4\x11" + `["list","number"]`

func TestMalformedPlanVariables(t *testing.T) {
	if _, err := readPlan(t, string(planWithVariable(numberList+"\x91\x01"))); err != nil {
		t.Fatal(err)
	}
	for name, value := range map[string]string{
		"NaN":              numberList + "\x91\xca\x7f\xc0\x00\x00",
		"missing elements": numberList + "\xdd\x7f\xff\xff\xff",
		"deep":             strings.Repeat("\x92\xc4\x09"+`"dynamic"`, 5000) + "\xc0",
	} {
		if _, err := readPlan(t, string(planWithVariable(value))); err == nil {
			t.Errorf("%s: accepted", name)
		}
	}
}

func FuzzParsePlan(f *testing.F) {
	f.Add([]byte{})
	f.Add(planWithVariable(numberList + "\x91\x01"))
	f.Add(planWithVariable("\xd4\x00\x00"))
	f.Fuzz(func(t *testing.T, raw []byte) {
		root, err := parseRoot(raw)
		if err != nil {
			return
		}
		file := &File{root: root}
		_, _ = file.variables() // these must not panic
		_, _, _ = file.Backend()
		changes, _ := file.Changes()
		for _, c := range changes {
			if c.Address.Type == "" || c.Address.Name == "" || c.Replace && !c.Create {
				t.Fatalf("invalid change %+v", c)
			}
		}
	})
}
