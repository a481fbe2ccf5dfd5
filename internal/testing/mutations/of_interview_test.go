package mutations

var ofInterview = []mutation{
	{
		breaks: "interview: an answer about another state is used", file: "internal/command/interview/kept.go",
		old: `case file.Scope == scope:`,
		new: `default:`,
		dir: "internal/command/interview", tests: []string{"TestKeptAnswersBelongToTheirScope"},
	},
	{
		breaks: "interview: a key that was typed before a prompt answers it", file: "internal/command/interview/terminal_screen.go",
		old: `discardInput(t.in)`,
		new: ``,
		dir: "internal/command/interview", tests: []string{"TestOnlyTheAnswersStayOnTheScreen"},
	},
	{
		breaks: "interview: the result for answers that the user did not give is used", file: "internal/command/interview/solver.go",
		old: `previous != nil && isEqual(previous.answers, answers) &&`,
		new: `previous != nil && len(previous.answers) == len(answers) &&`,
		dir: "internal/command/interview", tests: []string{"TestAnotherAnswerCancelsTheBackground"},
	},
	{
		breaks: "interview: one resource is offered for two instances", file: "internal/command/interview/order.go",
		old: `if q.Type == typeName && isSameResource(a, resource) {`,
		new: `if false {`,
		dir: "internal/command/interview", tests: []string{"TestATakenResourceIsNotOffered"},
	},
	{
		breaks: "interview: Enter takes a resource from its owner", file: "internal/command/interview/order.go",
		old: `q.IsSuggestion && o.Owner == ""`,
		new: `q.IsSuggestion`,
		dir: "internal/command/interview", tests: []string{"TestAnotherOwnersResource"},
	},
	{
		breaks: "interview: a resource that its owner cannot release can be chosen", file: "internal/command/interview/ask.go",
		old: `hasOffer && o.Owner != "" && o.CanBeChosen()`,
		new: `hasOffer && o.Owner != ""`,
		dir: "internal/command/interview", tests: []string{"TestAnotherOwnersResource"},
	},
	{
		breaks: "interview: a live value controls the terminal", file: "internal/command/interview/canvas.go",
		old: `strings.FieldsSeq(printable(text))`,
		new: `strings.FieldsSeq(text)`,
		dir: "internal/command/interview", tests: []string{"TestEveryPromptFitsTheScreen"},
	},
	{
		breaks: "interview: a redirected Terragrunt waits at a prompt", file: "internal/terraform/terragrunt/terminal.go",
		old: `return is("2", terminal) && `,
		new: `return `,
		dir: "internal/terraform/terragrunt", tests: []string{"TestTerminalIsOpenedOnlyIfTerragruntWritesToIt"},
	},
}
