package mirror

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"runtime"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// Others returns the executables that init has installed in dir for the locked providers apart from hashicorp/aws, by source address.
func Others(dir string) (map[string]string, error) {
	locks, err := locksOf(dir, func(provider string) bool { return provider != source })
	root, out := filepath.Join(tfcli.DataDir(dir), "providers"), map[string]string{}
	for _, l := range locks {
		found, _ := fs.Glob(os.DirFS(root), path.Join(l.Source, l.Version, runtime.GOOS+"_*", "terraform-provider-"+path.Base(l.Source)+"*"))
		if len(found) > 0 {
			best := slices.MaxFunc(found, func(a, b string) int { return preference(root, a) - preference(root, b) })
			out[l.Source] = filepath.Join(root, filepath.FromSlash(best))
		}
	}
	return out, err
}
