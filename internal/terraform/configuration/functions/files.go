package functions

import (
	"crypto/md5"  //nolint:gosec // the language has it
	"crypto/sha1" //nolint:gosec // the language has it
	"crypto/sha256"
	"crypto/sha512"
	"encoding/base64"
	"encoding/hex"
	"hash"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/hashicorp/go-cty-funcs/filesystem"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/function"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/input"
)

// hashes are the hash functions and their encodings, by name. The variant for files has the prefix "file".
var hashes = map[string]struct {
	hash  func() hash.Hash
	write func([]byte) string
}{
	"base64sha256": {sha256.New, base64.StdEncoding.EncodeToString}, "base64sha512": {sha512.New, base64.StdEncoding.EncodeToString},
	"md5": {md5.New, hex.EncodeToString}, "sha1": {sha1.New, hex.EncodeToString},
	"sha256": {sha256.New, hex.EncodeToString}, "sha512": {sha512.New, hex.EncodeToString},
}

// files returns the functions that depend on the working directory, and the hash functions. They never read a pipe or a
// device, which would consume the CLI's input.
func (dir baseDir) files() map[string]function.Function {
	out := map[string]function.Function{
		"abspath": newFunction(cty.String, params(cty.String, "path"), func(args []cty.Value) (cty.Value, error) {
			path, err := filepath.Abs(dir.locate(args[0].AsString()))
			return cty.StringVal(filepath.ToSlash(path)), err
		}),
		"file":       unknownIf(dir.isDevice, dir.reader(false)),
		"filebase64": unknownIf(dir.isDevice, dir.reader(true)),
		"fileexists": filesystem.MakeFileExistsFunc(string(dir)),
		"fileset":    unknownIf(isUnportablePattern, filesystem.MakeFileSetFunc(string(dir))),
	}
	for name, d := range hashes {
		digest := func(content io.Reader) (cty.Value, error) {
			h := d.hash()
			_, err := io.Copy(h, content)
			return cty.StringVal(d.write(h.Sum(nil))), err
		}
		out[name] = newFunction(cty.String, params(cty.String, "str"), func(args []cty.Value) (cty.Value, error) {
			return digest(strings.NewReader(args[0].AsString()))
		})
		out["file"+name] = unknownIf(dir.isDevice, newFunction(cty.String, params(cty.String, "path"), func(args []cty.Value) (cty.Value, error) {
			file, err := os.Open(dir.expand(args[0])) // streamed, so that archives of any size can be hashed
			if err != nil {
				return cty.NilVal, err
			}
			defer func() { _ = file.Close() }() // nothing was written
			return digest(file)
		}))
	}
	return out
}

// reader returns the function file or filebase64, with a size limit.
func (dir baseDir) reader(asBase64 bool) function.Function {
	read := filesystem.MakeFileFunc(string(dir), asBase64)
	return newFunction(cty.String, params(cty.String, "path"), func(args []cty.Value) (cty.Value, error) {
		if info, err := os.Stat(dir.expand(args[0])); err == nil {
			if err := input.CheckSize(info.Size(), input.MaxSource); err != nil {
				return cty.NilVal, err
			}
		}
		return read.Call(args)
	})
}

// expand resolves a path that may be relative or start with a tilde.
func (dir baseDir) expand(path cty.Value) string {
	if expanded, err := filesystem.PathExpandFunc.Call([]cty.Value{path}); err == nil {
		path = expanded
	}
	return dir.locate(path.AsString())
}

func (dir baseDir) locate(path string) string {
	if filepath.IsAbs(path) {
		return path
	}
	return filepath.Join(string(dir), path)
}

func (dir baseDir) isDevice(args []cty.Value) bool {
	path, _ := args[0].Unmark()
	if !path.IsKnown() || path.IsNull() {
		return false
	}
	info, err := os.Stat(dir.expand(path))
	return err == nil && !info.Mode().IsRegular() && !info.IsDir()
}

// isUnportablePattern reports whether the CLIs, which use different versions of a glob library, may find different files.
func isUnportablePattern(args []cty.Value) bool {
	pattern, _ := args[1].Unmark()
	return pattern.IsKnown() && !pattern.IsNull() && strings.ContainsAny(pattern.AsString(), `[{\`)
}
