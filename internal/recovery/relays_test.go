package recovery

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

const (
	generated    = "random_password.p"
	livePassword = "Zq3v&8mW<xTb"
	dbPassword   = "aws_db_instance.main.password"
	keepAdvice   = "To keep the live values"
)

// withDatabase returns a project with a database that has a generated password.
func withDatabase(t *testing.T) *project { return newProject(t, "").withDatabase() }

func (p *project) withDatabase() *project {
	p.declare(generated, "length = 12").declare("aws_db_instance.main", `identifier = "db"`, "password = random_password.p.result")
	p.exists("aws_db_instance.main", "identifier=db")
	return p
}

// exists creates the resource of an address, with ownership tags only if the project has the wrapper.
func (p *project) exists(address string, arguments ...string) {
	if typeName, _, _ := strings.Cut(address, "."); p.bare {
		p.add(typeName, nil, arguments...)
	} else {
		p.own(address, arguments...)
	}
}

// storing adds parameters called a, b and so on.
func (p *project) storing(parameters ...stored) *project {
	for n, s := range parameters {
		name := string(rune('a' + n))
		p.declare("aws_ssm_parameter."+name, `name = "/`+name+`"`, "value = "+s.expression)
		p.exists("aws_ssm_parameter."+name, "name=/"+name, "value="+s.live)
	}
	return p
}

// hasPasswords requires a complete state with an empty plan, and values of the attributes result or password, as pairs with an address.
func (r *recovered) hasPasswords(pairs ...string) {
	r.t.Helper()
	report, _ := json.Marshal(r.result)
	if r.err != nil || !r.result.Complete() || len(r.result.NextPlan.Actions)+len(r.result.NextPlan.Errors) > 0 {
		r.t.Fatalf("got the error %v and %s", r.err, report)
	}
	for pair := range slices.Chunk(pairs, 2) {
		if got := r.attribute(pair[0], "result") + r.attribute(pair[0], "password"); got != pair[1] {
			r.t.Errorf("%s has %q, want %q", pair[0], got, pair[1])
		}
		if strings.Contains(string(report), pair[1][:4]) {
			r.t.Errorf("the report has a password: %s", report)
		}
	}
}

func TestPasswordComesBackThroughAnArgument(t *testing.T) {
	t.Parallel()
	for name, s := range map[string]stored{
		"whole":         {dbPassword, livePassword},
		"in JSON":       {"jsonencode({ host = aws_db_instance.main.id, password = " + dbPassword + " })", `{"host":"db","password":"Zq3v\u00268mW\u003cxTb"}`},
		"in a URL":      {`"postgres://app:${urlencode(` + dbPassword + `)}@db"`, "postgres://app:Zq3v%268mW%3CxTb@db"},
		"through local": {"local.login.password", livePassword},
	} {
		run := func(p *project) {
			p.withDatabase().storing(s).config += "locals { login = { password = sensitive(try(" + dbPassword + ", null)) } };"
			p.rebuildState().hasPasswords(generated, livePassword, "aws_db_instance.main", livePassword)
		}
		t.Run("recover "+name, func(t *testing.T) { run(newProject(t, "")) })
		t.Run("import "+name, func(t *testing.T) { run(untaggedProject(t)) })
	}
}

func TestRelaysCostNoPlan(t *testing.T) {
	t.Parallel()
	direct := withDatabase(t).storing(stored{generated + ".result", livePassword}).rebuildState()
	p := withDatabase(t).declare("aws_db_instance.copy", `identifier = "copy"`, "password = "+dbPassword).
		storing(stored{"aws_db_instance.copy.password", livePassword})
	p.own("aws_db_instance.copy", "identifier=copy")
	r := p.rebuildState()
	r.hasPasswords(generated, livePassword, "aws_db_instance.main", livePassword, "aws_db_instance.copy", livePassword)
	if r.result.Plans != direct.result.Plans {
		t.Errorf("two relays take %d plans, and a direct reference %d", r.result.Plans, direct.result.Plans)
	}
}

func TestEachInstanceGetsItsOwnPassword(t *testing.T) {
	t.Parallel()
	p := newProject(t, "").declare(generated, "count = 2", "length = 12").
		declare("aws_db_instance.main", "count = 2", `identifier = "db${count.index}"`, "password = random_password.p[count.index].result").
		storing(stored{`jsonencode({ first = aws_db_instance.main[0].password, second = aws_db_instance.main[1].password })`,
			`{"first":"Aq3vK8mW1xTb","second":"Bn4Wc7Ke1Qs8"}`})
	p.own("aws_db_instance.main[0]", "identifier=db0")
	p.own("aws_db_instance.main[1]", "identifier=db1")
	p.rebuildState().hasPasswords(generated+"[0]", "Aq3vK8mW1xTb", "aws_db_instance.main[0]", "Aq3vK8mW1xTb",
		generated+"[1]", "Bn4Wc7Ke1Qs8", "aws_db_instance.main[1]", "Bn4Wc7Ke1Qs8")
}

