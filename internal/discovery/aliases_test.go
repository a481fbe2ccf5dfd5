package discovery

import (
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

func TestListHasAClusterOnce(t *testing.T) {
	cluster := canned.ARN("rds", "cluster:orders")
	s, _ := canned.New(t, canned.Answers{"GetResources": {canned.TaggedResources(
		cluster, "aws_rds_cluster.a", canned.ARN("rds", "cluster:cluster-qk3vw7zt5mhx2jrn4bpy6dsgle"), "aws_rds_cluster.a",
	)}})
	listing, err := New(func() (*awsclient.Session, error) { return s, nil }, []string{"prod"}).List(t.Context(), "aws_rds_cluster", "")
	if err != nil || len(listing.Tags) != 1 || listing.Tags[cluster] == nil {
		t.Errorf("got %v, %v", listing.Tags, err)
	}
}
