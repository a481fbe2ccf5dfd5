package match

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// world is a configuration and an account. It stands in for the CLI, the providers and the loop of a recovery.
//
// A block is written as "aws_subnet.a vpc_id=${aws_vpc.main} tags.Name=web", where ${ADDRESS} is the ID of an instance, and
// ${ADDRESS:NAME} an argument of its block. A resource is written as "aws_subnet subnet-1 vpc_id=vpc-1". A word that begins with
// "!" is a property that no attribute shows:
//
//	of a block      !stored=ID (in the prior state), !import=ID, !late (no plan reads it while an argument is unknown),
//	                !ignores=ARGUMENT, !sensitive=PATH, !chosen=ID or !new (the answer of the user)
//	of a resource   !tagged=ADDRESS, !unlisted (its tags), !estate, !state, !tool, !aws, !unreadable, !default,
//	                !obstacle=SENTENCE, !denied (its read), !stack=NAME
//	of a type       "TYPE !incomplete", "TYPE !denied" or "TYPE !confidential", about its listing, or "TYPE !elsewhere" (in another region)
type world struct {
	policy Policy
	rows   []row
	blocks []*thing
	// resources are by type, and properties has those of each type's listing.
	resources  map[string][]*thing
	properties map[string]map[string]string
	// estates answers AskEstates.
	estates []string

	byName    map[string]*thing
	byKey     map[string][]*thing
	listings  map[string]*Listing
	facts     Facts
	trace     *Trace
	decisions map[string]Decision
	round     int
	// instances are those of the last plan. observe, if set, sees the arguments of each call of Solve.
	instances map[string]*Instance
	observe   func(Graph, Facts)
}

// thing is a block, whose name is its address, or a resource, whose name is its ID.
type thing struct {
	typeName, name     string
	values, properties map[string]string
	fact               *Resource
}

var (
	untaggable = []string{"aws_route", "aws_route_table_association", "aws_iam_role_policy", "aws_kms_alias", "aws_s3_bucket_policy",
		"aws_future_part", "aws_iam_access_key", setting}
	// lookupKeys has the arguments by which each type is looked up.
	lookupKeys = map[string][]string{
		"aws_iam_role": {"name"}, "aws_s3_bucket": {"bucket"}, "aws_ssm_parameter": {"name"}, "aws_lb_target_group": {"name"},
		"aws_kms_alias": {"name"}, "aws_subnet": {"vpc_id", "cidr_block"}, "aws_security_group": {"vpc_id", "name"},
		"aws_route": {"route_table_id", "destination"}, "aws_route_table_association": {"subnet_id", "route_table_id"},
		"aws_iam_role_policy": {"role", "name"}, "aws_s3_bucket_policy": {"bucket"},
	}
	// fixed are the arguments that cannot change in place.
	fixed     = []string{"vpc_id", "subnet_id", "cidr_block", "name", "role", "availability_zone", "kms_key_id", "allocation_id"}
	reference = regexp.MustCompile(`\$\{([^}:]+)(?::(\w+))?\}`)
)

const setting = "aws_future_options"

func parseThing(typeName, name string, words []string) *thing {
	t := &thing{typeName: typeName, name: name, values: map[string]string{}, properties: map[string]string{}}
	for _, word := range words {
		key, value, _ := strings.Cut(word, "=")
		if property, isProperty := strings.CutPrefix(key, "!"); isProperty {
			t.properties[property] = cmp.Or(value, "yes")
		} else {
			t.values[key] = value
		}
	}
	return t
}

func newWorld(policy Policy, blocks, resources []string) *world {
	w := &world{
		policy: policy, rows: table(), resources: map[string][]*thing{}, properties: map[string]map[string]string{},
		byName: map[string]*thing{}, byKey: map[string][]*thing{}, listings: map[string]*Listing{}, facts: Facts{},
		decisions: map[string]Decision{},
	}
	for _, line := range blocks {
		words := strings.Fields(line)
		typeName, _, _ := strings.Cut(words[0], ".")
		b := parseThing(typeName, words[0], words[1:])
		w.blocks, w.byName[b.name] = append(w.blocks, b), b
	}
	slices.SortFunc(w.blocks, func(a, b *thing) int { return strings.Compare(a.name, b.name) })
	for _, line := range resources {
		words := strings.Fields(line)
		if strings.HasPrefix(words[1], "!") {
			w.properties[words[0]] = parseThing("", "", words[1:]).properties
			continue
		}
		r := parseThing(words[0], words[1], append(words[2:], "id="+words[1]))
		state, key := encode(r.typeName, r.values), lookupKey(r.typeName, r.values)
		r.fact = &Resource{
			Key: KeyOf(r.typeName, state), ID: r.name, Names: tfvalue.Distinct([]string{r.name, r.values["name"], r.values["bucket"]}),
			State: state, HasEstateTag: r.properties["tagged"] != "", IsBoundHere: r.properties["tagged"] != "", Handle: r,
		}
		w.resources[r.typeName], w.byName[r.name], w.byKey[key] = append(w.resources[r.typeName], r), r, append(w.byKey[key], r)
	}
	return w
}

