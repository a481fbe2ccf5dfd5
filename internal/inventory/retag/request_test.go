package retag

import (
	"cmp"
	"fmt"
	"maps"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

func TestMarkChanges(t *testing.T) {
	const right = "shop u@here aws_vpc.a"
	for name, c := range map[string]struct {
		address, binding, live string
		want                   string // "" if the resource is left alone
		anywhere, readdress    bool
	}{
		"stripped":              {binding: "u@here", want: right},
		"swapped, -readdress":   {live: "shop u@here aws_vpc.b", readdress: true, want: right},
		"-readdress, elsewhere": {live: "shop u@there aws_vpc.b", readdress: true},
		"-readdress, not ours":  {live: "bank u@here aws_vpc.b", readdress: true},
		"no estate, rebound":    {binding: "u@here", live: "- v@there aws_vpc.a"},
		"no address":            {binding: "u@here", live: "shop u@here", want: right},
		"no address, bare":      {live: "shop u@here", want: right},
		"no address, rebound":   {binding: "u@here", live: "shop v@here"},
		"swapped":               {binding: "u@here", live: "shop u@here aws_vpc.b"},
		"swapped, bare":         {live: "shop u@here aws_vpc.b"},
		"moved, bare":           {live: "shop u@here aws_vpc.old", want: right},
		"moved, other location": {live: "shop u@there aws_vpc.old"},
		"previous estate":       {binding: "u@here", live: "store u@here aws_vpc.a", want: right},
		"previous, rebound":     {binding: "u@here", live: "store v@here aws_vpc.a"},
		"merged, address taken": {live: "store u@there aws_vpc.b", anywhere: true, want: right},
		"renamed and swapped":   {live: "store u@here aws_vpc.b", anywhere: true},
		"other estate":          {binding: "u@here", live: "bank u@here aws_vpc.a", anywhere: true},
		"migrated":              {binding: "u@there", live: "shop u@there aws_vpc.a", want: "shop u@there aws_vpc.a"},
		"migrated away":         {binding: "u@here", live: "shop u@there aws_vpc.a"},
		"anywhere":              {binding: "u@there", live: "shop u@there aws_vpc.a", anywhere: true, want: right},
		"anywhere, bare":        {live: "shop u@there aws_vpc.a", anywhere: true, want: right},
		"anywhere, rebound":     {binding: "u@there", live: "shop v@there aws_vpc.a", anywhere: true},
		"anywhere, native": {
			address: "estate_vpc.a", binding: "u@there", live: "shop u@there estate_vpc.a", anywhere: true,
			want: "shop u@there estate_vpc.a",
		},
		"rejected address": {address: `aws_datasync_task.a["ü"]`, live: "store u@here", want: "shop u@here"},
	} {
		t.Run(name, func(t *testing.T) {
			all := state(t, cmp.Or(c.address, "aws_vpc.a"), `"tofu_binding":"`+c.binding+`"`, "aws_vpc.b", `"id":"vpc-2"`)
			res, tags := all[0], canned.OwnershipTags(c.live)
			res.Provider.PreviousEstates = []string{"store"}
			req := Request{Owner: ownership.Owner{Estate: "shop", Location: location.Location{ID: "here"}, Anywhere: c.anywhere}, InState: inventory.AddressesOf(all)}
			req.Readdress = c.readdress
			removal := req
			removal.Remove = true
			if got := removal.change(res, nil, tags); (len(got.Remove) == len(tags)) != (c.want != "") {
				t.Errorf("-remove: %+v", got)
			}
			removal.DistrustOtherLocation = true
			removes := c.want != "" && (c.anywhere || !strings.Contains(c.live, "@there")) // otherwise this state may be a copy
			if got := removal.change(res, nil, tags); (len(got.Remove) == len(tags)) != removes {
				t.Errorf("-undo: %+v", got)
			}
			got := req.change(res, nil, tags)
			maps.Copy(tags, got.Set)
			if (got.Left != "") != (c.want == "") || len(got.Remove) > 0 || !maps.Equal(tags, canned.OwnershipTags(cmp.Or(c.want, c.live))) {
				t.Errorf("%+v results in %v", got, tags)
			}
			req.Anywhere = false
			if again := req.change(res, nil, tags); len(again.Set) > 0 || again.Left != got.Left {
				t.Errorf("second run: %+v", again)
			}
		})
	}
}

func TestMarkSkipsAndPrefersTheRequester(t *testing.T) {
	var peering, object strings.Builder
	for key, value := range canned.OwnershipTags("shop a@here aws_vpc_peering_connection_accepter.p") {
		fmt.Fprintf(&peering, "<item><resourceId>pcx-1</resourceId><key>%s</key><value>%s</value></item>", key, value)
	}
	for i := range 8 {
		fmt.Fprintf(&object, "<Tag><Key>k%d</Key><Value>v</Value></Tag>", i)
	}
	all := state(t,
		"aws_vpc_peering_connection_accepter.p", `"id":"pcx-1","tofu_binding":"a@here"`,
		"aws_vpc_peering_connection.p", `"id":"pcx-1","tofu_binding":"r@here"`,
		"aws_cloudformation_stack.s", `"id":"arn:aws:cloudformation:eu-west-1:`+canned.Account+`:stack/s/1"`,
		"aws_ssm_activation.a", `"id":"1"`,
		"aws_s3_object.full", `"bucket":"files","key":"k"`,
		"aws_iam_role.denied", `"arn":"arn:aws:iam::`+canned.Account+`:role/r"`,
		"aws_iam_user.u", `"arn":"arn:aws:iam::`+canned.Account+`:user/u"`,
	)
	for _, c := range []struct {
		remove     bool
		want, call string
	}{
		{false, "skipped changed skipped skipped skipped failed changed", "Value=r@here"},
		{true, "skipped changed skipped skipped same failed same", "DeleteTags ResourceId.1=pcx-1"},
	} {
		s, api := canned.New(t, canned.Answers{
			"DescribeTags": {"<tagSet>" + peering.String() + "</tagSet>"}, "CreateTags": {""}, "DeleteTags": {""},
			"GetObjectTagging": {"<Tagging><TagSet>" + object.String() + "</TagSet></Tagging>"},
			"ListRoleTags":     {"!403 AccessDenied no"}, "ListUserTags": {""}, "TagUser": {""},
		})
		req := Request{Owner: ownership.Owner{Estate: "shop", Location: location.Location{ID: "here"}}, Remove: c.remove}
		var got []string
		for _, r := range req.Run(t.Context(), s, all, true, func(int) {}) {
			got = append(got, r.Result)
		}
		if calls := strings.Join(api.Calls(), "\n"); strings.Join(got, " ") != c.want || !strings.Contains(calls, c.call) {
			t.Errorf("%+v: got %v after\n%s", c, got, calls)
		}
	}
}

// TestReleasedZone leaves a word on a zone, so that the next create of its address does not take it back.
func TestReleasedZone(t *testing.T) {
	zone := inventory.StateResource{Address: markers.Address{Type: "estate_route53_zone", Name: "a"}}
	tags, err := markers.Marker{Estate: "shop", Address: zone.Address}.Tags()
	if err != nil {
		t.Fatal(err)
	}
	release := Request{Owner: ownership.Owner{Estate: "shop"}, Remove: true}
	if c := release.change(zone, nil, tags); len(c.Remove) != len(tags) || c.Set[markers.ReleasedKey] != "shop" {
		t.Errorf("its tags change by %+v", c)
	}
	if c := release.change(zone, nil, markers.Tags{markers.ReleasedKey: "shop"}); len(c.Remove)+len(c.Set) > 0 {
		t.Errorf("once more they change by %+v", c)
	}
}

func state(t *testing.T, pairs ...string) []inventory.StateResource {
	t.Helper()
	return inventory.FromState(canned.State(t, pairs...))
}

type values = map[string]string
