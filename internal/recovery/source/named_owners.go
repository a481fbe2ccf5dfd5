package source

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/named"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file reads whole Kubernetes objects, for their owner references.
//
// The data sources that return those make ten requests at once, and then five in a second. That limit has no setting, and is far below
// the rate of a plain plan, because it does not apply to the provider's typed resources. So one listing serves a kind that has many
// instances in a namespace, and the other requests are spread over a few processes.

const (
	// readsBeforeListing is how many objects of a kind and namespace are read singly.
	readsBeforeListing = 3
	// readsPerTurn is how many requests a process gets before the next one has its turn.
	readsPerTurn = 10
	// maxReaders is the most further processes. Each takes about 100 MB.
	maxReaders = 5
)

// readers are further processes of a provider block.
type readers struct {
	// start returns a configured provider, which must be closed even if there is an error.
	start func() (*upstream.Provider, error)

	mu       sync.Mutex
	requests int
	started  []func() (*upstream.Provider, error)
}

// next returns the process for the next request, which may be the provider block's first.
func (r *readers) next(first *upstream.Provider) *upstream.Provider {
	r.mu.Lock()
	if len(r.started) < min(r.requests/readsPerTurn, maxReaders) {
		r.started = append(r.started, sync.OnceValues(r.start))
	}
	started, turn := r.started, r.requests/readsPerTurn%(len(r.started)+1)
	r.requests++
	r.mu.Unlock()
	if turn > 0 {
		if p, err := started[turn-1](); err == nil {
			return p
		}
	}
	return first
}

func (r *readers) close() {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, started := range r.started {
		p, _ := started() // a process whose configuration has failed runs too
		p.Close()
	}
}

// findManager notes the controller or the tool that manages a found resource. It returns a problem if that cannot be read.
func (s *Named) findManager(ctx context.Context, i *graph.Instance, name named.Name, f *graph.Found) *problem.Problem {
	row := s.Row(i.Address.Type)
	if f.Manager = row.Manager(i.Request.Config, f.State); f.Manager != "" {
		return nil
	}
	whole, err := s.wholeObject(ctx, name)
	if err == nil {
		f.Whole, f.Manager = whole, row.Manager(i.Request.Config, whole)
		return nil
	} else if !strings.Contains(err.Error(), "customresourcedefinitions.apiextensions.k8s.io is forbidden") {
		return s.unreadable(name, fmt.Errorf("it exists, but its owner references, which show whether a controller manages it, cannot be read: %w", err))
	}
	p := problem.LeftOut(problem.Unreadable, name.String()+" exists, but a controller may manage it. The provider reads owner references "+
		"only for a user who may list the cluster's custom resource definitions.", problem.MayDuplicate,
		problem.Say(`Get the permission "list" for customresourcedefinitions.apiextensions.k8s.io from a ClusterRole, and `+problem.Again),
		problem.ImportChoice(name.ImportID()))
	p.ReadFailed, p.HasOwnAdvice = true, true
	return p
}

// wholeObject returns the result of named.OwnerSource for a name. It returns nil if the type or the provider has no such query.
func (s *Named) wholeObject(ctx context.Context, name named.Name) (tfvalue.Object, error) {
	all, _ := s.Provider.Schemas.Load()
	if name.OwnerQuery() == nil || all.GetDataSourceSchemas()[named.OwnerSource] == nil {
		return nil, nil
	}
	return memo.GetContext(ctx, &s.wholeObjects, name.Parts["kind"]+" "+name.String(), func() (tfvalue.Object, error) {
		if listed := s.listedObject(ctx, name); listed != nil {
			return listed, nil
		}
		whole, err := s.query(ctx, named.OwnerSource, name.OwnerQuery())
		if err == nil && whole == nil {
			err = errors.New("a second read did not find it")
		}
		return whole, err
	})
}

// listedObject returns nil if the object must be read singly, for example because the listing is denied or cut off.
func (s *Named) listedObject(ctx context.Context, name named.Name) tfvalue.Object {
	scope := name.Parts["kind"] + " " + name.Parts["namespace"]
	asked := memo.Value(&s.wholeObjects, "reads of "+scope, func() *atomic.Int32 { return new(atomic.Int32) })
	if asked.Add(1) <= readsBeforeListing || name.ListQuery() == nil {
		return nil
	}
	return memo.Value(&s.wholeObjects, "listing of "+scope, func() map[string]tfvalue.Object {
		result, _ := s.query(ctx, named.ListSource, name.ListQuery()) // the single read reports a failure
		return named.Listed(result)
	})[name.Parts["name"]]
}

// checkServer fails if the provider block does not lead to a Kubernetes API. Any web server answers "not found" under a wrong path, and
// the provider takes that for the absence of an object. A denial shows an API too.
func (s *Named) checkServer(ctx context.Context, typeName string) error {
	all, _ := s.Provider.Schemas.Load()
	probe := s.Row(typeName).ServerQuery()
	if probe == nil || all.GetDataSourceSchemas()[named.OwnerSource] == nil {
		return nil
	}
	_, err := memo.GetContext(ctx, &s.wholeObjects, "server", func() (tfvalue.Object, error) { return s.query(ctx, named.OwnerSource, probe) })
	if err == nil || strings.Contains(err.Error(), " is forbidden") {
		return nil
	}
	return fmt.Errorf("the server does not answer as a Kubernetes API does, so its address may be wrong: %w", err)
}

func (s *Named) query(ctx context.Context, dataSource string, config tfvalue.Object) (result tfvalue.Object, err error) {
	err = s.call(ctx, func(ctx context.Context) (err error) {
		result, err = s.readers.next(s.Provider).ReadDataSource(ctx, dataSource, config)
		return err
	})
	return result, err
}
