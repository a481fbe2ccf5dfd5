package source

import (
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
)

func TestTwoProviderBlocksMayHaveOneServer(t *testing.T) {
	for name, c := range map[string]struct {
		hosts, uids [2]string
		isSame      bool
	}{
		"two contexts with one UID":  {uids: [2]string{"1", "1"}, isSame: true},
		"two contexts with two UIDs": {uids: [2]string{"1", "2"}},
		"one host":                   {hosts: [2]string{"https://a", "https://a/"}, isSame: true},
		"two hosts":                  {hosts: [2]string{"https://a", "https://b"}},
	} {
		fetcher, keys := &Fetcher{}, [2]match.Key{}
		for n := range keys {
			s := &Named{block: fetcher.newBlock(tfvalue.Object{"host": tfvalue.EncodeString(c.hosts[n])}, nil)}
			metadata := tfvalue.Object{"name": tfvalue.EncodeString("shop"), "uid": tfvalue.EncodeString(c.uids[n])}
			live := &discovery.Resource{State: tfvalue.Object{"metadata": metadata.Encode()}}
			keys[n] = s.found(graph.New(markers.Address{Type: "kubernetes_namespace_v1", Name: "a"}), live).Key
		}
		if (keys[0] == keys[1]) != c.isSame {
			t.Errorf("%s: got the keys %v", name, keys)
		}
	}
}
