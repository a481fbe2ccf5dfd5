package interview

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"
	"charm.land/huh/v2"
	"charm.land/lipgloss/v2"
	"github.com/charmbracelet/colorprofile"
	"golang.org/x/term"
)

// This file has the prompts that are redrawn in place, and erased when they are answered.

func (t *Terminal) screenMenu(ctx context.Context, m menu) (int, error) {
	var options []huh.Option[int]
	for n, label := range m.options {
		options = append(options, huh.NewOption(label, n))
	}
	chosen := m.selected
	field := huh.NewSelect[int]().Value(&chosen).Options(options...)
	_, err := t.show(ctx, &prompt{lines: m.lines, field: field, help: "Up and Down select, Enter confirms, Ctrl-C stops."})
	return chosen, err
}

func (t *Terminal) screenInput(ctx context.Context, lines []string) (string, error) {
	var text string
	field := huh.NewInput().Prompt("ID: ").Value(&text)
	isLeft, err := t.show(ctx, &prompt{lines: lines, field: field, help: "Enter confirms, Esc returns, Ctrl-C stops.", canBeLeft: true})
	if isLeft {
		return "", err
	}
	return text, err
}

// show runs a prompt, and reports whether the user has left it with the escape key.
func (t *Terminal) show(ctx context.Context, p *prompt) (isLeft bool, err error) {
	if ctx.Err() != nil {
		return false, ErrInterrupted
	}
	c := t.canvas()
	p.field = p.field.WithTheme(huh.ThemeFunc(t.theme)).WithKeyMap(huh.NewDefaultKeyMap()).WithWidth(c.width)
	p.help = c.paint(faint, c.option(p.help))[0]
	// A frame cannot be higher than the screen. What does not fit scrolls away above it.
	over := min(max(lipgloss.Height(p.View().Content)-c.height, 0), len(p.lines))
	t.print(p.lines[:over])
	p.lines = p.lines[over:]

	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	profile := colorprofile.ASCII
	if t.hasColor {
		profile = colorprofile.ANSI
	}
	program := tea.NewProgram(p, tea.WithInput(watchedInput{t.in, cancel}), tea.WithOutput(t.out), tea.WithColorProfile(profile),
		tea.WithoutSignalHandler())
	defer context.AfterFunc(ctx, func() { program.Send(interrupted) })()
	discardInput(t.in)
	_, err = program.Run()
	switch _, _, gone := term.GetSize(descriptor(t.out)); {
	case ctx.Err() != nil, p.ending == interrupted, errors.Is(err, tea.ErrInterrupted), gone != nil:
		return false, ErrInterrupted
	case err != nil:
		return false, fmt.Errorf("show a prompt: %w", err)
	}
	return p.ending == left, nil
}

func (t *Terminal) theme(isDark bool) *huh.Styles {
	styles := huh.ThemeBase(isDark)
	styles.Focused.Base = lipgloss.NewStyle()
	if t.hasColor {
		styles.Focused.SelectSelector = styles.Focused.SelectSelector.Foreground(lipgloss.Cyan)
		styles.Focused.SelectedOption = styles.Focused.SelectedOption.Foreground(lipgloss.Cyan).Bold(true)
	}
	styles.Blurred = styles.Focused
	return styles
}

// watchedInput notices the end of the input, after which the library would wait forever.
type watchedInput struct {
	*os.File
	onEnd func()
}

func (w watchedInput) Read(p []byte) (int, error) {
	n, err := w.File.Read(p)
	if err != nil {
		w.onEnd()
	}
	return n, err
}

// ending is how a prompt has ended. It is also the message that ends one.
type ending int

const (
	confirmed ending = iota + 1
	left
	interrupted
)

// prompt is a field below some lines of text.
type prompt struct {
	lines     []string
	field     huh.Field
	help      string
	canBeLeft bool
	ending    ending
}

func (p *prompt) Init() tea.Cmd { return tea.Batch(p.field.Init(), p.field.Focus()) }

func (p *prompt) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	if p.ending != 0 { // a key that follows Enter must not change the answer
		return p, nil
	}
	switch msg := msg.(type) {
	case ending:
		p.ending = msg
	case tea.KeyPressMsg:
		switch key := msg.String(); {
		case key == "enter", key == "ctrl+j":
			p.ending = confirmed
		case key == "ctrl+c", key == "ctrl+d" && !p.canBeLeft:
			p.ending = interrupted
		case key == "esc" && p.canBeLeft:
			p.ending = left
		case !p.canBeLeft && !slices.Contains([]string{"up", "down", "k", "j", "ctrl+p", "ctrl+n", "home"}, key):
			return p, nil // the field has more keys, some of which move its mark without changing its value
		}
	}
	if p.ending != 0 {
		return p, tea.Quit
	}
	_, command := p.field.Update(msg)
	return p, command
}

func (p *prompt) View() tea.View {
	if p.ending != 0 {
		return tea.NewView("")
	}
	lines := p.lines
	if len(lines) > 0 && lines[len(lines)-1] != "" {
		lines = append(slices.Clip(lines), "")
	}
	return tea.NewView(strings.Join(slices.Concat(lines, []string{p.field.View(), p.help}), "\n"))
}
