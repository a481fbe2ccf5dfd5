package upstream

import (
	"fmt"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
)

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
	if name == "state" && tfvalue.IsUnknown(v.Msgpack) {
		return nil // a deferred import or data source
	}
	if err := tfvalue.Check(v.Msgpack); err != nil {
		return fmt.Errorf("decoding %s: %w", name, err)
	}
	return nil
}
