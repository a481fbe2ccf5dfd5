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
