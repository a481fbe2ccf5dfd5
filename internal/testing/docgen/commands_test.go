package main

import (
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/command"
)

const commandsTemplate = "templates/guides/commands.md.tmpl"

func TestCommandsPageHasEveryCommandAndOption(t *testing.T) {
	pages := command.Reference()
	text, err := fill(readFile(t, commandsTemplate), commandsFills(pages))
	if err != nil {
		t.Fatal(err)
	}
	if strings.Contains(text, "<!--") {
		t.Errorf("%s leaves room for a command that does not exist", commandsTemplate)
	}
	for _, page := range pages {
		_, section, _ := strings.Cut(text, "\n## "+page.Name+"\n")
		section, _, _ = strings.Cut(section, "\n## ")
		want := append([]string{page.Usage, "\n| `0` | "}, page.Examples...)
		for _, option := range page.Options {
			want = append(want, "\n| `"+option.Term+"` | ")
		}
		for _, part := range want {
			if !strings.Contains(section, part) {
				t.Errorf("the section of %s lacks %q", page.Name, part)
			}
		}
	}
}

func TestCommandWithoutSectionIsAnError(t *testing.T) {
	pages := append(command.Reference(), command.Page{Name: "frobnicate"})
	if _, err := fill(readFile(t, commandsTemplate), commandsFills(pages)); err == nil || !strings.Contains(err.Error(), "frobnicate") {
		t.Errorf("the error is %v, and should name the command", err)
	}
}

func TestHelpIsNotReadAsMarkdown(t *testing.T) {
	got := helpAsMarkdown(command.Page{
		Details: []command.Paragraph{{Text: "aws_* and estate_*"}, {Text: "<= *", IsPreformatted: true}},
		Options: []command.Definition{{Term: "-by TAG", Text: "a|<b>"}},
	})
	for _, want := range []string{`aws_\* and estate_\*`, "```text\n<= *\n```", "| `-by TAG` | a\\|\\<b> |"} {
		if !strings.Contains(got, want) {
			t.Errorf("the page lacks %q:\n%s", want, got)
		}
	}
}
