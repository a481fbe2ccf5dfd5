package acceptance

import (
	"encoding/base64"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// Cases about saved plans and about what a run leaves on disk.

// applyInFreshCheckout saves a plan and applies it without the plan's data directory.
func (s *scenario) applyInFreshCheckout(args ...string) {
	s.t.Helper()
	s.plan(args...)
	must(s.t, os.RemoveAll(filepath.Join(s.Dir, ".terraform")))
	s.run("init")
	s.run("apply", planFile)
}

func recoversInFreshCheckout(s *scenario) {
	s.applyInFreshCheckout()
	s.hasAddressTag(`aws_eip.e["a"]`, "aws_eip.e:a")
	before := s.loseState()
	s.applyInFreshCheckout(`-var=names=["a", "b"]`)
	s.wroteOnlyTags()

	s.edit(`"aws_eip" "e"`, `"aws_eip" "f"`)
	s.write("moved.tf", "moved {\n  from = aws_eip.e\n  to   = aws_eip.f\n}\n")
	s.applyInFreshCheckout()
	s.hasAddressTag(`aws_eip.f["b"]`, "aws_eip.f:b")
	s.adopted(map[string]string{`aws_eip.f["a"]`: before[`aws_eip.e["a"]`], `aws_eip.f["b"]`: before[`aws_eip.e["b"]`]})
}

func replacesInFreshCheckout(s *scenario) {
	s.run("apply", "-var=name=one")
	s.applyInFreshCheckout("-var=name=two", "-replace=aws_vpc.v")
	s.called(1, "logs:CreateLogGroup", "logs:DeleteLogGroup", "ec2:CreateVpc", "ec2:DeleteVpc")
	group := s.AWS.MustHold(s.t, "shop", "estate_cloudwatch_log_group", 1)[0]
	s.require(group.ID == "two", "the live log group is %s", group.ID)
	s.hasAddressTag("aws_vpc.v", "aws_vpc.v")
}

func keepsPlansApart(s *scenario) {
	const names = `names = ["api", "web"]`
	s.write("dev.tfvars", names)
	s.plan("-var-file=dev.tfvars")
	s.setenv("TF_WORKSPACE=prod")
	s.run("plan", `-var=names=["web", "api"]`, "-out=prod.tfplan")
	s.setenv("TF_WORKSPACE=default")
	s.run("apply", planFile)
	s.hasAddressTag("aws_eip.e[0]", "aws_eip.e:0")
	s.hasAddressTag("aws_eip.e[1]", "aws_eip.e:1")
	s.write("terraform.tfvars", names)
	s.recoverState()
}

func storesNoSecrets(s *scenario) {
	const secret = "not-for-any-file"
	s.setenv("TF_VAR_password=password-"+secret, "TF_VAR_token=token-"+secret, "XDG_CACHE_HOME="+filepath.Join(s.Dir, "cache"))
	s.run("apply")
	s.require(s.liveParameter("/p") == "password-"+secret, "the password did not reach the parameter")
	forms := []string{secret}
	for offset := range 3 { // Base64 encodes three bytes at a time
		forms = append(forms, base64.StdEncoding.EncodeToString([]byte(secret[offset:offset+12])))
	}
	must(s.t, fs.WalkDir(os.DirFS(s.Dir), ".", func(file string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() || strings.HasPrefix(file, stateFile) {
			return err
		}
		text := s.read(file)
		for _, form := range forms {
			s.require(!strings.Contains(text, form), "%s contains a secret, as %s", file, form)
		}
		return nil
	}))
}