// unknown is the text of a value that a plan does not know.
const unknown = "?"

func encode(typeName string, values map[string]string) tfvalue.Object {
	o, tags := tfvalue.Object{}, tfvalue.Object{}
	for name, text := range values {
		raw := tfvalue.EncodeString(text)
		if strings.Contains(text, unknown) {
			raw = tfvalue.Unknown
		}
		if key, isTag := strings.CutPrefix(name, tagPrefix); isTag {
			tags[key] = raw
		} else {
			o[name] = raw
		}
	}
	if !slices.Contains(untaggable, typeName) {
		o["tags"], o[allTags] = tags.Encode(), tfvalue.Null
	}
	return o
}

// lookupKey returns "" if the values do not lead to one resource.
func lookupKey(typeName string, values map[string]string) string {
	key := ""
	for _, name := range lookupKeys[typeName] {
		if values[name] == "" {
			return ""
		}
		key += typeName + " " + values[name] + " "
	}
	return key
}

// evaluate returns the arguments of a block. idOf gives the ID of an instance without a resource.
func (w *world) evaluate(b *thing, idOf func(address string) string) map[string]string {
	out := map[string]string{}
	for name, text := range b.values {
		if out[name] = text; !strings.Contains(text, "$") {
			continue
		}
		out[name] = reference.ReplaceAllStringFunc(text, func(one string) string {
			parts := reference.FindStringSubmatch(one)
			switch source, d := w.byName[parts[1]], w.decisions[parts[1]]; {
			case parts[2] != "":
				return source.values[parts[2]]
			case d.Match != nil:
				return d.Match.Resource.ID
			default:
				return cmp.Or(source.properties["stored"], idOf(source.name))
			}
		})
	}
	return out
}

// plan sets the instances. One whose arguments have changed is looked up again, unless it has a resource.
func (w *world) plan() {
	last := w.instances
	w.instances = map[string]*Instance{}
	for _, b := range w.blocks {
		values := w.evaluate(b, func(string) string { return unknown })
		config, isImported := encode(b.typeName, values), b.properties["import"] != ""
		isImported = isImported && (b.properties["late"] == "" || len(config.UnknownAttributes()) == 0)
		i := &Instance{
			Address: b.name, Block: b.name, Type: b.typeName, Provider: "aws", Scope: fmt.Sprint(b.name, values), Config: config,
			Known: config, Sources: map[string][]string{}, Imported: isImported, HasImport: isImported,
			IsAnswered: b.properties["chosen"] != "", IsNew: b.properties["new"] != "",
			Ignored: strings.Fields(b.properties["ignores"]), Sensitive: strings.Fields(b.properties["sensitive"]),
		}
		for name, text := range b.values {
			for _, parts := range reference.FindAllStringSubmatch(text, -1) {
				i.Sources[name] = append(i.Sources[name], parts[1])
			}
		}
		if stored := w.byName[b.properties["stored"]]; stored != nil {
			i.Stored = stored.fact
		}
		if w.instances[b.name] = i; last != nil && last[b.name].Scope != i.Scope && w.decisions[b.name].Match == nil {
			w.forget(b.name)
		}
	}
}

func (w *world) forget(address string) {
	w.decisions[address] = Decision{History: w.decisions[address].History}
}

func (w *world) planWithTokens() {
	w.trace = &Trace{}
	for _, b := range w.blocks {
		values := w.evaluate(b, func(address string) string {
			w.trace.Origins = append(w.trace.Origins, Origin{address, "id"})
			return NewToken(b.typeName, "id", len(w.trace.Origins)-1)
		})
		w.trace.Referrers = append(w.trace.Referrers, Referrer{b.name, encode(b.typeName, values)})
	}
}

// run goes through the stages as the loop of a recovery does. It returns false if they do not settle.
func (w *world) run() bool {
	for range 30 {
		w.plan()
		hasAdvanced := w.solve(Lookups)
		for address, d := range w.decisions {
			if d.Match != nil {
				d.Match.Comparison = compareWith(w.instances[address], d.Match.Resource)
			}
		}
		if w.trace == nil {
			w.planWithTokens()
		}
		hasAdvanced = w.solve(References) || hasAdvanced
		for _, stage := range []Stage{Ownership, Verification, AnchoredFits, AllFits, Proposals, Variables} {
			hasAdvanced = hasAdvanced || w.solve(stage)
		}
		if !hasAdvanced {
			w.solve(Report)
			return true
		}
	}
	return false
}

