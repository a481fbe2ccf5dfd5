package source

import (
	"cmp"
	"context"
	"errors"
	"path"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/named"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// Other is an installed provider apart from our two.
type Other struct {
	*upstream.Other
	// Address is the provider's source address.
	Address string
	rows    memo.Cache
}

// Row returns how a resource type is named, or nil if it cannot be looked up.
func (o *Other) Row(typeName string) *named.Row {
	return memo.Value(&o.rows, typeName, func() *named.Row {
		if row := named.InTable(typeName); row != nil && row.Provider == path.Base(o.Address) {
			return row
		} else if identity := o.Identities.GetIdentitySchemas()[typeName]; identity != nil {
			return named.FromIdentity(identity, o.Start().Schemas.Block(typeName))
		}
		return nil
	})
}

// Named is a provider block of an Other. Its resources have no ownership tags, and are found by their configured names.
type Named struct {
	block
	withoutProvider
	*Other
	// Provider must be called only after Connect.
	Provider *upstream.Provider

	configure func() error
	// reads has resources by their type and name.
	reads memo.Cache
	// address has the result of server.
	address memo.Cache
	// wholeObjects and readers serve the queries for owner references.
	wholeObjects memo.Cache
	readers      readers
	// outage is why the server could not be reached.
	outage atomic.Pointer[error]
}

var errNotAWS = errors.New("the provider does not manage resources in AWS")

// NewNamed returns a source whose provider starts at its first use. lifetime is the context of the run.
func NewNamed(lifetime context.Context, fetcher *Fetcher, o *Other, config tfvalue.Object, cliVersion string) *Named {
	s := &Named{Other: o, Provider: o.Start()}
	s.block = block{
		fetcher: fetcher, id: strconv.FormatInt(fetcher.blocks.Add(1), 10), config: config,
		connect: func() (*awsclient.Session, error) { return nil, errNotAWS },
	}
	s.Provider.KeepReads()
	configure := func(p *upstream.Provider) error {
		ctx, cancel := context.WithTimeout(lifetime, namedTimeout)
		defer cancel()
		return p.Configure(ctx, config, cliVersion)
	}
	s.configure = sync.OnceValue(func() error { return configure(s.Provider) })
	s.readers.start = func() (*upstream.Provider, error) {
		p := o.Start()
		return p, configure(p)
	}
	return s
}

// Connect starts and configures the provider, once. It fails while the provider block has a placeholder.
func (s *Named) Connect() error {
	if names := s.placeholderSettings(); len(names) > 0 {
		return unknownProvider(names)
	}
	return s.configure()
}

// Close implements Source.
func (s *Named) Close() {
	s.readers.close()
	s.Provider.Close()
}

// RegionOf implements graph.Provider.
func (*Named) RegionOf(tfvalue.Object) string { return "" }

// Content implements graph.NamedProvider.
func (*Named) Content(typeName string, value tfvalue.Object, argument string) []byte {
	return named.Content(typeName, value, argument)
}

// NamePaths implements graph.NamedProvider.
func (s *Named) NamePaths(typeName string) (paths []string) {
	for _, p := range s.Row(typeName).Parts {
		if len(p.Paths) > 0 {
			paths = append(paths, p.Paths[0])
		}
	}
	return paths
}

// ListTags implements Source.
func (*Named) ListTags(context.Context, *graph.Instance) []map[string]string { return nil }

// Find implements Source. A name is the only proof that these resources can have.
func (s *Named) Find(ctx context.Context, i *graph.Instance, _ Proof) (*graph.Found, error) {
	name, err := s.nameOf(i)
	if err != nil {
		return nil, err
	}
	live, err := s.lookUp(ctx, i.Address.Type, name)
	switch {
	case err != nil:
		return nil, s.unreadable(name, err)
	case live == nil:
		return nil, s.missing(ctx, i.Address.Type, name)
	case !name.IsOf(live.State):
		return nil, problem.LeftOut(problem.Unreadable, "Asked for "+name.String()+", the provider returned a resource with another name.",
			problem.MayDuplicate, problem.ImportChoice())
	}
	f := s.found(i, live)
	if p := s.heldByPrior(i, name, f); p != nil {
		return nil, p
	} else if why := s.Row(i.Address.Type).Doubt(live.State, s.configured(i)); why != "" {
		p := problem.LeftOut(problem.Ambiguous, name.String()+" exists, but "+why+". So it may be another deployment's.", problem.MayDuplicate,
			problem.Say("Check the variables, and the server that its provider connects to. If it is the right resource, add an import block with "+
				"the ID "+strconv.Quote(name.ImportID())+", and "+problem.Again))
		p.HasOwnAdvice = true
		return nil, p
	}
	if p := s.findManager(ctx, i, name, f); p != nil {
		return nil, p
	} else if f.Manager != "" && s.fetcher.Policy.Command != match.Import { // import has a veto, which an import block overrules
		p := problem.ManagedOtherwise(name.String() + " is managed by " + f.Manager + ".")
		p.Choices, p.OfSharedParent = []problem.Choice{problem.ImportChoice(tfvalue.Distinct([]string{name.ImportID()})...)}, true
		return nil, p
	}
	f.Match = match.Match{Method: match.ByArguments, Evidence: "It has the configured name, " + name.String() + "."}
	return f, nil
}

// missing returns the problem of a name for which the provider has found nothing.
func (s *Named) missing(ctx context.Context, typeName string, name named.Name) *problem.Problem {
	if err := s.checkServer(ctx, typeName); err != nil {
		return s.unreadable(name, err)
	}
	if successor := s.Row(typeName).Successor; s.Provider.Schemas.Block(successor) != nil {
		if live, err := s.read(ctx, successor, name); err != nil {
			return s.unreadable(name, err)
		} else if live != nil {
			p := problem.LeftOut(problem.Unreadable, name.String()+" exists, but the server does not support the API version of "+typeName+".",
				problem.MayDuplicate, problem.Say("Change the block to the type "+successor+", and "+problem.Again))
			p.HasOwnAdvice = true
			return p
		}
	}
	return problem.NoResource(typeName, "The provider "+path.Base(s.Address)+" reports that "+name.String()+" does not exist.")
}

// nameOf returns the configured name, or the problem that it is not known. A placeholder must reach no server, neither in a name nor
// in a provider block.
func (s *Named) nameOf(i *graph.Instance) (named.Name, error) {
	name := s.Row(i.Address.Type).NameOf(i.Request.Config, s.config)
	unknown := slices.Clone(name.Unknown)
	for path, text := range name.ByPath() {
		if !slices.Contains(i.PlainNames, text) && s.mayHavePlaceholder(i, path, text) {
			unknown = append(unknown, path)
		}
	}
	switch settings := s.placeholderSettings(); {
	case len(settings) > 0:
		return name, unknownProvider(settings)
	case len(unknown) > 0:
		return name, problem.UnknownArguments(i.Address.Type, unknown)
	case !name.IsWhole():
		return name, problem.LeftOut(problem.NoIdentity, "The configuration does not set "+problem.Enumerate(name.Unset)+
			", so it cannot be looked up by its name.", problem.MayDuplicate, problem.ImportChoice())
	}
	return name, nil
}

// UnknownNamePaths returns the paths in a named instance's name that the last plan does not know, and nothing for any other instance.
func UnknownNamePaths(i *graph.Instance) []string {
	if s, isNamed := i.Request.Provider.(*Named); isNamed {
		return s.Row(i.Address.Type).NameOf(i.Request.Config, s.config).Unknown
	}
	return nil
}

// mayHavePlaceholder also looks at the text, because references do not show what a provider's plan computes from other arguments.
func (s *Named) mayHavePlaceholder(i *graph.Instance, path, text string) bool {
	return slices.Contains(i.MaskedNamePaths, path) || s.fetcher.HasPlaceholder(text)
}

// NotePlainNames sets the PlainNames of an instance. An argument counts as using every value of a resource that it refers to, so without
// those, a secret in the namespace of a Helm release would wait for all passwords of that release.
func NotePlainNames(i *graph.Instance) {
	if s, isNamed := i.Request.Provider.(*Named); isNamed {
		for path, text := range s.Row(i.Address.Type).NameOf(i.Request.Config, s.config).ByPath() {
			if !slices.Contains(i.PlainNames, text) && !s.mayHavePlaceholder(i, path, text) {
				i.PlainNames = append(i.PlainNames, text)
			}
		}
	}
}

// placeholderSettings returns the arguments of the provider block that have the placeholder of a value.
func (s *Named) placeholderSettings() (names []string) {
	if len(s.fetcher.Placeholders) == 0 {
		return nil
	}
	const maxLength = 256 // a certificate or a token can have a short placeholder by chance
	hasOne := func(text string) bool { return len(text) <= maxLength && s.fetcher.HasPlaceholder(text) }
	for name, raw := range s.config {
		for _, texts := range tfvalue.LeavesOf(raw) {
			if slices.ContainsFunc(texts, hasOne) {
				names = append(names, name)
			}
		}
	}
	return tfvalue.Distinct(names)
}

// HasPlaceholder reports whether a text has the placeholder of a value that is still being searched for. It disregards case, because names
// are often converted to lower case.
func (s *Fetcher) HasPlaceholder(text string) bool {
	text = strings.ToLower(text)
	return slices.ContainsFunc(s.Placeholders, func(part string) bool { return strings.Contains(text, strings.ToLower(part)) })
}

// unreadable returns a problem and not an error, so that no failure of this provider ends the run.
func (s *Named) unreadable(name named.Name, err error) *problem.Problem {
	provider := path.Base(s.Address)
	reason := "The provider " + provider + " could not read " + name.String() + ". "
	if outage := s.outage.Load(); outage != nil && errors.Is(err, *outage) {
		reason = "The provider " + provider + " could not reach its server. "
	}
	remedy := cmp.Or(name.Remedy(err), "Give the provider "+provider+" a connection to its server and the permission to read there")
	p := problem.LeftOut(problem.Unreadable, reason+problem.Sentence(err), problem.MayDuplicate, problem.Say(remedy+", and "+problem.Again))
	p.ReadFailed, p.HasOwnAdvice = true, true
	return p
}

// Imported implements Source.
func (s *Named) Imported(_ context.Context, i *graph.Instance) (*graph.Found, error) {
	return s.found(i, &discovery.Resource{State: i.Request.Prior, Private: i.Request.Private}), nil
}

// Target implements Source.
func (s *Named) Target(i *graph.Instance, f *graph.Found) Target {
	switch name := s.Row(i.Address.Type).NameOf(f.State, nil); {
	case !name.IsWhole(), !name.IsImportable():
		return Target{}
	case name.ImportID() != "":
		return Target{ImportID: name.ImportID()}
	default:
		return Target{Identity: name.Parts}
	}
}
