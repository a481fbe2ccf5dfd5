package main

import (
	"fmt"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/command"
)

// commandsTable is where the template of the page "Commands" leaves room for the list of all commands.
const commandsTable = "<!-- table of commands -->"

// commandsGuide fills the page "Commands" with the help of every command.
func commandsGuide(pages string) error {
	return fillGuide(pages, "commands.md", commandsFills(command.Reference()))
}

// commandsFills returns the generated parts of the page "Commands", by the comment that each one replaces. The template must have a
// comment for every command, so that a new command cannot be left out.
func commandsFills(pages []command.Page) map[string]string {
	fills := map[string]string{}
	table, group := []string{"| Group | Command | Purpose |", "|---|---|---|"}, ""
	for _, page := range pages {
		heading := ""
		if page.Group != group {
			heading, group = page.Group, page.Group
		}
		table = append(table, fmt.Sprintf("| %s | [`%s`](#%s) | %s |", heading, page.Name, page.Name, escapeMarkdown(page.Synopsis)))
		fills["<!-- help of "+page.Name+" -->"] = helpAsMarkdown(page)
	}
	fills[commandsTable] = strings.Join(table, "\n")
	return fills
}

// helpAsMarkdown returns the help of a command, without a heading.
func helpAsMarkdown(page command.Page) string {
	parts := []string{codeBlock("text", page.Usage)}
	for _, p := range page.Details {
		if p.IsPreformatted {
			parts = append(parts, codeBlock("text", p.Text))
		} else {
			parts = append(parts, escapeMarkdown(p.Text))
		}
	}
	if len(page.Arguments) > 0 {
		parts = append(parts, definitionTable("Argument", page.Arguments))
	}
	parts = append(parts, definitionTable("Option", page.Options), definitionTable("Exit status", page.ExitStatuses),
		"Examples:", codeBlock("shell", strings.Join(page.Examples, "\n")))
	return strings.Join(parts, "\n\n")
}

func codeBlock(language, text string) string {
	return "```" + language + "\n" + text + "\n```"
}

func definitionTable(heading string, all []command.Definition) string {
	rows := []string{"| " + heading + " | Meaning |", "|---|---|"}
	for _, d := range all {
		rows = append(rows, fmt.Sprintf("| `%s` | %s |", d.Term, escapeMarkdown(d.Text)))
	}
	return strings.Join(rows, "\n")
}

// escapeMarkdown keeps plain text, such as "aws_* and estate_*", from being read as emphasis, HTML or the end of a table's cell.
func escapeMarkdown(text string) string {
	return strings.NewReplacer(`\`, `\\`, "*", `\*`, "<", `\<`, "|", `\|`).Replace(text)
}
