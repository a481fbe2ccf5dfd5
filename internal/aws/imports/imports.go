// Package imports tells what the import of a resource type wants, given the ARN of an object or the arguments that name it.
//
// It is for lists of objects that were found by their tags, where the ARN is all that is known of them, and for objects that no list
// shows. The ids are those of hashicorp/aws v6. All that is known is in package awstypes.
//
// The package does no I/O, so that it cannot tell whether the object exists, whether it is its VPC's default one, or which engine a
// database runs. An id holds no region: for another one than the provider's the caller adds @REGION, where the type is a regional one.
// That a type stands here does not say that the Resource Groups Tagging API lists it: its GetResources leaves out IAM's roles and users
// and Auto Scaling groups (https://docs.aws.amazon.com/resourcegroupstagging/latest/APIReference/supported-services.html).
package imports

import (
	"fmt"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
)

// Known tells whether the table has a type, so that Of has an answer for its ARNs or says why it has none.
func Known(resourceType string) bool { return len(awstypes.Of(resourceType).ARNs) > 0 }

// Of returns the string by which an object is imported as a resource of a type, such as "aws_sqs_queue". The error says why
// there is none. A type estate_x takes what aws_x takes; whether the provider serves that type is not asked.
func Of(resourceType, resourceARN string) (string, error) {
	name := awstypes.Name(resourceType)
	row := awstypes.Of(name)
	rows := row.ARNs
	documentation := "https://registry.terraform.io/providers/hashicorp/aws/latest/docs/resources/" + strings.TrimPrefix(name, "aws_") + "#import"
	switch {
	case !strings.HasPrefix(name, "aws_") || name == "aws_":
		return "", fmt.Errorf("%q is no resource type of AWS", resourceType)
	case len(rows) == 0 && row.ImportID != "":
		return "", fmt.Errorf("%s is imported by its arguments, and not by an ARN: %s", resourceType, strings.ToUpper(strings.NewReplacer("{", "", "}", "").Replace(row.ImportID)))
	case len(rows) == 0:
		return "", fmt.Errorf("what import wants for %q is not known here: see %s", resourceType, documentation)
	}
	a, err := arn.Parse(resourceARN)
	if err != nil {
		return "", fmt.Errorf("%q is no ARN", resourceARN)
	}
	for _, r := range rows {
		parts := r.Match(a)
		switch {
		case parts == nil:
			continue
		case r.Incomplete != "":
			return "", fmt.Errorf("the ARN of %s does not tell what import wants: %s; see %s", resourceType, r.Incomplete, documentation)
		}
		id, missing := awstypes.Expand(r.ImportID, awstypes.WithParts(a, func(name string) (string, bool) { return parts[name], true }))
		if missing != "" {
			return "", fmt.Errorf("import wants the %s, and %s tells none", missing, a)
		}
		return escapeForNative(resourceType, id), nil
	}
	if others := Types(resourceARN); len(others) > 0 {
		return "", fmt.Errorf("%s is of %s, not of %s", resourceARN, strings.Join(others, " or "), resourceType)
	}
	var forms []string
	for _, r := range rows {
		forms = append(forms, r.String())
	}
	return "", fmt.Errorf("%s is not of %s, whose ARNs are %s", resourceARN, resourceType, strings.Join(forms, " or "))
}

// escapeForNative marks a key that an import of this provider would take for something else: it tries an address of the type
// first, and id= says that what follows is the key. A log group may be named like an address, a role id=x.
func escapeForNative(resourceType, id string) string {
	if strings.HasPrefix(resourceType, "estate_") && (strings.HasPrefix(id, "id=") || strings.Contains(id, resourceType+".")) {
		return "id=" + id
	}
	return id
}

// Types returns the resource types of hashicorp/aws to which an ARN may belong, sorted; none where it knows none. They are
// several where ARNs do not differ, such as those of a VPC and of the default VPC, and those of the database engines. A type
// whose import id the ARN does not tell is among them.
func Types(resourceARN string) []string {
	a, err := arn.Parse(resourceARN)
	if err != nil {
		return nil
	}
	return awstypes.WithARN(a)
}

// OfEC2 tells whether objects of a type are made by EC2's API, as far as the table and the names of types say.
func OfEC2(resourceType string) bool {
	return awstypes.Of(resourceType).IDPrefix != "" || awstypes.ServiceOf(resourceType).EC2
}

// Parts are the arguments and ids that an ARN tells of an object of a type, by their names in the type's arguments; none where the ARN is not
// of the type.
func Parts(resourceType, resourceARN string) map[string]string {
	a, err := arn.Parse(resourceARN)
	if err != nil {
		return nil
	}
	for _, r := range awstypes.Of(resourceType).ARNs {
		if parts := r.Match(a); parts != nil {
			return parts
		}
	}
	return nil
}
