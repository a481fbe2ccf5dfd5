package acceptance

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/netip"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/service/s3"
	s3types "github.com/aws/aws-sdk-go-v2/service/s3/types"
	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclwrite"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// This file checks that import takes no resource that has another key than the configured one, or is in another account.

func TestImportLeavesTheBucketOfAnotherAccount(t *testing.T) {
	tier.Needs(t, tier.CI)
	withCLI(t, func(t *testing.T, w *Workspace) {
		other, name := harness.Emulator.NewAccount(), bucketName("theirs")
		t.Cleanup(other.Close)
		_, err := other.Clients.S3.CreateBucket(t.Context(), &s3.CreateBucketInput{
			Bucket: &name, CreateBucketConfiguration: &s3types.CreateBucketConfiguration{LocationConstraint: Region},
		})
		must(t, err)
		startAWS(t, w, bare, AWSBlock(), fmt.Sprintf(`resource "aws_s3_bucket" "logs" { bucket = %q }`, name))
		if i := importedInstances(t, w)["aws_s3_bucket.logs"]; !strings.Contains(i.Reason, "belongs to another account than "+w.Account) {
			t.Errorf("got %+v and %+v", i, i.Match)
		}
	})
}

// TestOtherKeyOfTaggableTypes has the types of testdata/types that the emulator can create. Types that one API lists together, such
// as the engines of a database, get separate accounts, so that each resource is the only one that a read can return.
func TestOtherKeyOfTaggableTypes(t *testing.T) {
	tier.Needs(t, tier.All)
	dir := filepath.Join("testdata", "types")
	var batches [][]string
	seen := map[string][]string{}
	for _, r := range readBlocks(t, dir, "all") {
		row := awstypes.Of(r.typeName)
		kind := row.Name
		if like := awstypes.Of(row.SameARNAs); len(row.ARNs)+len(like.ARNs) > 0 {
			kind, _, _ = strings.Cut(slices.Concat(row.ARNs, like.ARNs)[0].Format, "{")
		}
		neverReady := r.typeName == "aws_opensearch_domain" // hashicorp/aws waits for the emulator's domain without an end
		if len(keyArguments(row)) == 0 || neverReady || slices.Contains(seen[kind], r.typeName) {
			continue
		}
		if len(seen[kind]) == len(batches) {
			batches = append(batches, nil)
		}
		batches[len(seen[kind])] = append(batches[len(seen[kind])], r.typeName)
		seen[kind] = append(seen[kind], r.typeName)
	}
	for n, types := range batches {
		t.Run(fmt.Sprint("account ", n), func(t *testing.T) {
			withCLI(t, func(t *testing.T, w *Workspace) {
				s, p := &survey{t: t, rows: readBlocks(t, dir, strings.Join(types, ","))}, &place{w, bare}
				w.Env = []string{"TF_CLI_ARGS_plan=-parallelism=20", "TF_CLI_ARGS_apply=-parallelism=50"}
				startAWS(t, w, bare, AWSBlock("max_retries = 2"), "")
				s.settle(p, func(r *row) *outcome { return &r.alone })
				checkOtherKeys(t, w)
			})
		})
	}
}

// TestOtherKeyOfOtherTypes has the other configurations of testdata, which include the untaggable types.
func TestOtherKeyOfOtherTypes(t *testing.T) {
	tier.Needs(t, tier.All)
	const alias = `resource "aws_iam_account_alias" "this" { account_alias = "payroll" }`
	for name, pattern := range map[string]string{"services": "emulator/*.tf", "derived": "derived/*.tf", "untagged": "untagged.tf"} {
		t.Run(name, func(t *testing.T) {
			withCLI(t, func(t *testing.T, w *Workspace) {
				main, region := alias+"\n", Region
				for _, file := range mustGlob(t, "testdata", pattern) {
					text, err := os.ReadFile(file)
					must(t, err)
					main += string(text)
				}
				switch name {
				case "services":
					region = globalRegion
				case "untagged":
					main = fmt.Sprintf(main, bucketName("keys"))
				}
				w.Env = []string{"TF_CLI_ARGS_apply=-parallelism=50"}
				startAWS(t, w, bare, AWSBlock("max_retries = 2", fmt.Sprintf("region = %q", region)), main)
				w.Apply(t.Context()).Must(t)
				checkOtherKeys(t, w)
			})
		})
	}
}

// keyArguments returns the arguments that together only one resource of a type can have.
func keyArguments(row awstypes.Type) []string {
	switch named := discovery.NamingArguments(row.Name); {
	case len(named) > 0 && !slices.Contains(named, "id"):
		return named
	case len(row.Unique) > 0:
		return row.Unique[0]
	}
	return row.LookupArguments()
}

// reference matches a reference to a managed resource.
var reference = regexp.MustCompile(`([^.\w"])(aws_\w+\.\w+)`)

