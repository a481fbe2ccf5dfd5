package upstream

import (
	"testing"

	_ "github.com/hashicorp/terraform-plugin-go/tfprotov5/tf5server" // registers the protocol's descriptors
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
)

func TestMessagesMatchTheProtocol(t *testing.T) {
	checkMessages(t, (&tfplugin5.DynamicValue{}).ProtoReflect().Descriptor().ParentFile().Messages())
}

func checkMessages(t *testing.T, messages protoreflect.MessageDescriptors) {
	for i := range messages.Len() {
		checkMessages(t, messages.Get(i).Messages())
		for j := range messages.Get(i).Fields().Len() {
			ours := messages.Get(i).Fields().Get(j)
			found, err := protoregistry.GlobalFiles.FindDescriptorByName(ours.FullName()[len("estate."):])
			if err != nil {
				t.Fatalf("%s: %v", ours.FullName(), err)
			}
			theirs := found.(protoreflect.FieldDescriptor)
			opaque := ours.Kind() == protoreflect.BytesKind && theirs.Kind() == protoreflect.MessageKind
			if ours.Number() != theirs.Number() || ours.IsList() != theirs.IsList() || ours.Kind() != theirs.Kind() && !opaque {
				t.Errorf("%s differs from the protocol", ours.FullName())
			}
		}
	}
}
