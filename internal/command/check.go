package command

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/declarations"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

type checkCommand struct {
	configOptions
}

func (*checkCommand) describe() description {
	return description{
		name:     "check",
		synopsis: "Check the addresses and expressions in a configuration",
		operands: []operand{dirOperand},
		details: `
Checks a configuration without credentials, providers or state. Reports as errors:

- invalid or duplicate blocks, invalid overrides, and dependency cycles;
- values and references that a plan with an empty state would reject;
- estate_* resources whose tofu_address and tofu_key are missing or are not their own address;
- aws_* resources that call marker_tags with another address;
- invalid moved blocks, and moves to an estate_* type from a type that it does not support;
- addresses that do not fit in tags, or that two resources would share;
- instances and addresses that are known only after apply, and so cannot be recovered.

Values that only a plan can read, such as those of data sources, are reported as warnings. Arguments
are not checked against provider schemas: use "validate" for that.
`,
		success:  "No errors were found.",
		findings: "The configuration has errors.",
		examples: []string{
			"terraform-provider-estate check",
			"terraform-provider-estate check -json -var-file=prod.tfvars infra",
		},
		offline: true,
	}
}

func (cmd *checkCommand) run(_ context.Context, in *invocation) (int, error) {
	e, ok := cmd.evaluate(in, in.dir)
	if !ok {
		return Findings, nil
	}
	e.Validate()
	listing := e.List()
	in.add(e.Diagnostics())
	in.add(e.CheckMoves())
	c := checker{byAddress: map[string]configuration.ResourceInstance{}, hasErrors: in.diags.HasErrors()}
	for _, r := range listing.Instances {
		c.instance(r)
	}
	marked := len(c.byAddress)
	if !c.hasErrors && len(listing.Unexpanded) > 0 {
		c.found.Add(listing.Diagnostics()...)
		c.unexpanded(e.WithAssumptions(configuration.Assumptions{Instances: true}), listing.Unexpanded)
	}
	in.tree.Root.Walk(c.moves)
	slices.SortStableFunc(c.found.All, func(a, b *hcl.Diagnostic) int {
		return cmp.Or(strings.Compare(a.Subject.Filename, b.Subject.Filename), cmp.Compare(a.Subject.Start.Byte, b.Subject.Start.Byte))
	})
	in.add(c.found.All)
	in.result = map[string]int{"instances": len(listing.Instances), "marked": marked}
	if in.diags.HasErrors() {
		return Findings, nil
	}
	in.print("%d instances, %d of them with a marker of their own: nothing is wrong.", len(listing.Instances), marked)
	return Fine, nil
}

// The prefixes of this provider's types and of those of hashicorp/aws.
const (
	nativePrefix = "estate_"
	awsPrefix    = "aws_"
)

// checker collects the findings about declared addresses.
type checker struct {
	// byAddress has the instances by the address that their resources will be tagged with.
	byAddress map[string]configuration.ResourceInstance
	found     configuration.Findings
	// hasErrors is set if errors were found before, which may be why a value is unknown.
	hasErrors bool
}

func (c *checker) find(at hcl.Range, summary, format string, args ...any) {
	c.found.Add(about(hcl.DiagError, at, summary, format, args...))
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
	s, ok := taggableTypes().Address(r)
	switch {
	case !ok:
	case errors.Is(s.Problem, configuration.ErrNoAddress):
		c.find(r.Resource.Range, "Address is missing", "%s does not declare its address. Set %s = %q in the block, or run: "+
			"terraform-provider-estate stamp -write",
			r, configuration.AddressArgument, r.Resource.Type+"."+r.Resource.Name)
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
		c.found.Add(about(hcl.DiagWarning, s.At.Expr.Range(), "Address is not known here", "The %s of %s depends on a data "+
			"source or a computed attribute, and was not checked.", s.At.Name, r))
	}
}

// claim checks that a declared address is the instance's own, and that no other instance declares it.
func (c *checker) claim(r configuration.ResourceInstance, s configuration.DeclaredAddress) {
	at := s.At.Expr.Range()
	if _, err := (markers.Marker{Estate: "check", Address: r.Address}).Tags(); err != nil {
		c.find(at, "Address cannot be written", "The address of %s cannot be stored in tags: %s.", r, err)
		return
	}
	if !declarations.Matches(s, r) {
		c.find(at, "Address of another block", "%s declares the address %s. Set its own address, or run: "+
			"terraform-provider-estate stamp -write", r, s.Address)
		return
	}
	key := declarations.AsNative(s.Address).Escaped()
	if other, ok := c.byAddress[key]; ok {
		c.find(at, "Duplicate address", "%s and %s would have the same address tag. Rename one of the blocks.", r, other)
		return
	}
	c.byAddress[key] = r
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
			"removed block instead.", to, awsPrefix+name, from)
	}
}
