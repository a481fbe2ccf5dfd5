package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/importids"
)

func TestCheckout(t *testing.T) {
	checkout := t.TempDir()
	dir := filepath.Join(checkout, "website", "docs", "r")
	if err := os.MkdirAll(dir, 0o750); err != nil {
		t.Fatal(err)
	}
	const byName = "## Import\n\nImport it using the `name`.\n\n% terraform import x.y z\n"
	schema := awstypes.Schema{Taggable: func(string) bool { return true }}
	types := map[string]importids.Type{"aws_alb": {}}
	for name, page := range map[string]string{"iam_role": byName, "lb": byName, "sqs_queue": byName, "ami_copy": ""} {
		if err := os.WriteFile(filepath.Join(dir, name+".html.markdown"), []byte(page), 0o600); err != nil {
			t.Fatal(err)
		}
		types["aws_"+name] = importids.Type{Name: "aws_" + name, Schema: schema}
	}
	lacksImport := func(string) bool { return true }
	if err := readPages(checkout, types, lacksImport); err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	const want = "aws_lb\tcontradicted\ttable: {arn}\tdocumented: \n" +
		"    1 contradicted\n    1 not checkable\n    1 not importable\n    1 verified\n"
	if _, err := judge(&out, types, false); err == nil || out.String() != want {
		t.Errorf("got the error %v and:\n%s", err, out.String())
	}
	if err := readPages(t.TempDir(), types, lacksImport); err == nil {
		t.Error("a directory without documentation passed for a checkout")
	}
}
