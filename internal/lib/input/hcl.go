package input

import (
	"bytes"
	"fmt"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// CheckConfig checks the limits for a file in HCL's native syntax. Like all checks, it leaves syntax errors to the parser.
func CheckConfig(src []byte) error { return checkHCL(src, hclsyntax.LexConfig, level{byLine: true}) }

// CheckExpression checks the limits for an HCL expression.
func CheckExpression(src []byte) error { return checkHCL(src, hclsyntax.LexExpression, level{}) }

// CheckTemplate checks the limits for an HCL template.
func CheckTemplate(src []byte) error { return checkHCL(src, hclsyntax.LexTemplate, level{}) }

type lexer func([]byte, string, hcl.Pos) (hclsyntax.Tokens, hcl.Diagnostics)

// firstPrefix is the number of bytes that are checked first.
const firstPrefix = 128 << 10

var errChain = fmt.Errorf("%w: more than %d operators in one expression", ErrLimit, MaxChain)

func checkHCL(src []byte, lex lexer, top level) error {
	if err := CheckSize(int64(len(src)), MaxSource); err != nil {
		return err
	}
	if countAny(src, "([{") <= MaxDepth && countAny(src, "[?!+-*/%<>=&|") <= MaxChain {
		return nil // most files need no lexing
	}
	// The lexer returns all tokens at once, at about 100 bytes each. Growing prefixes keep a rejection cheap.
	for size := firstPrefix; ; size *= 4 {
		tokens, _ := lex(src[:min(size, len(src))], "", hcl.InitialPos)
		n := nesting{levels: []level{top}}
		for _, token := range tokens {
			if size < len(src) && token.Type == hclsyntax.TokenStar && n.previous == hclsyntax.TokenSlash {
				break // the prefix ends inside a comment
			}
			if err := n.add(token); err != nil {
				return onLine(err, token.Range.Start.Line)
			}
		}
		if size >= len(src) {
			return nil
		}
	}
}

func countAny(src []byte, characters string) (n int) {
	for _, c := range []byte(characters) {
		n += bytes.Count(src, []byte{c})
	}
	return n
}

// nesting bounds the depth of the syntax tree that a sequence of tokens parses to.
type nesting struct {
	levels []level
	// directives counts the open if and for directives of templates.
	directives int
	// previous is the last token other than a newline or comment.
	previous hclsyntax.TokenType
}

// level is an open bracket.
type level struct {
	closer hclsyntax.TokenType
	// outer counts the operators of the enclosing expressions, and operators those of the current one.
	outer, operators int
	// byLine is set where a newline ends an expression.
	byLine bool
}

func (n *nesting) add(token hclsyntax.Token) error {
	current := &n.levels[len(n.levels)-1]
	open := func(closer hclsyntax.TokenType) {
		n.levels = append(n.levels, level{
			closer: closer, outer: current.outer + current.operators, byLine: closer == hclsyntax.TokenCBrace,
		})
	}
	switch token.Type {
	case hclsyntax.TokenNewline, hclsyntax.TokenComment:
		if current.byLine && bytes.HasSuffix(token.Bytes, []byte("\n")) {
			current.operators = 0
		}
		return nil
	case hclsyntax.TokenComma, hclsyntax.TokenEqual:
		current.operators = 0
	case hclsyntax.TokenOBrack:
		current.operators++ // it may be an index
		open(hclsyntax.TokenCBrack)
	case hclsyntax.TokenOParen:
		open(hclsyntax.TokenCParen)
	case hclsyntax.TokenOBrace:
		open(hclsyntax.TokenCBrace)
	case hclsyntax.TokenTemplateInterp, hclsyntax.TokenTemplateControl:
		open(hclsyntax.TokenTemplateSeqEnd)
	case hclsyntax.TokenIdent:
		n.keyword(string(token.Bytes), current)
	case hclsyntax.TokenQuestion, hclsyntax.TokenBang, hclsyntax.TokenPlus, hclsyntax.TokenMinus, hclsyntax.TokenStar,
		hclsyntax.TokenSlash, hclsyntax.TokenPercent, hclsyntax.TokenAnd, hclsyntax.TokenOr, hclsyntax.TokenEqualOp,
		hclsyntax.TokenNotEqual, hclsyntax.TokenLessThan, hclsyntax.TokenLessThanEq, hclsyntax.TokenGreaterThan,
		hclsyntax.TokenGreaterThanEq:
		current.operators++
	default:
		if len(n.levels) > 1 && token.Type == current.closer {
			n.levels = n.levels[:len(n.levels)-1]
		}
	}
	n.previous = token.Type
	switch {
	case len(n.levels)-1+n.directives > MaxDepth:
		return errDepth
	case current.outer+current.operators > MaxChain:
		return errChain
	}
	return nil
}

func (n *nesting) keyword(word string, current *level) {
	switch {
	case n.previous == hclsyntax.TokenOBrace && word == "for":
		current.byLine = false
	case n.previous != hclsyntax.TokenTemplateControl:
	case word == "if" || word == "for":
		n.directives++
	case word == "endif" || word == "endfor":
		n.directives = max(n.directives-1, 0)
	}
}
