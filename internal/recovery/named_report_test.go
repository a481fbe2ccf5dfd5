package recovery

import (
	"slices"
	"strings"
	"testing"
)

func TestValueBehindAFailedReadIsNotCalledLost(t *testing.T) {
	p := untaggedProject(t).declare("random_password.p", "length = 12").
		declare("postgresql_role.app", `name = "app"`, "note = random_password.p.result")
	p.withServer(`"db"`).Errors = map[string]string{"app": "dial tcp 127.0.0.1:1: connection refused"}
	i := p.rebuildState().instance("random_password.p")
	if i.FollowsFrom != "postgresql_role.app" || slices.ContainsFunc(i.Choices, func(c string) bool { return strings.Contains(c, "new value") }) {
		t.Errorf("got %+v", i)
	}
}

func TestNamedResourceSaysNothingAboutTheAccount(t *testing.T) {
	p := untaggedProject(t).declare("aws_iam_role.r", `name = "r"`).declare("postgresql_role.app", `name = "app"`).
		declare("postgresql_role.new", `name = "new"`)
	p.withServer(`"db"`, "role app")
	r := p.rebuildState()
	r.warns("No declared resource was found in the account")
	if i := r.instance("postgresql_role.new"); len(i.Choices) != 1 || !strings.Contains(i.Choices[0], "the server") {
		t.Errorf("got %+v", i)
	}
}
