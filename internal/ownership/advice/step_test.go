package advice

import "testing"

func TestRenderFillsTheTextAndTheCommandsOfACopy(t *testing.T) {
	step := Do("Then run "+ThisCommand+" again", CLI+" state rm tofu", CLI+" plan")
	Names{CLI: "tofu", ThisCommand: "recover"}.Render(step)
	step = Names{CLI: "terraform", ThisCommand: "import"}.Render(step)
	for _, c := range []struct{ got, want string }{
		{step.Line(), "Then run import again: terraform state rm tofu && terraform plan"},
		{step.Paragraph(), "Then run import again:\n  terraform state rm tofu\n  terraform plan"},
		{Do("Wait.").Line(), "Wait."},
	} {
		if c.got != c.want {
			t.Errorf("got %q, want %q", c.got, c.want)
		}
	}
}
