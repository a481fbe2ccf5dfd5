package engine

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

// Every remedy in every diagnostic works if it is followed literally. It destroys or duplicates nothing unless it warns
// of that, and leaves an empty plan. Remedies that destroy come last.
func TestAdvice(t *testing.T) {
	t.Parallel()
	for _, s := range situations() {
		t.Run(s.says, func(t *testing.T) {
			destroyed := false
			for i, n := 0, 1; i < n; i++ {
				c, said := s.meet(t)
				at := slices.IndexFunc(said.list, func(m message) bool { return m.summary == s.says && len(remediesOf(m.detail)) > 0 })
				if at < 0 {
					t.Fatalf("no way out in %v", said.list)
				}
				ways := remediesOf(said.list[at].detail)
				n = len(ways)
				t.Run(ways[i].lines[0], func(t *testing.T) {
					c.t, c.world.t = t, t
					f := &follower{core: c, said: said.list[at]}
					destroys := f.try(ways[i])
					if destroyed && !destroys {
						t.Errorf("a way that destroys comes before this one:\n%s", f.said.detail)
					}
					destroyed = destroyed || destroys
				})
			}
		})
	}
}

// remedy is one solution that a diagnostic offers: a sentence, and the lines to paste after it. Prose separates
// remedies.
type remedy struct {
	prose string
	lines []string
}

func remediesOf(detail string) []remedy {
	var ways []remedy
	prose, open := "", false
	for _, line := range strings.Split(detail, "\n") {
		if !strings.HasPrefix(line, "  ") || strings.HasPrefix(line, "  - ") {
			prose, open = line[strings.LastIndex(line, ". ")+1:], false
			continue
		}
		if !open && !strings.HasPrefix(prose, "Then ") { // it continues the previous remedy
			ways, open = append(ways, remedy{prose: prose}), true
		}
		line, _, _ = strings.Cut(strings.TrimSpace(line), "    #")
		ways[len(ways)-1].lines = append(ways[len(ways)-1].lines, line)
	}
	return ways
}

// follower is a user who follows the advice of a diagnostic.
type follower struct {
	*core
	said message
	// applied is set if the last line was an apply. from is the first half of a moved block.
	applied bool
	from    string
}

// try follows a remedy and checks the result.
func (f *follower) try(w remedy) (destroys bool) {
	f.t.Helper()
	defer func() {
		if f.t.Failed() {
			f.t.Logf("%s\n%s", f.said.summary, f.said.detail)
		}
	}()
	f.world.calm()
	before := f.world.existing()
	f.follow(w)
	after := f.world.existing()
	for key, old := range before {
		if destroys = destroys || after[key] == nil; after[key] == nil && !regexp.MustCompile(`destroyed|replace`).MatchString(w.prose) {
			f.t.Errorf("%s is gone, and %q does not say so", old.id, w.prose)
		}
		for other, th := range after {
			if before[other] == nil && after[key] != nil && f.isOf(old, th) && !regexp.MustCompile(`another|estate of its own`).MatchString(w.prose) {
				f.t.Errorf("%s was made beside %s, and %q does not say so", th.id, old.id, w.prose)
			}
		}
	}
	f.mustBeClean()
	return destroys
}

// existing returns the resources that exist now.
func (w *world) existing() map[string]*thing {
	out := map[string]*thing{}
	for key, th := range w.things {
		if now := *th; now.state != Gone {
			out[key] = &now
		}
	}
	return out
}

// isOf reports whether a resource had the address of a new one, according to its tags or else the diagnostic.
func (f *follower) isOf(old, now *thing) bool {
	is, was := now.tags["tofu-address"], old.tags["tofu-address"]
	if _, err := markers.Parse(was); err == nil {
		return is == was
	}
	return old.kind == now.kind && is == f.said.address && strings.Contains(f.said.detail, old.id)
}

// follow does the manual steps of the sentence, and then runs the lines. It adds an apply if they do not end in one.
func (f *follower) follow(w remedy) {
	f.t.Helper()
	for asked, deed := range map[string]func(){
		"remove the block":         func() { f.remove(f.said.address) },
		"restore the block":        func() { f.set(f.said.address, conf{"size": 1}) },
		"another name":             func() { delete(f.config[f.said.address], "name") },
		"adopt_unmarked from both": func() { delete(f.config[atA], attrAdoptUnmarked); delete(f.config[atB], attrAdoptUnmarked) },
	} {
		if strings.Contains(strings.ToLower(w.prose), asked) {
			deed()
		}
	}
	first := append(f.world.ids(strings.TrimPrefix(f.typeOf(f.said.address), "estate_")), "")[0]
	filled := strings.NewReplacer("OLD_ADDRESS", atA, "NEW_ADDRESS", atB, "ADDRESS", f.said.address, "REGION", testRegion, "ARN_OF_THE_OTHERS", "widget-2",
		"ARN_OF_", "", "ARN", "widget-2", "ID", first, "${var.tofu_module}", "", "NAME", sure(markers.Parse(f.said.address)).Name, `terraform.workspace == "default" ? "prod" : `, "", "${terraform.workspace}", "new")
	for _, line := range w.lines {
		f.applied = false
		f.do(filled.Replace(line))
	}
	if !f.applied {
		f.mustApply()
	}
	f.force = map[string]bool{}
}