// solve reports whether any instance has got or lost a resource.
func (w *world) solve(stage Stage) (hasAdvanced bool) {
	g := Graph{Stage: stage, Trace: w.trace, Round: w.round}
	for _, b := range w.blocks {
		i := new(*w.instances[b.name])
		if i.Earlier, g.Instances = w.decisions[b.name], append(g.Instances, i); i.Stored != nil {
			g.Taken = append(g.Taken, i.Stored.Key)
		}
	}
	decisions := w.solveWithFacts(g)
	for address, d := range decisions.Changed {
		hasAdvanced = hasAdvanced || (d.Match == nil) != (w.decisions[address].Match == nil)
		w.decisions[address] = d
	}
	if w.round = decisions.Round; decisions.Restart {
		w.trace = nil
		for address, d := range w.decisions {
			if d.Match != nil && !d.IsSettled && d.Match.Method != ByTag && d.Match.Method != ByImport {
				w.forget(address)
			}
		}
	}
	return hasAdvanced || decisions.Restart
}

func (w *world) solveWithFacts(g Graph) Decisions {
	for {
		if w.observe != nil {
			w.observe(g, w.facts)
		}
		decisions, needs := solve(w.rows, g, w.facts, w.policy)
		if len(needs) == 0 {
			return decisions
		}
		for _, need := range needs {
			w.facts[need.Question] = w.answer(need)
		}
	}
}

func (w *world) answer(need Need) *Answer {
	switch i := need.Instance; need.Kind {
	case AskImported:
		return &Answer{Match: &Match{Resource: w.byName[w.byName[i.Address].properties["import"]].fact, Method: ByImport, IsShareable: true}}
	case AskChosen:
		if r := w.byName[w.byName[i.Address].properties["chosen"]]; r != nil {
			return &Answer{Match: &Match{Resource: r.fact, Method: ByImport, IsAnswer: true}}
		}
		return &Answer{Problem: problem.NoResource(i.Type, "No resource has that ID.")}
	case AskLookup:
		return w.lookUp(i)
	case AskOccupant:
		switch key := lookupKey(i.Type, ScalarsOf(i.Known)); {
		case key == "":
			return &Answer{Problem: problem.Open(i.Type, nil)}
		case len(w.byKey[key]) > 0:
			return &Answer{Resource: w.byKey[key][0].fact}
		}
	case AskListing, AskSimilar:
		if need.Kind == AskSimilar && slices.Contains([]string{"aws_s3_bucket_policy", setting}, i.Type) {
			return &Answer{Listing: &Listing{IsUnsupported: true}, Problem: problem.LeftOut(problem.Unreadable, "It has no listing.", "")}
		}
		return &Answer{Listing: w.list(i.Type)}
	case AskOtherRegions:
		if w.properties[i.Type]["elsewhere"] != "" {
			return &Answer{Problem: problem.Undecidable(i.Type, "Another region has its name.")}
		}
	case AskRead:
		if w.byName[need.Name].properties["denied"] != "" {
			return &Answer{Problem: &problem.Problem{Outcome: problem.Missing, Cause: problem.Unreadable, Reason: "It is denied.", ReadFailed: true}}
		}
		return &Answer{Resource: w.byName[need.Name].fact}
	case AskReferenced:
		if r := w.byName[need.Value]; r != nil && r.typeName == i.Type {
			return &Answer{Resource: r.fact}
		}
	case AskComparison:
		return &Answer{Comparison: compareWith(i, need.About)}
	case AskOwners:
		return &Answer{Owners: ownersOf(i, need.About.Handle.(*thing))}
	case AskAttachment:
		values := ScalarsOf(i.Known)
		maps.Copy(values, need.Supposed)
		if key := lookupKey(i.Type, values); key != "" && len(w.byKey[key]) > 0 {
			return &Answer{Resource: w.byKey[key][0].fact, Comparison: &Comparison{}}
		}
	case AskReplacement:
		return &Answer{Replaces: slices.Contains(fixed, need.Name)}
	case AskEstates:
		return &Answer{Estates: w.estates}
	}
	return &Answer{}
}

