package standin

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
)

// namesTypes matches the files that can name types: configurations, states, queries, tests and scripts.
var namesTypes = regexp.MustCompile(`\.(tf|tofu|json|hcl|tfstate|sh)$`)

// Prepare is Serve for a command, with the types that its arguments and the files below its directory name.
func (p *Pool) Prepare(dir string, args, env []string) error {
	text := []byte(strings.Join(args, " "))
	files := os.DirFS(dir)
	err := fs.WalkDir(files, ".", func(path string, entry fs.DirEntry, _ error) error {
		if entry != nil && entry.Type().IsRegular() && namesTypes.MatchString(path) {
			contents, _ := fs.ReadFile(files, path) // another command may just have removed it
			text = append(append(text, ' '), contents...)
		}
		return nil
	})
	return errors.Join(err, p.Serve(text, env))
}

// Serve adds the types that a text names to those whose schemas are served. env has the NAME=value settings of the commands
// that follow. terraform-provider-estate stores schemas in the user's cache directory, so Serve deletes those that lack a type.
func (p *Pool) Serve(text []byte, env []string) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.caches[userCache(env)] = true
	before := len(p.named)
	if addTypes(p.named, append([]byte(alwaysServed+" "), text...)); len(p.named) == before {
		return nil
	}
	all, err := p.provider.schemas()
	for method, fields := range all {
		// A rename, because another command of the test may be reading the file.
		file := filepath.Join(p.dir, method)
		err = errors.Join(err, os.WriteFile(file+".new", only(fields, p.named), 0o600), os.Rename(file+".new", file))
	}
	for cache := range p.caches {
		stored, _ := filepath.Glob(filepath.Join(cache, "terraform-provider-estate", "terraform-provider-aws*")) // the pattern is valid
		for _, file := range stored {
			err = errors.Join(err, os.Remove(file))
		}
	}
	return err
}

// userCache returns what os.UserCacheDir returns in a process with these settings.
func userCache(env []string) string {
	values := map[string]string{}
	for _, setting := range env {
		name, value, _ := strings.Cut(setting, "=")
		values[name] = value
	}
	if runtime.GOOS == "darwin" {
		return filepath.Join(values["HOME"], "Library", "Caches")
	}
	return cmp.Or(values["XDG_CACHE_HOME"], filepath.Join(values["HOME"], ".cache"))
}