// do runs one line. Only an apply with -replace destroys more than was asked for, and no diagnostic suggests that.
func (f *follower) do(line string) {
	f.t.Helper()
	for form, deed := range map[string]func(a []string){
		`(?:TOFU_ON_EXISTING=(\w+) )?tofu apply`: func(a []string) {
			f.provider.OnExisting = ownership.OnExisting(a[1])
			f.mustApply()
			f.provider.OnExisting, f.applied = "", true
		},
		`tofu plan|tofu state list .+|moved {|provider "estate" {|}`: func([]string) {},
		`tofu state pull \| \S+ mark -estate \S+ -anywhere -write`:   func([]string) {}, // the apply that follows writes the same tags
		`\S+ stamp (?:-override )?-write`:                            func([]string) { f.stamp() },
		`tofu state rm '?([^']+)'?`:                                  func(a []string) { f.lose(a[1]) },
		`tofu untaint '(.+)'`:                                        func(a []string) { f.untaint(a[1]) },
		`tofu import '?([^']+)'? (\S+)`:                              func(a []string) { f.wantGone(a[1]); f.importID(a[1], a[2], nil).wantNone(f.t) },
		`from += (\w+\.\w+)`:                                         func(a []string) { f.from = a[1] },
		`to += (\w+\.\w+)`:                                           func(a []string) { f.moved(f.from, a[1]) },
		`tofu_key = each.key`:                                        func([]string) { f.config = map[string]conf{atA + "[0]": {"size": 1}, atA + "[1]": {"size": 1}} },
		`(\w+) = (["\[tf].*)`:                                        func(a []string) { f.write(a[1], a[2]) },
		`tofu-address = (\S+)`:                                       func(a []string) { f.tag("widget-1", "tofu-address", a[1]) },
		`aws .+ --tag-keys (\S+) .+-arn-list (\S+)`:                  func(a []string) { f.tag(a[2], a[1], "") },
	} {
		if a := regexp.MustCompile("^(?:" + form + ")$").FindStringSubmatch(line); a != nil {
			deed(a)
			return
		}
	}
	f.t.Fatalf("this line cannot be followed: %s", line)
}

// stamp removes the addresses that the situation wrote, so that each block declares its own.
func (f *follower) stamp() {
	for _, block := range f.config {
		delete(block, attrAddress)
	}
}

func (f *follower) tag(id, key, value string) {
	f.world.edit("widget", id, func(th *thing) { th.tags = tagsWith(th.tags, key, value) })
}

func (f *follower) moved(from, to string) {
	f.t.Helper()
	if f.config[to] == nil {
		f.t.Skip("the way is for a block that was renamed, and here none was")
	}
	if !strings.HasPrefix(from, "aws_") {
		if f.entries[from] == nil {
			f.t.Skip("the way is for a state that has the old address, which TestAdviceForARenamedNamedResource covers")
		}
		f.rename(from, to)
		return
	}
	th := f.world.thing("widget", "widget-1")
	f.moveIn(to, awsProvider, "aws_widget", map[string]any{"id": th.id, "size": 1, "region": th.region, "tags_all": th.tags}).wantNone(f.t)
}

// write adds an argument to the provider block, or to the block of the diagnostic's instance.
func (f *follower) write(name, text string) {
	f.t.Helper()
	var v any
	if err := json.Unmarshal([]byte(text), &v); err != nil {
		f.t.Fatalf("%s = %s: %v", name, text, err)
	}
	block := f.config[f.said.address]
	switch {
	case name == "previous_estates":
		f.provider.PreviousEstates = []string{v.([]any)[0].(string)}
	case name == "estate":
		f.provider.Estate = types.StringValue(v.(string))
	case name == "create_before_destroy":
		f.cbd[f.said.address], f.provider.Declared = v.(bool), nil
	case block == nil:
		f.t.Fatalf("there is no block to write %s into", name)
	default:
		block[name] = v
	}
}
