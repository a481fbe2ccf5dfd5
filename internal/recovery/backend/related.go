package backend

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// This file decides whether a state is this configuration's. Its location proves nothing: under a mistyped key, another
// team's state is exactly where its own bindings say.

// judge decides whether the recovery keeps a stored state that could be read.
func (s *Stored) judge(o Options, text []byte) error {
	file, err := tfstate.ParseFile(text)
	if err != nil {
		return fmt.Errorf("reading %s: %w", s.Location, err)
	}
	state := &tfstate.State{}
	for _, object := range file.Objects {
		state.Objects = append(state.Objects, object.Object)
	}
	if g := o.Given; g != nil && (len(file.Objects)+len(file.Outputs) == 0 || g.Lineage == file.Lineage && g.Serial >= file.Serial) {
		return nil // the push replaces nothing that the user has not seen
	}
	e := examine(o, state)
	switch reason := e.whyUnrelated(o, slices.Collect(maps.Keys(file.Outputs))); {
	case reason != "":
		if s.addUnrelated(reason); o.Given == nil && e.mayBeRenamed(o.Tree, state) {
			s.evidence, s.onTrial = e, text
		}
	case o.Given != nil:
		s.add(Disregarded, "The stored state is sound, and is newer than the one given as -state or has another lineage. It has "+
			"the serial %d, and %d instances.", file.Serial, len(file.Objects))
	default:
		s.evidence = e
		s.keep(text, e.doubtful)
	}
	return nil
}

func (s *Stored) addUnrelated(reason string) {
	s.add(Unrelated, "The stored state seems to be another configuration's: %s. The recovery does not use it.", reason)
}

// keep has the recovery keep a state, of which some blocks may be another configuration's.
func (s *Stored) keep(text []byte, doubtful []string) {
	if s.Remaining = text; len(doubtful) > 0 {
		s.add(Undeclared, "The stored state is kept, but no block declares these of its resources, and nothing in it shows "+
			"that they are this estate's: %s.", some(doubtful))
	}
}

// Reconsider drops the remaining state if the recovery has shown it to be another environment's, with the same addresses.
// displaced is the number of its instances whose address another resource of this state's location is tagged with. One
// binding of this location shows that the state is merely old.
func (s *Stored) Reconsider(owner ownership.Owner, displaced int) (dropped bool) {
	state, err := tfstate.Parse(s.Remaining)
	if err != nil || owner.Anywhere { // with -anywhere, those other resources may be the other environment's
		return false
	}
	taggable := slices.DeleteFunc(inventory.FromState(state), func(r inventory.StateResource) bool { return !r.Taggable })
	isHere := func(r inventory.StateResource) bool { return owner.IsHere(r.Binding) }
	if slices.ContainsFunc(taggable, isHere) {
		return false
	}
	if 2*displaced <= len(taggable) {
		if at := slices.IndexFunc(taggable, func(r inventory.StateResource) bool { return owner.IsElsewhere(r.Binding) }); at >= 0 {
			s.add(OtherLocation, "The stored state is kept, but it was last applied as %s.",
				diagnostics.Location(markers.BindingLocation(taggable[at].Binding)))
		}
		return false
	}
	s.Remaining, s.Findings = nil, slices.DeleteFunc(s.Findings, func(f Finding) bool { return f.Kind == Undeclared })
	s.add(Unrelated, "The stored state seems to be another environment's: for %d of its %d taggable instances, another "+
		"resource is tagged with the address. The recovery does not use it.", displaced, len(taggable))
	return true
}

// Doubt returns why a state that the user gave seems to be another configuration's, or "".
func Doubt(o Options) string { return examine(o, o.Given).whyUnrelated(o, nil) }

// evidence is what the managed resources of a state show about its origin.
type evidence struct {
	// isOurs is set if any of them records this estate. otherEstates are the other ones that they record.
	isOurs       bool
	otherEstates []string
	// declared and undeclared are blocks. doubtful are the undeclared ones that may be another configuration's.
	declared, undeclared map[string]bool
	doubtful             []string
	// instances has the addresses of each undeclared block's instances.
	instances map[string][]string
}

func examine(o Options, state *tfstate.State) evidence {
	e := evidence{declared: map[string]bool{}, undeclared: map[string]bool{}, instances: map[string][]string{}}
	state = o.Tree.Moved(state)
	foreign := map[string]bool{}
	for _, object := range state.Objects {
		if object.Mode != addrs.Managed {
			continue
		}
		block := object.Address.Block().String()
		if estate := recordedEstate(object); estate != "" && slices.Contains(o.Estates, estate) {
			e.isOurs = true
		} else if estate != "" && !slices.Contains(o.PreviousEstates, estate) {
			e.otherEstates, foreign[block] = append(e.otherEstates, fmt.Sprintf("%q", estate)), true
		}
		if o.Tree.Mentions(object.Address) {
			e.declared[block] = true
		} else {
			e.undeclared[block], e.instances[block] = true, append(e.instances[block], object.String())
		}
	}
	for block := range e.undeclared {
		if !e.isOurs || foreign[block] {
			e.doubtful = append(e.doubtful, block)
		}
	}
	return e
}

// recordedEstate returns the estate in a provider's private state, or in the tags that hashicorp/aws alone has read.
func recordedEstate(object tfstate.Object) string {
	var attributes struct {
		Tags map[string]string `json:"tags_all"`
	}
	for _, r := range inventory.FromState(&tfstate.State{Objects: []tfstate.Object{object}}) {
		_ = json.Unmarshal(object.Attributes, &attributes) // it may have no tags
		return cmp.Or(r.RecordedEstate(), r.SeenTags()[markers.EstateKey], attributes.Tags[markers.EstateKey])
	}
	return ""
}

// whyUnrelated returns a clause, or "". Without a recorded estate the majority of blocks decides, because unrelated
// configurations share names such as aws_vpc.main.
func (e evidence) whyUnrelated(o Options, outputs []string) string {
	isDeclared := func(output string) bool { return o.Tree.Root.Outputs[output] != nil }
	switch {
	case e.isOurs:
	case len(e.otherEstates) > 0:
		return "its resources belong to the estate " + some(e.otherEstates)
	case len(e.undeclared) > len(e.declared):
		return "no block declares " + some(slices.Collect(maps.Keys(e.undeclared)))
	case len(e.declared) == 0 && len(outputs) > 0 && !slices.ContainsFunc(outputs, isDeclared):
		return "it has no resources, and no block declares its outputs, " + some(outputs)
	}
	return ""
}

// some lists the first few names.
func some(names []string) string {
	const limit = 5
	if names = slices.Compact(slices.Sorted(slices.Values(names))); len(names) > limit {
		return fmt.Sprintf("%s and %d more", strings.Join(names[:limit], ", "), len(names)-limit)
	}
	return strings.Join(names, ", ")
}
