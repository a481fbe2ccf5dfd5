package source

import (
	"context"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/named"
)

// lookUp returns the resource of a name, or nil if the provider says that none exists. If the provider would reject the import ID, the
// resource is read from a state that has only its name.
func (s *Named) lookUp(ctx context.Context, typeName string, name named.Name) (live *discovery.Resource, err error) {
	if name.IsImportable() {
		return s.read(ctx, typeName, name)
	}
	err = s.call(ctx, func(ctx context.Context) (err error) {
		seed := upstream.EmptyConfig(s.Provider.Schemas.Block(typeName))
		seed.Merge(name.Attributes())
		live, err = s.resolver().Refresh(ctx, typeName, &discovery.Resource{State: seed})
		return err
	})
	return live, err
}
