package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/hashicorp/hcl/v2/hclwrite"
)

// The functions of this file damage the arguments of one block. Each reports whether the block has what it changes.

// namedBy has the argument with a resource's own name, where that is not name or name_prefix. It has none for a type whose
// name cannot be nearly right: a DNS name, or the name of another resource.
var namedBy = map[string][]string{
	"aws_accessanalyzer_analyzer":              {"analyzer_name"},
	"aws_cloudwatch_event_target":              {"target_id"},
	"aws_cloudwatch_metric_alarm":              {"alarm_name"},
	"aws_config_configuration_recorder_status": nil,
	"aws_db_instance":                          {"identifier", "identifier_prefix"},
	"aws_ecs_task_definition":                  {"family"},
	"aws_efs_file_system":                      {"creation_token"},
	"aws_eks_fargate_profile":                  {"fargate_profile_name"},
	"aws_elasticache_replication_group":        {"replication_group_id"},
	"aws_key_pair":                             {"key_name", "key_name_prefix"},
	"aws_lambda_function":                      {"function_name"},
	"aws_lambda_permission":                    {"statement_id"},
	"aws_rds_cluster":                          {"cluster_identifier"},
	"aws_rds_cluster_instance":                 {"identifier"},
	"aws_route53_record":                       nil,
	"aws_route53_zone":                         nil,
	"aws_s3_bucket":                            {"bucket", "bucket_prefix"},
}

func nameArguments(resourceType string) []string {
	if names, ok := namedBy[resourceType]; ok {
		return names
	}
	return []string{"name", "name_prefix"}
}

// nameArgument returns the first argument with which a block names its resource, or "".
func nameArgument(block *hclwrite.Block) string {
	if set := setAmong(block, nameArguments(block.Labels()[0])); len(set) > 0 {
		return set[0]
	}
	return ""
}

// lowerCaseOnly begins the types whose names cannot have a capital letter.
var lowerCaseOnly = []string{"aws_db_", "aws_ecr_", "aws_elasticache_", "aws_rds_", "aws_redshift_", "aws_s3_"}

// changeName changes every argument that can give the name, because a module may choose between them.
func changeName(block *hclwrite.Block, variant int) bool {
	resourceType := block.Labels()[0]
	capitals := !slices.ContainsFunc(lowerCaseOnly, func(prefix string) bool { return strings.HasPrefix(resourceType, prefix) })
	names := setAmong(block, nameArguments(resourceType))
	for _, name := range names {
		setArgument(block, name, editText(argument(block, name), renaming(variant, capitals)))
	}
	return len(names) > 0
}

// changeNameTag edits the Name tag where the block spells it out, and otherwise sets one.
func changeNameTag(block *hclwrite.Block, variant int) bool {
	if !editTag(block, variant, func(key string) bool { return key == "Name" }) {
		mergeTag(block, "Name", strings.ReplaceAll(block.Labels()[1], "_", "-")+"-"+pick(otherWords, variant))
	}
	return true
}

// changeTag changes a tag other than Name. If the tags come from elsewhere, it takes the first, should there be one.
func changeTag(block *hclwrite.Block, variant int) bool {
	tags := argument(block, "tags")
	if editTag(block, variant, func(key string) bool { return key != "Name" }) {
		return true
	}
	if _, spelledOut := parseExpression(tags).(*hclsyntax.ObjectConsExpr); spelledOut || tags == "" {
		return false
	}
	first := fmt.Sprintf(`try([for key in keys(merge(%s)) : key if key != "Name"][0], "")`, tags)
	const format = `{ for key, value in merge(%s) : key => key == %s ? %q : value }`
	setArgument(block, "tags", fmt.Sprintf(format, tags, first, pick(otherWords, variant)))
	return true
}

// editTag changes the value of one of the tags that the block spells out.
func editTag(block *hclwrite.Block, variant int, wanted func(key string) bool) bool {
	tags := argument(block, "tags")
	values := itemValues(tags, wanted)
	if len(values) == 0 {
		return false
	}
	at := pick(values, variant).Range()
	changed := editText(string(at.SliceBytes([]byte(tags))), renaming(variant/len(values), true))
	setArgument(block, "tags", string(applyEdits([]byte(tags), []edit{{at, changed}})))
	return true
}

// dropTag drops all tags, the Name tag, or all others.
func dropTag(block *hclwrite.Block, variant int) bool {
	tags := argument(block, "tags")
	if comparison := pick([]string{"", "!=", "=="}, variant); comparison == "" || tags == "" {
		block.Body().RemoveAttribute("tags")
	} else {
		setArgument(block, "tags", fmt.Sprintf(`{ for key, value in merge(%s) : key => value if key %s "Name" }`, tags, comparison))
	}
	return tags != ""
}

func addTag(block *hclwrite.Block, variant int) bool {
	mergeTag(block, pick([]string{"Team", "Tier", "Repository"}, variant), pick(otherWords, variant))
	return true
}

