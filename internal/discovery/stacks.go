package discovery

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"github.com/aws/aws-sdk-go-v2/service/cloudformation"
	cfntypes "github.com/aws/aws-sdk-go-v2/service/cloudformation/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

// This file asks CloudFormation whether a stack still has the resources that bear its tags.

var cloudformationAPI = client("cloudformation", cloudformation.NewFromConfig)

// Stack is what CloudFormation says about a stack.
type Stack struct {
	IsDeleted bool
	// LogicalIDs are those of the stack's resources. It is nil if they are not known, or are changing.
	LogicalIDs map[string]bool
}

// HasDropped reports whether a resource has left a live stack, as one with DeletionPolicy Retain does when the template loses it.
func (s Stack) HasDropped(logicalID string) bool {
	return s.LogicalIDs != nil && logicalID != "" && !s.LogicalIDs[logicalID]
}

// ReadStack describes the stack with an ARN, in its own region. A name would not do, because a new stack may have it.
func ReadStack(ctx context.Context, s *awsclient.Session, id string) (Stack, error) {
	a, err := arn.Parse(id)
	if err != nil {
		return Stack{}, errors.New("no tag has the ID of the stack")
	} else if s.Account != "" && a.AccountID != s.Account { // CloudFormation would say that it does not exist
		return Stack{}, fmt.Errorf("the stack is in the account %s", a.AccountID)
	}
	out, err := cloudformationAPI(s.In(a.Region)).DescribeStacks(ctx, &cloudformation.DescribeStacksInput{StackName: &id})
	switch {
	// CloudFormation forgets a deleted stack after 90 days.
	case awsclient.HasCode(err, "ValidationError") && strings.Contains(err.Error(), id+" does not exist"):
		return Stack{IsDeleted: true}, nil
	case err != nil:
		return Stack{}, err
	case len(out.Stacks) != 1:
		return Stack{}, fmt.Errorf("the ID of the stack leads to %d stacks", len(out.Stacks))
	case out.Stacks[0].StackStatus == cfntypes.StackStatusDeleteComplete:
		return Stack{IsDeleted: true}, nil
	case !strings.HasSuffix(string(out.Stacks[0].StackStatus), "_COMPLETE"): // a rollback or a cleanup may still delete a resource
		return Stack{}, nil
	}
	// After a failure, the stack keeps every resource that has its tags.
	logicalIDs, _ := listMembers(ctx, s.In(a.Region), StackName{id, aws.ToString(out.Stacks[0].StackName)})
	return Stack{LogicalIDs: logicalIDs}, nil
}
