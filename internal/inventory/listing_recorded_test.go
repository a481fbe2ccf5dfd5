package inventory

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

// recordedResource is a managed resource, with the ARNs that show its tags.
type recordedResource struct {
	address, arn string
	listedAs     []string
}

// TestRecordedListings treats each recorded response of GetResources as an estate in which nothing is wrong. It reads
// the files named *GetResources*.json below the directory in ESTATE_RECORDINGS, or else those in testdata. A file has
// the response at its top level, as the AWS CLI prints it, or under "data".
func TestRecordedListings(t *testing.T) {
	dir := os.DirFS(cmp.Or(os.Getenv("ESTATE_RECORDINGS"), "testdata"))
	responses, names := 0, map[string]bool{}
	err := fs.WalkDir(dir, ".", func(file string, _ fs.DirEntry, err error) error {
		if matches, _ := path.Match("*GetResources*.json", path.Base(file)); err != nil || !matches {
			return err
		}
		listed, err := readRecording(dir, file)
		responses++
		for _, name := range listed {
			names[name] = true
		}
		for _, finding := range falseFindings(t, recordedResources(listed)) {
			t.Errorf("%s: %s", file, finding)
		}
		return err
	})
	if err != nil || len(names) == 0 {
		t.Fatalf("read %d ARNs: %v", len(names), err)
	}
	t.Logf("%d responses with %d distinct ARNs", responses, len(names))
}

func readRecording(dir fs.FS, file string) (names []string, err error) {
	type response struct {
		ResourceTagMappingList []struct{ ResourceARN string }
	}
	var recorded struct {
		response
		Data response
	}
	text, err := fs.ReadFile(dir, file)
	if err != nil {
		return nil, err
	}
	if err := json.NewDecoder(bytes.NewReader(text)).Decode(&recorded); err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	for _, r := range append(recorded.ResourceTagMappingList, recorded.Data.ResourceTagMappingList...) {
		names = append(names, r.ResourceARN)
	}
	return slices.Compact(slices.Sorted(slices.Values(names))), nil
}

// derivedNames give, for an ARN that AWS makes up for another resource, the ARN of that resource.
var derivedNames = map[*regexp.Regexp]string{
	regexp.MustCompile(`^(.*:elasticache:.*):cluster:(.+?)(-\d{4})?-\d{3}$`): "$1:replicationgroup:$2",
	regexp.MustCompile(`^(.*:rds:.*):snapshot:rds:(.+)-\d{4}(-\d\d){4}$`):    "$1:db:$2",
}

var clusterByID = regexp.MustCompile(`^(.*:rds:.*:cluster:)cluster-\w{26}$`)

// recordedResources returns the resources that a listing shows. It does not use the code under test to tell which ARNs
// belong together.
func recordedResources(listed []string) []recordedResource {
	byARN, paired := map[string][]string{}, map[string]bool{}
	for _, name := range listed {
		owner := name
		for pattern, template := range derivedNames {
			if pattern.MatchString(name) {
				owner = pattern.ReplaceAllString(name, template)
			}
		}
		if match := clusterByID.FindStringSubmatch(name); match != nil {
			if n := slices.IndexFunc(listed, func(other string) bool {
				return strings.HasPrefix(other, match[1]) && !clusterByID.MatchString(other) && !paired[other]
			}); n >= 0 {
				owner, paired[listed[n]] = listed[n], true
			}
		}
		byARN[owner] = append(byARN[owner], owner, name)
	}
	var out []recordedResource
	for n, name := range slices.Sorted(maps.Keys(byARN)) {
		types := append(imports.Types(name), "aws_without_row")
		out = append(out, recordedResource{fmt.Sprintf("%s.r%d", types[0], n), name, byARN[name]})
	}
	return out
}

// falseFindings tags the resources, with and without an address, and returns what the commands get wrong about them.
func falseFindings(t *testing.T, resources []recordedResource) (out []string) {
	t.Helper()
	var entries []string
	addressed, unaddressed := tagsByARN{}, tagsByARN{}
	for n, r := range resources {
		binding := fmt.Sprintf("b%d@here", n)
		entries = append(entries, r.address, fmt.Sprintf(`"arn":%q,"tofu_binding":%q`, r.arn, binding))
		for _, name := range r.listedAs {
			addressed[name] = canned.OwnershipTags("shop " + binding + " " + r.address)
			unaddressed[name] = map[string]string{markers.EstateKey: "shop", markers.BindingKey: binding}
		}
	}
	inState := state(t, entries...)
	for _, listing := range []tagsByARN{addressed, unaddressed} {
		for estate, known := range map[string][]StateResource{"": inState, "shop": declaredOnly(inState)} {
			s, live := listInOneRegion(t, listing, Scope{Estate: estate, Known: known})
			managed := 0
			for _, o := range Audit(estate, Listed{Area{Session: s, Known: known}, live}) {
				if o.Class == InState {
					managed++
				} else if o.Class != Copied {
					out = append(out, fmt.Sprintf("audit -estate=%s: %s %s %s", estate, o.Class, o.ARN, o.Why))
				}
			}
			if managed > len(resources) {
				out = append(out, fmt.Sprintf("audit -estate=%s counts %d of %d resources", estate, managed, len(resources)))
			}
		}
	}
	return append(out, wrongImports(t, resources, addressed, declaredOnly(inState))...)
}

// wrongImports checks the ARNs of types with a known format, and the import IDs that recover finds for them.
func wrongImports(t *testing.T, resources []recordedResource, listing tagsByARN, known []StateResource) (out []string) {
	t.Helper()
	want := values{}
	for _, r := range resources {
		typeName, _, _ := strings.Cut(r.address, ".")
		a, err := arn.Parse(r.arn)
		if err != nil || !imports.CanBe(typeName, r.arn) {
			out = append(out, fmt.Sprintf("%s is rejected as an ARN of %s", r.arn, typeName))
		}
		if !imports.Known(typeName) {
			continue
		}
		incomplete := func(f *awstypes.ARN) bool { return f.Match(a) != nil && f.Incomplete != "" }
		if id, err := imports.Of(typeName, r.arn); err == nil {
			want[r.address] = id
		} else if !slices.ContainsFunc(awstypes.Of(typeName).ARNs, incomplete) {
			out = append(out, err.Error())
		}
	}
	s, live := listInOneRegion(t, listing, Scope{Estate: "shop", Known: known})
	for _, address := range slices.Sorted(maps.Keys(want)) {
		if id, err := importID(t, s, live, "shop", address); id != want[address] {
			out = append(out, fmt.Sprintf("recover imports %q instead of %q: %v", id, want[address], err))
		}
	}
	return out
}
