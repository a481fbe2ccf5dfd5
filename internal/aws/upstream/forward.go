package upstream

import (
	"context"
	"errors"
	"io"

	"google.golang.org/grpc"
	"google.golang.org/grpc/encoding"
	"google.golang.org/grpc/mem"
	"google.golang.org/grpc/metadata"
)

// Frame is a message that is passed on without being decoded.
type Frame struct{ Data []byte }

// Codec is the gRPC codec for protocol buffers, extended to pass a Frame through.
type Codec struct{}

// Name implements encoding.CodecV2.
func (Codec) Name() string { return "proto" }

// Marshal implements encoding.CodecV2.
func (Codec) Marshal(v any) (mem.BufferSlice, error) {
	if f, ok := v.(*Frame); ok {
		return mem.BufferSlice{mem.SliceBuffer(f.Data)}, nil
	}
	return encoding.GetCodecV2("proto").Marshal(v)
}

// Unmarshal implements encoding.CodecV2.
func (Codec) Unmarshal(data mem.BufferSlice, v any) error {
	if f, ok := v.(*Frame); ok {
		f.Data = data.Materialize()
		return nil
	}
	return encoding.GetCodecV2("proto").Unmarshal(data, v)
}

// Forward implements Transport.
func (c *process) Forward(method string, up grpc.ServerStream) error {
	if method == MethodPrefix+identitySchemasMethod && !c.isOther {
		return c.serveIdentitySchemas(up)
	}
	conn, err := c.start()
	if err != nil {
		return err
	}
	return Relay(conn, method, up)
}

// Relay passes an RPC, named in full, to a provider without decoding it. The connection must use Codec.
func Relay(conn *grpc.ClientConn, method string, up grpc.ServerStream) error {
	ctx, cancel := context.WithCancel(up.Context())
	defer cancel()
	if md, ok := metadata.FromIncomingContext(ctx); ok {
		ctx = metadata.NewOutgoingContext(ctx, md.Copy())
	}
	down, err := conn.NewStream(ctx, &grpc.StreamDesc{ServerStreams: true, ClientStreams: true}, method)
	if err != nil {
		return err
	}
	go func() {
		if err := pump(up.RecvMsg, down.SendMsg); err != nil {
			cancel()
			return
		}
		_ = down.CloseSend() // a failure shows in the response
	}()
	return pump(down.RecvMsg, up.SendMsg)
}

func (c *process) serveIdentitySchemas(up grpc.ServerStream) error {
	if err := up.RecvMsg(&Frame{}); err != nil {
		return err
	}
	out, err := cachedIdentitySchemas(c, c.path)
	if err != nil {
		return err
	}
	return up.SendMsg(out)
}

// pump copies messages until the stream ends.
func pump(from, to func(any) error) error {
	for {
		var f Frame
		if err := from(&f); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		if err := to(&f); err != nil {
			return err
		}
	}
}
