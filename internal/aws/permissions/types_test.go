package permissions

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// more are actions that no type has: of the data sources over a whole estate, and of what looks for objects of hashicorp/aws; and of the
// commands that write tags on objects of any type.
var more = []string{
	"tag:GetResources", "ec2:DescribeInstances", "ec2:DescribeTags", "iam:ListPolicies",
	"iam:ListRoleTags", "iam:ListUserTags", "iam:TagUser", "iam:UntagUser", "tag:TagResources", "tag:UntagResources",
	"autoscaling:CreateOrUpdateTags", "autoscaling:DeleteTags", "autoscaling:DescribeTags",
	"s3:DeleteObjectTagging", "s3:GetObjectTagging", "s3:PutObjectTagging",
	"ecs:TagResource", "ecs:UntagResource", "events:TagResource", "events:UntagResource", "kms:TagResource", "kms:UntagResource",
	"lambda:TagResource", "lambda:UntagResource", "sns:TagResource", "sns:UntagResource", "sqs:TagQueue", "sqs:UntagQueue",
	"application-autoscaling:TagResource", "application-autoscaling:UntagResource", "budgets:TagResource", "budgets:UntagResource",
	"scheduler:TagResource", "scheduler:UntagResource", "shield:TagResource", "shield:UntagResource",
	"sso:TagResource", "sso:UntagResource",
}

// TestEveryCallIsListed reads from the source which API operations the types and the taggers call, and finds those whose action
// no type has, learned or by hand.
func TestEveryCallIsListed(t *testing.T) {
	listed := map[string]bool{}
	for _, needs := range Types() {
		for _, n := range needs {
			for _, action := range strings.Fields(n.Actions) {
				listed[action] = true
			}
		}
	}
	for _, action := range slices.Concat(Discovery(), Matching(), more) {
		listed[action] = true
	}
	calls := map[string]bool{}
	for _, dir := range []string{"../../discovery", "../../provider/service", "../awslist", "../tagging"} {
		err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
			if err != nil || d.IsDir() || filepath.Ext(path) != ".go" || strings.HasSuffix(path, "_test.go") {
				return err
			}
			file, err := parser.ParseFile(token.NewFileSet(), path, nil, 0)
			if err != nil {
				return err
			}
			ast.Inspect(file, func(n ast.Node) bool { return noteInput(n, calls) })
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	if len(calls) < 60 {
		t.Errorf("only %d calls were found in the source: %q", len(calls), slices.Sorted(maps.Keys(calls)))
	}
	for _, action := range slices.Sorted(maps.Keys(calls)) {
		if !listed[action] {
			t.Errorf("the provider calls what needs %s, and no type has it: add it to actions.yaml", action)
		}
	}
}

// noteInput notes the action of a call whose input is written out, such as &ec2.CreateVpcInput{…}.
func noteInput(n ast.Node, calls map[string]bool) bool {
	literal, ok := n.(*ast.CompositeLit)
	if !ok {
		return true
	}
	typ, ok := literal.Type.(*ast.SelectorExpr)
	if !ok {
		return true
	}
	service, isName := typ.X.(*ast.Ident)
	operation, isInput := strings.CutSuffix(typ.Sel.Name, "Input")
	if isName && isInput && !strings.HasSuffix(service.Name, "types") {
		calls[Action(service.Name, operation)] = true
	}
	return true
}
