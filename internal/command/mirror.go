package command

import (
	"context"
	"flag"
	"fmt"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/mirror"
)

type mirrorCommand struct {
	from, sums string
}

func (*mirrorCommand) describe() description {
	return description{
		name:     "mirror",
		synopsis: "Package hashicorp/aws with the wrapper as a provider mirror",
		operands: []operand{
			{name: "MIRROR", help: "Directory to create the mirror in."},
			dirOperand,
		},
		details: `
Creates a filesystem mirror from which "init" installs hashicorp/aws wrapped by this program, and
prints the steps to use it. The wrapper adds ownership tags to the resources that it manages.

Nothing is downloaded. hashicorp/aws is copied from the initialized directory DIR or from
TF_PLUGIN_CACHE_DIR, and verified against the dependency lock file in DIR.
`,
		success: "The mirror was written.",
		examples: []string{
			"terraform-provider-estate mirror ~/estate-mirror",
			"terraform-provider-estate mirror -from terraform-provider-aws_5.100.0_linux_amd64.zip " +
				"-sums terraform-provider-aws_5.100.0_SHA256SUMS ~/estate-mirror",
		},
		offline: true,
	}
}

func (c *mirrorCommand) register(flags *flag.FlagSet) {
	flags.StringVar(&c.from, "from", "", "Copy hashicorp/aws from `FILE`, a released binary or .zip archive.")
	flags.StringVar(&c.sums, "sums", "", "Verify hashicorp/aws against the checksums in `FILE`.")
}

func (c *mirrorCommand) run(_ context.Context, in *invocation) (int, error) {
	packed, err := mirror.Pack(mirror.PackOptions{Dir: in.args[0], Configuration: in.dir, From: c.from, Sums: c.sums})
	if err != nil {
		return Failed, err
	}
	in.result = packed
	in.print("%s has hashicorp/aws %s for %s, from\n%s", packed.Dir, packed.Version, packed.Platform, packed.From)
	if packed.Verified != "" {
		in.print("Its checksum is the one in %s.", packed.Verified)
	} else {
		in.print("Its checksum was NOT verified: no lock file has one. With the list that came with the release:\n"+
			"  terraform-provider-estate mirror -from FILE.zip -sums SHA256SUMS %s", in.args[0])
	}
	in.print("%s", nextSteps(packed.Dir))
	return Fine, nil
}

// nextSteps explains how to use a mirror. The installed provider must be removed, or init would keep it.
func nextSteps(dir string) string {
	var sources []string
	for _, s := range mirror.Sources() {
		sources = append(sources, fmt.Sprintf("%q", s))
	}
	return fmt.Sprintf(`
1. Once for each machine, in ~/.tofurc (Terraform: ~/.terraformrc):

provider_installation {
  filesystem_mirror {
    path    = %[1]q
    include = [%[2]s]
  }
  direct {
    exclude = [%[2]s]
  }
}

2. Once for each configuration (with Terraform, run terraform instead of tofu):

  tofu providers lock -fs-mirror=%[3]s hashicorp/aws
  rm -rf .terraform/providers/*/hashicorp/aws
  tofu init

3. In its provider "aws" block, name the estate that owns its resources:

  estate = "networking-prod"`, dir, strings.Join(sources, ", "), advice.Quote(dir))
}
