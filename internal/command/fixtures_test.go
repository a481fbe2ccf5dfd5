package command

import (
	"maps"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/install"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakecli"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faketopics"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

var (
	topic          = faketopics.ARN
	topicTags      = faketopics.Tags
	topicState     = faketopics.State
	versionedState = faketopics.VersionedState
)

type instance = faketopics.Instance

// standInCLI cannot plan, so a drill fails.
const standInCLI = `#!/bin/sh
case $1 in
state) cat terraform.tfstate ;;
*) exit 1 ;;
esac
`

// enterInitialized enters a directory with a stand-in provider and CLI, and by default an empty state.
func enterInitialized(t *testing.T, files map[string]string) *faketopics.AWS {
	t.Helper()
	tier.Needs(t, tier.Test)
	all := map[string]string{"terraform.tfstate": "", "bin/tofu": standInCLI}
	maps.Copy(all, files)
	enter(t, all)
	fakecli.InstallAWS(t)
	bin, err := filepath.Abs("bin")
	noErrors(t, err, os.Chmod("bin/tofu", 0o700))
	t.Setenv("PATH", bin+":"+os.Getenv("PATH"))
	t.Setenv(install.CacheVariable, t.TempDir())
	t.Setenv("TOFU_ESTATE_AWS", "")
	return startFake(t)
}

func noErrors(t *testing.T, errs ...error) {
	t.Helper()
	for _, err := range errs {
		if err != nil {
			t.Fatal(err)
		}
	}
}

// startFake serves an account, and points the environment to it.
func startFake(t *testing.T) *faketopics.AWS {
	t.Helper()
	fake := faketopics.New()
	server := httptest.NewServer(fake)
	t.Cleanup(server.Close)
	for name, value := range map[string]string{"ENDPOINT_URL": server.URL, "REGION": "eu-west-1", "ACCESS_KEY_ID": "a", "SECRET_ACCESS_KEY": "b"} {
		t.Setenv("AWS_"+name, value)
	}
	t.Setenv("AWS_EC2_METADATA_DISABLED", "true")
	return fake
}

func currentLocation(t *testing.T) string {
	t.Helper()
	here, err := location.In(".")
	noErrors(t, err)
	return here.ID
}

func write(t *testing.T, name, text string) {
	t.Helper()
	noErrors(t, os.MkdirAll(filepath.Dir(name), 0o700), os.WriteFile(name, []byte(text), 0o600))
}

const terragruntExec = "terragrunt exec --in-download-dir -- "
