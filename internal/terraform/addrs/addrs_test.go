package addrs

import "testing"

// FuzzParseInstance checks that the formatted address of an instance parses to the same instance.
func FuzzParseInstance(f *testing.F) {
	for _, seed := range []string{
		"", "a.b", "data.a.b[0]", `module.m["a.b"].module.n[3].t.b["\"$${"]`, "module.m", `a.b["\u00e9\n"]`, "a.b[1.5]", "a.b[",
		`a.b["\u0001\u0007\\x"]`, "a.b[5..1]", "a\xca.\xca.",
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		mode, address, err := ParseInstance(text)
		if err != nil {
			return
		}
		formatted := Format(Steps(mode, address))
		if mode, address, err = ParseInstance(formatted); err != nil {
			t.Fatalf("%q does not parse: %v", formatted, err)
		}
		if again := Format(Steps(mode, address)); again != formatted {
			t.Fatalf("%q parses to %q", formatted, again)
		}
	})
}
