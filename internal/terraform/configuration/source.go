package configuration

import (
	"errors"
	"fmt"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/input"
)

// This file passes text to the HCL parsers, within the input limits.

// parseFile reads a configuration or variables file. The body is nil if it cannot be read at all.
func (t *Tree) parseFile(path string) (hcl.Body, hcl.Diagnostics) {
	if file := t.parser.Files()[path]; file != nil { // a module that is called more than once
		return file.Body, nil
	}
	src, err := input.ReadFile(path, input.MaxSource)
	if err != nil {
		return nil, unreadable(err)
	}
	return t.parseBytes(src, path)
}

func (t *Tree) parseBytes(src []byte, path string) (hcl.Body, hcl.Diagnostics) {
	if input.IsWide(src) {
		return nil, hcl.Diagnostics{failure("Invalid character encoding",
			path+" is encoded in UTF-16 or UTF-32, which Terraform and OpenTofu do not read. Save it as UTF-8.", nil)}
	}
	check, parse := input.CheckConfig, t.parser.ParseHCL
	if strings.HasSuffix(path, ".json") {
		check, parse = input.CheckJSONConfig, t.parser.ParseJSON
	}
	if err := check(src); err != nil {
		return nil, unreadable(fmt.Errorf("%s: %w", path, err))
	}
	file, diags := parse(src, path)
	if file == nil {
		return nil, diags
	}
	return file.Body, diags
}

func parseExpression(text, filename string, start hcl.Pos) (hclsyntax.Expression, hcl.Diagnostics) {
	if err := input.CheckExpression([]byte(text)); err != nil {
		return nil, unreadable(err)
	}
	return hclsyntax.ParseExpression([]byte(text), filename, start)
}

const limitExceeded = "Input too large or too deeply nested"

func unreadable(err error) hcl.Diagnostics {
	if errors.Is(err, input.ErrLimit) {
		return hcl.Diagnostics{failure(limitExceeded, err.Error()+". Split it into smaller parts.", nil)}
	}
	return hcl.Diagnostics{failure("Failed to read file", err.Error()+".", nil)}
}
