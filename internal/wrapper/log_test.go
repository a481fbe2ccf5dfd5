package wrapper

import (
	"strings"
	"testing"
)

func TestDecisionsAreLoggedWithoutValues(t *testing.T) {
	d := newWorkdir(t, mixedConfig)
	if r := d.apply(); r.log.Len() > 0 {
		t.Errorf("logged without TF_LOG:\n%s", &r.log)
	}
	d.env["TF_LOG"], d.state = "debug", nil
	log := d.apply().log.String() + d.destroy().log.String() + d.apply().log.String()
	for _, want := range []string{
		`"status":"found"`, `"status":"absent"`, `"decision":"adopt"`, `"decision":"create"`, `"may_destroy":true`,
		`"address":"aws_route.out"`, "Adopted resource",
	} {
		if !strings.Contains(log, want) {
			t.Errorf("the log lacks %s", want)
		}
	}
	for _, value := range []string{"secret", "seed", "0.0.0.0/0", "10.0.0.0", "ami-1"} {
		if strings.Contains(log, value) {
			t.Errorf("the log contains the value %q", value)
		}
	}
}
