package discovery

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/cloudformation"
	cfntypes "github.com/aws/aws-sdk-go-v2/service/cloudformation/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// This file finds the stack of a resource that has no stack tags, by its physical ID.

// physicalID says how CloudFormation names the resources of a type.
type physicalID struct {
	// types are CloudFormation's, and attribute is the one of hashicorp/aws that has the ID.
	types, attribute string
}

// withoutStackTags has the types that get no stack tags, or got none in earlier years. The sources are the issues 96, 277, 527, 652, 1098,
// 1360, 1501 and 1966 of aws-cloudformation/cloudformation-coverage-roadmap. Groups, aliases and dashboards take no tags at all.
var withoutStackTags = map[string]physicalID{
	"aws_acm_certificate":         {"AWS::CertificateManager::Certificate", "arn"},
	"aws_cloudfront_distribution": {"AWS::CloudFront::Distribution", "id"},
	"aws_cloudtrail":              {"AWS::CloudTrail::Trail", "name"},
	"aws_cloudwatch_dashboard":    {"AWS::CloudWatch::Dashboard", "id"},
	"aws_cloudwatch_event_rule":   {"AWS::Events::Rule", "name"},
	"aws_codebuild_project":       {"AWS::CodeBuild::Project", "name"},
	"aws_dynamodb_table":          {"AWS::DynamoDB::Table AWS::DynamoDB::GlobalTable", "id"},
	"aws_flow_log":                {"AWS::EC2::FlowLog", "id"},
	"aws_iam_group":               {"AWS::IAM::Group", "id"},
	"aws_iam_instance_profile":    {"AWS::IAM::InstanceProfile", "id"},
	"aws_iam_policy":              {"AWS::IAM::ManagedPolicy", "arn"},
	"aws_iam_role":                {"AWS::IAM::Role", "id"},
	"aws_iam_user":                {"AWS::IAM::User", "id"},
	"aws_kms_alias":               {"AWS::KMS::Alias", "id"},
	"aws_lb":                      {"AWS::ElasticLoadBalancingV2::LoadBalancer", "arn"},
	"aws_rds_cluster":             {"AWS::RDS::DBCluster", "id"},
	"aws_sns_topic":               {"AWS::SNS::Topic", "arn"},
	"aws_sqs_queue":               {"AWS::SQS::Queue", "id"},
}

// PhysicalID returns the ID by which CloudFormation knows a resource whose tags may not show its stack, and otherwise "".
func PhysicalID(typeName string, state tfvalue.Object) string {
	id := state.GetString(withoutStackTags[awstypes.Name(typeName)].attribute)
	if bus := lastPart(state.GetString("event_bus_name")); id != "" && bus != "" && bus != "default" {
		return bus + "|" + id
	}
	return id
}

// StackName identifies a stack. ID is its ARN.
type StackName struct{ ID, Name string }

// stackMember is a resource of a stack.
type stackMember struct{ resourceType, physicalID string }

// memberOf spells a member in one way. The URL of a queue has several hosts.
func memberOf(resourceType, id string) stackMember {
	if resourceType == "AWS::SQS::Queue" {
		id = lastPart(id)
	}
	return stackMember{resourceType, id}
}

// stackIndex is what has been learned about the stacks of a region.
type stackIndex struct {
	// members has a StackName for each member, and listed has the IDs of the stacks whose members are all in there.
	members, listed sync.Map

	// mu is held while CloudFormation is asked about physical IDs.
	mu sync.Mutex
	// live has the stacks once isStarted is set. mayNotList is set after a denied listing. asked counts the calls with a physical ID.
	live                  []StackName
	isStarted, mayNotList bool
	asked                 int
	// failure ends the calls.
	failure error
}

func (x *stackIndex) add(stack StackName, resourceType, id *string, status cfntypes.ResourceStatus) {
	if status != cfntypes.ResourceStatusDeleteComplete && status != cfntypes.ResourceStatusDeleteSkipped {
		x.members.Store(memberOf(aws.ToString(resourceType), aws.ToString(id)), stack)
	}
}

func (x *stackIndex) find(typeName, id string) (StackName, bool) {
	for resourceType := range strings.FieldsSeq(withoutStackTags[awstypes.Name(typeName)].types) {
		if stored, ok := x.members.Load(memberOf(resourceType, id)); ok {
			stack, _ := stored.(StackName) // add stores nothing else
			return stack, true
		}
	}
	return StackName{}, false
}

// StacksOf returns the live stacks in the session's region that have some resources of a type, by their results of PhysicalID. With an
// error it returns what it knows from earlier calls, and it makes no further call in that region.
//
// A call can ask about one resource or list one stack, so it does whichever needs fewer. A region without stacks costs one call.
func StacksOf(ctx context.Context, s *awsclient.Session, typeName string, ids []string) (map[string]StackName, error) {
	x := awsclient.Kept[stackIndex](s)
	x.mu.Lock()
	defer x.mu.Unlock()
	isKnown := func(id string) bool { _, ok := x.find(typeName, id); return ok }
	unknown, err := slices.DeleteFunc(slices.Clone(ids), isKnown), x.failure
	if len(unknown) > 0 && err == nil {
		if err = x.search(ctx, s, unknown, isKnown); ctx.Err() == nil {
			x.failure = err
		}
	}
	out := map[string]StackName{}
	for _, id := range ids {
		if stack, ok := x.find(typeName, id); ok {
			out[id] = stack
		}
	}
	if !slices.ContainsFunc(unknown, func(id string) bool { return !isKnown(id) }) {
		return out, nil
	}
	return out, err
}

