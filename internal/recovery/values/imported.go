package values

import (
	"encoding/base64"
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file has the values that the import blocks of the configuration give to the resources of other providers, and the import
// IDs of solved values.

// importedValue returns what the last plan has imported for an instance of another provider, or nil.
func importedValue(i *graph.Instance) tfvalue.Object {
	switch {
	case !i.Imported:
		return nil
	case i.Before != nil:
		return tfvalue.AsObject(i.Before)
	}
	return tfvalue.AsObject(i.After)
}

// importedRandomValue returns the value that an import block gives a random_* instance, as a generator has it, or "".
func importedRandomValue(i *graph.Instance) string {
	imported := importedValue(i)
	switch i.Address.Type {
	case "random_id":
		value, err := base64.RawURLEncoding.DecodeString(imported.GetString("id"))
		if err != nil {
			return ""
		}
		return string(value)
	case randomBytes:
		value, err := base64.StdEncoding.DecodeString(imported.GetString("base64"))
		if err != nil {
			return ""
		}
		return string(value)
	case randomInteger:
		return imported.GetString("id")
	}
	return imported.GetString("result")
}

// TakeImported gives an instance of another provider the value that its import block has read.
func (s *Solver) TakeImported(i *graph.Instance) {
	arguments, known := knownArguments(i, randomAttributes...)
	if s.recreate(i, importedValue(i), nil, match.ByImport); randomTypes[i.Address.Type] != nil && !known {
		s.ledger.Flag(i, regenerated(arguments.UnknownAttributes()))
	}
}

// ImportBlockWarning returns a warning if the resources contradict the value that an import block gives a random_* instance.
func (s *Solver) ImportBlockWarning(i *graph.Instance) string {
	v := s.of(i).random
	if v == nil || v.declared == "" || i.Fields() == nil {
		return ""
	}
	var remaining []string // another value in the same argument may have been the wrong one
	for _, u := range s.usesOfValue(v) {
		if slices.Contains(v.conflicts, u.String()) && u.Instance.DiffersIn(u.Argument) {
			remaining = append(remaining, u.String())
		}
	}
	switch {
	case v.isDeclared() && len(remaining) > 0:
		return fmt.Sprintf("The state has the value that an import block gives %s, but these arguments have another in AWS: %s. Check "+
			"the block's ID before you apply.", v.owner.Name, problem.List(remaining))
	case !v.isDeclared():
		return fmt.Sprintf("An import block gives %s another value than AWS shows in %s. The state has the value from AWS, and a plan "+
			"with that state ignores the block. Delete the block.", v.owner.Name, problem.List(v.conflicts))
	}
	return ""
}

// ImportID returns the ID that imports a solved value with all its arguments, or "" if there is none.
func (s *Solver) ImportID(i *graph.Instance) string {
	v := s.of(i).random
	if v == nil || i.Fields() == nil || len(tfvalue.LeavesOf(v.arguments["keepers"])) > 0 {
		return ""
	}
	id := fmt.Sprint(v.attributes(v.value)["id"])
	switch i.Address.Type {
	case "random_id":
		return strings.Join(tfvalue.Distinct([]string{v.arguments.GetString("prefix"), id}), ",")
	case "random_uuid", "random_uuid4", "random_uuid7":
		return id
	case randomInteger:
		id = fmt.Sprintf("%s,%d,%d,%s", id, tfvalue.Integer(v.arguments, "min"), tfvalue.Integer(v.arguments, "max"), v.arguments.GetString("seed"))
		return strings.TrimSuffix(id, ",")
	}
	return ""
}
