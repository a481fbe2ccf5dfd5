package wrapper

import "testing"

// supersedeMarked is supersede for a state that has not been applied since the mark command tagged its resources.
func (d *workdir) supersedeMarked() *workdir {
	d.t.Helper()
	d.applyBare()
	d.mark("aws_s3_bucket.data")
	d.mark("aws_vpc.main")
	owner := d.checkout()
	owner.state = nil
	owner.apply().succeeds().writesOnly()
	return owner
}

func TestOldStateWithoutBindingsDestroysNothing(t *testing.T) {
	for name, prepare := range map[string]func(*workdir){
		"plain":         func(*workdir) {},
		"no refresh":    func(d *workdir) { d.noRefresh = true },
		"child alone":   func(d *workdir) { d.targets = []string{"aws_s3_bucket_policy.data"} },
		"saved refresh": func(d *workdir) { d.apply().writesNothing() },
	} {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, bucketBlock+policyBlock+vpcBlock, func(_ *testing.T, d *workdir) {
				owner := d.supersedeMarked()
				prepare(d)
				d.destroy().succeeds().writesNothing().warns("NOT destroyed")
				owner.plan().isEmpty()
			})
		})
	}
}

func TestOldStateWithoutBindingsChangesNothing(t *testing.T) {
	for name, edit := range map[string][2]string{"replace": {"/16", "/17"}, "update child": {"private", "public"}} {
		t.Run(name, func(t *testing.T) {
			d := newWorkdir(t, bucketBlock+policyBlock+vpcBlock)
			owner := d.supersedeMarked()
			d.edit(edit[0], edit[1])
			d.apply().stops()
			owner.plan().isEmpty()
		})
	}
}

func TestImportAfterATakeoverManagesTheResource(t *testing.T) {
	d := newWorkdir(t, vpcBlock)
	owner := d.supersede()
	owner.state = nil
	owner.importResource("aws_vpc.main", "aws_vpc.main").succeeds()
	owner.apply().succeeds()
	owner.destroy().writesOnly("delete aws_vpc.main")
}
