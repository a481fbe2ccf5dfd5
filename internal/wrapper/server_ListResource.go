package wrapper

import (
	"fmt"
	"sync/atomic"

	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
)

// listStream translates the events of a forwarded ListResource call, which serves `terraform query`.
type listStream struct {
	grpc.ServerStream
	wrapper  *wrapper
	taggable atomic.Bool
}

func (s *listStream) RecvMsg(m any) error {
	request := &tfplugin5.ListResource_Request{}
	if err := s.ServerStream.RecvMsg(m); err != nil {
		return err
	}
	if err := unmarshalFrame(m, request); err != nil {
		return err
	}
	s.taggable.Store(s.wrapper.upstream.Schemas.Taggable(request.TypeName))
	return nil
}

func (s *listStream) SendMsg(m any) error {
	if !s.taggable.Load() {
		return s.ServerStream.SendMsg(m)
	}
	event := &tfplugin5.ListResource_Event{}
	if err := unmarshalFrame(m, event); err != nil {
		return err
	}
	event.ResourceObject = inWrapperSchema(event.ResourceObject)
	return s.ServerStream.SendMsg(event)
}

func unmarshalFrame(m any, into proto.Message) error {
	f, ok := m.(*upstream.Frame)
	if !ok {
		return fmt.Errorf("a forwarded message has the type %T", m)
	}
	if err := proto.Unmarshal(f.Data, into); err != nil {
		return err
	}
	return upstream.Validate(into)
}
