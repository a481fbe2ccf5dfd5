package source

import (
	"context"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"

	"google.golang.org/protobuf/proto"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/named"
)

// cluster is hashicorp/kubernetes with a server that has an object of every name, and no beta version of an API. A controller owns
// the objects whose names end in 7, and a listing ends after o9.
type cluster struct {
	upstream.Transport
	// denials has the error of a data source.
	denials map[string]string

	processes, reads, listings atomic.Int32
}

func metadataNamed(name string) tfvalue.Object {
	return tfvalue.Object{"metadata": tfvalue.Object{"name": tfvalue.EncodeString(name)}.Encode()}
}

func objectNamed(name string) []byte {
	metadata := tfvalue.Object{"name": tfvalue.EncodeString(name)}
	if strings.HasSuffix(name, "7") {
		metadata["ownerReferences"] = tfvalue.EncodeList(tfvalue.Object{"kind": tfvalue.EncodeString("Cluster")}.Encode())
	}
	return tfvalue.Object{"metadata": metadata.Encode()}.Encode()
}

func (c *cluster) Call(_ context.Context, _ string, in, out proto.Message) error {
	switch in := in.(type) {
	case *tfplugin5.Configure_Request:
		c.processes.Add(1)
	case *tfplugin5.ImportResourceState_Request:
		state := upstream.DynamicValue(metadataNamed(strings.TrimPrefix(in.Id, "default/")))
		proto.Merge(out, &tfplugin5.ImportResourceState_Response{
			ImportedResources: []*tfplugin5.ImportResourceState_ImportedResource{{TypeName: in.TypeName, State: state}},
		})
	case *tfplugin5.ReadResource_Request:
		if strings.HasSuffix(in.TypeName, "_v1") {
			proto.Merge(out, &tfplugin5.ReadResource_Response{NewState: in.CurrentState})
		}
	case *tfplugin5.ReadDataSource_Request:
		if text := c.denials[in.TypeName]; text != "" {
			return upstream.DiagnosticError(text)
		}
		proto.Merge(out, &tfplugin5.ReadDataSource_Response{State: upstream.DynamicValue(c.query(in))})
	}
	return nil
}

func (c *cluster) query(in *tfplugin5.ReadDataSource_Request) tfvalue.Object {
	if in.TypeName == named.OwnerSource {
		c.reads.Add(1)
		metadata := tfvalue.AsList(upstream.ObjectOf(in.Config)["metadata"])[0]
		return tfvalue.Object{"object": objectNamed(tfvalue.AsObject(metadata).GetString("name"))}
	}
	c.listings.Add(1)
	var objects [][]byte
	for n := range 10 {
		objects = append(objects, objectNamed(fmt.Sprint("o", n)))
	}
	return tfvalue.Object{"objects": tfvalue.EncodeList(objects...)}
}

// finder returns a function that looks up the object o0, o1 and so on, as import does.
func (c *cluster) finder(t *testing.T, typeName string) func(n int) (*graph.Found, error) {
	t.Helper()
	empty := &tfplugin5.Schema{Block: &tfplugin5.Schema_Block{}}
	schemas := upstream.NewSchemas(func() (*tfplugin5.GetProviderSchema_Response, error) {
		return &tfplugin5.GetProviderSchema_Response{
			Provider: empty, ResourceSchemas: map[string]*tfplugin5.Schema{"kubernetes_ingress_v1": empty},
			DataSourceSchemas: map[string]*tfplugin5.Schema{named.OwnerSource: empty},
		}, nil
	})
	other := &Other{Address: "hashicorp/kubernetes", Other: &upstream.Other{Start: func() *upstream.Provider { return upstream.New(c, schemas) }}}
	s := NewNamed(t.Context(), &Fetcher{Policy: match.Policy{Command: match.Import}}, other, tfvalue.Object{}, "1.10.0")
	t.Cleanup(s.Close)
	return func(n int) (*graph.Found, error) {
		i := graph.New(markers.Address{Type: typeName, Name: "a"})
		i.Request = &graph.Request{Provider: s, Config: metadataNamed(fmt.Sprint("o", n))}
		return s.Find(t.Context(), i, 0)
	}
}

func TestEachKubernetesObjectIsCheckedForAnOwner(t *testing.T) {
	const objects = 50
	for name, c := range map[string]struct {
		typeName, denied           string
		reads, listings, processes int32
	}{
		"a listing that is cut off": {"kubernetes_config_map_v1", "", objects - 10 + readsBeforeListing, 1, 5},
		"a denied listing":          {"kubernetes_config_map_v1", "forbidden", objects, 0, 6},
		"secrets":                   {"kubernetes_secret_v1", "", objects, 0, 5},
	} {
		server := &cluster{denials: map[string]string{named.ListSource: c.denied}}
		find := server.finder(t, c.typeName)
		for n := range objects {
			if f, err := find(n); err != nil || (f.Manager != "") != (n%10 == 7) {
				t.Fatalf("%s: got %+v and %v for object %d", name, f, err, n)
			}
		}
		if r, l, p := server.reads.Load(), server.listings.Load(), server.processes.Load(); r != c.reads || l != c.listings || p != c.processes {
			t.Errorf("%s: got %d reads and %d listings in %d processes, want %+v", name, r, l, p, c)
		}
	}
}

func TestUncheckedKubernetesObjectIsNeitherTakenNorAbsent(t *testing.T) {
	for _, c := range []struct{ typeName, denial, want string }{
		{"kubernetes_secret_v1", "customresourcedefinitions.apiextensions.k8s.io is forbidden", "who may list the cluster's custom resource"},
		{"kubernetes_secret_v1", "an internal error", "owner references"},
		{"kubernetes_secret", "the server could not find the requested resource", "its address may be wrong"},
		{"kubernetes_ingress", "", "does not support the API version"},
	} {
		server := &cluster{denials: map[string]string{named.OwnerSource: c.denial}}
		if f, err := server.finder(t, c.typeName)(0); f != nil || err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%+v: got %+v and %v", c, f, err)
		}
	}
}
