// Package lease is the protocol between the stand-in for hashicorp/aws and its pool. It has few imports, so that the stand-in
// starts quickly.
//
// The stand-in connects to the pool's socket and sends a Request as JSON. The pool responds with a Grant. The process is lent
// until the connection closes. The pool ends the process then, unless the stand-in has sent the JSON value true.
package lease

import (
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
)

// Variable is the environment variable with the pool's directory. The directory has the Socket, and a file with the encoded
// response to each RPC that returns schemas.
const Variable = "ESTATE_TEST_POOL"

// Socket is the name of the pool's socket.
const Socket = "socket"

// The RPCs that return schemas.
const (
	Schemas         = "GetSchema"
	IdentitySchemas = "GetResourceIdentitySchemas"
)

// Request asks for a process that runs in a directory, with NAME=value settings.
type Request struct {
	Dir string
	Env []string
}

// Grant has the socket of a running hashicorp/aws, or the reason why there is none.
type Grant struct {
	Socket string
	Error  string
}

// maxMessage exceeds the size of all schemas of hashicorp/aws.
const maxMessage = 512 << 20

// Dial connects to a provider's socket. Messages of the type upstream.Frame pass without being decoded.
func Dial(socket string) (*grpc.ClientConn, error) {
	return grpc.NewClient("unix://"+socket, grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithStaticStreamWindowSize(1<<24), grpc.WithStaticConnWindowSize(1<<24),
		grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(maxMessage), grpc.ForceCodecV2(upstream.Codec{})))
}