func mergeTag(block *hclwrite.Block, key, value string) {
	tags := fmt.Sprintf("{ %s = %q }", key, value)
	if old := argument(block, "tags"); old != "" {
		tags = fmt.Sprintf("merge(%s, %s)", old, tags)
	}
	setArgument(block, "tags", tags)
}

// addDefaultTag leaves a provider block with only an alias as it is, because a caller can pass it a provider.
func addDefaultTag(provider *hclwrite.Block) bool {
	body := provider.Body()
	if argument(provider, "alias") != "" && len(body.Attributes())+len(body.Blocks()) == 1 {
		return false
	}
	defaults := body.FirstMatchingBlock("default_tags", nil)
	if defaults == nil {
		defaults = body.AppendNewBlock("default_tags", nil)
	}
	mergeTag(defaults, "CostCenter", "engineering")
	return true
}

var descriptions = []string{"description", "alarm_description", "comment"}

func changeDescription(block *hclwrite.Block, _ int) bool {
	names := setAmong(block, descriptions)
	for _, name := range names {
		setArgument(block, name, fmt.Sprintf(`"Used for %s"`, strings.ReplaceAll(block.Labels()[1], "_", " ")))
	}
	return len(names) > 0
}

func dropDescription(block *hclwrite.Block, _ int) bool {
	names := setAmong(block, descriptions)
	remove(block.Body(), names...)
	return len(names) > 0
}

// setting is an argument whose value a person may get wrong while still meaning the same resource. A port or an address range is
// none: a rule or a subnet with another one is another resource.
type setting struct {
	values   [2]string // The second serves if the block has the first.
	required bool
}

var (
	onOrOff  = setting{values: [2]string{"true", "false"}}
	settings = map[string]setting{
		"allocated_storage":          {[2]string{"50", "100"}, true},
		"backup_retention_period":    {[2]string{"3", "14"}, false},
		"block_public_acls":          onOrOff,
		"deletion_window_in_days":    {[2]string{"14", "21"}, false},
		"desired_count":              {[2]string{"3", "2"}, false},
		"ebs_optimized":              onOrOff,
		"enable_dns_hostnames":       onOrOff,
		"enable_key_rotation":        onOrOff,
		"encrypted":                  onOrOff,
		"evaluation_periods":         {[2]string{"6", "12"}, true},
		"force_destroy":              onOrOff,
		"instance_class":             {[2]string{`"db.t3.large"`, `"db.t3.small"`}, true},
		"instance_type":              {[2]string{`"t3.large"`, `"t3.small"`}, true},
		"map_public_ip_on_launch":    onOrOff,
		"max_session_duration":       {[2]string{"7200", "14400"}, false},
		"memory_size":                {[2]string{"384", "768"}, false},
		"message_retention_seconds":  {[2]string{"172800", "604800"}, false},
		"multi_az":                   onOrOff,
		"path":                       {[2]string{`"/service/"`, `"/"`}, false},
		"private_dns_enabled":        onOrOff,
		"restrict_public_buckets":    onOrOff,
		"retention_in_days":          {[2]string{"60", "120"}, false},
		"storage_encrypted":          onOrOff,
		"threshold":                  {[2]string{"42", "75"}, true},
		"timeout":                    {[2]string{"45", "90"}, false},
		"ttl":                        {[2]string{"900", "120"}, true},
		"visibility_timeout_seconds": {[2]string{"45", "90"}, false},
	}
)

func changeValue(block *hclwrite.Block, variant int) bool {
	names := setAmong(block, sortedKeys(settings))
	if len(names) == 0 {
		return false
	}
	name := pick(names, variant)
	value := settings[name].values[0]
	if argument(block, name) == value {
		value = settings[name].values[1]
	}
	setArgument(block, name, value)
	return true
}

func dropValue(block *hclwrite.Block, variant int) bool {
	names := slices.DeleteFunc(setAmong(block, sortedKeys(settings)), func(name string) bool { return settings[name].required })
	return len(names) > 0 && block.Body().RemoveAttribute(pick(names, variant)) != nil
}

// dropAction shortens the first list of several actions in a policy that the block spells out in HCL.
func dropAction(block *hclwrite.Block) bool {
	for _, statement := range block.Body().Blocks() {
		if shorter, ok := withoutLastElement(argument(statement, "actions")); ok {
			setArgument(statement, "actions", shorter)
			return true
		}
	}
	policy := []byte(argument(block, "policy"))
	for _, actions := range itemValues(string(policy), func(key string) bool { return key == "Action" }) {
		if shorter, ok := withoutLastElement(string(actions.Range().SliceBytes(policy))); ok {
			setArgument(block, "policy", string(applyEdits(policy, []edit{{actions.Range(), shorter}})))
			return true
		}
	}
	return false
}
