package awstypes

import (
	"cmp"
	"slices"
	"strings"
	"testing"
)

func TestDerive(t *testing.T) {
	type required = map[string]bool
	arguments := required{"widget_id": true, "vpc_id": true, "name": true, "id": false, "region": false}
	taggable := func(name string) bool { return slices.Contains([]string{"aws_future_widget", "aws_vpc"}, name) }
	for name, c := range map[string]struct {
		typeName       string
		identity, list required
		class          Class
		selectors      string
		setting        bool
	}{
		"no identity":      {class: NotRecoverable},
		"assigned id":      {identity: required{"id": true}, class: NotRecoverable},
		"assigned arn":     {identity: required{"arn": true, "name": true}, class: NotRecoverable},
		"list needs more":  {typeName: "aws_workmail_group", identity: required{"id": true}, list: required{"other": true}, class: NotRecoverable},
		"singleton":        {identity: required{"region": false, "account_id": false}, class: ByArguments, setting: true},
		"child":            {identity: required{"widget_id": true, "name": true}, class: ThroughParent, selectors: "name widget_id"},
		"setting":          {identity: required{"widget_id": true}, class: ThroughParent, selectors: "widget_id", setting: true},
		"another service":  {identity: required{"vpc_id": true}, class: ByArguments, selectors: "vpc_id"},
		"list not allowed": {identity: required{"id": true}, list: required{"widget_id": true}, class: NotRecoverable},
		"listed": {
			typeName: "aws_workmail_group", identity: required{"id": true}, list: required{"widget_id": true}, class: ByArguments, selectors: "widget_id",
		},
	} {
		s := Schema{Arguments: arguments, Identity: c.identity, List: c.list, Taggable: taggable}
		row := Derive(cmp.Or(c.typeName, "aws_future_part"), s)
		class, _ := Classify(row.Name, s)
		if class != c.class || strings.Join(row.Selectors, " ") != c.selectors || row.IsSetting() != c.setting {
			t.Errorf("%s: got %q with %q, setting = %t", name, class, row.Selectors, row.IsSetting())
		}
	}
}
