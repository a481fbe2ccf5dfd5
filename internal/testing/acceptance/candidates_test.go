package acceptance

import (
	"encoding/json"
	"errors"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/credentials"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// TestCandidatesOfCommonTypes lists and reads resources that have no tags at all.
func TestCandidatesOfCommonTypes(t *testing.T) {
	withCLI(t, func(t *testing.T, w *Workspace) { checkCandidates(t, w, "candidates", "") })
}

func TestCandidatesOfOtherTypes(t *testing.T) {
	tier.Needs(t, tier.All)
	withCLI(t, func(t *testing.T, w *Workspace) {
		checkCandidates(t, w, "emulator", `default_tags { tags = { Team = "shop" } }`)
	})
}

func checkCandidates(t *testing.T, w *Workspace, configuration, defaultTags string) {
	w.Env = []string{"TF_CLI_ARGS_apply=-parallelism=50"}
	must(t, w.CopyEstate(filepath.Join("testdata", configuration)))
	w.TakeAWS(bare)
	must(t, w.Write("provider.tf", AWSBlock(`region = "`+globalRegion+`"`, "max_retries = 2", defaultTags)))
	w.Init(t.Context()).Must(t)
	w.Apply(t.Context()).Must(t)
	r, state := resolverFor(t, w), w.MustState(t)
	for _, address := range slices.Sorted(maps.Keys(state)) {
		i := state[address]
		stored := map[string]json.RawMessage{}
		for name, value := range i.Attributes {
			stored[name], _ = json.Marshal(value)
		}
		q := discovery.Query{Type: i.Type, Config: r.Provider.Schemas.FromState(i.Type, false, stored)}
		if i.Text("name_prefix") != "" {
			q.Config["name"] = tfvalue.Null
		}
		named, _ := r.NamedID(q)
		all, err := r.Candidates(t.Context(), q)
		switch taggable := r.Provider.Schemas.Taggable(i.Type); {
		case !taggable && (err != nil || r.Describe(i.Type).Search != ""), named != "" && errors.Is(err, discovery.ErrUnsupported):
		case err != nil:
			t.Errorf("%s: %v", address, err)
		case taggable || len(r.Describe(i.Type).Candidates) > 0:
			t.Run(address, func(t *testing.T) { checkCandidate(t, r, q, all, i) })
		}
	}
}

func resolverFor(t *testing.T, w *Workspace) *discovery.Resolver {
	provider := upstream.Open(w.RealAWS, upstream.Options{Env: slices.Concat(w.settings, w.Env)})
	t.Cleanup(provider.Close)
	all, err := provider.Schemas.Load()
	must(t, err)
	config := upstream.EmptyConfig(all.Provider.Block)
	config["region"], config["s3_use_path_style"] = tfvalue.EncodeString(globalRegion), tfvalue.True
	must(t, provider.Configure(t.Context(), config, "1.15.0"))
	session := awsclient.New(aws.Config{
		Region: globalRegion, BaseEndpoint: aws.String(w.Proxy.URL()), Credentials: credentials.NewStaticCredentialsProvider("test", "test", ""),
	}, w.Account, globalRegion)
	return &discovery.Resolver{Provider: provider, Source: discovery.New(func() (*awsclient.Session, error) { return session, nil }, nil)}
}

// checkCandidate checks that an instance's resource is among the candidates, and that all ways to it agree.
func checkCandidate(t *testing.T, r *discovery.Resolver, q discovery.Query, all *discovery.Candidates, i Instance) {
	ctx := t.Context()
	var f *discovery.Resource
	for _, c := range all.All {
		read, err := r.ReadCandidate(ctx, q, c)
		must(t, err)
		if read == nil || read.ID() != q.Config.ID() {
			continue
		}
		if f = read; c.IsDefault != strings.HasPrefix(q.Type, "aws_default_") {
			t.Errorf("IsDefault is %t", c.IsDefault)
		}
		for name := range c.Listed {
			listed, _ := c.Listed.IDPart(name)
			if live, _ := f.State.IDPart(name); listed != live {
				t.Errorf("%s is listed as %q, and read as %q", name, listed, live)
			}
		}
	}
	if f == nil {
		t.Fatalf("%s is not among %d candidates", i.ID(), len(all.All))
	}
	for _, name := range slices.Concat(awstypes.Of(q.Type).Unique...) {
		want, _ := q.Config.IDPart(name)
		if live, _ := f.State.IDPart(name); want != "" && live != want {
			t.Errorf("the unique argument %s is %q, and read as %q", name, want, live)
		}
	}
	if f.CommandID() == "" && q.Type != "aws_default_vpc" {
		t.Errorf("%s is no ID for an import block", f.ImportID)
	}
	if managed, err := r.IsManagedByAWS(ctx, q, f); managed || err != nil {
		t.Errorf("IsManagedByAWS: %t, %v", managed, err)
	}
	if tags, err := r.AllTags(ctx, q.Type, "", []*discovery.Resource{f}); err != nil || !maps.Equal(tags[0], discovery.TagsOf(q.Config)) {
		t.Errorf("AllTags: %v, %v", tags, err)
	}
	if name := i.Text("arn"); name != "" && r.Provider.Schemas.Taggable(q.Type) {
		if referenced, err := r.ReadReferenced(ctx, q, name); !f.IsSame(referenced) {
			t.Errorf("a reference to %s does not lead to it: %v", name, err)
		}
	}
	if strings.HasSuffix(i.Text("arn"), "/"+i.ID()) {
		if referenced, err := r.ReadReferenced(ctx, q, i.ID()); !f.IsSame(referenced) {
			t.Errorf("a reference to %s does not lead to it: %v", i.ID(), err)
		}
	}
}
