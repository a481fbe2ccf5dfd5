package acceptance

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	ec2types "github.com/aws/aws-sdk-go-v2/service/ec2/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// exampleOutput is an output of an example, with the comment that says what it is. Its JSON goes on in lines that begin with #, and an
// ellipsis in it stands for whatever AWS has chosen.
var exampleOutput = regexp.MustCompile(`(?m)^output "(\w+)" {\n(?:  .*\n|\n)*?  # => (.*(?:\n  #.*)*)\n}`)

// mustShow compares the outputs of an example with their comments.
func mustShow(t *testing.T, example, file string, shown map[string]json.RawMessage) {
	t.Helper()
	text, err := os.ReadFile(file)
	must(t, err)
	said := exampleOutput.FindAllStringSubmatch(string(text), -1)
	if len(said) == 0 || len(said) != len(shown) {
		t.Errorf("%s has %d outputs, and comments on %d", example, len(shown), len(said))
	}
	for _, s := range said {
		var want, got any
		must(t, json.Unmarshal([]byte(strings.ReplaceAll(s[2], "\n  #", "\n")), &want))
		must(t, json.Unmarshal(shown[s[1]], &got))
		pattern, value := regexp.QuoteMeta(asJSON(t, want)), asJSON(t, got)
		if !regexp.MustCompile("^" + strings.ReplaceAll(pattern, "…", ".+") + "$").MatchString(value) {
			t.Errorf("%s: %s is\n  %s\nand the comment says\n  %s", example, s[1], value, asJSON(t, want))
		}
	}
}

func asJSON(t *testing.T, v any) string {
	t.Helper()
	text, err := json.Marshal(v)
	must(t, err)
	return string(text)
}

// outputs are those of a workspace.
func outputs(t *testing.T, w *Workspace) map[string]json.RawMessage {
	t.Helper()
	var all map[string]struct{ Value json.RawMessage }
	must(t, json.Unmarshal([]byte(w.Run(t.Context(), "output", "-json").Must(t).Stdout), &all))
	out := map[string]json.RawMessage{}
	for name, o := range all {
		out[name] = o.Value
	}
	return out
}

// TestFunctions evaluates the examples of all functions, each a module.
func TestFunctions(t *testing.T) {
	withCLI(t, func(t *testing.T, w *Workspace) {
		files := mustGlob(t, examplesDir, "functions", "*", "function.tf")
		root := ""
		for _, file := range files {
			name := filepath.Base(filepath.Dir(file))
			must(t, w.CopyFile(file, filepath.Join(name, "main.tf")))
			root += fmt.Sprintf("module %[1]q {\n  source = \"./%[1]s\"\n}\noutput %[1]q {\n  value = module.%[1]s\n}\n", name)
		}
		must(t, w.Write("main.tf", root))
		w.Init(t.Context()).Must(t)
		w.Apply(t.Context()).Must(t)
		shown := outputs(t, w)
		for _, file := range files {
			name := filepath.Base(filepath.Dir(file))
			var outputs map[string]json.RawMessage
			must(t, json.Unmarshal(shown[name], &outputs))
			mustShow(t, name, file, outputs)
		}
	})
}

// stocked is an object of the account that the example of a survey speaks of. One without an address is nobody's.
type stocked struct{ kind, region, estate, address string }

// surveys are the data sources over an estate: the estate of the provider block in which their example runs, what is there, and phrases
// of what the apply warns of.
var surveys = map[string]struct {
	estate  string
	objects []stocked
	says    []string
}{
	"estate_inventory": {"networking-prod", []stocked{
		{"vpc", Region, "networking-prod", `module.site["blue"].aws_vpc.main`}, {"role", "", "networking-prod", "estate_iam_role.deploy"},
		{"vpc", Region, "others", "aws_vpc.main"}, {"vpc", "eu-central-1", "networking-prod", `module.site["green"].aws_vpc.main`},
		{"volume", Region, "networking-prod", `module.site["blue"].aws_ebs_volume.data`}, {"eip", Region, "", ""},
	}, nil},
	"estate_object": {"app", []stocked{
		{"vpc", Region, "network", "aws_vpc.main"}, {"volume", Region, "network", `module.site["blue"].aws_ebs_volume.data[0]`},
	}, nil},
	"estate_audit": {"platform", []stocked{
		{"vpc", Region, "network", "aws_vpc.main"}, {"vpc", Region, "network", "aws_vpc.forgotten"}, {"vpc", Region, "network", "aws_vpc.twice"},
		{"vpc", "eu-central-1", "network", "aws_vpc.twice"}, {"vpc", Region, "others", "aws_vpc.main"},
	}, []string{"Check block assertion failed", "orphan: vpc-", "of aws_vpc.forgotten", "of aws_vpc.twice. 2 resources are tagged with this address", "missing: no object of aws_eip.lost[0]"}},
}

// TestSurveys applies the examples of the data sources over an estate.
func TestSurveys(t *testing.T) {
	for name, s := range surveys {
		t.Run(name, func(t *testing.T) {
			withCLI(t, func(t *testing.T, w *Workspace) {
				for _, o := range s.objects {
					o.stock(t, w.AWS)
				}
				w.Env = append(w.Env, "TF_VAR_state_list=aws_vpc.main\naws_vpc.twice\naws_eip.lost[0]\ndata.aws_ami.x\n")
				file := filepath.Join(examplesDir, "data-sources", name, "data-source.tf")
				start(t, w, s.estate, "")
				must(t, w.CopyFile(file, "main.tf"))
				w.Apply(t.Context()).Must(t).MustSay(t, s.says...)
				mustShow(t, name, file, outputs(t, w))
				w.Plan(t.Context()).MustBeEmpty(t)
			})
		})
	}
}

func (o stocked) stock(t *testing.T, a *AWS) {
	t.Helper()
	ctx, tags := t.Context(), map[string]string{}
	if o.address != "" {
		address, err := markers.Parse(o.address)
		must(t, err)
		marker := markers.Marker{Estate: o.estate, Address: address}
		if address.Slotted() {
			marker.Slot = aws.Uint32(uint32(address.Index.Number))
		}
		tags, err = marker.Tags()
		must(t, err)
	}
	tags["Name"] = "main"
	there := &AWS{Clients: a.In(o.region)}
	var err error
	switch o.kind {
	case "vpc":
		_, err = there.MakeVPC(ctx, tags)
	case "eip":
		err = there.makeEIP(ctx, tags)
	case "role":
		err = there.MakeRole(ctx, "deploy", tags)
	case "volume": // of a type that the provider lacks
		_, err = there.EC2.CreateVolume(ctx, &ec2.CreateVolumeInput{
			AvailabilityZone: aws.String(o.region + "a"), Size: aws.Int32(1), TagSpecifications: specified(ec2types.ResourceTypeVolume, tags),
		})
	}
	must(t, err)
}

func (a *AWS) makeEIP(ctx context.Context, tags map[string]string) error {
	_, err := a.EC2.AllocateAddress(ctx, &ec2.AllocateAddressInput{TagSpecifications: specified(ec2types.ResourceTypeElasticIp, tags)})
	return err
}
