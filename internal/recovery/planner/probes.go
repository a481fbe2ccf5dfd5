package planner

import (
	"fmt"
	"path"
	"regexp"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// This file makes up instances, to have the CLI configure providers that nothing else uses.

// probeSuffix completes the name of either provider to one of its resource types.
const probeSuffix = "_vpc"

const probeID = "estate-recover-probe"

// Probes returns a made-up instance for each of our provider blocks in the root module. The CLI configures a
// provider only if something uses it, and all its resources may be orphans.
func Probes(tree *configuration.Tree) (out []tfstate.RawObject) {
	for reference, block := range tree.Root.Configurations {
		name, _, _ := strings.Cut(reference, ".")
		address := providerSource(tree.Root, name)
		if kind := path.Base(address); block.ForEach == nil && (kind == awsProvider || kind == nativeProvider) {
			if o, err := ProbeOf(fmt.Sprintf("provider[%q]%s", address, reference[len(name):]), len(out)); err == nil {
				out = append(out, o)
			}
		}
	}
	return out
}

var providerName = regexp.MustCompile(`^(.*?)provider\["(?:[^"]*/)?([^"/]*)"\](.*)$`)

// ProbeOf returns a made-up instance that the CLI can only plan by configuring a provider.
func ProbeOf(provider string, n int) (o tfstate.RawObject, err error) {
	parts := providerName.FindStringSubmatch(provider)
	if parts == nil {
		return o, fmt.Errorf("%s is not a provider configuration", provider)
	}
	module, kind, alias := parts[1], parts[2], parts[3]
	o.Fields = tfstate.Fields{}
	o.Fields.Set("attributes", map[string]string{"id": probeID})
	if strings.HasSuffix(alias, "]") { // OpenTofu records a key for each instance
		o.Fields.Set("provider", provider)
	} else {
		o.Provider = provider
	}
	_, o.Address, err = addrs.ParseInstance(fmt.Sprintf("%s%s%s.estate_provider_probe_%d", module, kind, probeSuffix, n))
	return o, err
}
