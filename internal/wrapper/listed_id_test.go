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

// The ARN of a proxy lacks its name, so finding none by the configured name says nothing about the listed one.
func TestListedResourceWithChangedNameIsNotDeleted(t *testing.T) {
	const proxyBlock = `resource "aws_db_proxy" "x" { name = "orders" };`
	t.Run("state lost", func(t *testing.T) {
		d := newWorkdir(t, proxyBlock)
		d.loseState()
		d.edit(`"orders"`, `"billing"`)
		d.apply().stops("aws_db_proxy.x", "cannot be read", `the configured ID "billing"`)
		d.edit(`"billing"`, `"orders"`)
		d.requireRecovery()
	})
	t.Run("destroyed", func(t *testing.T) {
		d := newWorkdir(t, proxyBlock)
		d.apply().succeeds()
		d.destroy().succeeds()
		d.apply().writesOnly("create aws_db_proxy.x")
		d.edit(`"orders"`, `"billing"`)
		d.apply().succeeds()
		d.plan().isEmpty()
	})
}
