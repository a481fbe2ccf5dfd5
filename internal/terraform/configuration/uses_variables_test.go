package configuration

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// treeOfFiles loads files in which ";" is a line break.
func treeOfFiles(t *testing.T, files map[string]string) *Tree {
	t.Helper()
	dir := t.TempDir()
	for name, text := range files {
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(strings.ReplaceAll(text+";", ";", "\n")), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	tree, diags := Load(dir, tfcli.OpenTofu)
	if diags.HasErrors() {
		t.Fatal(diags)
	}
	return tree
}

func TestUsesVariables(t *testing.T) {
	g := NewReferences(treeOfFiles(t, map[string]string{
		"main.tf": `variable "env" {};provider "aws" {;region = var.env;};locals {;a = "x-${var.env}";b = "x";};` +
			`data "aws_x" "a" {;name = local.a;};data "aws_x" "b" {;name = local.b;};resource "aws_y" "a" {;name = var.env;};` +
			`resource "aws_z" "r" {;for_each = toset([var.env]);local = local.a;data = data.aws_x.a.id;each = each.key;output = module.m.o;` +
			`literal = local.b;fixed = data.aws_x.b.id;managed = aws_y.a.id;};` +
			`module "m" {;source = "./m";given = var.env;constant = "x";}`,
		"m/main.tf": `variable "given" {};variable "constant" {};variable "unset" {;default = 1;};output "o" {;value = var.given;};` +
			`resource "aws_z" "r" {;given = var.given;constant = var.constant;unset = var.unset;}`,
	}))
	for address, arguments := range map[string]map[string]bool{
		"aws_z.r":          {"local": true, "data": true, "each": true, "output": true, "literal": false, "fixed": false, "managed": false},
		"module.m.aws_z.r": {"given": true, "constant": false, "unset": false, "omitted": false},
	} {
		a, _ := markers.Parse(address)
		for argument, want := range arguments {
			if got := g.UsesVariables(a, argument); got != want {
				t.Errorf("%s.%s: got %t", address, argument, got)
			}
		}
	}
}
