package diagnostics

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
)

// Subject is the resource that a diagnostic is about. Address and ID may be empty.
type Subject struct{ Type, Address, ID string }

// String returns the address, or else the type, followed by the ID.
func (s Subject) String() string {
	name := cmp.Or(s.Address, s.Type)
	if s.ID == "" {
		return name
	}
	return fmt.Sprintf("%s (%s)", name, s.ID)
}

// Target returns the address quoted for a shell, or a placeholder.
func (s Subject) Target() string {
	if s.Address == "" {
		return "ADDRESS"
	}
	return advice.ShellQuote(s.Address)
}

// block returns the address without the instance key.
func (s Subject) block() string {
	if a, err := markers.Parse(s.Address); err == nil {
		return a.Block().String()
	}
	return s.Address
}

// provider returns the local name of the type's provider.
func (s Subject) provider() string {
	name, _, _ := strings.Cut(s.Type, "_")
	return name
}

func (s Subject) stateRm() string { return advice.CLI + " state rm " + s.Target() }

func (s Subject) importAs(id string) string { return advice.CLI + " import " + s.Target() + " " + id }

// Commands and arguments that several diagnostics suggest.
const (
	plan             = advice.CLI + " plan"
	apply            = advice.CLI + " apply"
	applyAdopting    = "TOFU_ON_EXISTING=adopt " + apply
	stampOverride    = "terraform-provider-estate stamp -override -write"
	onExistingAdopt  = `on_existing = "adopt"`
	onExistingCreate = `on_existing = "create"`
)

// Advice returns a step as a paragraph: a sentence, a colon, and indented lines to run or to paste.
func Advice(sentence string, code ...string) string {
	return advice.Do(sentence, code...).Paragraph()
}

// stampAdvice offers both forms of stamp, because a provider does not know which one wrote the addresses.
func stampAdvice(purpose string) string {
	return Advice(purpose+", run", advice.Program+" stamp -write") + "\n\n" +
		Advice("If you keep the addresses in estate_override.tf, run this instead", stampOverride)
}

// untag returns the command that removes a resource from its estate.
func untag(arn string) string {
	return "aws resourcegroupstaggingapi untag-resources --tag-keys tofu-estate --region REGION --resource-arn-list " + arn
}

func movedBlock(from, to string) []string {
	return []string{"moved {", "  from = " + from, "  to   = " + to, "}"}
}

// Bullets returns a list, or "" if there are no items.
func Bullets(items []string) string {
	if len(items) == 0 {
		return ""
	}
	return "  - " + strings.Join(items, "\n  - ")
}

// Listed returns a list under a heading, or "" if there are no items.
func Listed(heading string, items []string) string {
	if len(items) == 0 {
		return ""
	}
	return heading + "\n" + Bullets(items)
}

func descriptions(found []ownership.Candidate) (items []string) {
	for _, c := range found {
		items = append(items, c.Description)
	}
	return items
}

func differences(found ...ownership.Candidate) string {
	var items []string
	for _, c := range found {
		for _, d := range c.Differences {
			if d.Live == "" && d.Want == "" {
				items = append(items, fmt.Sprintf("%s: %s differs", d.ID, d.Attr))
			} else {
				items = append(items, fmt.Sprintf("%s: %s is %s, configured as %s", d.ID, d.Attr, d.Live, d.Want))
			}
		}
	}
	return Bullets(items)
}

// taggedAddress returns the address in the tags, decoded if possible.
func taggedAddress(o markers.Observed) string { return cmp.Or(o.Address.String(), o.Value) }

// Location describes a state location, which bindings store as BACKEND/WORKSPACE/HASH.
func Location(location string) string {
	parts := strings.Split(location, "/")
	if len(parts) != 3 {
		return "a state at an unknown location"
	}
	return fmt.Sprintf("the state of workspace %q in backend %q (%s)", parts[1], parts[0], parts[2])
}

func workspace(location string) string {
	_, rest, _ := strings.Cut(location, "/")
	name, _, _ := strings.Cut(rest, "/")
	return name
}
