package fakecli

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing/fstest"

	"github.com/zclconf/go-cty/cty"
	"google.golang.org/protobuf/encoding/protowire"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// The numbers of actions in a plan file.
const actionNoOp, actionCreate, actionUpdate, actionDelete, actionReplace = 0, 1, 3, 5, 6

// change is the plan of one instance.
type change struct {
	address markers.Address
	action  uint64
	after   cty.Value
	private []byte
	// imported is set if an import block gives the prior value.
	imported bool
	// before is set for an update and a replacement, and replacing has the attributes that force the latter.
	before    cty.Value
	replacing []string
}

func bytesField(number protowire.Number, parts ...[]byte) []byte {
	return protowire.AppendBytes(protowire.AppendTag(nil, number, protowire.BytesType), slices.Concat(parts...))
}

func numberField(number protowire.Number, value uint64) []byte {
	return protowire.AppendVarint(protowire.AppendTag(nil, number, protowire.VarintType), value)
}

// writePlanFile writes the fields of the CLIs' planfile.proto that a recovery reads. Package tfplan names their numbers.
func writePlanFile(path string, changes []change, state []byte) error {
	message := numberField(1, 3)
	for _, c := range changes {
		provider, _, _ := strings.Cut(c.address.Type, "_")
		var before, replacing, importing []byte
		if c.before != cty.NilVal {
			before = bytesField(2, bytesField(1, encode(c.before).Msgpack))
		}
		if c.imported {
			importing = bytesField(5, bytesField(1, []byte("id")))
		}
		for _, name := range c.replacing {
			replacing = append(replacing, bytesField(11, bytesField(1, bytesField(1, []byte(name))))...)
		}
		message = append(message, bytesField(3,
			bytesField(13, []byte(c.address.String())),
			bytesField(8, fmt.Appendf(nil, "provider[%q]", "registry.opentofu.org/hashicorp/"+provider)),
			bytesField(9, numberField(1, c.action), before, bytesField(2, bytesField(1, encode(c.after).Msgpack)), importing),
			bytesField(10, c.private), replacing,
		)...)
	}
	var file bytes.Buffer
	w := zip.NewWriter(&file)
	if err := errors.Join(w.AddFS(fstest.MapFS{"tfplan": {Data: message}, "tfstate": {Data: state}}), w.Close()); err != nil {
		return err
	}
	return os.WriteFile(path, file.Bytes(), 0o600)
}
