package source

import (
	"cmp"
	"fmt"
	"os"
	"path"
	"strings"
	"sync"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/named"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
)

// This file keeps two instances from having one resource of another provider. Two provider blocks may lead to two servers with the same
// names, or to the same server.

func (s *Named) found(i *graph.Instance, live *discovery.Resource) *graph.Found {
	o := named.ObjectOf(i.Address.Type, live.State)
	return &graph.Found{Resource: live, Key: match.Key{Type: o.Kind, ID: o.Name, Region: s.serverOf(o, live.State)}}
}

// server is the same for provider blocks unless their settings, environment variables or kubeconfig files give other addresses.
func (s *Named) server() string {
	return memo.Value(&s.address, "", func() string {
		settings := tfvalue.DecodeObject(s.config)
		switch path.Base(s.Address) {
		case "helm":
			nested := s.config["kubernetes"]
			if blocks := tfvalue.AsList(nested); len(blocks) > 0 { // version 2 has a block, and version 3 an object
				nested = blocks[0]
			}
			settings = tfvalue.DecodeObject(tfvalue.AsObject(nested))
			fallthrough
		case "kubernetes":
			return strings.TrimSuffix(location.Cluster(settings, s.Dir), "/")
		case "postgresql":
			port := cmp.Or(settings["port"], any(cmp.Or(os.Getenv("PGPORT"), "5432")))
			return fmt.Sprint(cmp.Or(s.config.GetString("host"), os.Getenv("PGHOST")), " ", port)
		}
		return s.config.GetString("host")
	})
}

// serverOf corrects server by what a read shows. A resource with one UID is on one server, whatever the addresses. And two incarnations of
// a name are on two servers, even if a gateway gives those one address.
func (s *Named) serverOf(o named.Object, live tfvalue.Object) string {
	firstSeen := func(key any, value string) string {
		stored, _ := s.fetcher.servers.LoadOrStore(key, value)
		text, _ := stored.(string) // nothing else is stored
		return text
	}
	server := s.server()
	if incarnation := named.Incarnation(live); incarnation != "" && firstSeen([3]string{server, o.Kind, o.Name}, incarnation) != incarnation {
		server += " " + incarnation
	}
	if uid := named.UID(live); uid != "" {
		return firstSeen(uid, server)
	}
	return server
}

// remainingObject is a resource of another provider in the prior state.
type remainingObject struct {
	// index is that in the state's objects, whose addresses change when moved blocks are applied.
	index            int
	incarnation, uid string
}

// SetGraph gives the sources the configuration and the prior state.
func (s *Fetcher) SetGraph(g *graph.Graph) {
	s.graph, s.remaining = g, sync.OnceValue(func() map[named.Object][]remainingObject {
		out := map[named.Object][]remainingObject{}
		for n, o := range g.Prior.Objects {
			if o.Mode == addrs.Managed && !inventory.IsAWSType(o.Address.Type) {
				value := StoredValue(o.Object)
				object := named.ObjectOf(o.Address.Type, value)
				out[object] = append(out[object], remainingObject{n, named.Incarnation(value), named.UID(value)})
			}
		}
		return out
	})
}

// heldByPrior returns the problem of an instance whose resource the prior state has under another address, or nil. If no block declares that
// address, the next apply destroys the resource. The state does not say on which server, so in doubt it is the same.
func (s *Named) heldByPrior(i *graph.Instance, name named.Name, f *graph.Found) *problem.Problem {
	if s.fetcher.graph == nil {
		return nil
	}
	g, incarnation := s.fetcher.graph, named.Incarnation(f.State)
	for _, stored := range s.fetcher.remaining()[named.ObjectOf(i.Address.Type, f.State)] {
		o := g.Prior.Objects[stored.index]
		has := "The state has " + name.String() + " as " + o.String()
		var p *problem.Problem
		if holder := g.ByName[o.String()]; holder != nil && holder.IsNamed() {
			if other, _ := Of(holder).(*Named); other.server() != s.server() && (stored.uid == "" || stored.uid != named.UID(f.State)) {
				continue
			}
			p = problem.ManagedOtherwise(has + ".")
			p.Choices = []problem.Choice{problem.Say("Give one of the two blocks another name or another server, and " + problem.Again)}
		} else {
			isSameBlock := o.Provider == i.Provider || strings.HasPrefix(o.Provider, i.Provider+"[")
			if !isSameBlock && incarnation != "" && stored.incarnation != "" && incarnation != stored.incarnation {
				continue
			}
			p = problem.ManagedOtherwise(has + ", which no block declares.")
			p.Consequence = "The next apply destroys that resource, and tries to create this instance."
			p.Choices = []problem.Choice{problem.Say("If the block was renamed, add a moved block from " + o.String() + " to this instance, and " +
				problem.Again)}
		}
		p.HasOwnAdvice = true
		return p
	}
	return nil
}
