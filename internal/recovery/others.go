package recovery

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
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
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
func (i *instance) lostValue() *problem {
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
		if (name == "input" || name == "triggers") && i.ignores(name) {
			frozen = append(frozen, name)
		}
	}
	switch {
	case len(others) > 0:
		return stateOnlyValue("It has " + list(others) + ", whose values may have existed only in the state.")
	case len(frozen) > 0:
		return stateOnlyValue("Its " + list(frozen) + " is known only after apply, and ignore_changes kept the first value in the state.")
	}
	return nil
}

func (r *run) recoverOther(i *instance) {
	switch typeName, lost := i.Address.Type, i.lostValue(); {
	case lost != nil:
		i.leaveOut(lost)
	case i.Imported && i.entry == nil && (randomTypes[typeName] == nil || r.isForImportBlocks()):
		i.leaveOut(importedByPlan())
	case randomTypes[typeName] != nil:
		if arguments, known := i.knownArguments(randomAttributes...); known {
			r.placeRandom(i, arguments)
		} else if i.entry != nil && i.random != nil && i.random.confirmed {
			i.problem = regenerated(arguments.UnknownAttributes())
		} else {
			i.leaveOut(unknownArguments(i, arguments.UnknownAttributes()))
		}
	case stateOnlyTypes[typeName] != nil:
		r.recreateStateOnly(i)
	case typeName == "local_file" || typeName == "local_sensitive_file":
		r.recreateFile(i)
	default:
		i.leaveOut(ofOtherProvider(i))
	}
}

// knownArguments returns the planned value without some computed attributes, and whether the rest is known.
func (i *instance) knownArguments(computed ...string) (tfvalue.Object, bool) {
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
func (i *instance) recreate(arguments tfvalue.Object, computed map[string]any, method Method) {
	attributes := tfvalue.DecodeObject(arguments)
	for name, value := range computed {
		if arguments[name] != nil {
			attributes[name] = value
		}
	}
	i.entry, i.method, i.problem = tfstate.Fields{}, method, nil
	i.entry.Set("attributes", attributes)
}

// standIn keeps an entry for the scratch state only, so that the data sources that depend on it are read.
func (r *run) standIn(i *instance, p *problem) {
	if i.problem, i.isStandIn = p, true; r.withoutStandIns {
		i.entry = nil
	}
}

func (r *run) removeStandIns() {
	r.withoutStandIns = true
	for _, i := range r.instances {
		if i.isStandIn {
			i.entry = nil
		}
	}
}

func (r *run) recreateStateOnly(i *instance) {
	if i.newID == "" {
		i.newID = stateOnlyTypes[i.Address.Type]()
	}
	if arguments, known := i.knownArguments("id", "output"); known {
		i.recreate(arguments, map[string]any{"id": i.newID, "output": tfvalue.Decode(arguments["input"])}, Recreated)
	} else {
		i.leaveOut(harmless("It exists only in the state, and its arguments are known only after apply."))
	}
	if i.hasProvisioner() {
		r.standIn(i, provisionerWouldRun())
	}
}

func (r *run) recreateFile(i *instance) {
	arguments, known := i.knownArguments(slices.Collect(maps.Keys(fileChecksums(nil)))...)
	read := func(argument string) ([]byte, error) {
		return os.ReadFile(tfcli.Resolve(r.CLI.Dir, arguments.GetString(argument)))
	}
	var err error
	content := []byte(arguments.GetString("content") + arguments.GetString("sensitive_content"))
	if encoded := arguments.GetString("content_base64"); encoded != "" {
		content, err = base64.StdEncoding.DecodeString(encoded)
	} else if arguments.GetString("source") != "" {
		content, err = read("source")
	}
	if i.entry, i.isStandIn = nil, false; known && err == nil {
		i.recreate(arguments, fileChecksums(content), Recreated)
	}
	switch existing, err := read("filename"); {
	case errors.Is(err, fs.ErrNotExist):
		r.standIn(i, harmless("The file does not exist on this machine."))
	case err != nil || i.entry == nil || !bytes.Equal(existing, content):
		r.standIn(i, fileDiffers())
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
