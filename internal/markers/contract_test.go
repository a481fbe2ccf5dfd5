package markers

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"
)

// vector is an input of the reference implementation and its results, by field name.
type vector map[string]any

func (v vector) text(field string) string { return fmt.Sprint(v[field]) }

func (v vector) tags() map[string]string {
	tags := map[string]string{}
	for key, value := range v["tags"].(map[string]any) {
		tags[key] = value.(string)
	}
	return tags
}

// checkVectors compares our results with a group of vectors. stricter lists, by input, the fields in which we differ on
// purpose. Each of them must actually differ.
func checkVectors(t *testing.T, group, input string, stricter map[string][]string, ours func(vector) vector) {
	t.Helper()
	data, err := os.ReadFile("testdata/markers.json")
	if err != nil {
		t.Fatal(err)
	}
	var all map[string]json.RawMessage
	var vectors []vector
	if err := errors.Join(json.Unmarshal(data, &all), json.Unmarshal(all[group], &vectors)); err != nil || len(vectors) == 0 {
		t.Fatalf("%d vectors of %s: %v", len(vectors), group, err)
	}
	met := 0
	for _, v := range vectors {
		text, err := json.Marshal(ours(v)) // so that numbers and lists have the types that the vectors have
		if err != nil {
			t.Fatal(err)
		}
		var result vector
		if err := json.Unmarshal(text, &result); err != nil {
			t.Fatal(err)
		}
		for field, got := range result {
			same := reflect.DeepEqual(got, v[field]) || got == false && v[field] == nil
			differs := slices.Contains(stricter[v.text(input)], field)
			if differs {
				met++
			}
			if same == differs {
				t.Errorf("%s %.80q: %s is %.80v, and the reference has %.80v", group, v[input], field, got, v[field])
			}
		}
	}
	for _, fields := range stricter {
		met -= len(fields)
	}
	if met != 0 {
		t.Errorf("%s: %d of the fields in which we differ are in no vector", group, -met)
	}
}

// ks returns a key of n characters.
func ks(n int) string { return strings.Repeat("k", n) }

// unescaped is Unescape with nil for a failure, as in the vectors.
func unescaped(value string) any {
	if text, ok := Unescape(value); ok {
		return text
	}
	return nil
}

func TestEscapeVectors(t *testing.T) {
	// We reject an address that does not fit. The reference truncates it to four tags.
	cut := map[string][]string{
		`aws_subnet.this["` + ks(1009) + `"]`:                  {"tags_needed"},
		`aws_subnet.this["` + strings.Repeat("日", 1009) + `"]`: {"tags_needed"},
	}
	checkVectors(t, "escape", "address", cut, func(v vector) vector {
		address := v.text("address")
		tag := Escape(address)
		parts, _ := Split(tag)
		chars := utf8.RuneCountInString(tag)
		result := vector{
			"tag": tag, "chars": chars, "fits": chars <= MaxAddress, "tags_needed": len(parts), "valid_marker": WellFormed(tag),
			"unescapes_to": unescaped(tag), "roundtrip": unescaped(tag) == address,
		}
		if v["legacy_tag"] != nil {
			result["legacy_tag"] = escapeOldest(address)
		}
		return result
	})
}

func TestUnescapeVectors(t *testing.T) {
	checkVectors(t, "unescape", "tag", nil, func(v vector) vector {
		tag := v.text("tag")
		return vector{"address": unescaped(tag), "canonical": Canonical(tag), "escape_of_tag_itself": Escape(tag), "valid_marker": WellFormed(tag)}
	})
}

func TestKeyVectors(t *testing.T) {
	result := func(v vector) vector {
		key := v["key"].(string)
		var b strings.Builder
		escapeKey(&b, key)
		out := vector{"valid": CheckKey(key) == nil}
		for _, field := range []string{"escaped", "escaped_if_forced"} {
			if v[field] != nil {
				out[field] = b.String()
			}
		}
		return out
	}
	checkVectors(t, "for_each_key_ascii", "key", nil, result)
	checkVectors(t, "for_each_key", "key", nil, func(v vector) vector {
		out := result(v)
		if out["valid"] == false {
			return out
		}
		a := Address{Type: "aws_subnet", Name: "this", Index: Index{Kind: KeyIndex, Key: v["key"].(string)}}
		tag := a.Escaped()
		back, _ := Decode(tag)
		out["rendered_address"], out["tag"], out["decoded_address"] = a.String(), tag, back.String()
		out["address_roundtrip"], out["roundtrip_key"] = back.String() == a.String(), back.Index.Text() == a.Index.Key
		out["valid_marker"], out["needs_hex_layer"] = WellFormed(tag), escapeOlder(a.String()) != tag
		return out
	})
}

