package configuration_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

func TestMovedFromReversesMoved(t *testing.T) {
	move := func(from, to string) string { return block("moved", "from = "+from, "to = "+to) }
	tree := loadFiles(t, map[string]string{
		"main.tf": block(`resource "t" "c"`) + move("t.a", "t.b") + move("t.b", "t.c") +
			block(`resource "t" "counted"`, "count = 2") + block(`resource "t" "single"`) +
			block(`resource "t" "keyed"`, `for_each = toset(["k"])`) + move("t.list[0]", `t.keyed["k"]`) +
			block(`module "new"`, `source = "./m"`) + move("module.old", "module.new") +
			block(`resource "t" "taken"`) + move("module.old.t.out", "t.taken"),
		"m/main.tf": block(`resource "t" "y"`) + move("t.x", "t.y") + block(`resource "t" "out"`, `for_each = {}`),
	})
	movedFrom := tree.MovedFrom()
	for address, want := range map[string][]string{
		"t.c":              {"t.b", "t.a"},
		"t.counted[0]":     {"t.counted"},
		"t.counted[1]":     nil,
		"t.single":         {"t.single[0]"},
		`t.keyed["k"]`:     {"t.list[0]"},
		"module.new.t.y":   {"module.old.t.y", "module.new.t.x", "module.old.t.x"},
		"module.new.t.out": nil,
		"t.taken":          {"module.old.t.out"},
	} {
		a, err := markers.Parse(address)
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, earlier := range movedFrom(a) {
			if strings.Contains(earlier.ModulePath(), "[0]") { // OpenTofu also implies a move when a module loses count
				continue
			}
			got = append(got, earlier.String())
			if moved := tree.Moved(&tfstate.State{Objects: []tfstate.Object{{Address: earlier}}}); moved.Objects[0].String() != address {
				t.Errorf("%s is moved to %s, not to %s", earlier, moved.Objects[0], address)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", address, got, want)
		}
	}
}
