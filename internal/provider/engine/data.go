package engine

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/datasource"
	"github.com/hashicorp/terraform-plugin-framework/diag"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// dataSource is the data source of a resource type. It changes nothing in AWS, and does not record the resource in the
// walk as managed.
type dataSource struct{ managedResource }

var (
	_ datasource.DataSourceWithConfigure      = (*dataSource)(nil)
	_ datasource.DataSourceWithValidateConfig = (*dataSource)(nil)
)

func (k *kind) DataSource() datasource.DataSource { return &dataSource{managedResource{kind: k}} }

func (r *dataSource) Metadata(_ context.Context, _ datasource.MetadataRequest, resp *datasource.MetadataResponse) {
	resp.TypeName = r.fullName()
}

func (r *dataSource) Schema(_ context.Context, _ datasource.SchemaRequest, resp *datasource.SchemaResponse) {
	resp.Schema = r.data
}

func (r *dataSource) Configure(_ context.Context, req datasource.ConfigureRequest, _ *datasource.ConfigureResponse) {
	r.walk, _ = req.ProviderData.(*Walk)
}

// ValidateConfig implements datasource.DataSourceWithValidateConfig. The schema already checks that only one kind of
// lookup is used.
func (r *dataSource) ValidateConfig(_ context.Context, req datasource.ValidateConfigRequest, resp *datasource.ValidateConfigResponse) {
	config := attrsOf(req.Config.Raw)
	for _, key := range sortedKeys(attrsOf(config[attrTags])) {
		if markers.IsKey(key, r.foldsCase()) {
			resp.Diagnostics.Append(Report(diagnostics.ReservedTag(r.about(), key)))
		}
	}
	var bad *attributeError
	if _, err := r.requestedAddress(config); errors.As(err, &bad) && !errors.Is(err, errNotKnown) {
		resp.Diagnostics.Append(Report(diagnostics.InvalidAddressArgument(r.about(), bad.name, bad.err)))
	}
}

// requestedAddress returns the requested address. It reads aws_T as estate_T, because an estate that hashicorp/aws manages is
// tagged with the former, and ownership tags treat the two as one type.
func (r *dataSource) requestedAddress(config attrMap) (markers.Address, error) {
	if a, err := markers.Parse(text(config[attrAddress])); err == nil && a.Type == awsPrefix+r.Name() {
		a.Type = r.fullName()
		config = attrMap{attrAddress: str(a.String()), attrKey: config[attrKey]}
	}
	return r.resolve(config)
}

// about names the data source in diagnostics. The CLI adds the source location.
func (r *dataSource) about() diagnostics.Subject {
	return diagnostics.Subject{Type: "data." + r.fullName()}
}

// dataQuery selects the resource of a data source by key, by address, or by tags and filters.
type dataQuery struct {
	key     Key
	address markers.Address
	tags    map[string]string
	filters []Filter
	// estates restricts the search. If it is empty, all resources are searched.
	estates []string
}

// Read implements datasource.DataSource. The CLI calls it once its arguments are known, but the provider's may not be.
func (r *dataSource) Read(ctx context.Context, req datasource.ReadRequest, resp *datasource.ReadResponse) {
	config := attrsOf(req.Config.Raw)
	q := dataQuery{tags: knownTags(config[attrTags])}
	q.key, _ = r.keyIn(config)
	q.address, _ = r.requestedAddress(config) // ValidateConfig has checked it
	for _, block := range elements(config[attrFilter]) {
		f := Filter{Name: text(attrsOf(block)["name"])}
		for _, v := range elements(attrsOf(block)["values"]) {
			f.Values = append(f.Values, text(v))
		}
		q.filters = append(q.filters, f)
	}
	estate := text(config[attrEstate])
	thisEstate := estate == "" && !q.address.IsZero()
	if r.walk.Session == nil || thisEstate && r.walk.Estate.IsUnknown() {
		r.walk.DeferRead(r.about(), req, resp)
		return
	}
	switch {
	case thisEstate || estate != "" && estate == r.walk.Estate.ValueString():
		q.estates = r.walk.estates()
	case estate != "":
		q.estates = []string{estate}
	}
	s := r.session(r.regionIn(config))
	l, d := r.find(logContext(ctx, r.about()), s, q)
	if d != nil {
		resp.Diagnostics.Append(d)
		return
	}
	resp.State.Raw = r.stateOf(config, s, l).value(resp.State.Raw.Type())
}

// DeferRead responds to the read of a data source while the provider block is unknown. It fails unless the CLI can
// defer the read.
func (w *Walk) DeferRead(about diagnostics.Subject, req datasource.ReadRequest, resp *datasource.ReadResponse) {
	if req.ClientCapabilities.DeferralAllowed {
		resp.Deferred = &datasource.Deferred{Reason: datasource.DeferredReasonProviderConfigUnknown}
		return
	}
	resp.Diagnostics.Append(Report(diagnostics.ProviderUnknown(about, w.Unknown)))
}

