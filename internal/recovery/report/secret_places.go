package report

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
)

// This file lists where the types of other providers have secrets that their schemas do not mark, or not in every release.

var (
	// secretPlaces matches a type and the names of a place, with a space between them. A manifest of any kind counts as one of a
	// Secret, because its kind may not be known. kubectl copies a whole Secret into an annotation.
	secretPlaces = regexp.MustCompile(`^(?:` + strings.Join([]string{
		`kubernetes_secret\w* (?:binary_)?data(?:_wo)?`,
		`kubernetes_manifest (?:manifest|object)\.(?:.*\.)?(?:data|stringData)`,
		`kube\w+ .*annotations\.kubectl\.kubernetes\.io/last-applied-configuration`,
		`kubectl_\w+ (?:yaml_\w+|live_manifest_incluster)`,
		`helm_\w+ (?:values|set\w*\.(?:.*\.)?value|set_sensitive|metadata\.(?:values|notes)|manifest|resources)`,
		`postgresql_\w+ password(?:_wo)?`,
	}, "|") + `)(?:\.|$)`)
	// manifests matches the arguments of kubernetes_manifest that have an object of any kind.
	manifests = regexp.MustCompile(`^kubernetes_manifest (?:manifest|object)$`)
)

// secretArguments returns the arguments of an instance that are set and have a secret, apart from those in ignore_changes.
func secretArguments(i *graph.Instance) (names []string) {
	for _, name := range slices.Sorted(maps.Keys(i.Request.Config)) {
		isIgnored := i.Ignores(name) || i.Resource != nil && slices.ContainsFunc(i.Resource.IgnoredPaths, func(path cty.Path) bool {
			return path.HasPrefix(cty.GetAttrPath(name))
		})
		if len(secretsIn(i.Address.Type, name, decode(i.Request.Config[name]))) > 0 && !isIgnored {
			names = append(names, name)
		}
	}
	return names
}

// secretsIn returns the texts at the secret places inside a value.
func secretsIn(typeName, names string, value any) (texts []string) {
	switch v := value.(type) {
	case []any:
		for _, element := range v {
			texts = append(texts, secretsIn(typeName, names, element)...)
		}
	case map[string]any:
		for name, field := range v {
			texts = append(texts, secretsIn(typeName, names+"."+name, field)...)
		}
	case string:
		if v != "" && IsSecretPlace(typeName, names) {
			texts = append(texts, v)
		}
	}
	return texts
}

// IsSecretPlace reports whether a type of another provider has a secret at or around a place, whatever its schema marks. names
// joins the names and keys with dots.
func IsSecretPlace(typeName, names string) bool {
	return !inventory.IsAWSType(typeName) && secretPlaces.MatchString(typeName+" "+names)
}

// isPublicInKubernetes reports whether a name is that of a value or a map which is meant to be read by others, as a tag is.
func isPublicInKubernetes(typeName, name string) bool {
	return strings.HasPrefix(typeName, "kubernetes_") && slices.Contains([]string{
		"labels", "match_labels", "matchLabels", "selector", "node_selector", "nodeSelector", "limits", "requests", "hard",
		"apiVersion", "kind", "name", "namespace", "image",
	}, name)
}

// mayHoldSecretInKubernetes reports whether people often put secrets below a name.
func mayHoldSecretInKubernetes(typeName, name string) bool {
	return strings.HasPrefix(typeName, "kubernetes_") && (name == "env" || name == "annotations")
}
