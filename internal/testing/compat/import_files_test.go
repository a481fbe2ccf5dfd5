package compat

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/service/ec2"
	"github.com/google/go-cmp/cmp"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/terminal"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// importFiles is what a release's import -write left in the working directory.
type importFiles struct {
	Configuration []string `json:"configuration"`
	// VPCs has the ID of each VPC in the account, by its range.
	VPCs map[string]string `json:"vpcs"`
	// Answers and Blocks have the lines of files, by their paths.
	Answers map[string][]string `json:"answers"`
	Blocks  map[string][]string `json:"blocks"`
}

// Each block fits one VPC, which is no proof. The user takes the first, and calls the second block new.
const (
	chosenRange, declinedRange = "10.1.0.0/16", "10.2.0.0/16"
	blocksFile                 = "imports.tf"
	doubtfulVPCs               = `provider "aws" {}
resource "aws_vpc" "chosen" { cidr_block = "` + chosenRange + `" }
resource "aws_vpc" "fresh" { cidr_block = "` + declinedRange + `" }`
)

// TestImportFiles continues an import that a release has begun. Nobody answers a question now, so only the files can decide.
func TestImportFiles(t *testing.T) {
	tier.Needs(t, tier.CI)
	t.Parallel()
	record := func() (recorded importFiles) {
		if !t.Run("record", func(t *testing.T) { recorded = recordImportFiles(t) }) {
			t.FailNow()
		}
		return recorded
	}
	eachRelease(t, "import-files", record, func(t *testing.T, recorded importFiles) {
		t.Run("answers", func(t *testing.T) { checkAnswers(t, recorded) })
		t.Run("blocks", func(t *testing.T) { checkBlocks(t, recorded) })
	})
}

// checkAnswers requires both kinds of answer to count: without either, a question would stay open.
func checkAnswers(t *testing.T, recorded importFiles) {
	d, vpcs := recorded.restore(t, recorded.Answers)
	if out := d.run(binary, "import -write -auto-approve -cli "+cli.Path); out.exit != 0 {
		t.Fatalf("exit code %d\n%s%s", out.exit, out.stdout, out.stderr)
	}
	want := map[string]string{"managed aws_vpc.chosen[<nil>]": vpcs[chosenRange]}
	if diff := cmp.Diff(want, instanceIDs(t, d.getState())); diff != "" {
		t.Errorf("IDs (-answered +imported):\n%s", diff)
	}
}

// checkBlocks requires that the file is still taken for one that the command maintains, and keeps its block.
func checkBlocks(t *testing.T, recorded importFiles) {
	d, vpcs := recorded.restore(t, recorded.Blocks)
	if out := d.run(binary, "import -write -blocks-out "+blocksFile+" -cli "+cli.Path); out.exit > 1 {
		t.Fatalf("exit code %d\n%s%s", out.exit, out.stdout, out.stderr)
	}
	if text := readFile(t, filepath.Join(d.path, blocksFile)); strings.Count(text, `"`+vpcs[chosenRange]+`"`) != 1 {
		t.Errorf("the file does not import %s once:\n%s", vpcs[chosenRange], text)
	}
}

// restore creates the VPCs again, and writes some recorded files with their new IDs.
func (f importFiles) restore(t *testing.T, files map[string][]string) (deployment, map[string]string) {
	d, vpcs := withDoubtfulVPCs(t, f.Configuration)
	ids := strings.NewReplacer(f.VPCs[chosenRange], vpcs[chosenRange], f.VPCs[declinedRange], vpcs[declinedRange])
	for path, lines := range files {
		d.write(path, ids.Replace(strings.Join(lines, "\n")))
	}
	return d, vpcs
}

func withDoubtfulVPCs(t *testing.T, configuration []string) (deployment, map[string]string) {
	d, vpcs := newDeployment(t, wrapped, configuration), map[string]string{}
	for _, cidr := range []string{chosenRange, declinedRange} {
		out, err := d.account.Clients.EC2.CreateVpc(t.Context(), &ec2.CreateVpcInput{CidrBlock: &cidr})
		must(t, err)
		vpcs[cidr] = *out.Vpc.VpcId
	}
	return d, vpcs
}

func recordImportFiles(t *testing.T) importFiles {
	recorded := importFiles{Configuration: strings.Split(doubtfulVPCs, "\n")}
	var d deployment
	d, recorded.VPCs = withDoubtfulVPCs(t, recorded.Configuration)
	session, err := terminal.Start(d.command(binary, "import -write -cli "+cli.Path))
	must(t, err)
	defer session.Close()
	for _, step := range [][2]string{{"Q1.", "Yes"}, {"Q2.", "It is new"}, {"to the state at", "No"}} {
		_, err := session.WaitFor(t.Context(), step[0])
		must(t, err)
		must(t, session.Choose(t.Context(), step[1]))
	}
	_, err = session.Wait(t.Context())
	must(t, err)
	recorded.Answers = d.readFiles(".terraform/estate/answers-*.json")
	d.run(binary, "import -write -blocks-out "+blocksFile+" -cli "+cli.Path)
	recorded.Blocks = d.readFiles(blocksFile)
	return recorded
}

// readFiles returns the lines of the files that match a pattern, of which there must be one.
func (d *directory) readFiles(pattern string) map[string][]string {
	paths, err := fs.Glob(os.DirFS(d.path), pattern)
	if err != nil || len(paths) == 0 {
		d.t.Fatalf("no file matches %s (%v)", pattern, err)
	}
	files := map[string][]string{}
	for _, path := range paths {
		files[path] = strings.Split(d.anonymize(readFile(d.t, filepath.Join(d.path, path))), "\n")
	}
	return files
}
