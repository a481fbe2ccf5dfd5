package wrapper

import (
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
)

const (
	gadgetBlock = `resource "aws_future_widget" "g" { size = "g" }
`
	partBlock = gadgetBlock + `resource "aws_future_widget_part" "p" {; widget_id = aws_future_widget.g.id; name = "p"; value = "a"; }
`
	groupBlock = `resource "aws_workmail_organization" "g" { size = "g" }
` + `resource "aws_workmail_group" "t" {; organization_id = aws_workmail_organization.g.id; name = "t"; }
`
	optionsBlock = `resource "aws_future_options" "o" { value = "a" }
`
)

func TestDerivedTypesRecover(t *testing.T) {
	for name, config := range map[string]string{
		"identity":   partBlock,
		"list":       groupBlock + `resource "aws_workmail_group" "u" {; organization_id = aws_workmail_organization.g.id; name = "u"; }`,
		"singleton":  vpcBlock + optionsBlock,
		"own region": vpcBlock + `resource "aws_future_options" "far" {; region = "eu-west-1"; value = "a"; }`,
	} {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, config, func(_ *testing.T, d *workdir) {
				d.loseState()
				d.requireRecovery()
			})
		})
	}
}

func TestDerivedLookupIsNotUsedInFirstDeployment(t *testing.T) {
	for _, readError := range []error{nil, fakeaws.ErrDenied} {
		d := newWorkdir(t, optionsBlock)
		d.loseState() // the setting exists, and nothing is tagged
		d.aws.ReadErrors = map[string]error{"aws_future_options": readError}
		r := d.apply().succeeds()
		r.require(len(r.effects()) == 1 && len(r.diagnostics) == 0, "a create without diagnostics")
	}
}

func TestDerivedLookupProvesAbsence(t *testing.T) {
	d := newWorkdir(t, groupBlock)
	d.loseState()
	d.config += `resource "aws_workmail_group" "u" {; organization_id = aws_workmail_organization.g.id; name = "u"; }`
	d.apply().writesOnly("create aws_workmail_group.u")
}

func TestDerivedParentAllowsAdoptionWithChange(t *testing.T) {
	d := newWorkdir(t, partBlock)
	d.loseState()
	d.edit(`"a"`, `"b"`)
	d.apply().succeeds().warns("value")
	d.plan().isEmpty()
}

func TestDerivedLookupStopsInDoubt(t *testing.T) {
	for want, c := range map[string]struct {
		config string
		change func(*workdir)
	}{
		"differs from the configuration in value": {vpcBlock + optionsBlock, func(d *workdir) { d.edit(`"a"`, `"b"`) }},
		"AWS does not return its password": {vpcBlock + optionsBlock, func(d *workdir) {
			d.edit(`{ value = "a" }`, `{; value = "a"; password = "p"; }`)
		}},
		"AccessDenied": {partBlock, func(d *workdir) {
			d.aws.ReadErrors = map[string]error{"aws_future_widget_part": fakeaws.ErrDenied}
		}},
		"cannot be told from others": {
			config: groupBlock + `resource "aws_workmail_group" "u" {; organization_id = aws_workmail_organization.g.id; name = "t"; }`,
		},
		"its arguments do not identify it": { // the table does not allow its list resource
			config: gadgetBlock + `resource "aws_future_widget_token" "t" {; widget_id = aws_future_widget.g.id; name = "t"; }`,
		},
		"no tags show who owns those": {
			config: vpcBlock + `resource "aws_workmail_group" "t" {; organization_id = "shared"; name = "t"; }`,
		},
	} {
		t.Run(want, func(t *testing.T) {
			d := newWorkdir(t, c.config)
			d.loseState()
			if c.change != nil {
				c.change(d)
			}
			d.plan().stops(want)
		})
	}
}

func TestWrappedSchemasKeepListResources(t *testing.T) {
	if WrappedSchemas(must(fakeaws.Schemas.Load())).ListResourceSchemas["aws_future_widget_token"] == nil {
		t.Error("the schema of a list resource was dropped")
	}
}
