package faultproxy

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"encoding/xml"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"strings"
)

// inflate returns body without the gzip compression that header speaks of, or as it is.
func inflate(header http.Header, body []byte) []byte {
	if !strings.EqualFold(header.Get("Content-Encoding"), "gzip") {
		return body
	}
	r, err := gzip.NewReader(bytes.NewReader(body))
	if err != nil {
		return body
	}
	plain, err := io.ReadAll(r)
	if err != nil {
		return body
	}
	return plain
}

// flattenJSON adds the leaves of a JSON document to params by their dotted paths. What is not JSON adds nothing.
func flattenJSON(params url.Values, body []byte) {
	d := json.NewDecoder(bytes.NewReader(body))
	d.UseNumber() // ids are not floats
	var v any
	if d.Decode(&v) == nil {
		flatten(params, "", v)
	}
}

func flatten(params url.Values, at string, v any) {
	switch v := v.(type) {
	case map[string]any:
		for name, e := range v {
			flatten(params, strings.TrimPrefix(at+"."+name, "."), e)
		}
	case []any:
		for i, e := range v {
			flatten(params, strings.TrimPrefix(at+"."+strconv.Itoa(i), "."), e)
		}
	case nil:
	default:
		params.Add(at, fmt.Sprint(v))
	}
}

// flattenXML adds the text of an XML document's elements to params by their dotted paths, the root included.
func flattenXML(params url.Values, body []byte) {
	d := xml.NewDecoder(bytes.NewReader(body)) //nolint:gosec // G709: what becomes of it is text.
	var at []string
	var text strings.Builder
	leaf := false
	for {
		token, err := d.Token()
		if err != nil {
			return
		}
		switch t := token.(type) {
		case xml.StartElement:
			at, leaf = append(at, t.Name.Local), true
			text.Reset()
		case xml.CharData:
			text.Write(t)
		case xml.EndElement:
			if leaf {
				params.Add(strings.Join(at, "."), text.String())
			}
			at, leaf = at[:len(at)-1], false
		}
	}
}

// errorCode finds the code of an error answer, or "".
func errorCode(c Call, header http.Header) string {
	if c.Status < http.StatusBadRequest {
		return ""
	}
	fields := url.Values{}
	flattenJSON(fields, c.ResponseBody)
	flattenXML(fields, c.ResponseBody)
	code := header.Get("X-Amzn-Errortype")
	for _, name := range []string{"__type", "code", "Response.Errors.Error.Code", "ErrorResponse.Error.Code", "Error.Code"} {
		if code == "" {
			code = fields.Get(name)
		}
	}
	code, _, _ = strings.Cut(code, ":") // "Code:http://namespace"
	return code[strings.LastIndex(code, "#")+1:]
}
