package main

import (
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
)

// generatedValues has, by the beginning of a type's name, the attributes with a value that only a state is sure to have.
// Several attributes are spellings of one value.
var generatedValues = map[string][]string{
	"aws_iam_access_key":         {"secret"},
	"aws_iam_user_login_profile": {"password"},
	"random_":                    {"result", "hex", "b64_url", "b64_std", "base64"},
	"random_pet":                 {"id"},
	"time_":                      {"id"},
	"tls_":                       {"private_key_pem", "cert_pem", "cert_request_pem"},
}

// secretStores are the types whose values AWS returns, whether or not an import has found them.
var secretStores = []string{"aws_secretsmanager_secret_version", "aws_ssm_parameter"}

// goneValues lists the instances of a lost state with a generated value that another block uses, and that neither the pushed
// state nor a stored secret shows. used has the addresses of blocks, without instance keys.
func goneValues(lost, pushed map[string]storedInstance, used map[string]bool) (gone []string) {
	var shown []any
	for _, address := range sortedKeys(lost, pushed) {
		if shown = append(shown, pushed[address].attributes); slices.Contains(secretStores, lost[address].resourceType) {
			shown = append(shown, lost[address].attributes)
		}
	}
	for _, address := range sortedKeys(lost) {
		spellings := lost[address].generatedValue()
		isShown := func(text string) bool { return contains(shown, text) }
		if len(spellings) > 0 && used[instanceKey.ReplaceAllString(address, "")] && !slices.ContainsFunc(spellings, isShown) {
			gone = append(gone, address)
		}
	}
	return gone
}

func (i storedInstance) generatedValue() (spellings []string) {
	for prefix, names := range generatedValues {
		for _, name := range names {
			if value := i.attributes[name]; strings.HasPrefix(i.resourceType, prefix) && !isEmpty(value) {
				spellings = append(spellings, fmt.Sprint(value))
			}
		}
	}
	return spellings
}

// readUsedBlocks returns the blocks on which an instance of a state file depends.
func readUsedBlocks(path string) (map[string]bool, error) {
	content, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	var file struct {
		Resources []struct {
			Instances []struct{ Dependencies []string }
		}
	}
	if err := json.Unmarshal(content, &file); err != nil {
		return nil, fmt.Errorf("reading %s: %w", path, err)
	}
	used := map[string]bool{}
	for _, resource := range file.Resources {
		for _, instance := range resource.Instances {
			for _, block := range instance.Dependencies {
				used[block] = true
			}
		}
	}
	return used, nil
}

// checkNeedlessRefusal expects status 0 for a lost state whose plan was empty, unless a value is gone.
func (r *result) checkNeedlessRefusal(before plan, gone []string) {
	changes := func(address string) bool { return before[address].Action != "read" }
	switch {
	case r.written.Status == 0 || slices.ContainsFunc(sortedKeys(before), changes):
	case len(gone) > 0:
		r.notes = append(r.notes, "status 1, and no resource shows the value of "+strings.Join(gone, ", "))
	default:
		r.problems = append(r.problems, "import -write: status 1, although the plan before the loss was empty and all values exist")
	}
}
