package recovery

import (
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

func TestStateOnlyValuesAreNotHarmless(t *testing.T) {
	later := tfvalue.Unknown
	for name, c := range map[string]struct {
		typeName string
		planned  values
		ignored  []string
		imported bool
		want     Outcome
	}{
		"no store block":        {typeName: "terraform_data", planned: values{"input": "a", "store": nil}, want: Recovered},
		"unknown input":         {typeName: "terraform_data", planned: values{"input": later}, want: Harmless},
		"ignored unknown input": {typeName: "terraform_data", planned: values{"input": later}, ignored: []string{"input"}, want: Missing},
		"store block":           {typeName: "terraform_data", planned: values{"store": values{"output": later}}, want: Missing},
		"write-only store":      {typeName: "terraform_data", planned: values{"store": values{"input": nil}}, want: Missing},
		"imported store":        {typeName: "terraform_data", planned: values{"store": values{"input": nil}}, imported: true, want: Missing},
		"empty newer blocks":    {typeName: "null_resource", planned: values{"newer": []any{}}, want: Recovered},
		"newer result":          {typeName: "null_resource", planned: values{"newer": later}, want: Missing},
		"newer argument":        {typeName: "time_sleep", planned: values{"newer": "a"}, want: Missing},
		"absent file":           {typeName: "local_file", planned: values{"filename": "absent"}, want: Harmless},
		"newer file argument":   {typeName: "local_file", planned: values{"filename": "absent", "newer": 1}, want: Missing},
	} {
		i := newInstance(t, c.typeName+".x")
		c.planned["id"] = later
		i.After, i.Imported, i.resource = object(t, c.planned).Encode(), c.imported, &configuration.Resource{Ignored: c.ignored}
		r := &run{instances: map[string]*instance{i.name: i}}
		r.recoverOther(i)
		if got := r.describe(i); got.Outcome != c.want {
			t.Errorf("%s: %+v, want %s", name, got, c.want)
		}
	}
}