func TestEstateAndSlotVectors(t *testing.T) {
	checkVectors(t, "estate", "name", nil, func(v vector) vector { return vector{"valid": CheckEstate(v["name"].(string)) == nil} })
	checkVectors(t, "slot", "value", nil, func(v vector) vector {
		n, err := ParseSlot(v["value"].(string))
		if err != nil {
			return vector{"valid": false}
		}
		return vector{"valid": true, "n": n, "value": FormatSlot(n)}
	})
}

func TestContinuationVectors(t *testing.T) {
	// We reject an address that does not fit. The reference writes as much as four tags can store.
	cut := map[string][]string{}
	for _, key := range []string{ks(1009), ks(1284), strings.Repeat("(", 146)} {
		cut[`aws_subnet.this["`+key+`"]`] = []string{"tags", "chunk_chars", "chunk_bytes"}
	}
	checkVectors(t, "continuation", "address", cut, func(v vector) vector {
		address := v.text("address")
		value := Escape(address)
		parts, _ := Split(value)
		tags, chars, bytes := map[string]string{}, []int{}, []int{}
		for i, part := range parts {
			tags[AddressKeys[i]] = part
			chars, bytes = append(chars, utf8.RuneCountInString(part)), append(bytes, len(part))
		}
		joined, err := collect(v.tags(), false).join()
		text, _ := Unescape(joined)
		total := utf8.RuneCountInString(value)
		return vector{
			"escaped_chars": total, "fits": total <= MaxAddress, "tags": tags, "chunk_chars": chars, "chunk_bytes": bytes,
			"corrupt": err != nil, "gathers_back": joined == value, "decoded": text, "decoded_equals_address": text == address,
		}
	})
}

func TestMalformedVectors(t *testing.T) {
	// We require every part but the last to be full.
	short := map[string][]string{
		"short primary with -2 still concatenates": {"gathered", "normalized", "addressable", "malformed", "chain_corrupt"},
		"-2 empty, -3 set":                         {"gathered", "normalized", "addressable", "malformed", "chain_corrupt"},
	}
	checkVectors(t, "malformed", "why", short, func(v vector) vector {
		gathered, err := collect(v.tags(), false).join()
		o := Observe(v.tags(), false)
		if (o.Status == StatusMalformed) != (o.Problem != "") {
			t.Errorf("%s: status %d with the problem %q", v["why"], o.Status, o.Problem)
		}
		return vector{
			"gathered": gathered, "normalized": o.Value, "addressable": o.Decoded, "malformed": o.Status == StatusMalformed,
			"chain_corrupt": err != nil && !errors.Is(err, errNoAddress),
		}
	})
}

func TestMatchVectors(t *testing.T) {
	checkVectors(t, "legacy_match", "observed", nil, func(v vector) vector {
		m := Matches(v.text("observed"), v.text("declared"))
		return vector{"matches": m == Current || m == Older && v["note"] != "current escaping"}
	})
}

func TestClassifyVectors(t *testing.T) {
	list := map[Kind]string{
		Untagged: "unclaimed", OtherEstate: "other_estate", Malformed: "malformed", OtherAddress: "owned_orphan", Ours: "owned_declared",
	}
	identity := map[Kind]string{
		Untagged: "unowned_adoptable", OtherEstate: "unowned_in_the_way", Malformed: "unowned_malformed", OtherAddress: "unowned_wrong_address", Ours: "owned",
	}
	// A resource that is read by name is classified like a listed one: it is adopted only with a complete address of its
	// type.
	stricter := map[string][]string{
		"map[tofu-address: tofu-estate:prod]": {"identity_path_verdict"}, "map[tofu-address:module.net.aws_vpc tofu-estate:prod]": {"identity_path_verdict"},
	}
	checkVectors(t, "classify", "tags", stricter, func(v vector) vector {
		a, err := Parse(v["declared"].([]any)[0].(string))
		if err != nil { // a name that is not ASCII, which is never queried
			return nil
		}
		kind := Classify(v.tags(), Query{Estates: []string{v.text("estate")}, Address: a, Type: v.text("live_type")}).Kind
		return vector{"list_path_verdict": list[kind], "identity_path_verdict": identity[kind]}
	})
}

func TestSlotBindingVectors(t *testing.T) {
	checkVectors(t, "slot_binding", "note", nil, func(v vector) vector {
		live, _ := v["live"].([]any)
		slots := make([]*uint32, len(live))
		for n, member := range live {
			if slot, err := ParseSlot(vector(member.(map[string]any)).text("slot")); err == nil {
				slots[n] = &slot
			}
		}
		indexes, ok := BindSlots(slots, func(uint64) bool { return false })
		if hasNoOrder := strings.HasPrefix(v.text("error_type"), "*slots."); ok == hasNoOrder {
			t.Errorf("%s: the slots give an order: %t", v["note"], ok)
		}
		if v["error"] != nil {
			return nil
		}
		bound := map[string]any{}
		for n, index := range indexes {
			if float64(index) < v["count"].(float64) {
				bound[fmt.Sprint(index)] = live[n]
			}
		}
		return vector{"bind": bound}
	})
}
