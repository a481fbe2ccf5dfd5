package tfvalue

import (
	"bytes"
	"errors"
	"fmt"

	"github.com/vmihailenco/msgpack/v5"
	"github.com/vmihailenco/msgpack/v5/msgpcode"
)

// MaxDepth limits the nesting of a value. The deepest schemas of hashicorp/aws need less than a tenth of it.
const MaxDepth = 1000

// ParseObject decodes an object or null. Empty input is null, as it is for the CLIs.
func ParseObject(raw []byte) (Object, error) {
	if err := Check(raw); err != nil {
		return nil, err
	}
	return AsObject(raw), nil
}

// Check returns an error unless the bytes are null or a well-formed object.
func Check(raw []byte) error {
	if len(raw) == 0 {
		return nil
	}
	if !IsNull(raw) && !isMap(raw[0]) {
		return errors.New("the value is neither an object nor null")
	}
	rest := bytes.NewReader(raw)
	if err := checkValue(msgpack.NewDecoder(rest), MaxDepth); err != nil {
		return fmt.Errorf("invalid MessagePack: %w", err)
	}
	if rest.Len() > 0 {
		return errors.New("invalid MessagePack: data follows the value")
	}
	return nil
}

func isMap(code byte) bool {
	return msgpcode.IsFixedMap(code) || code == msgpcode.Map16 || code == msgpcode.Map32
}

func isArray(code byte) bool {
	return msgpcode.IsFixedArray(code) || code == msgpcode.Array16 || code == msgpcode.Array32
}

func checkValue(d *msgpack.Decoder, depth int) error {
	code, err := d.PeekCode()
	var length int
	switch {
	case err != nil:
		return err
	case depth == 0:
		return fmt.Errorf("more than %d levels of nesting", MaxDepth)
	case isMap(code):
		length, err = d.DecodeMapLen()
	case isArray(code):
		length, err = d.DecodeArrayLen()
	default:
		return d.Skip()
	}
	for ; length > 0 && err == nil; length-- {
		if isMap(code) {
			if _, err := d.DecodeString(); err != nil {
				return err
			}
		}
		err = checkValue(d, depth-1)
	}
	return err
}