func (w *world) lookUp(i *Instance) *Answer {
	key, isRecovery := lookupKey(i.Type, ScalarsOf(i.Known)), w.policy.Command == Recover
	absent := problem.NoResource(i.Type, "Nothing has its tags or its name.")
	for _, r := range w.resources[i.Type][:min(len(w.resources[i.Type]), MaxReads)] { // the large worlds have no tags
		switch {
		case r.properties["unlisted"] != "":
			absent.IsUnlisted = true
		case r.properties["tagged"] != i.Address || w.policy.IgnoresTags:
		case r.properties["estate"] != "":
			return &Answer{Problem: ownersOf(i, r).Estate}
		default:
			return &Answer{Match: &Match{Resource: r.fact, Method: ByTag, HasOwnAddress: true}}
		}
	}
	switch {
	case isRecovery && i.isTaggable():
		return &Answer{Problem: absent}
	case isRecovery && key == "":
		return &Answer{Problem: problem.LeftOut(problem.NoIdentity, "It cannot be looked up.", "")}
	case key == "":
		return &Answer{Problem: problem.Open(i.Type, i.Known.UnknownAttributes())}
	case len(w.byKey[key]) == 0:
		return &Answer{Problem: absent}
	}
	return &Answer{Match: &Match{Resource: w.byKey[key][0].fact, Method: ByArguments, IsUniqueWithoutName: i.Type == "aws_subnet", IsShareable: !i.isTaggable()}}
}

func (w *world) list(typeName string) *Listing {
	if w.listings[typeName] == nil {
		l := &Listing{IsComplete: w.properties[typeName]["incomplete"] == "", IsSetting: typeName == setting}
		if l.IsConfidential = w.properties[typeName]["confidential"] != ""; w.properties[typeName]["denied"] != "" {
			l.Denied = 1
		}
		for _, r := range w.resources[typeName] {
			l.All = append(l.All, &Listed{Name: r.name, IsDefault: r.properties["default"] != "", Obstacle: r.properties["obstacle"], Values: r.fact.State})
		}
		w.listings[typeName] = l
	}
	return w.listings[typeName]
}

func compareWith(i *Instance, r *Resource) *Comparison {
	c := &Comparison{}
	for _, name := range slices.Sorted(maps.Keys(i.Known)) {
		switch {
		case tfvalue.IsUnknown(i.Known[name]):
			c.Unknown = append(c.Unknown, name)
		case bytes.Equal(i.Known[name], r.State[name]) || i.ignores(name):
		case slices.Contains(fixed, name):
			c.Replaces = append(c.Replaces, name)
		default:
			c.Changes = append(c.Changes, name)
		}
	}
	return c
}

func ownersOf(i *Instance, r *thing) *Owners {
	is := func(property string) bool { return r.properties[property] != "" }
	o := &Owners{HasAddress: r.properties["tagged"] == i.Address, State: r.properties["state"], Tool: r.properties["tool"], ByAWS: is("aws")}
	if !o.HasAddress {
		o.TaggedAs = r.properties["tagged"]
	}
	if is("workspace") {
		o.Workspace = problem.ManagedOtherwise("Another workspace has it.")
		o.Workspace.Workspace = &problem.Holder{Name: r.properties["workspace"]}
	}
	if is("estate") {
		o.Estate = problem.ManagedOtherwise("It belongs to another estate.")
	}
	if name := "the stack " + r.properties["stack"]; is("stack") {
		o.Stack = problem.HeldBy(problem.Holder{ID: name, Name: name}, "It is managed by "+name+".")
	}
	if is("unreadable") {
		o.Unreadable = problem.LeftOut(problem.Unreadable, "Its tags cannot be read.", "")
	}
	return o
}

// outcome describes the decision on an instance, as in "proposed vpc-1 follows=aws_vpc.main" or "absent [vpc-2] No resource…".
func (w *world) outcome(address string) (text string, rules []string) {
	d, config := w.decisions[address], w.instances[address].Config
	status, rules := d.Status(config)
	var shown []string
	for _, c := range d.Shown {
		shown = append(shown, c.ID())
	}
	switch v := d.CurrentVerdict(config); {
	case d.Match != nil:
		return fmt.Sprintf("%s %s follows=%s %s", status, d.Match.Resource.ID, d.Follows, d.Match.Evidence), rules
	case d.AbsentParent != "":
		return fmt.Sprintf("%s [] inside %s", status, d.AbsentParent), rules
	case v != nil && v.Problem != nil:
		return fmt.Sprintf("%s %v %s", status, shown, v.Problem.Reason), rules
	case v != nil:
		return fmt.Sprintf("%s %v %s", status, shown, v.Reason), rules
	case d.Problem != nil:
		return fmt.Sprintf("%s [] %s", status, d.Problem.Reason), rules
	}
	return "not decided", nil
}
