package recovery

import (
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

// deferredFunction declares and creates a function. data.archive_file.p is known only during the apply.
func deferredFunction(t *testing.T, arguments ...string) *project {
	p := untaggedProject(t)
	p.config = `data "archive_file" "p" {};`
	p.add("aws_lambda_function", nil, "function_name=f", "code_sha256=digest", "last_modified=then")
	return p.declare("aws_lambda_function.f", append(arguments, `function_name = "f"`)...)
}

func TestDeferredHashIsTheDigestInAWS(t *testing.T) {
	p := deferredFunction(t, "source_code_hash = data.archive_file.p.hash", "s3_key = data.archive_file.p.key")
	r := p.rebuildState().reports("aws_lambda_function.f", problem.Recovered, "")
	if hash, key := r.attribute("aws_lambda_function.f", "source_code_hash"), r.attribute("aws_lambda_function.f", "s3_key"); hash != "digest" || key != "" {
		t.Errorf("the state has the hash %q and the key %q", hash, key)
	}
	if i := p.forImportBlocks().instance("aws_lambda_function.f"); !strings.Contains(i.Match.NoBlock, "source_code_hash. Only writing the state") {
		t.Errorf("an import block would fail the first apply: %+v", i.Match)
	}
}

func TestOnlyAnOverlookedArgumentGetsAStandIn(t *testing.T) {
	p := deferredFunction(t, "filename = data.archive_file.p.path", "s3_key = data.archive_file.p.key", "description = data.archive_file.p.id")
	r := p.rebuildState().reports("aws_lambda_function.f", problem.Recovered, "")
	for name, want := range map[string]string{"s3_key": "(not restored)", "filename": "", "description": ""} {
		if got := r.attribute("aws_lambda_function.f", name); got != want {
			t.Errorf("%s is %q, want %q", name, got, want)
		}
	}
}

func TestFirstApplyThatWouldFailIsReported(t *testing.T) {
	p := deferredFunction(t, "publish = data.archive_file.p.is_new")
	r := p.rebuildState().reports("aws_lambda_function.f", problem.Partial, problem.Dependency)
	if i := r.instance("aws_lambda_function.f"); i.Effect != report.Fail || !strings.Contains(i.Choices[0], "Set publish to a constant") {
		t.Errorf("got %+v", i)
	}
	p.config = strings.Replace(p.config, "data.archive_file.p.is_new", "true", 1)
	p.rebuildState().reports("aws_lambda_function.f", problem.Recovered, "")
}

func TestStandInThatNoApplyReplacesIsReported(t *testing.T) {
	p := deferredFunction(t, "s3_key = data.archive_file.p.key")
	p.Prior = p.rebuildState().result.State
	p.rebuildState().warnsOfNothing()
	p.config = strings.Replace(p.config, "data.archive_file.p.key", `"f.zip"`, 1)
	p.rebuildState().warns("state rm 'aws_lambda_function.f'")
	p.Prior = nil
	if r := p.rebuildState(); r.attribute("aws_lambda_function.f", "s3_key") != "f.zip" {
		t.Errorf("got %+v after the advice", r.result.Instances)
	}
}
