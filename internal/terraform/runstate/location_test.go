package runstate

import (
	"archive/zip"
	"bytes"
	"errors"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/vmihailenco/msgpack/v5"
	"google.golang.org/protobuf/encoding/protowire"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
)

func field(n protowire.Number, parts ...string) string {
	return string(protowire.AppendString(protowire.AppendTag(nil, n, protowire.BytesType), strings.Join(parts, "")))
}

func planArchive(t *testing.T, plan string) []byte {
	t.Helper()
	var file bytes.Buffer
	w := zip.NewWriter(&file)
	must(t, errors.Join(w.AddFS(fstest.MapFS{"tfplan": {Data: []byte(plan)}, "tfstate": {}}), w.Close()))
	return file.Bytes()
}

func TestLocationOfASavedPlan(t *testing.T) {
	const initialized = `{"backend":{"type":"s3","config":{"bucket":"b","key":"k"}}}`
	planned := func(kind string, config map[string]any, more string) string {
		encoded, err := msgpack.Marshal(config)
		must(t, err)
		return string(planArchive(t, "\x08\x03"+field(13, field(1, kind), field(2, field(1, string(encoded))), field(3, "default"))+more))
	}
	locate := func(record, plan string) location.Location {
		dir := t.TempDir()
		write(t, dir, "main.tf", "terraform {\n backend \"s3\" {}\n}")
		write(t, dir, ".terraform/terraform.tfstate", record)
		here, err := location.In(dir)
		must(t, err)
		here.Saved, here.PlanFile = plan != "", write(t, dir, "plan", plan)
		return Open(dir, here).location()
	}
	s3, bucket := locate(initialized, "").ID, map[string]any{"bucket": "b", "key": "k"}
	for name, c := range map[string]struct {
		record, plan  string
		isS3, unknown bool
	}{
		"without a backend":            {`{}`, planned("s3", bucket, ""), true, false},
		"with an unknown action":       {`{}`, planned("s3", bucket, field(3, field(13, "a.b"), field(9, "\x08\x20"))), true, false},
		"for a local state":            {initialized, planned("local", map[string]any{"path": "x"}, ""), false, false},
		"for an unknown backend":       {initialized, planned("new", bucket, ""), false, true},
		"for a state store":            {initialized, string(planArchive(t, "\x08\x03"+field(29, field(1, "x"), field(3, "default")))), false, true},
		"encrypted":                    {initialized, "{}", true, false},
		"encrypted, without a backend": {`{}`, "{}", false, true},
	} {
		if got := locate(c.record, c.plan); got.Is(s3) != c.isS3 || (got.Unknown != "") != c.unknown {
			t.Errorf("%s: %s, unknown: %q", name, got.ID, got.Unknown)
		}
	}
}
