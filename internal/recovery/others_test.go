package recovery

import (
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

func TestStateOnlyValuesAreNotHarmless(t *testing.T) {
	tree, _ := configuration.Load(newProject(t, "").write(), tfcli.OpenTofu)
	later := tfvalue.Unknown
	for name, c := range map[string]struct {
		typeName string
		planned  attributes
		ignored  []string
		imported bool
		want     problem.Outcome
	}{
		"no store block":        {typeName: "terraform_data", planned: attributes{"input": "a", "store": nil}, want: problem.Recovered},
		"unknown input":         {typeName: "terraform_data", planned: attributes{"input": later}, want: problem.Harmless},
		"ignored unknown input": {typeName: "terraform_data", planned: attributes{"input": later}, ignored: []string{"input"}, want: problem.Missing},
		"store block":           {typeName: "terraform_data", planned: attributes{"store": attributes{"output": later}}, want: problem.Missing},
		"write-only store":      {typeName: "terraform_data", planned: attributes{"store": attributes{"input": nil}}, want: problem.Missing},
		"imported store":        {typeName: "terraform_data", planned: attributes{"store": attributes{"input": nil}}, imported: true, want: problem.Missing},
		"empty newer blocks":    {typeName: "null_resource", planned: attributes{"newer": []any{}}, want: problem.Recovered},
		"newer result":          {typeName: "null_resource", planned: attributes{"newer": later}, want: problem.Missing},
		"newer argument":        {typeName: "time_sleep", planned: attributes{"newer": "a"}, want: problem.Missing},
		"absent file":           {typeName: "local_file", planned: attributes{"filename": "absent"}, want: problem.Harmless},
		"newer file argument":   {typeName: "local_file", planned: attributes{"filename": "absent", "newer": 1}, want: problem.Missing},
	} {
		i := newInstance(t, c.typeName+".x")
		c.planned["id"] = later
		i.After, i.Imported, i.Resource = object(t, c.planned).Encode(), c.imported, &configuration.Resource{Ignored: c.ignored}
		r := newRun(Options{}, tree, &tfstate.File{})
		r.graph.Planned, r.graph.ByName[i.Name], r.graph.Last = []*graph.Instance{i}, i, &graph.Plan{}
		r.recoverOthers()
		if got := r.newReport().Result(nil).Instances[0]; got.Outcome != c.want {
			t.Errorf("%s: %+v, want %s", name, got, c.want)
		}
	}
}
