package declarations

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// CheckResult is the outcome of Check.
type CheckResult struct {
	// Instances counts all resource instances, and Declared those that declare their own address.
	Instances, Declared int
	Diagnostics         hcl.Diagnostics
}

// Check validates a configuration, and the addresses that its resources declare. e is the evaluation of tree.
func (t Types) Check(tree *configuration.Tree, e *configuration.Evaluation) CheckResult {
	e.Validate()
	listing := e.List()
	diags := slices.Concat(e.Diagnostics(), e.CheckMoves())
	explainOverrides(tree, diags)
	c := checker{
		types: t, stamp: stampCommand(tree), movedFrom: tree.MovedFrom(),
		byAddress: map[string]configuration.ResourceInstance{}, hasErrors: diags.HasErrors(),
	}
	for _, r := range listing.Instances {
		c.instance(r)
	}
	declared := len(c.byAddress)
	if !c.hasErrors && len(listing.Unexpanded) > 0 {
		c.found.Add(listing.Diagnostics()...)
		c.unexpanded(e.WithAssumptions(configuration.Assumptions{Instances: true}), listing.Unexpanded)
	}
	tree.Root.Walk(c.moves)
	slices.SortStableFunc(c.found.All, func(a, b *hcl.Diagnostic) int {
		return cmp.Or(strings.Compare(a.Subject.Filename, b.Subject.Filename), cmp.Compare(a.Subject.Start.Byte, b.Subject.Start.Byte))
	})
	return CheckResult{Instances: len(listing.Instances), Declared: declared, Diagnostics: append(diags, c.found.All...)}
}

// checker collects the findings about declared addresses.
type checker struct {
	types Types
	// stamp is the command that corrects the addresses of this configuration.
	stamp     string
	movedFrom func(markers.Address) []markers.Address
	// byAddress has the instances by the address that their resources will be tagged with.
	byAddress map[string]configuration.ResourceInstance
	found     configuration.Findings
	// hasErrors is set if errors were found before, which may be why a value is unknown.
	hasErrors bool
}

func (c *checker) find(at hcl.Range, summary, format string, args ...any) {
	c.report(hcl.DiagError, at, summary, format, args...)
}

func (c *checker) report(severity hcl.DiagnosticSeverity, at hcl.Range, summary, format string, args ...any) {
	c.found.Add(&hcl.Diagnostic{Severity: severity, Summary: summary, Detail: fmt.Sprintf(format, args...), Subject: &at})
}

// unexpanded checks placeholder instances of the blocks whose count or for_each is not known.
func (c *checker) unexpanded(assuming *configuration.Evaluation, blocks []configuration.UnexpandedBlock) {
	c.hasErrors = true // a value may be unknown because the instance is only a placeholder
	for _, r := range assuming.List().Instances {
		address := r.String()
		if slices.ContainsFunc(blocks, func(u configuration.UnexpandedBlock) bool { return u.Covers(address) }) {
			c.instance(r)
		}
	}
}

func (c *checker) instance(r configuration.ResourceInstance) {
	s, ok := c.types.Address(r)
	switch {
	case !ok:
	case errors.Is(s.Problem, configuration.ErrNoAddress) && r.IsPlaceholder():
	case errors.Is(s.Problem, configuration.ErrNoAddress): // the provider works it out
		c.claimOwn(r, r.Resource.Range)
	case s.Problem != nil && s.At.Name == configuration.KeyArgument:
		c.find(s.At.Expr.Range(), "Key cannot be written", "The %s of %s cannot be stored in a tag: %s.", s.At.Name, r, s.Problem)
	case s.Problem != nil:
		c.find(s.At.Expr.Range(), "Address is invalid", "The %s of %s is not a valid address: %s.", s.At.Name, r, s.Problem)
	case !s.IsKnown():
		c.unknown(r, s)
	default:
		c.claim(r, s)
	}
}

// unknown reports an argument whose address is not known. It is an error if a plan cannot know it either.
func (c *checker) unknown(r configuration.ResourceInstance, s configuration.DeclaredAddress) {
	switch {
	case c.hasErrors:
	case configuration.NeedsApply(s.Unknown):
		c.find(s.At.Expr.Range(), "Address is not known before apply", "The %s of %s is known only after apply, so the "+
			"resource cannot be found after a lost state. Build it from literals, variables, each.key and count.index.", s.At.Name, r)
	default:
		c.report(hcl.DiagWarning, s.At.Expr.Range(), "Address is not known here", "The %s of %s depends on a data "+
			"source or a computed attribute, and was not checked.", s.At.Name, r)
	}
}

// claim checks that a declared address is the instance's own, and that no other instance declares it.
func (c *checker) claim(r configuration.ResourceInstance, s configuration.DeclaredAddress) {
	at := s.At.Expr.Range()
	if _, err := (markers.Marker{Estate: "check", Address: r.Address}).Tags(); err == nil && !Matches(s, r) {
		c.mismatch(r, s)
		return
	}
	c.claimOwn(r, at)
}

// claimOwn checks that the address of an instance fits in tags, and that no other instance would get the same tag.
func (c *checker) claimOwn(r configuration.ResourceInstance, at hcl.Range) {
	if _, err := (markers.Marker{Estate: "check", Address: r.Address}).Tags(); err != nil {
		c.find(at, "Address cannot be written", "The address of %s cannot be stored in tags: %s.", r, err)
		return
	}
	key := AsNative(r.Address).Escaped()
	if other, ok := c.byAddress[key]; ok {
		c.find(at, "Duplicate address", "%s and %s would have the same address tag. Rename one of the blocks.", r, other)
		return
	}
	c.byAddress[key] = r
}

// mismatch reports an instance that declares an address other than its own, at the argument that is wrong.
func (c *checker) mismatch(r configuration.ResourceInstance, s configuration.DeclaredAddress) {
	same := func(a, b markers.Address) bool { return a.Block().Escaped() == b.Block().Escaped() }
	at, advice := s.At, "Set"
	if !same(s.Address, r.Address) {
		if at.Name == configuration.KeyArgument {
			at = r.Resource.Args[configuration.AddressArgument]
		}
		if !slices.ContainsFunc(c.movedFrom(r.Address), func(from markers.Address) bool { return same(from, s.Address) }) {
			advice = "If the block was renamed, add a moved block, or the next apply replaces the resource. Then set"
		}
	}
	c.find(at.Expr.Range(), "Address of another block", "%s declares the address %s. %s its own address, or run: %s",
		r, s.Address, advice, c.stamp)
}

// moves finds moved blocks that this provider rejects. It accepts only the same type, or its hashicorp/aws equivalent.
func (c *checker) moves(m *configuration.Module) {
	for _, move := range m.Moves {
		from, to := move.Types()
		name, isNative := strings.CutPrefix(to, nativePrefix)
		if !isNative || from == "" || from == to || from == awsPrefix+name {
			continue
		}
		c.find(move.Range, "Type cannot be moved", "%s accepts a move only from %s, not from %s. Use an import block and a "+
			"removed block with destroy = false instead. If the resource has ownership tags, first remove them: "+
			"terraform-provider-estate release -write ADDRESS", to, awsPrefix+name, from)
	}
}
