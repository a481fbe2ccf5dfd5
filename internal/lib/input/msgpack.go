package input

import (
	"bytes"

	"github.com/vmihailenco/msgpack/v5"
	"github.com/vmihailenco/msgpack/v5/msgpcode"
)

// CheckMessagePack checks the nesting of a value, and that it has all the elements that it announces. Decoders
// allocate memory for those before reading them.
func CheckMessagePack(src []byte) error {
	return skipValue(msgpack.NewDecoder(bytes.NewReader(src)), 0)
}

func skipValue(d *msgpack.Decoder, depth int) error {
	code, err := d.PeekCode()
	elements := 0
	switch {
	case err != nil:
	case depth > MaxDepth:
		err = errDepth
	case msgpcode.IsFixedArray(code) || code == msgpcode.Array16 || code == msgpcode.Array32:
		elements, err = d.DecodeArrayLen()
	case msgpcode.IsFixedMap(code) || code == msgpcode.Map16 || code == msgpcode.Map32:
		elements, err = d.DecodeMapLen()
		elements *= 2
	default:
		err = d.Skip()
	}
	for ; elements > 0 && err == nil; elements-- {
		err = skipValue(d, depth+1)
	}
	return err
}
