// Package place tells where the state of the present run lives. Estate and address say which object an instance is; they do not
// tell a state that was lost from one that is new. `test`, a second workspace and a copied folder begin with an empty state too,
// and would destroy at their end what they took over. So the binding on each object names the place of the state that holds it.
//
// OpenTofu and Terraform tell a provider nothing of it. But they start it in the folder of the root module, whose data directory
// names backend and workspace, and their own arguments can be read.
package place

import (
	"cmp"
	"crypto/sha256"
	"encoding/base32"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// Tool is one of the two that plan and apply.
type Tool int

// The tools. What is none is taken for OpenTofu.
const (
	OpenTofu Tool = iota
	Terraform
)

// Place is where a state lives.
type Place struct {
	// Word names it on objects, as BACKEND/WORKSPACE/HASH: short, without secrets, and the same for the same state.
	Word string
	// Test says that the run is `test`, whose state is empty at first and destroyed at its end. Each has a place of its own.
	Test bool
	// Tool is the one that runs.
	Tool Tool
	// Variables are the options -var and -var-file of the run, in their order.
	Variables []Option
	// Saved says that the run applies a plan that another one has made, and Part that it is for a part of the state alone.
	Saved, Part bool
	// Executable is the path of the CLI, or "" if no CLI has started this process.
	Executable string
	// PlanFile is the saved plan being applied, and StateFile the value of -state. A relative path starts at the root
	// module's directory, also with -chdir.
	PlanFile, StateFile string
	// Began is when the run has begun: what is younger was made by it, in whichever process.
	Began time.Time
	// Memory is shared by the provider processes of the command; nil where there is no CLI.
	Memory *Memory
}

// Here is the place of the run that started this process.
func Here() (Place, error) {
	// Earlier versions left variable values in this file. A read-only data directory is no reason to fail.
	_ = os.Remove(filepath.Join(DataDir("."), "tofu-estate.jsonl"))
	return In(".")
}

// In is the place of a run in a folder.
func In(dir string) (Place, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return Place{}, fmt.Errorf("finding the folder of the configuration: %w", err)
	}
	if followed, err := filepath.EvalSymlinks(dir); err == nil {
		dir = followed
	}
	host, err := os.Hostname()
	if err != nil {
		return Place{}, fmt.Errorf("finding the name of this machine: %w", err)
	}
	s := surroundings{dir: dir, host: host}
	if startedByCLI() {
		s.caller = parent()
	}
	return s.place()
}

// surroundings are what a provider sees of the run that started it.
type surroundings struct {
	dir, host string
	caller    caller
}

func (s surroundings) place() (p Place, err error) {
	data := DataDir(s.dir)
	if s.caller.id != "" {
		p.Memory = newMemory(data, s.caller)
	}
	p.Tool, p.Executable = s.caller.tool(), s.caller.cli()
	p.PlanFile, p.StateFile = s.caller.planFile(), s.caller.option("state")
	p.Began, p.Test, p.Saved = s.caller.began, s.caller.verb() == "test", p.PlanFile != ""
	options, _ := s.caller.parse()
	for _, o := range options {
		switch o.Name {
		case "var", "var-file":
			p.Variables = append(p.Variables, o)
		case "target", "target-file", "exclude", "exclude-file":
			p.Part = true
		}
	}
	workspace, err := Workspace(data)
	if err != nil {
		return p, err
	}
	p.Word, err = s.word(data, workspace)
	return p, err
}

func (s surroundings) word(data, workspace string) (string, error) {
	if s.caller.verb() == "test" {
		return word("test", workspace, s.host, s.caller.id), nil
	}
	if slug := os.Getenv("TFC_WORKSPACE_SLUG"); slug != "" { // a run on HCP Terraform itself, which puts a local backend in place of its own
		organization, name, _ := strings.Cut(slug, "/")
		return word("cloud", name, organization), nil
	}
	b, err := ReadBackend(data)
	if err != nil {
		return "", err
	}
	if b.Type == "cloud" || b.Type == "remote" {
		name, organization := b.workspace(workspace)
		return word("cloud", name, organization), nil
	}
	parts, ok := b.identity()
	if !ok { // a file, or a backend that nobody here knows: then it is the folder that tells states apart
		parts = append(parts, s.host, s.dir, s.caller.option("state"))
	}
	return word(b.Type, workspace, parts...), nil
}

// WithBackend returns the place with another remote backend. Any other backend leaves it as it is.
func (p Place) WithBackend(b Backend, workspace string) Place {
	if parts, remote := b.identity(); remote {
		p.Word = word(b.Type, workspace, parts...)
	}
	return p
}

// DataDir is where the tools, run in a folder, keep what init has found.
func DataDir(dir string) string {
	data := cmp.Or(strings.TrimSpace(os.Getenv("TF_DATA_DIR")), ".terraform")
	if filepath.IsAbs(data) {
		return data
	}
	return filepath.Join(dir, data)
}

// Workspace is the one that is selected in a data directory.
func Workspace(data string) (string, error) {
	if name := os.Getenv("TF_WORKSPACE"); name != "" {
		return name, nil
	}
	name, err := os.ReadFile(filepath.Join(data, "environment")) //nolint:gosec // G304: the file that the tools write.
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return "", fmt.Errorf("reading which workspace is selected: %w", err)
	}
	return cmp.Or(strings.TrimSpace(string(name)), "default"), nil
}

