// Package imports derives the import ID of a resource from its ARN, or from the arguments that name it.
//
// It serves resources that were found by their tags, of which only the ARN is known, and resources that no listing shows.
// The IDs are those of hashicorp/aws v6. The facts about each type are in package awstypes.
//
// The package does no I/O, so it cannot tell whether a resource exists, whether it is a VPC's default one, or which engine
// a database runs. An ID has no region: for a regional type outside the provider's region, the caller appends @REGION. A
// known type is not necessarily listed by the Resource Groups Tagging API, whose GetResources omits IAM roles and users
// and Auto Scaling groups (https://docs.aws.amazon.com/resourcegroupstagging/latest/APIReference/supported-services.html).
package imports

import (
	"fmt"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
)

// Known reports whether a type's ARN formats are known, so that Of can return an ID or explain why the ARN gives none.
func Known(resourceType string) bool { return len(awstypes.Of(resourceType).ARNs) > 0 }

// Of returns the ID that imports a resource as a type such as "aws_sqs_queue". The error explains why there is none.
// estate_T has the same IDs as aws_T, whether or not that native type exists.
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

// escapeForNative adds the prefix id= to an ID that the import of a native type would misread, since it tries an address
// first. A log group can be named like an address, and a role can be named id=x.
func escapeForNative(resourceType, id string) string {
	if strings.HasPrefix(resourceType, "estate_") && (strings.HasPrefix(id, "id=") || strings.Contains(id, resourceType+".")) {
		return "id=" + id
	}
	return id
}

// Types returns the sorted resource types of hashicorp/aws that an ARN can belong to. There are several if their ARNs look
// the same, as for a VPC and the default VPC, or for the database engines. It includes types whose import ID cannot be
// derived from the ARN.
func Types(resourceARN string) []string {
	a, err := arn.Parse(resourceARN)
	if err != nil {
		return nil
	}
	return awstypes.WithARN(a)
}

// OfEC2 reports whether a type belongs to the EC2 API, as far as the table and its name show.
func OfEC2(resourceType string) bool {
	return awstypes.Of(resourceType).IDPrefix != "" || awstypes.ServiceOf(resourceType).EC2
}

// Parts returns the arguments and IDs in the ARN of a resource, by argument name, or nil if the ARN is not of the type.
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
