package upstream

import (
	"bytes"
	"errors"
	"fmt"

	"github.com/vmihailenco/msgpack/v5"
	"github.com/vmihailenco/msgpack/v5/msgpcode"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
)

// maxDepth limits the nesting of a value. The deepest schemas of hashicorp/aws need less than a tenth of it.
const maxDepth = 1000

// Validate checks that every value in a message is null or a well-formed object. A value that failed to decode must not
// pass for null, which means "destroy" in a plan and "deleted" in a refresh.
func Validate(message proto.Message) (err error) {
	message.ProtoReflect().Range(func(field protoreflect.FieldDescriptor, v protoreflect.Value) bool {
		switch {
		case field.Message() == nil, field.IsMap():
		case field.IsList():
			for i := 0; i < v.List().Len() && err == nil; i++ {
				err = Validate(v.List().Get(i).Message().Interface())
			}
		default:
			if value, ok := v.Message().Interface().(*tfplugin5.DynamicValue); ok {
				err = validateField(field.Name(), value)
			}
		}
		return err == nil
	})
	return err
}

func validateField(name protoreflect.Name, v *tfplugin5.DynamicValue) error {
	if len(v.Msgpack) == 0 && len(v.Json) > 0 {
		return fmt.Errorf("decoding %s: it is encoded as JSON, and only MessagePack is supported", name)
	}
	if name == "state" && IsUnknown(v.Msgpack) {
		return nil // a deferred import or data source
	}
	if err := checkObject(v.Msgpack); err != nil {
		return fmt.Errorf("decoding %s: %w", name, err)
	}
	return nil
}

// ParseObject decodes an object or null. Empty input is null, as it is for the CLIs.
func ParseObject(raw []byte) (Object, error) {
	if err := checkObject(raw); err != nil {
		return nil, err
	}
	return AsObject(raw), nil
}

func checkObject(raw []byte) error {
	if len(raw) == 0 {
		return nil
	}
	if !IsNull(raw) && !isMap(raw[0]) {
		return errors.New("the value is neither an object nor null")
	}
	rest := bytes.NewReader(raw)
	if err := checkValue(msgpack.NewDecoder(rest), maxDepth); err != nil {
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
		return fmt.Errorf("more than %d levels of nesting", maxDepth)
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
