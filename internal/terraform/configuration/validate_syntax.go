package configuration

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// This file checks the structure of blocks. Load does not, so that the provider keeps working with syntax from a newer CLI.

// blockRule is what either CLI accepts in a block. Each list is separated by spaces.
type blockRule struct {
	required, optional, blocks string
	// openArguments and openBlocks are set if a provider or a module defines more of them.
	openArguments, openBlocks bool
}

var (
	conditionRule = blockRule{required: "condition error_message"}
	resourceRule  = blockRule{
		optional: "count for_each provider depends_on", blocks: "lifecycle", openArguments: true, openBlocks: true,
	}
)

// blockRules are indexed by "parent.type" or by type. The content of other blocks is not checked.
var blockRules = map[string]blockRule{
	"file": {
		blocks: "terraform language provider variable locals output module resource data ephemeral action " +
			"moved removed import check",
	},
	"terraform": {
		optional: "required_version experiments language",
		blocks:   "required_providers backend cloud state_store encryption provider_meta",
	},
	"variable": {optional: "type default description nullable sensitive ephemeral deprecated const", blocks: "validation"},
	"output": {
		required: "value", optional: "type description sensitive ephemeral depends_on deprecated", blocks: "precondition",
	},
	"module": {optional: "count for_each depends_on", blocks: "lifecycle _", openArguments: true},
	"lifecycle": {
		optional: "create_before_destroy prevent_destroy ignore_changes replace_triggered_by enabled destroy",
		blocks:   "precondition postcondition action_trigger",
	},
	"module.lifecycle":   {optional: "enabled"},
	"locals":             {openArguments: true},
	"required_providers": {openArguments: true},
	"moved":              {required: "from to"},
	"removed":            {required: "from", blocks: "lifecycle provisioner connection"},
	"import":             {required: "to", optional: "id identity for_each provider"},
	"check":              {blocks: "data assert"},

	"resource": resourceRule, "data": resourceRule, "ephemeral": resourceRule, "action": resourceRule,
	"validation": conditionRule, "precondition": conditionRule, "postcondition": conditionRule, "assert": conditionRule,
}

var (
	notOverridable    = strings.Fields("moved import check validation precondition postcondition")
	reservedVariables = strings.Fields("source version providers count for_each lifecycle depends_on locals")
)

// syntaxChecker checks the files of one module.
type syntaxChecker struct {
	*Evaluation
	// override is set in an override file.
	override bool
	declared map[string]hcl.Range
}

func (e *Evaluation) validateSyntax(m *Module) {
	c := syntaxChecker{Evaluation: e, declared: map[string]hcl.Range{}}
	for _, body := range m.files {
		c.override = IsOverride(body.MissingItemRange().Filename)
		c.block("", &hcl.Block{Type: "file", Body: body})
	}
}

func (c *syntaxChecker) block(parent string, b *hcl.Block) {
	if c.override && slices.Contains(notOverridable, b.Type) {
		c.report(errorAt(b.DefRange, "Cannot override "+b.Type+" blocks", "Move the block out of the override file."))
		return
	}
	c.declaration(b)
	rule, ok := blockRules[parent+"."+b.Type]
	if !ok {
		if rule, ok = blockRules[b.Type]; !ok {
			return
		}
	}
	content := c.content(b.Body, rule)
	c.metaArguments(b, content)
	c.constraints(b, content)
	for _, inner := range content.Blocks {
		c.block(b.Type, inner)
	}
}

func (c *syntaxChecker) content(body hcl.Body, rule blockRule) *hcl.BodyContent {
	schema := blocksOf(strings.Fields(rule.blocks)...)
	for name := range strings.FieldsSeq(rule.required) {
		schema.Attributes = append(schema.Attributes, hcl.AttributeSchema{Name: name, Required: !c.override})
	}
	for name := range strings.FieldsSeq(rule.optional) {
		schema.Attributes = append(schema.Attributes, hcl.AttributeSchema{Name: name})
	}
	content, remain, diags := body.PartialContent(schema)
	if !rule.openBlocks {
		if rule.openArguments {
			others, _ := remain.JustAttributes() // Content reports unexpected blocks
			for name := range others {
				schema.Attributes = append(schema.Attributes, hcl.AttributeSchema{Name: name})
			}
		}
		_, diags = body.Content(schema)
	}
	c.report(diags...)
	return content
}