func TestStoredSecretComesBackThroughAnArgument(t *testing.T) {
	t.Parallel()
	for lifecycle, want := range map[string]string{"": secret, "lifecycle { ignore_changes = [password] }": ""} {
		p := newProject(t, robot).declare("aws_db_instance.main", `identifier = "db"`, "password = "+key+".secret", lifecycle).
			storing(stored{dbPassword, secret})
		p.own("aws_iam_user.u", "name=u")
		p.own("aws_db_instance.main", "identifier=db")
		p.add("aws_iam_access_key", nil, "user=u")
		if r := p.rebuildState(); r.attribute(key, "secret") != want || r.attribute("aws_db_instance.main", "password") != want {
			t.Errorf("%q: the state has %s", lifecycle, r.result.State)
		}
	}
}

func TestPasswordComesBackThroughAnotherProvider(t *testing.T) {
	p := untaggedProject(t).declare(generated, "length = 12").declare("postgresql_role.app", `name = "app"`, "secret = random_password.p.result").
		declare("postgresql_widget.w", `name = "w"`, "note = postgresql_role.app.secret")
	p.withServer(`"db"`, "role app", "widget w "+livePassword)
	p.rebuildState().hasPasswords(generated, livePassword)
}

func TestNoPlaceholderIsSentAsANameThroughARelay(t *testing.T) {
	t.Parallel()
	p := withDatabase(t).declare("postgresql_role.app", `name = "r${substr(md5(`+dbPassword+`), 0, 4)}"`)
	s := p.withServer(`"db"`)
	if p.check(p.rebuildState().err); len(s.Imports()) > 0 {
		t.Errorf("got the reads %q", s.Imports())
	}
}

func TestPasswordBehindARelayNeedsEvidence(t *testing.T) {
	t.Parallel()
	for name, parameters := range map[string][]stored{
		"rotated":                {{`"u:${` + dbPassword + `}"`, "u:a-longer-rotated-password"}},
		"hashed":                 {{"substr(sha1(" + dbPassword + "), 0, 12)", "0123456789ab"}},
		"two values":             {{dbPassword, livePassword}, {dbPassword, "Bn4Wc7Ke1Qs8"}},
		"against the direct use": {{dbPassword, livePassword}, {generated + ".result", "Bn4Wc7Ke1Qs8"}},
	} {
		t.Run(name, func(t *testing.T) {
			r := withDatabase(t).storing(parameters...).rebuildState()
			if r.err != nil || len(r.result.NextPlan.Errors) > 0 {
				t.Fatalf("got the error %v and the reasons %q", r.err, r.reasons)
			}
			i := r.reports("aws_ssm_parameter.a", problem.Recovered, "").instance(generated)
			if i.Outcome != problem.Missing || r.attribute("aws_db_instance.main", "password") != "" {
				t.Errorf("the state has %s", r.result.State)
			}
			if !strings.Contains(i.Consequence, dbPassword) || !strings.Contains(i.Consequence, "aws_ssm_parameter.a.value") {
				t.Errorf("the report does not name all that the value reaches: %s", i.Consequence)
			}
		})
	}
}

func TestAdviceForALostPassword(t *testing.T) {
	t.Parallel()
	advice := func(p *project) string { return strings.Join(p.rebuildState().instance(generated).Choices[:2], "\n") }
	got := advice(withDatabase(t).storing(stored{dbPassword, "rotated"}))
	if strings.Contains(got, keepAdvice) || !strings.Contains(got, "aws_ssm_parameter.a.value would get null") || !strings.HasSuffix(got, "run recover again.") {
		t.Errorf("got %q for a reference to the argument", got)
	}
	got = advice(withDatabase(t).storing(stored{generated + ".result", "rotated"}))
	if !strings.HasSuffix(got, keepAdvice+", add these arguments to ignore_changes: "+dbPassword+", aws_ssm_parameter.a.value. Then run recover again.") {
		t.Errorf("got %q for a direct reference", got)
	}
}

func TestIgnoreChangesIsNotAdvisedForAnArgumentThatOthersRead(t *testing.T) {
	t.Parallel()
	for config, isAdvised := range map[string]bool{
		`output "password" { value = ` + dbPassword + ` }`:                       false,
		`provider "other" { password = ` + dbPassword + ` }`:                     false,
		`resource "null_resource" "n" { triggers = { p = ` + dbPassword + ` } }`: false,
		`output "id" { value = aws_db_instance.main.id }`:                        true,
		`locals { unused = ` + dbPassword + ` }`:                                 true,
	} {
		p := withDatabase(t)
		p.config += config
		if got := p.rebuildState().instance(generated).Choices; strings.Contains(strings.Join(got, " "), keepAdvice) != isAdvised {
			t.Errorf("%s: got %q", config, got)
		}
	}
}

func TestReportNamesEveryBlockThatALostValueReaches(t *testing.T) {
	t.Parallel()
	parameters := slices.Repeat([]stored{{generated + ".result", "rotated"}}, problem.MaxListed+1)
	i := withDatabase(t).storing(parameters...).rebuildState().instance(generated)
	for n := range parameters {
		if name := "aws_ssm_parameter." + string(rune('a'+n)) + ".value"; !strings.Contains(i.Consequence, name) || !strings.Contains(i.Choices[1], name) {
			t.Errorf("%s is not in %q and %q", name, i.Consequence, i.Choices[1])
		}
	}
}