// find returns the only matching resource of this account, with a complete model. It compares exactly, because AWS
// filters are globs and a listing may return more than was requested.
func (r *dataSource) find(ctx context.Context, s *awsclient.Session, q dataQuery) (*live, diag.Diagnostic) {
	lives, err := r.candidates(ctx, s, q)
	var fit []*live
	var not []string
	for _, l := range lives {
		class := markers.Classify(l.Tags, markers.Query{Estates: q.estates, Address: q.address, Type: r.fullName(),
			FoldCase: r.foldsCase()})
		damaged := !q.address.IsZero() && class.Kind == markers.Malformed
		switch {
		case !damaged && !r.matches(q, l, class), r.walk.deleted.has(r.resourceID(s, l.Key)):
		case foreign(l, s):
			not = append(not, r.idOf(l.Key)+" belongs to "+describeAccount(l.Owner))
		case l.State == Gone:
			not = append(not, r.idOf(l.Key)+" is being deleted: "+reasonOf(l))
		case damaged:
			not = append(not, r.idOf(l.Key)+" has malformed ownership tags of that estate")
		default:
			fit = append(fit, l)
		}
	}
	if len(fit) > 1 {
		return nil, Report(diagnostics.DataAmbiguous(r.about(), r.describeQuery(q), r.describe(s, fit...)))
	}
	if len(fit) == 1 {
		var l *live
		if l, err = r.completed(ctx, s, fit[0]); err == nil {
			return l, nil
		}
	}
	if ignoreNotFound(err) != nil {
		return nil, callFailed(r.about(), "looking for the resource", err)
	}
	scope := s.Region
	if r.Global {
		scope = "this account"
	}
	return nil, Report(diagnostics.DataNotFound(r.about(), scope, r.describeQuery(q), not))
}

// candidates returns the resources that may match. During a plan nothing changes, so all data sources share one
// listing. A data source that is read during an apply depends on a change, so it reads AWS again, and also sees what
// this walk has created even if AWS does not list that yet.
func (r *dataSource) candidates(ctx context.Context, s *awsclient.Session, q dataQuery) (lives []*live, err error) {
	applying := r.walk.mutated.Load()
	switch {
	case q.key != nil:
		var l *live
		ix := r.walk.indexOf(r.kind, s, q.key)
		if applying || r.walk.Estate.IsUnknown() {
			l, err = r.getComplete(ctx, s, q.key)
		} else {
			l, err = ix.read(ctx, q.key)
		}
		if mine := ix.hit(q.key); isNotFound(err) && mine != nil && r.walk.written.has(r.resourceID(s, q.key)) {
			l, err = mine, nil
		}
		if err != nil {
			return nil, err
		}
		return []*live{l}, nil
	case len(q.filters) > 0:
		for l, err := range r.Search(ctx, s, q.filters) {
			if err != nil {
				return nil, err
			}
			lives = append(lives, &l)
		}
		return lives, nil
	case !applying && !q.address.IsZero():
		return r.walk.indexFor(r.kind, s, q.estates).search(ctx,
			addressTerms(markers.Query{Estates: q.estates, Address: q.address})...)
	case !applying:
		return r.walk.indexFor(r.kind, s, q.estates).all(ctx)
	}
	s.Forget()
	if lives, err = newIndex(r.walk, r.kind, s, q.estates).all(ctx); err != nil {
		return nil, err
	}
	listed := lives
	for _, mine := range r.walk.index(r.kind, s).known(term{by: byNothing}) {
		_, shows := slices.BinarySearchFunc(listed, mine, byKey)
		if !shows && r.walk.written.has(r.resourceID(s, mine.Key)) {
			lives = append(lives, mine)
		}
	}
	return lives, nil
}

// matches reports whether a resource satisfies the query.
func (r *dataSource) matches(q dataQuery, l *live, class markers.Classification) bool {
	if q.key != nil {
		return true
	}
	if !q.address.IsZero() {
		return class.Kind == markers.Ours
	}
	return (markers.Filter{Estates: q.estates}).Matches(l.Tags, r.foldsCase()) &&
		!slices.ContainsFunc(sortedKeys(q.tags), func(key string) bool {
			_, value, ok := r.lookUpTag(l.Tags, key)
			return !ok || value != q.tags[key]
		})
}

// stateOf returns the data source's attributes for a resource.
func (r *dataSource) stateOf(config attrMap, s *awsclient.Session, l *live) attrMap {
	next, model := attrMap{}, attrsOf(l.Model)
	for name, v := range config {
		next[name] = v
		if is, ok := model[name]; ok {
			next[name] = is
		}
	}
	next[attrID] = str(r.idOf(l.Key))
	if !r.Global {
		next[attrRegion] = str(s.Region)
	}
	if r.Tagged() {
		r.showOwnership(config, next, l)
		next[attrBinding] = str(markers.Observe(l.Tags, r.foldsCase()).Binding)
		next[attrTags] = rawTags(r.walk.userTags(r.kind, l.Tags))
	}
	return next
}

// describeQuery describes a query for diagnostics.
func (r *dataSource) describeQuery(q dataQuery) string {
	if q.key != nil {
		return "the key " + r.idOf(q.key)
	}
	var parts []string
	if !q.address.IsZero() {
		parts = append(parts, "the address "+q.address.String())
	}
	if len(q.estates) > 0 {
		parts = append(parts, fmt.Sprintf("the estate %q", q.estates[0]))
	}
	for _, key := range sortedKeys(q.tags) {
		parts = append(parts, fmt.Sprintf("the tag %s = %q", key, q.tags[key]))
	}
	for _, f := range q.filters {
		parts = append(parts, fmt.Sprintf("%s among %q", f.Name, f.Values))
	}
	return strings.Join(parts, ", ")
}
