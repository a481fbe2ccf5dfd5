package datasources

import (
	"slices"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

func TestSurveyCountsAResourceOnce(t *testing.T) {
	cluster, secret := canned.ARN("rds", "cluster:orders"), canned.ARN("secretsmanager", "secret:db-Ab12Cd")
	const replica = "arn:aws:secretsmanager:" + global + ":" + account + ":secret:db-Ab12Cd"
	for name, c := range map[string]struct {
		describeReplica string
		want            []string
		failed          int
	}{
		"replica": {`{"PrimaryRegion":"` + home + `"}`, []string{cluster, secret}, 0},
		"denied":  {"!AccessDeniedException no", []string{cluster, secret, replica}, 1},
	} {
		s, _ := canned.New(t, canned.Answers{
			"GetResources": {
				canned.TaggedResources(cluster, "aws_rds_cluster.a", secret, "aws_secretsmanager_secret.a",
					canned.ARN("rds", "cluster:cluster-qk3vw7zt5mhx2jrn4bpy6dsgle"), "aws_rds_cluster.a"),
				canned.TaggedResources(replica, "aws_secretsmanager_secret.a"),
			},
			"DescribeSecret": {"", c.describeReplica},
		})
		q := query{estates: []string{"prod"}, regions: []string{home, global}, types: []string{"aws_rds_cluster", "aws_secretsmanager_secret"}}
		seen, listings := newSurvey(q, nil, &engine.Walk{Configuration: engine.Configuration{Session: s}}).run(t.Context())
		var got []string
		for _, one := range seen {
			got = append(got, one.ARN)
		}
		if failed := incomplete(listings); !slices.Equal(got, c.want) || len(failed) != c.failed {
			t.Errorf("%s: %q, failed listings %q", name, got, failed)
		}
	}
}
