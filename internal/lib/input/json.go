package input

import (
	"bytes"
	"encoding/json"
	"fmt"
)

// CheckJSON checks the nesting of a JSON document.
func CheckJSON(src []byte) error { return checkJSON(src, func([]byte) error { return nil }) }

// CheckJSONConfig checks the nesting of a file in HCL's JSON syntax, where each string is a template.
func CheckJSONConfig(src []byte) error {
	return checkJSON(src, func(quoted []byte) error {
		var template string
		if len(quoted) > MaxDepth && json.Unmarshal(quoted, &template) == nil {
			if err := CheckTemplate([]byte(template)); err != nil {
				return fmt.Errorf("%w of the string", err)
			}
		}
		return nil
	})
}

// checkJSON continues after a syntax error, because HCL's parser does.
func checkJSON(src []byte, checkString func(quoted []byte) error) error {
	var closers []byte
	for at := 0; at < len(src); at++ {
		var err error
		switch c := src[at]; c {
		case '"':
			start := at
			at = closingQuote(src, at)
			err = checkString(src[start : at+1])
		case '[':
			closers = append(closers, ']')
		case '{':
			closers = append(closers, '}')
		case ']', '}':
			closers = bytes.TrimSuffix(closers, []byte{c})
		}
		if len(closers) > MaxDepth {
			err = errDepth
		}
		if err != nil {
			return onLine(err, bytes.Count(src[:at], []byte("\n"))+1)
		}
	}
	return nil
}

// closingQuote returns the offset of the last byte of a string. A control character ends an unterminated one.
func closingQuote(src []byte, start int) int {
	escaped := false
	for at := start + 1; at < len(src); at++ {
		if src[at] < ' ' || src[at] == '"' && !escaped {
			return at
		}
		escaped = src[at] == '\\' && !escaped
	}
	return len(src) - 1
}
