package input

import (
	"errors"
	"fmt"
	"strings"
	"testing"
)

func TestLimits(t *testing.T) {
	for _, c := range []struct {
		check            func([]byte) error
		start, open, end string
		limit            int
	}{
		{CheckConfig, "a = ", "[", "]", MaxDepth},
		{CheckConfig, "a = ", "f(1,\n", ")", MaxDepth},
		{CheckConfig, "a = ", "[)", "", MaxDepth},
		{CheckConfig, "", "b {\n", "}\n", MaxDepth},
		{CheckConfig, "a = ", `"${`, `}"`, MaxDepth},
		{CheckConfig, "a = ", "<<E\n${", "}\nE\n", MaxDepth},
		{CheckConfig, "a = ", "!", "", MaxChain},
		{CheckConfig, "a = (", "- # comment\n", "", MaxChain},
		{CheckConfig, "a = {\nfor k in x : k => ", "!\n", "", MaxChain},
		{CheckConfig, "a = ", "x ? 1 : ", "", MaxChain},
		{CheckConfig, "a = x", "[y]", "", MaxChain},
		{CheckExpression, "", "1 +\n", "", MaxChain},
		{CheckTemplate, "", "%{ if x }", "%{ endif }", MaxDepth - 1},
		{CheckTemplate, "", "%{~\nfor x in y}", "%{endfor}", MaxDepth - 1},
		{CheckJSON, "", `{"}\"\\":`, "}", MaxDepth},
		{CheckYAML, "", "[", "]", MaxDepth},
		{CheckYAML, "", "- ", "", MaxDepth},
		{CheckMessagePack, "", "\x91", "", MaxDepth},
	} {
		for n, want := range map[int]error{c.limit: nil, c.limit + 1: ErrLimit, 3_000_000: ErrLimit} {
			src := c.start + strings.Repeat(c.open, n) + "1" + strings.Repeat(c.end, n)
			if err := c.check([]byte(src)); !errors.Is(err, want) {
				t.Errorf("%d times %q: got %v, want %v", n, c.open, err, want)
			}
		}
	}
}

func TestLongFlatFilesAreAccepted(t *testing.T) {
	many := func(s string) string { return strings.Repeat(s, MaxChain+1) }
	for name, src := range map[string]string{
		"blocks":     many("b { a = -x[0] }\n"),
		"list":       "a = [" + many("-1, ") + "]",
		"object":     "a = {" + many("k : -1 # comment\n") + "}",
		"string":     `a = "` + many("[(-$${") + `"`,
		"heredoc":    "a = <<E\n" + many("[%{if !x}${-1}%{endif}\n") + "E\n",
		"commentary": "/*" + strings.Repeat("[", 2*firstPrefix) + "*/",
	} {
		if err := CheckConfig([]byte(src)); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
	if err := CheckJSONConfig([]byte(`["` + many(`[\"`) + `"` + many(",{}") + "]")); err != nil {
		t.Error(err)
	}
}

func TestYAMLAliases(t *testing.T) {
	doubling := "- &a0 1\n"
	for n := range 40 {
		doubling += fmt.Sprintf("- &a%d [*a%d, *a%[2]d]\n", n+1, n)
	}
	for src, want := range map[string]error{doubling: ErrLimit, "&a [*a]": ErrLimit, "[&a 1, *a]": nil} {
		if err := CheckYAML([]byte(src)); !errors.Is(err, want) {
			t.Errorf("%.20q: got %v, want %v", src, err, want)
		}
	}
}

func TestReadAll(t *testing.T) {
	if got, err := ReadAll(strings.NewReader("1234"), 4); string(got) != "1234" || err != nil {
		t.Errorf("at the limit: %q, %v", got, err)
	}
	if _, err := ReadAll(strings.NewReader("12345"), 4); !errors.Is(err, ErrLimit) {
		t.Errorf("above the limit: %v", err)
	}
}
