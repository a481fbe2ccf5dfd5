package values

import (
	"bytes"
	"crypto/md5"  //nolint:gosec // G501: hashicorp/local records this checksum.
	"crypto/sha1" //nolint:gosec // G505: hashicorp/local records this checksum.
	"crypto/sha256"
	"crypto/sha512"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strconv"
	"time"

	"github.com/google/uuid"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// This file handles the resources of other providers.

// stateOnlyTypes manage nothing outside the state. Each has the function that returns a new id.
var stateOnlyTypes = map[string]func() string{
	"terraform_data": uuid.NewString,
	"time_sleep":     func() string { return time.Now().UTC().Format(time.RFC3339) },
	"null_resource": func() string {
		random := uuid.New()
		return strconv.FormatUint(binary.BigEndian.Uint64(random[:])>>1, 10)
	},
}

// knownAttributes has, for the types that are created again from their arguments, the attributes for which that is known to
// lose nothing. Later releases add others, such as the store block of terraform_data, which keeps ephemeral values.
var knownAttributes = map[string][]string{
	"terraform_data":       {"id", "input", "output", "triggers_replace"},
	"time_sleep":           {"id", "create_duration", "destroy_duration", "triggers"},
	"null_resource":        {"id", "triggers"},
	"local_file":           fileAttributes,
	"local_sensitive_file": fileAttributes,
}

var fileAttributes = slices.AppendSeq([]string{
	"filename", "content", "content_base64", "sensitive_content", "source", "file_permission", "directory_permission",
}, maps.Keys(fileChecksums(nil)))

// lostValue returns the problem of an instance of such a type whose state may have had more than its arguments give, or nil.
func lostValue(i *graph.Instance) *problem.Problem {
	known, planned := knownAttributes[i.Address.Type], tfvalue.AsObject(i.After)
	if known == nil {
		return nil
	}
	var others, frozen []string
	for name, raw := range planned {
		if !slices.Contains(known, name) && len(tfvalue.LeavesOf(raw)) > 0 { // a block has its attribute names as tfvalue.Leaves
			others = append(others, name)
		}
	}
	for _, name := range planned.UnknownAttributes() {
		if (name == "input" || name == "triggers") && i.Ignores(name) {
			frozen = append(frozen, name)
		}
	}
	switch {
	case len(others) > 0:
		return stateOnlyValue("It has " + problem.List(others) + ", whose values may have existed only in the state.")
	case len(frozen) > 0:
		return stateOnlyValue("Its " + problem.List(frozen) + " is known only after apply, and ignore_changes kept the first value in the state.")
	}
	return nil
}

// Recover gives an instance of another provider its entry, or the problem that it has none.
func (s *Solver) Recover(i *graph.Instance) {
	switch typeName, lost := i.Address.Type, lostValue(i); {
	case lost != nil:
		s.ledger.LeaveOut(i, lost)
	case i.Imported && i.Fields() == nil && (randomTypes[typeName] == nil || s.ForImportBlocks):
		s.ledger.LeaveOut(i, problem.ImportedByPlan())
	case randomTypes[typeName] != nil:
		if arguments, known := knownArguments(i, randomAttributes...); known {
			s.placeRandom(i, arguments)
		} else if i.Fields() != nil && s.IsSolved(i) {
			s.ledger.Flag(i, regenerated(arguments.UnknownAttributes()))
		} else {
			s.ledger.LeaveOut(i, problem.UnknownArguments(i.Address.Type, arguments.UnknownAttributes()))
		}
	case stateOnlyTypes[typeName] != nil:
		s.recreateStateOnly(i)
	case typeName == "local_file" || typeName == "local_sensitive_file":
		s.recreateFile(i)
	default:
		s.ledger.LeaveOut(i, ofOtherProvider(i))
	}
}

// knownArguments returns the planned value without some computed attributes, and whether the rest is known.
func knownArguments(i *graph.Instance, computed ...string) (tfvalue.Object, bool) {
	arguments := tfvalue.AsObject(i.After)
	for _, name := range computed {
		if arguments[name] != nil {
			arguments[name] = tfvalue.Null
		}
	}
	return arguments, len(arguments.UnknownAttributes()) == 0
}

// recreate gives an instance the entry that its provider would create. Computed attributes that the installed version
// does not have are left out.
func (s *Solver) recreate(i *graph.Instance, arguments tfvalue.Object, computed map[string]any, method match.Method) {
	attributes := tfvalue.DecodeObject(arguments)
	for name, value := range computed {
		if arguments[name] != nil {
			attributes[name] = value
		}
	}
	s.ledger.Recreate(i, attributes, method)
}

func (s *Solver) recreateStateOnly(i *graph.Instance) {
	if s.of(i).newID == "" {
		s.edit(i).newID = stateOnlyTypes[i.Address.Type]()
	}
	if arguments, known := knownArguments(i, "id", "output"); known {
		s.recreate(i, arguments, map[string]any{"id": s.of(i).newID, "output": tfvalue.Decode(arguments["input"])}, match.Recreated)
	} else {
		s.ledger.LeaveOut(i, problem.SafeToCreate("It exists only in the state, and its arguments are known only after apply."))
	}
	if i.HasProvisioner() {
		s.ledger.StandIn(i, problem.ProvisionerWouldRun())
	}
}

func (s *Solver) recreateFile(i *graph.Instance) {
	arguments, known := knownArguments(i, slices.Collect(maps.Keys(fileChecksums(nil)))...)
	read := func(argument string) ([]byte, error) {
		return os.ReadFile(tfcli.Resolve(s.Dir, arguments.GetString(argument)))
	}
	var err error
	content := []byte(arguments.GetString("content") + arguments.GetString("sensitive_content"))
	if encoded := arguments.GetString("content_base64"); encoded != "" {
		content, err = base64.StdEncoding.DecodeString(encoded)
	} else if arguments.GetString("source") != "" {
		content, err = read("source")
	}
	if s.ledger.Forget(i); known && err == nil {
		s.recreate(i, arguments, fileChecksums(content), match.Recreated)
	}
	switch existing, err := read("filename"); {
	case errors.Is(err, fs.ErrNotExist):
		s.ledger.StandIn(i, problem.SafeToCreate("The file does not exist on this machine."))
	case err != nil || i.Fields() == nil || !bytes.Equal(existing, content):
		s.ledger.StandIn(i, fileDiffers())
	}
}

func fileChecksums(content []byte) map[string]any {
	sum1, sum5 := sha1.Sum(content), md5.Sum(content) //nolint:gosec // G401: hashicorp/local records these checksums.
	sum256, sum512 := sha256.Sum256(content), sha512.Sum512(content)
	return map[string]any{
		"id": fmt.Sprintf("%x", sum1), "content_sha1": fmt.Sprintf("%x", sum1), "content_md5": fmt.Sprintf("%x", sum5),
		"content_sha256": fmt.Sprintf("%x", sum256), "content_base64sha256": base64.StdEncoding.EncodeToString(sum256[:]),
		"content_sha512": fmt.Sprintf("%x", sum512), "content_base64sha512": base64.StdEncoding.EncodeToString(sum512[:]),
	}
}