// declaration checks that the names that a block declares are valid and unique.
func (c *syntaxChecker) declaration(b *hcl.Block) {
	name := strings.Join(b.Labels, ".")
	switch b.Type {
	case "variable", "output", "module", "resource", "data", "ephemeral", "action", "check":
		for n, label := range b.Labels {
			c.identifier(label, b.LabelRanges[n])
		}
		c.declare(b.Type, name, b.DefRange)
	case "locals":
		attrs, _ := b.Body.JustAttributes()
		for _, name := range sorted(attrs) {
			c.identifier(name, attrs[name].NameRange)
			c.declare("local value", name, attrs[name].NameRange)
		}
	case "provider":
		for _, alias := range (bodies{b.Body}).attributes("alias") {
			name += "." + literal(alias)
		}
		c.unique("provider configuration", name, b.DefRange)
	case "backend", "cloud", "state_store":
		c.unique("backend configuration", "", b.DefRange)
	case "required_providers":
		c.unique("required providers configuration", "", b.DefRange)
	}
}

func (c *syntaxChecker) identifier(name string, at hcl.Range) {
	if !hclsyntax.ValidIdentifier(name) {
		c.report(errorAt(at, "Invalid name", "Use only letters, digits, underscores and dashes, and start with a letter."))
	}
}

// declare is unique for something that an override file cannot add.
func (c *syntaxChecker) declare(kind, name string, at hcl.Range) {
	if _, ok := c.declared[kind+" "+name]; !ok && c.override {
		c.report(errorAt(at, "Missing base "+kind+" to override", "No other file of this module declares %q.", name))
	}
	c.unique(kind, name, at)
}

func (c *syntaxChecker) unique(kind, name string, at hcl.Range) {
	if first, ok := c.declared[kind+" "+name]; !ok {
		c.declared[kind+" "+name] = at
	} else if !c.override {
		c.report(errorAt(at, "Duplicate "+kind, "It is already declared at %s.", first))
	}
}

func (c *syntaxChecker) metaArguments(b *hcl.Block, content *hcl.BodyContent) {
	repeats := bodies{b.Body}.blocks("lifecycle").attributes("enabled")
	for _, name := range []string{"count", "for_each"} {
		if a := content.Attributes[name]; a != nil {
			repeats = append(repeats, a.Expr)
		}
	}
	if all := content.Blocks.OfType("lifecycle"); len(all) > 1 {
		c.report(errorAt(all[1].DefRange, "Duplicate lifecycle block", "Merge it with the one at %s.", all[0].DefRange))
	} else if len(repeats) > 1 {
		c.report(errorAt(repeats[1].Range(), "Invalid combination of meta-arguments", "Set only one of count, for_each and enabled."))
	}
	if a := content.Attributes["depends_on"]; a != nil {
		items, diags := hcl.ExprList(a.Expr)
		if c.report(diags...); c.override && len(items) > 0 {
			c.report(errorAt(a.NameRange, "Unsupported override", "Set depends_on in the original block."))
		}
	}
	if a := content.Attributes["ignore_changes"]; a != nil && hcl.ExprAsKeyword(a.Expr) != "all" {
		_, diags := hcl.ExprList(a.Expr)
		c.report(diags...)
	}
}

// constraints checks the rules that a schema cannot express.
func (c *syntaxChecker) constraints(b *hcl.Block, content *hcl.BodyContent) {
	switch attrs := content.Attributes; {
	case b.Type == "variable" && slices.Contains(reservedVariables, b.Labels[0]):
		c.report(errorAt(b.LabelRanges[0], "Invalid variable name", "%q is reserved in module blocks.", b.Labels[0]))
	case b.Type == "check" && len(content.Blocks.OfType("assert")) == 0:
		c.report(errorAt(b.DefRange, "Zero assert blocks", "Add an assert block, or remove the check block."))
	case b.Type == "import" && attrs["id"] == nil && attrs["identity"] == nil:
		c.report(errorAt(b.DefRange, "Missing required argument", "An import block needs id or identity."))
	case attrs["condition"] != nil && len(attrs["condition"].Expr.Variables()) == 0:
		c.report(errorAt(attrs["condition"].Expr.Range(), "Invalid condition", "The condition is constant, so it checks nothing."))
	}
}
