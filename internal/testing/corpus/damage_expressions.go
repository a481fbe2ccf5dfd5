package main

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/hashicorp/hcl/v2/hclwrite"
	"github.com/zclconf/go-cty/cty"
)

// argument returns the source of an argument's expression, or "" if the block does not set it.
func argument(block *hclwrite.Block, name string) string {
	attribute := block.Body().GetAttribute(name)
	if attribute == nil {
		return ""
	}
	return strings.TrimSpace(string(attribute.Expr().BuildTokens(nil).Bytes()))
}

func setArgument(block *hclwrite.Block, name, source string) {
	block.Body().SetAttributeRaw(name, hclwrite.Tokens{{Type: hclsyntax.TokenIdent, Bytes: []byte(source)}})
}

// setAmong returns those of the arguments that a block sets.
func setAmong(block *hclwrite.Block, names []string) []string {
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool { return argument(block, name) == "" })
}

func pick[T any](choices []T, variant int) T { return choices[variant%len(choices)] }

// parseExpression returns nil if the source is no expression.
func parseExpression(source string) hclsyntax.Expression {
	expression, diagnostics := hclsyntax.ParseExpression([]byte(source+"\n"), "", hcl.InitialPos) // A heredoc needs the newline.
	if diagnostics.HasErrors() {
		return nil
	}
	return expression
}

// itemValues returns the values with a wanted key in the objects that an expression spells out.
func itemValues(source string, wanted func(key string) bool) (values []hclsyntax.Expression) {
	expression := parseExpression(source)
	if expression == nil {
		return nil
	}
	_ = hclsyntax.VisitAll(expression, func(node hclsyntax.Node) hcl.Diagnostics { // The function returns none.
		if object, ok := node.(*hclsyntax.ObjectConsExpr); ok {
			for _, item := range object.Items {
				if key, _ := item.KeyExpr.Value(nil); key.IsKnown() && key.Type() == cty.String && wanted(key.AsString()) {
					values = append(values, item.ValueExpr)
				}
			}
		}
		return nil
	})
	return values
}

// withoutLastElement shortens a list that has several elements.
func withoutLastElement(source string) (shorter string, ok bool) {
	list, ok := parseExpression(source).(*hclsyntax.TupleConsExpr)
	if !ok || len(list.Exprs) < 2 {
		return "", false
	}
	return source[:list.Exprs[len(list.Exprs)-2].Range().End.Byte] + "]", true
}

// textEdit changes a string. It adds the suffix if it has no function for a word, or if that changes nothing.
type textEdit struct {
	word   func(string) string
	suffix string
}

var otherWords = []string{"main", "app", "core", "primary", "svc"}

func withSuffix(word string) textEdit { return textEdit{suffix: "-" + word} }

// renaming chooses between a suffix, another word and, if capitals are allowed, another case.
func renaming(variant int, capitals bool) textEdit {
	word := pick(otherWords, variant)
	change := withSuffix(word)
	if way := pick([]string{"suffix", "case", "word"}, variant); way == "case" && capitals {
		change.word = otherCase
	} else if way != "suffix" {
		change.word = func(string) string { return word }
	}
	return change
}

func otherCase(word string) string {
	if lower := strings.ToLower(word); lower != word {
		return lower
	}
	return strings.ToUpper(word[:1]) + word[1:]
}

// lastWord finds the last word of a text, other than one that follows a backslash.
var lastWord = regexp.MustCompile(`^(?:.*[^\\A-Za-z])?([A-Za-z]{2,})`)

// editText returns an expression for a changed string. It keeps the form of the expression as far as it can, as a person's code
// would have it, and a value that is null stays so.
func editText(source string, change textEdit) string {
	switch e := parseExpression(source).(type) {
	case *hclsyntax.ConditionalExpr:
		var edits []edit
		for _, result := range []hcl.Range{e.TrueResult.Range(), e.FalseResult.Range()} {
			edits = append(edits, edit{result, editText(string(result.SliceBytes([]byte(source))), change)})
		}
		return string(applyEdits([]byte(source), edits))
	case *hclsyntax.TemplateExpr:
		if strings.HasPrefix(source, `"`) {
			return editTemplate(source, e, change)
		}
	}
	if source == "null" || strings.HasPrefix(source, "<<") {
		return source
	}
	return fmt.Sprintf(`(%s == null ? null : "${%[1]s}%s")`, source, change.suffix)
}

func editTemplate(source string, template *hclsyntax.TemplateExpr, change textEdit) string {
	for _, part := range slices.Backward(template.Parts) {
		if _, literal := part.(*hclsyntax.LiteralValueExpr); !literal || change.word == nil {
			continue
		}
		offset := part.Range().Start.Byte
		if at := lastWord.FindStringSubmatchIndex(source[offset:part.Range().End.Byte]); at != nil {
			start, end := offset+at[2], offset+at[3]
			if word := change.word(source[start:end]); word != source[start:end] {
				return source[:start] + word + source[end:]
			}
		}
	}
	return strings.TrimSuffix(source, `"`) + change.suffix + `"`
}