// checkOtherKeys runs import without the state on the blocks in main.tf that have a key. Their references are replaced by values, so
// that each block is found on its own. The first run has the real keys, and shows that the second, with other keys, could find something.
func checkOtherKeys(t *testing.T, w *Workspace) {
	state := w.MustState(t)
	values, err := json.Marshal(valuesByBlock(state))
	must(t, err)
	must(t, w.Write("live.json", string(values)))
	must(t, w.Write("live.tf", `locals { live = jsondecode(file("live.json")) }`))
	must(t, w.ForgetState())
	source := reference.ReplaceAllString(workspaceFile(t, w, "main.tf"), `${1}local.live["$2"]`)
	file, diags := hclwrite.ParseConfig([]byte(source), "main.tf", hcl.InitialPos)
	if diags.HasErrors() {
		t.Fatal(diags)
	}
	var changes []func()
	for _, b := range file.Body().Blocks() {
		b.Body().RemoveAttribute("depends_on")
		if b.Type() != "resource" {
			continue
		}
		if name, value := otherKey(b, state); name != "" {
			changes = append(changes, func() { b.Body().SetAttributeValue(name, value) })
		} else {
			file.Body().RemoveBlock(b)
		}
	}

	must(t, w.Write("main.tf", string(file.Bytes())))
	same := importedInstances(t, w)
	for _, change := range changes {
		change()
	}
	must(t, w.Write("main.tf", string(file.Bytes())))
	other, checked := importedInstances(t, w), map[string]bool{}
	for _, address := range slices.Sorted(maps.Keys(same)) {
		if i := other[address]; isFound(i) {
			t.Errorf("%s has another key, and gets %s: %s", address, i.ID, i.Match.Evidence)
		}
		switch i := same[address]; {
		case isFound(i):
			checked[i.Type] = true
		case strings.Contains(i.Reason, "another resource in its place"), strings.Contains(i.Reason, "belongs to another account"):
			t.Errorf("%s has its real key, and its resource is rejected: %s", address, i.Reason)
		default:
			t.Logf("%s is %s with its real key, and %s with another: %s", address, i.Match.Status, other[address].Match.Status, i.Reason)
		}
	}
	t.Logf("%d types are found only with their real key: %q", len(checked), slices.Sorted(maps.Keys(checked)))
	if len(checked) == 0 {
		t.Error("nothing is found with its real key")
	}
}

func isFound(i report.Instance) bool {
	return i.Match.Status == match.StatusIdentified || i.Match.Status == match.StatusProposed
}

// importedInstances runs import, and returns the AWS resource instances by address.
func importedInstances(t *testing.T, w *Workspace) map[string]report.Instance {
	t.Helper()
	r := runInShell(t, w, "terraform-provider-estate import -json")
	var out struct {
		Import struct{ Instances []report.Instance }
	}
	if err := json.Unmarshal([]byte(r.Stdout), &out); err != nil || r.Exit > 1 {
		t.Fatalf("import exits with %d: %v\n%s%s", r.Exit, err, r.Stdout, r.Stderr)
	}
	all := map[string]report.Instance{}
	for _, i := range out.Import.Instances {
		if i.Match != nil {
			all[i.Address] = i
		}
	}
	return all
}

// valuesByBlock returns what a reference to each block gives. The instances of a block are a map, which count.index can index too.
func valuesByBlock(state map[string]Instance) map[string]any {
	out := map[string]any{}
	for address, i := range state {
		block, key, isIndexed := strings.Cut(address, "[")
		if !isIndexed {
			out[block] = i.Attributes
			continue
		}
		if out[block] == nil {
			out[block] = map[string]any{}
		}
		out[block].(map[string]any)[strings.Trim(key, `"]`)] = i.Attributes
	}
	return out
}

// otherKey returns the last argument of a block's key that can have another valid value, and that value. The name is "" if the block
// has no key or no resource.
func otherKey(b *hclwrite.Block, state map[string]Instance) (string, cty.Value) {
	block := strings.Join(b.Labels(), ".")
	addresses := slices.Sorted(maps.Keys(state))
	at := slices.IndexFunc(addresses, func(address string) bool { return address == block || strings.HasPrefix(address, block+"[") })
	if at < 0 || state[addresses[at]].Tainted {
		return "", cty.NilVal
	}
	key := keyArguments(awstypes.Of(b.Labels()[0]))
	for _, name := range slices.Backward(key) {
		if b.Body().GetAttribute(name) == nil || slices.Contains(enumerations, name) {
			continue
		}
		switch value := state[addresses[at]].Attributes[name].(type) {
		case float64:
			return name, cty.NumberFloatVal(value + 7)
		case string:
			if value != strings.ToUpper(value) || strings.ContainsAny(value, "0123456789") {
				return name, cty.StringVal(similarText(value))
			}
		}
	}
	return "", cty.NilVal
}

// enumerations are the arguments of keys that take only a few lower-case values.
var enumerations = []string{"protocol", "type", "acl", "scalable_dimension", "service_namespace", "notification_type"}

// similarText returns another value of the same form. A name loses its last letter, because listings select by prefix.
func similarText(value string) string {
	if prefix, err := netip.ParsePrefix(value); err == nil && !prefix.IsSingleIP() {
		return netip.PrefixFrom(prefix.Addr(), prefix.Bits()+1).String()
	}
	rest, last := value[:len(value)-1], value[len(value)-1]
	switch {
	case last >= '0' && last <= '9':
		return rest + fmt.Sprint((last-'0'+5)%10)
	case strings.ContainsAny(value, "0123456789") || len(value) < 4 || strings.ContainsAny(rest[len(rest)-1:], "-_./"):
		return rest + map[bool]string{true: "b", false: "a"}[last == 'a']
	}
	return rest
}
