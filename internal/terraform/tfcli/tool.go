package tfcli

// Tool is OpenTofu or Terraform.
type Tool int

// The tools. OpenTofu is the default.
const (
	OpenTofu Tool = iota
	Terraform
)

// Command returns the usual name of the executable.
func (t Tool) Command() string {
	if t == Terraform {
		return "terraform"
	}
	return "tofu"
}

// Registry returns the hostname that a provider's source address has by default.
func (t Tool) Registry() string {
	if t == Terraform {
		return "registry.terraform.io"
	}
	return "registry.opentofu.org"
}
