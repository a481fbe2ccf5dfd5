package standin

import (
	"context"
	"encoding/json"
	"fmt"
	"regexp"
	"strings"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/encoding/protowire"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/standin/lease"
)

// alwaysServed has the types that the product asks for although neither a configuration nor the type table names them.
const alwaysServed = "aws_caller_identity aws_region aws_partition aws_s3_bucket aws_vpc aws_iam_role"

var typeName = regexp.MustCompile(`aws_[a-z0-9_]+`)

// addTypes adds the types that a text names, with the parents and data sources that their rows of the type table name.
func addTypes(named map[string]bool, text []byte) {
	for _, found := range typeName.FindAll(text, -1) {
		if name := string(found); !named[name] {
			named[name] = true
			row, _ := json.Marshal(awstypes.Of(name)) // it has only strings, numbers and booleans
			addTypes(named, row)
		}
	}
}

// field is an encoded field of a response. typeName is set if the field is the schema of one type.
type field struct {
	typeName string
	encoded  []byte
}

// only encodes a response without the schemas of other types than the named ones.
func only(fields []field, named map[string]bool) (response []byte) {
	for _, f := range fields {
		if f.typeName == "" || named[f.typeName] {
			response = append(response, f.encoded...)
		}
	}
	return response
}

// readSchemas returns the responses of hashicorp/aws to the RPCs that return schemas.
func readSchemas(binary, dir string) (map[string][]field, error) {
	p, err := startProcess(binary, lease.Request{Dir: dir}, dir)
	if err != nil {
		return nil, err
	}
	defer p.stop()
	conn, err := lease.Dial(p.socket)
	if err != nil {
		return nil, err
	}
	defer func() { _ = conn.Close() }() // it has only been read from
	all := map[string][]field{}
	for _, method := range []string{lease.Schemas, lease.IdentitySchemas} {
		var response upstream.Frame
		err := conn.Invoke(context.Background(), upstream.MethodPrefix+method, &upstream.Frame{}, &response)
		if err == nil || status.Code(err) == codes.Unimplemented {
			all[method], err = split(response.Data)
		}
		if err != nil {
			return nil, fmt.Errorf("%s of %s: %w", method, binary, err)
		}
	}
	return all, nil
}

// split divides a response into its fields, so that those which tfplugin5.proto does not declare are filtered too. The schemas of
// resources, data sources, list resources, ephemeral resources and actions are all entries of maps with the type as the key.
func split(response []byte) (fields []field, err error) {
	for len(response) > 0 {
		_, _, size := protowire.ConsumeField(response)
		if size < 0 {
			return nil, protowire.ParseError(size)
		}
		f := field{encoded: response[:size]}
		if key := string(payload(payload(f.encoded))); strings.HasPrefix(key, "aws_") {
			f.typeName = key
		}
		fields, response = append(fields, f), response[size:]
	}
	return fields, nil
}

// payload returns the contents of the first field of a message, if that is a string or a message.
func payload(message []byte) []byte {
	_, kind, size := protowire.ConsumeTag(message)
	if size < 0 || kind != protowire.BytesType {
		return nil
	}
	contents, _ := protowire.ConsumeBytes(message[size:])
	return contents
}
