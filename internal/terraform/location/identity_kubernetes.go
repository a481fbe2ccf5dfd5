package location

import (
	"cmp"
	"os"
	"path/filepath"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/input"
)

// kubeconfig is the part of a kubeconfig file that leads to a cluster's address.
type kubeconfig struct {
	CurrentContext string `yaml:"current-context"`
	Contexts       []struct {
		Name    string
		Context struct{ Cluster string }
	}
	Clusters []struct {
		Name    string
		Cluster struct{ Server string }
	}
}

// Cluster identifies the cluster of a Kubernetes provider, which has the same settings as the backend. dir is the root module's directory.
func Cluster(settings map[string]any, dir string) string {
	return Backend{Config: settings}.cluster(dir)
}

// cluster identifies the cluster of a kubernetes backend by its address, because one kubeconfig file serves several
// clusters, and each user has another file. If the files do not give the address, the settings are used instead.
func (b Backend) cluster(dir string) string {
	if host := b.value("host", "KUBE_HOST"); host != "" {
		return host
	}
	paths := b.kubeconfigPaths()
	merged := readKubeconfigs(dir, paths)
	context := cmp.Or(b.value("config_context", "KUBE_CTX"), merged.CurrentContext)
	cluster := b.value("config_context_cluster", "KUBE_CTX_CLUSTER")
	for _, c := range merged.Contexts {
		if c.Name == context {
			cluster = cmp.Or(cluster, c.Context.Cluster)
		}
	}
	for _, c := range merged.Clusters {
		if c.Name == cluster && c.Cluster.Server != "" {
			return c.Cluster.Server
		}
	}
	return strings.Join(append(paths, context, cluster, os.Getenv("KUBERNETES_SERVICE_HOST")), "\x00")
}

func (b Backend) kubeconfigPaths() (paths []string) {
	if path := b.value("config_path", "KUBE_CONFIG_PATH"); path != "" {
		return []string{path}
	}
	list, _ := b.Config["config_paths"].([]any)
	for _, path := range list {
		paths = append(paths, text(path))
	}
	if len(paths) == 0 {
		return filepath.SplitList(os.Getenv("KUBE_CONFIG_PATHS"))
	}
	return paths
}

// readKubeconfigs merges files, of which the first wins. The CLI reports those that cannot be read.
func readKubeconfigs(dir string, paths []string) (merged kubeconfig) {
	const maxSize = 16 << 20
	for _, path := range paths {
		if rest, ok := strings.CutPrefix(path, "~"); ok {
			home, _ := os.UserHomeDir()
			path = home + rest
		} else if !filepath.IsAbs(path) {
			path = filepath.Join(dir, path)
		}
		var file kubeconfig
		if text, err := input.ReadFile(path, maxSize); err == nil && yaml.Unmarshal(text, &file) == nil {
			merged.CurrentContext = cmp.Or(merged.CurrentContext, file.CurrentContext)
			merged.Contexts, merged.Clusters = append(merged.Contexts, file.Contexts...), append(merged.Clusters, file.Clusters...)
		}
	}
	return merged
}
