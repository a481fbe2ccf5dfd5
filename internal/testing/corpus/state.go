package main

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"strings"
)

// ids holds the ids of a state's AWS resource instances by address.
type ids map[string]string

// state holds the managed resource instances of all providers by address.
type state map[string]stateInstance

type stateInstance struct {
	id  string
	aws bool
}

// identifiedBy names the attributes that stand in for the id where hashicorp/aws makes one up from the clock, or
// has several spellings of it.
var identifiedBy = map[string][]string{
	"aws_acm_certificate_validation":  {"certificate_arn"},
	"aws_alb_target_group_attachment": {"target_group_arn", "target_id", "port"},
	"aws_autoscaling_attachment":      {"autoscaling_group_name", "elb", "lb_target_group_arn"},
	"aws_iam_group_policy_attachment": {"group", "policy_arn"},
	"aws_iam_role_policy_attachment":  {"role", "policy_arn"},
	"aws_iam_user_group_membership":   {"user", "groups"},
	"aws_iam_user_policy_attachment":  {"user", "policy_arn"},
	"aws_lb_target_group_attachment":  {"target_group_arn", "target_id", "port"},
	"aws_route53_record":              {"zone_id", "name", "type", "set_identifier"},

	// A region has one. A create takes the account's number as the id, and an import keeps any text.
	"aws_api_gateway_account": {"region", "cloudwatch_role_arn"},

	// A create appends the expected owner to the id, and an import does not.
	"aws_s3_bucket_lifecycle_configuration": {"bucket", "expected_bucket_owner"},
}

// readIDs reads a state file. Resources of other providers are left out: a regenerated random value matters only if it
// reaches AWS, and then it shows as another id or as a write.
func readIDs(path string) (ids, error) {
	all, err := readState(path)
	found := ids{}
	for address, instance := range all {
		if instance.aws {
			found[address] = instance.id
		}
	}
	return found, err
}

func readState(path string) (state, error) {
	stored, err := readInstances(path)
	if err != nil {
		return nil, err
	}
	found := state{}
	for address, i := range stored {
		found[address] = stateInstance{identify(i.resourceType, i.attributes), strings.HasPrefix(i.resourceType, "aws_")}
	}
	return found, nil
}

type storedInstance struct {
	resourceType string
	attributes   map[string]any
}

// readInstances returns the managed resource instances of a state file by address.
func readInstances(path string) (map[string]storedInstance, error) {
	content, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	var file struct {
		Resources []struct {
			Module, Mode, Type, Name string
			Instances                []struct {
				Key        json.RawMessage `json:"index_key"`
				Attributes map[string]any
			}
		}
	}
	if err := json.Unmarshal(content, &file); err != nil {
		return nil, fmt.Errorf("reading %s: %w", path, err)
	}
	found := map[string]storedInstance{}
	for _, r := range file.Resources {
		if r.Mode != "managed" {
			continue
		}
		for _, instance := range r.Instances {
			address := strings.TrimPrefix(r.Module+"."+r.Type+"."+r.Name, ".")
			if instance.Key != nil {
				address += "[" + string(instance.Key) + "]"
			}
			found[address] = storedInstance{r.Type, instance.Attributes}
		}
	}
	return found, nil
}

// identify returns what must survive a recovery: an AWS resource's id, or the digest of a random value. The ids of
// other resources, such as terraform_data, matter only if a plan shows them.
func identify(resourceType string, attributes map[string]any) string {
	if strings.HasPrefix(resourceType, "random_") {
		return fmt.Sprintf("%.8x", sha256.Sum256(fmt.Append(nil, attributes["id"], attributes["result"], attributes["hex"])))
	}
	if !strings.HasPrefix(resourceType, "aws_") {
		return ""
	}
	names, special := identifiedBy[resourceType]
	if !special {
		names = []string{"id", "arn"} // Some types have no id, and all revisions of a task definition share one.
	}
	var parts []string
	for _, name := range names {
		if value := attributes[name]; value != nil && value != "" {
			parts = append(parts, fmt.Sprint(value))
		}
	}
	return strings.Join(parts, " ")
}
