package wrapper

import "testing"

const endpointBlock = `resource "aws_dms_endpoint" "x" { endpoint_id = "orders" };`

func TestListedResourceIsReadByTheTablesID(t *testing.T) {
	inBothModes(t, endpointBlock, func(_ *testing.T, d *workdir) {
		d.loseState()
		d.requireRecovery()
	})
}

// The ID that the new arguments give leads to no resource, or to another. Neither shows that the listed one is deleted.
func TestListedResourceWithChangedArgumentsIsNotAbsent(t *testing.T) {
	for name, others := range map[string]string{"free": "", "taken": `resource "aws_dms_endpoint" "y" { endpoint_id = "billing" };`} {
		t.Run(name, func(t *testing.T) {
			d := newWorkdir(t, endpointBlock+others)
			d.loseState()
			if others != "" {
				d.edit(`"billing"`, `"audit"`)
			}
			d.edit(`"orders"`, `"billing"`)
			d.targets = []string{"aws_dms_endpoint.x"}
			d.apply().stops("aws_dms_endpoint.x", "cannot be read")
		})
	}
}
