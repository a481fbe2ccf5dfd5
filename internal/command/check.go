package command

import "context"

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
  - estate_* resources whose tofu_address and tofu_key name another address;
  - aws_* resources that call marker_tags with another address;
  - invalid moved blocks, and unsupported moves to an estate_* type;
  - addresses that do not fit in tags, or that two resources would share;
  - instances and addresses that are known only after apply, and so cannot be
    recovered.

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
	result := taggableTypes().Check(in.tree, e)
	in.add(result.Diagnostics)
	in.result = map[string]int{"instances": result.Instances, "marked": result.Declared}
	if in.diags.HasErrors() {
		return Findings, nil
	}
	in.print("%d instances, %d of them with a marker of their own: nothing is wrong.", result.Instances, result.Declared)
	return Fine, nil
}