// longestName bounds a workspace's name in a word. The hash holds it whole.
const longestName = 64

// word writes a place as a tag can carry it. Only the hash tells places apart; the rest is for people.
func word(kind, workspace string, parts ...string) string {
	sum := sha256.Sum256([]byte(strings.Join(append([]string{kind, workspace}, parts...), "\x00")))
	hash := strings.ToLower(base32.HexEncoding.EncodeToString(sum[:5]))
	readable := []rune(strings.Map(func(r rune) rune {
		if r < unicode.MaxASCII && (unicode.IsLetter(r) || unicode.IsDigit(r) || strings.ContainsRune("-_.", r)) {
			return r
		}
		return '_'
	}, workspace))
	return kind + "/" + string(readable[:min(len(readable), longestName)]) + "/" + hash
}

// IsApart tells whether what carries this binding was made by this very run of test. That has a state for each module that it applies, all
// at this place, and their objects have nothing to do with each other.
func (p Place) IsApart(binding string) bool {
	return p.Test && markers.BindingPlace(binding) == p.Word
}

// Holds tells whether a create of this run may take over what carries this binding: no state holds it, or the one at this place does,
// which then was lost. What was there before a test no state of its may take.
func (p Place) Holds(binding string) bool {
	if binding == "" {
		return !p.Test
	}
	return markers.BindingPlace(binding) == p.Word
}

// Backend is where a state is kept, with its settings.
type Backend struct {
	Type   string
	Config map[string]any
	// StateStore reports that a provider stores the state (a state_store block). Type is "local" then.
	StateStore bool `json:"-"`
}

// ReadBackend reads what init has written into the data directory of the configured backend; a local one without settings where there is none.
func ReadBackend(data string) (Backend, error) {
	var record struct {
		Backend    Backend
		StateStore *struct{} `json:"state_store"`
	}
	file, err := os.ReadFile(filepath.Join(data, "terraform.tfstate")) //nolint:gosec // G304: the file that init writes.
	if err == nil {
		err = json.Unmarshal(file, &record)
	}
	switch {
	case err != nil && !errors.Is(err, fs.ErrNotExist):
		return Backend{}, fmt.Errorf("reading which backend keeps the state: %w", err)
	case record.Backend.Type == "":
		return Backend{Type: "local", StateStore: record.StateStore != nil}, nil
	}
	return record.Backend, nil
}

// setting is an argument of a backend, and the environment variable that may stand in for it.
type setting struct{ name, env string }

// telling are, for each kind of backend, the settings by which one state differs from another. Credentials, locks and encryption
// change and leave the state the same.
var telling = map[string][]setting{
	"azurerm":    {{"storage_account_name", ""}, {"container_name", ""}, {"key", ""}},
	"consul":     {{"address", "CONSUL_HTTP_ADDR"}, {"path", ""}},
	"cos":        {{"bucket", ""}, {"prefix", ""}, {"key", ""}},
	"gcs":        {{"bucket", ""}, {"prefix", ""}},
	"http":       {{"address", "TF_HTTP_ADDRESS"}},
	"kubernetes": {{"host", "KUBE_HOST"}, {"namespace", "KUBE_NAMESPACE"}, {"secret_suffix", ""}},
	"oci":        {{"namespace", ""}, {"bucket", ""}, {"key", ""}},
	"oss":        {{"bucket", ""}, {"prefix", ""}, {"key", ""}},
	"pg":         {{"conn_str", "PG_CONN_STR"}, {"schema_name", "PG_SCHEMA_NAME"}},
	"s3":         {{"bucket", ""}, {"workspace_key_prefix", ""}, {"key", ""}},
}

// Setting is one that is a text, "" for any other.
func (b Backend) Setting(name string) string { return text(b.Config[name]) }

// identity is what tells the state from others of its kind; false where the folder has to tell it too.
func (b Backend) identity() (parts []string, ok bool) {
	settings, ok := telling[b.Type]
	if !ok {
		settings = []setting{{"path", ""}, {"workspace_dir", ""}}
	}
	for _, s := range settings {
		parts = append(parts, withoutPassword(cmp.Or(b.Setting(s.name), os.Getenv(s.env))))
	}
	return parts, ok
}

// workspace is the name that HCP Terraform has for the selected workspace, and its organization.
func (b Backend) workspace(selected string) (name, organization string) {
	organization = cmp.Or(b.Setting("organization"), os.Getenv("TF_CLOUD_ORGANIZATION"))
	workspaces := b.Config["workspaces"]
	if list, ok := workspaces.([]any); ok && len(list) > 0 { // of the backend "remote"
		workspaces = list[0]
	}
	block, _ := workspaces.(map[string]any)
	return cmp.Or(text(block["name"]), text(block["prefix"])+selected), organization
}

// text is a setting that is a text, "" for any other.
func text(v any) string {
	s, _ := v.(string)
	return s
}

// withoutPassword takes user and password out of an address: they change, and no trace of them belongs on an object.
func withoutPassword(s string) string {
	if u, err := url.Parse(s); err == nil && u.User != nil {
		u.User = nil
		return u.String()
	}
	return strings.Join(slices.DeleteFunc(strings.Fields(s), func(word string) bool { // host=… password=…, as PostgreSQL takes it
		return strings.HasPrefix(word, "password=") || strings.HasPrefix(word, "user=")
	}), " ")
}