// search adds the stacks of some physical IDs to the index.
func (x *stackIndex) search(ctx context.Context, s *awsclient.Session, ids []string, isKnown func(string) bool) error {
	if err := x.start(ctx, s); err != nil {
		return err
	}
	for n, id := range ids {
		if !x.mayNotList && len(x.unlisted()) <= x.asked+len(ids)-n {
			err := x.listAll(ctx, s, x.unlisted())
			if x.mayNotList = awsclient.IsDenied(err); !x.mayNotList {
				return err
			}
		}
		if isKnown(id) {
			continue
		}
		stack, err := x.describe(ctx, s, id)
		// The response ends after 100 resources. And if resources of several types have the ID, it has the stack of only one.
		if err == nil && stack != nil && !isKnown(id) {
			err = x.listAll(ctx, s, []StackName{*stack})
		}
		if err == nil && stack != nil && !isKnown(id) {
			err = x.listAll(ctx, s, x.unlisted())
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// firstCallLimit keeps a network without a route to CloudFormation from delaying a run.
const firstCallLimit = 45 * time.Second

// start lists the live stacks, once.
func (x *stackIndex) start(ctx context.Context, s *awsclient.Session) error {
	if x.isStarted {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, firstCallLimit)
	defer cancel()
	isDeleted := func(status cfntypes.StackStatus) bool { return status == cfntypes.StackStatusDeleteComplete }
	in := &cloudformation.ListStacksInput{StackStatusFilter: slices.DeleteFunc(cfntypes.StackStatus("").Values(), isDeleted)}
	var live []StackName
	err := eachPage(ctx, cloudformation.NewListStacksPaginator(cloudformationAPI(s), in), func(page *cloudformation.ListStacksOutput) {
		for _, stack := range page.StackSummaries {
			live = append(live, StackName{aws.ToString(stack.StackId), aws.ToString(stack.StackName)})
		}
	})
	if x.mayNotList = awsclient.IsDenied(err); err != nil && !x.mayNotList {
		return fmt.Errorf("listing the stacks in %s: %w", s.Region, err)
	}
	x.live, x.isStarted = live, true
	return nil
}

func (x *stackIndex) unlisted() []StackName {
	return slices.DeleteFunc(slices.Clone(x.live), func(stack StackName) bool { _, ok := x.listed.Load(stack.ID); return ok })
}

func (x *stackIndex) listAll(ctx context.Context, s *awsclient.Session, stacks []StackName) error {
	_, err := inParallel(ctx, stacks, func(ctx context.Context, stack StackName) (map[string]bool, error) {
		all, err := listMembers(ctx, s, stack)
		if err != nil && !isNoStack(err) { // else it has been deleted since
			return nil, fmt.Errorf("listing the resources of the stack %s: %w", stack.Name, err)
		}
		x.listed.Store(stack.ID, true)
		return all, nil
	})
	return err
}

// describe adds the resources of the stack that has a physical ID. It returns that stack, or nil.
func (x *stackIndex) describe(ctx context.Context, s *awsclient.Session, id string) (stack *StackName, _ error) {
	x.asked++
	out, err := cloudformationAPI(s).DescribeStackResources(ctx, &cloudformation.DescribeStackResourcesInput{PhysicalResourceId: &id})
	if isNoStack(err) {
		return nil, nil
	} else if err != nil {
		return nil, fmt.Errorf("asking for the stack of %s: %w", id, err)
	}
	for _, r := range out.StackResources {
		stack = &StackName{aws.ToString(r.StackId), aws.ToString(r.StackName)}
		x.add(*stack, r.ResourceType, r.PhysicalResourceId, r.ResourceStatus)
	}
	return stack, nil
}

// isNoStack reports whether CloudFormation has responded "Stack for ID does not exist" or "Stack with id ID does not exist".
func isNoStack(err error) bool {
	return awsclient.HasCode(err, "ValidationError") && strings.HasSuffix(awsclient.Message(err), " does not exist")
}

// listMembers returns the logical IDs of a stack's resources, and adds those resources to the index of the session's region.
func listMembers(ctx context.Context, s *awsclient.Session, stack StackName) (map[string]bool, error) {
	return awsclient.Memo(s, "members of "+stack.ID, func() (map[string]bool, error) {
		x, all := awsclient.Kept[stackIndex](s), map[string]bool{}
		pages := cloudformation.NewListStackResourcesPaginator(cloudformationAPI(s), &cloudformation.ListStackResourcesInput{StackName: &stack.ID})
		err := eachPage(ctx, pages, func(page *cloudformation.ListStackResourcesOutput) {
			for _, r := range page.StackResourceSummaries {
				all[aws.ToString(r.LogicalResourceId)] = true
				x.add(stack, r.ResourceType, r.PhysicalResourceId, r.ResourceStatus)
			}
		})
		if err == nil && all[""] {
			err = errors.New("a resource has no logical ID")
		}
		if err != nil {
			return nil, err
		}
		x.listed.Store(stack.ID, true)
		return all, nil
	})
}
