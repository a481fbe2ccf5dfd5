package functions

import (
	"fmt"
	"math/big"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/function"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

var markerTags = &pure{
	name: "marker_tags",
	definition: function.Definition{
		Summary: "The ownership tags for a resource instance",
		MarkdownDescription: "Returns ownership tags to merge into the `tags` of any provider's resource. Native types and " +
			"the wrapper write them themselves. An invalid estate, an invalid or overlong address, and a slot outside " +
			"a `count` are errors.",
		Parameters: []function.Parameter{
			text("estate", "The name of the estate: a lower-case letter, then lower-case letters, digits and hyphens, at most 128 characters."),
			text("address", "The address of the instance, with its index."),
		},
		VariadicParameter: function.NumberParameter{
			Name:                "slot",
			MarkdownDescription: "For a member of a `count`, an optional number that no other member has, such as `count.index`.",
		},
		Return: function.MapReturn{ElementType: types.StringType},
	},
	run: func(estate, address string, slots []*big.Float) (any, *function.FuncError) {
		if err := markers.CheckEstate(estate); err != nil {
			return nil, argumentError(0, err)
		}
		parsed, err := markers.Parse(address)
		if err != nil {
			return nil, argumentError(1, err)
		}
		slot, err := slotOf(slots)
		if err != nil {
			return nil, argumentError(2, err)
		}
		tags, err := markers.Marker{Estate: estate, Address: parsed, Slot: slot}.Tags()
		if err != nil {
			return nil, argumentError(2, err)
		}
		return map[string]string(tags), nil
	},
}

func slotOf(numbers []*big.Float) (*uint32, error) {
	switch {
	case len(numbers) == 0:
		return nil, nil //nolint:nilnil // No slot is a valid result.
	case len(numbers) > 1:
		return nil, fmt.Errorf("%d slots were given, and a resource has one", len(numbers))
	}
	slot, _ := numbers[0].Uint64()
	if !numbers[0].IsInt() || numbers[0].Sign() < 0 || slot > markers.MaxSlot {
		return nil, fmt.Errorf("the slot %s is not a whole number from 0 to %d", numbers[0].Text('g', -1), markers.MaxSlot)
	}
	out := uint32(slot) //nolint:gosec // G115: at most MaxSlot.
	return &out, nil
}

// marker is the result of parse_marker. Absent values are null.
type marker struct {
	Status  string  `tfsdk:"status"`
	Estate  *string `tfsdk:"estate"`
	Address *string `tfsdk:"address"`
	Slot    *int64  `tfsdk:"slot"`
	Binding *string `tfsdk:"binding"`
	Problem *string `tfsdk:"problem"`
}

var parseMarker = &pure{
	name: "parse_marker",
	definition: function.Definition{
		Summary: "The owner and address in a resource's tags",
		MarkdownDescription: "Reads the ownership tags of a resource of any estate. The result is an object:\n\n" +
			"- `status`: `unmarked` without an estate, `malformed` with an estate and an invalid address, otherwise " +
			"`marked`\n" +
			"- `estate`, `address`, `slot`, `binding`: the values of the tags, or null\n" +
			"- `problem`: what is wrong with the tags, or null\n\n" +
			"Keys are case-sensitive. IAM ignores their case, and returns them as they were first written.",
		Parameters: []function.Parameter{function.MapParameter{
			Name: "tags", ElementType: types.StringType, AllowNullValue: true,
			MarkdownDescription: "All tags of the resource. Null means none.",
		}},
		Return: function.ObjectReturn{AttributeTypes: map[string]attr.Type{
			"status": types.StringType, "estate": types.StringType, "address": types.StringType, "slot": types.Int64Type,
			"binding": types.StringType, "problem": types.StringType,
		}},
	},
	run: func(given map[string]*string) (any, *function.FuncError) {
		tags := map[string]string{}
		for key, v := range given {
			if v != nil { // hashicorp/aws omits null tags
				tags[key] = *v
			}
		}
		return read(markers.Observe(tags, false)), nil
	},
}

func read(o markers.Observed) marker {
	m := marker{Status: o.Status.String(), Estate: nullIfEmpty(o.Estate), Binding: nullIfEmpty(o.Binding), Problem: nullIfEmpty(o.Problem)}
	if o.Slot != nil {
		slot := int64(*o.Slot)
		m.Slot = &slot
	}
	switch {
	case o.Decoded:
		m.Address = nullIfEmpty(o.Address.String())
	case o.Status == markers.StatusTagged:
		m.Problem = nullIfEmpty("the tags hold no address that can be read back")
	}
	if m.Problem == nil {
		m.Problem = nullIfEmpty(o.SlotProblem)
	}
	return m
}

// nullIfEmpty returns nil for "".
func nullIfEmpty(text string) *string {
	if text == "" {
		return nil
	}
	return &text
}
