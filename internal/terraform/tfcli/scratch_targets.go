package tfcli

import "slices"

// Targeting returns a Scratch whose plans cover only these addresses, and what they depend on.
func (s *Scratch) Targeting(addresses []string) *Scratch {
	out := *s
	out.cli.Variables = slices.Clone(s.cli.Variables)
	for _, address := range addresses {
		out.cli.Variables = append(out.cli.Variables, Option{Name: "target", Value: address})
	}
	return &out
}
