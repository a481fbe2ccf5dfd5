package functions

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"errors"
	"net/url"
	"unicode/utf8"

	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/function"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/ianaindex"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/input"
)

// Errors in this file do not quote arguments, which may be sensitive.

func decodeBase64(v cty.Value) ([]byte, error) {
	out, err := base64.StdEncoding.DecodeString(v.AsString())
	if err != nil {
		return nil, function.NewArgErrorf(0, "the string is not valid Base64")
	}
	return out, nil
}

// base64Decode replaces the library's function, which logs what it cannot decode.
var base64Decode = newFunction(cty.String, params(cty.String, "str"), func(args []cty.Value) (cty.Value, error) {
	out, err := decodeBase64(args[0])
	if err == nil && !utf8.Valid(out) {
		err = function.NewArgErrorf(0, "the decoded bytes are not valid UTF-8")
	}
	return cty.StringVal(string(out)), err
})

var base64Gunzip = newFunction(cty.String, params(cty.String, "str"), func(args []cty.Value) (cty.Value, error) {
	compressed, err := decodeBase64(args[0])
	if err != nil {
		return cty.NilVal, err
	}
	reader, err := gzip.NewReader(bytes.NewReader(compressed))
	if err != nil {
		return cty.NilVal, function.NewArgErrorf(0, "the decoded bytes are not in gzip format")
	}
	out, err := input.ReadAll(reader, input.MaxSource)
	return cty.StringVal(string(out)), err
})

var urlDecode = newFunction(cty.String, params(cty.String, "str"), func(args []cty.Value) (cty.Value, error) {
	out, err := url.QueryUnescape(args[0].AsString())
	if err != nil {
		return cty.NilVal, function.NewArgErrorf(0, "the string contains an invalid URL escape")
	}
	return cty.StringVal(out), nil
})

var textEncodeBase64 = newFunction(cty.String, params(cty.String, "string", "encoding"), func(args []cty.Value) (cty.Value, error) {
	charset, err := ianaEncoding(args[1])
	if err != nil {
		return cty.NilVal, err
	}
	out, err := charset.NewEncoder().Bytes([]byte(args[0].AsString()))
	if err != nil {
		return cty.NilVal, function.NewArgErrorf(0, "the string contains a character that the encoding lacks")
	}
	return cty.StringVal(base64.StdEncoding.EncodeToString(out)), nil
})

var textDecodeBase64 = newFunction(cty.String, params(cty.String, "source", "encoding"), func(args []cty.Value) (cty.Value, error) {
	charset, err := ianaEncoding(args[1])
	if err != nil {
		return cty.NilVal, err
	}
	encoded, err := decodeBase64(args[0])
	if err != nil {
		return cty.NilVal, err
	}
	out, err := charset.NewDecoder().Bytes(encoded)
	if err != nil || bytes.ContainsRune(out, utf8.RuneError) {
		return cty.NilVal, function.NewArgErrorf(0, "the decoded bytes are not valid in this encoding")
	}
	return cty.StringVal(string(out)), nil
})

func ianaEncoding(name cty.Value) (encoding.Encoding, error) {
	charset, err := ianaindex.IANA.Encoding(name.AsString())
	if err != nil || charset == nil {
		return nil, function.NewArgErrorf(1, "this is not the IANA name of a supported encoding")
	}
	return charset, nil
}

// withinLimits wraps a function that parses a document, and checks the input limits first.
func withinLimits(check func([]byte) error, decode function.Function) function.Function {
	return function.New(&function.Spec{
		Params: params(cty.String, "src"), Type: function.StaticReturnType(cty.DynamicPseudoType),
		Impl: func(args []cty.Value, _ cty.Type) (cty.Value, error) {
			src := []byte(args[0].AsString())
			if err := errors.Join(input.CheckSize(int64(len(src)), input.MaxSource), check(src)); err != nil {
				return cty.NilVal, err
			}
			return decode.Call(args)
		},
	})
}
