package report

import (
	"cmp"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
)

// This file names the services that have the live values.

// aws is the Service of hashicorp/aws and of the native provider.
const aws = "AWS"

// Service returns what has the live values of a type, for the middle of a sentence.
func Service(typeName string) string {
	if inventory.IsAWSType(typeName) {
		return aws
	}
	switch prefix, _, _ := strings.Cut(typeName, "_"); prefix {
	case "kubernetes", "kubectl", "helm":
		return "Kubernetes"
	case "postgresql":
		return "PostgreSQL"
	}
	return "the provider's service"
}

// Services is Service for several types. Without any, it returns AWS.
func Services(typeNames []string) string {
	var all []string
	for _, name := range typeNames {
		all = append(all, Service(name))
	}
	slices.Sort(all)
	return cmp.Or(strings.Join(slices.Compact(all), " and "), aws)
}

// Capitalized returns a text as the start of a sentence.
func Capitalized(text string) string {
	first := min(len(text), 1)
	return strings.ToUpper(text[:first]) + text[first:]
}
