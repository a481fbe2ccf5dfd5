package command

import (
	"cmp"
	"io"
	"os"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/backend"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

func TestTextOfImportEndsWithOneStep(t *testing.T) {
	const write = program + " import -write"
	withState := func(out *rebuilt) { out.File, out.state = "new", &tfstate.File{} }
	for name, c := range map[string]struct {
		status             match.Status
		edit               func(*rebuilt)
		args, stdout, says string
		commands           string
	}{
		"blocks that are not saved": {status: match.StatusIdentified, args: "-estate=shop", says: "prove ownership", commands: write + " -estate=shop"},
		"saved and safe":            {status: match.StatusIdentified, stdout: "imports.tf", commands: "tofu plan"},
		"a question":                {status: match.StatusProposed, stdout: "imports.tf", says: "Do not apply while", commands: write},
		"nothing exists":            {status: match.StatusAbsent, says: "Check the account", commands: "tofu plan"},
		"a failed search":           {status: match.StatusUnknown, says: "creates aws_vpc.main anew", commands: write},
		"a replacement": {
			status: match.StatusIdentified, stdout: "imports.tf", says: "The apply REPLACES aws_vpc.main", commands: write,
			edit: func(out *rebuilt) { out.Instances[0].Action = report.Replace },
		},
		"blocks that restore too little": {
			status: match.StatusIdentified, stdout: "imports.tf", says: "Do not apply the import blocks", commands: write,
			edit: func(out *rebuilt) { out.Instances[0].Match.NoBlock = "An import loses its password." },
		},
		"an unrelated state": {
			status: match.StatusIdentified, stdout: "imports.tf", says: "Do not apply import blocks to what the backend", commands: write,
			edit: func(out *rebuilt) { out.Backend.Findings = []backend.Finding{{Kind: backend.Unrelated}} },
		},
		"a holder": {
			status: match.StatusIdentified, stdout: "imports.tf", says: "make the stack web let go", commands: "tofu plan",
			edit: func(out *rebuilt) { out.Holders = []string{"the stack web"} },
		},
		"a value that is lacking": {
			status: match.StatusIdentified, says: "Found, but check these: aws_vpc.main", commands: write,
			edit: func(out *rebuilt) { out.Instances[0].Outcome = problem.Partial },
		},
		"a state":                {status: match.StatusIdentified, edit: withState, args: "-state-out=new", commands: "tofu state push new tofu plan"},
		"a state and a question": {status: match.StatusProposed, edit: withState, args: "-state-out=new", says: "uncomment", commands: write},
	} {
		t.Run(name, func(t *testing.T) {
			enter(t, nil)
			out := matched(c.status)
			if out.NextPlan = (&report.NextPlan{}); c.edit != nil {
				c.edit(out)
			}
			file, err := os.Create(cmp.Or(c.stdout, "terminal"))
			noErrors(t, err)
			_, errs := reportImport(t, file, out, strings.Fields(c.args)...)
			noErrors(t, file.Close())
			text := strings.Join(strings.Fields(errs), " ")
			if t.Log(errs); !strings.HasPrefix(text, "Instances: ") || strings.Count(text, "Next step: ") != 1 ||
				!strings.Contains(text, c.says) || !strings.HasSuffix(text, " "+c.commands) {
				t.Errorf("want %q, and one step with %s", c.says, c.commands)
			}
		})
	}
}

func TestBackendWithFindingsKeepsItsSteps(t *testing.T) {
	enter(t, nil)
	out := matched(match.StatusIdentified, backend.Finding{Kind: backend.Locked})
	out.File, out.state = "new", &tfstate.File{}
	if _, errs := reportImport(t, io.Discard, out, "-state-out=new"); !strings.Contains(errs, "\nStep 4. ") {
		t.Error(errs)
	}
}
