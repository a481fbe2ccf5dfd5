package acceptance

import (
	"archive/zip"
	"strings"
	"testing/fstest"
)

// Cases in which a recovery must write nothing but tags.

func recovers(s *scenario) {
	s.run("apply")
	s.recoverState()
}

func writesTagsOnce(s *scenario) {
	var code strings.Builder
	archive := zip.NewWriter(&code)
	must(s.t, archive.AddFS(fstest.MapFS{"i.py": {Data: []byte("x")}}))
	must(s.t, archive.Close())
	s.write("f.zip", code.String())
	s.write("i.py", "x")
	s.run("apply")
	before := s.loseState()
	s.run("apply")
	writes := len(s.calls(TagWrites()))
	s.require(writes == len(before), "%d tag writes for %d resources", writes, len(before))
	s.adopted(before)
}

// recoverChangedSecrets changes a secret and a parameter outside Terraform, and requires that a recovery keeps both.
func (s *scenario) recoverChangedSecrets(secret, parameter string) {
	s.t.Helper()
	s.post("secretsmanager", "secretsmanager.PutSecretValue", `{"SecretId": "`+secret+`", "SecretString": "real"}`)
	s.post("ssm", "AmazonSSM.PutParameter", `{"Name": "`+parameter+`", "Type": "SecureString", "Value": "real", "Overwrite": true}`)
	before := s.loseState()
	delete(before, "aws_secretsmanager_secret_version."+secret) // the current version has another id
	s.run("apply")
	a, b := s.liveSecret(secret), s.liveParameter(parameter)
	s.require(a == "real" && b == "real", `the secret is %q and the parameter %q, want "real"`, a, b)
	s.adopted(before)
}

func keepsIgnoredSecrets(s *scenario) {
	s.run("apply")
	s.recoverChangedSecrets("db", "/key")
}

func keepsIgnoredCapacity(s *scenario) {
	s.run("apply")
	s.post("autoscaling", "", "Action=SetDesiredCapacity&AutoScalingGroupName=web&DesiredCapacity=5")
	s.recoverChangedSecrets("token", "token")
	groups := string(s.post("autoscaling", "", "Action=DescribeAutoScalingGroups"))
	s.require(strings.Contains(groups, "<DesiredCapacity>5<"), "the group lost its capacity of 5: %s", groups)
}

func keepsIgnoredImage(s *scenario) {
	s.run("apply", "-var=ami=ami-03cf127a")
	s.setenv("TF_VAR_ami=ami-12c6146b")
	s.recoverState()
}

func keepsWriteOnlySecret(s *scenario) {
	s.run("apply")
	before := s.liveSecret("db")
	s.recoverState()
	s.require(before != "" && s.liveSecret("db") == before, "the secret was %q and is now %q", before, s.liveSecret("db"))
}

func ignoresUnchangedReplacePath(s *scenario) {
	s.edit("ip_protocol", "tofu_on_destroy = \"refuse\"\n  ip_protocol")
	recovers(s)
	s.edit("ip_protocol", "tags = { Team = \"web\" }\n  ip_protocol")
	s.plan().MustOnly(s.t, Update, "aws_vpc_security_group_ingress_rule.https")
}
