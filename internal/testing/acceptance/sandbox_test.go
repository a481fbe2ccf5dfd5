package acceptance

import (
	"fmt"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/sandbox"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/standin"
)

// Region is the region of every sandbox.
const Region = sandbox.Region

// Sandbox is one AWS account of the emulator, empty at first, behind a fault proxy of its own.
type Sandbox struct {
	*Harness
	// Account is the account's id.
	Account string
	// Proxy is what the provider talks to. Its journal counts the provider's calls only.
	Proxy *faultproxy.Proxy
	// AWS are raw clients that go past the proxy: what they do is in no journal and meets no fault.
	AWS *AWS

	account *sandbox.Account
	// settings are the NAME=value by which a CLI and the provider reach the account.
	settings []string
	// pool has the running hashicorp/aws processes, unless usesRealAWS is set.
	pool        *standin.Pool
	usesRealAWS bool
	costs       costs
}

// NewSandbox opens an account that nothing else in this process uses.
func (h *Harness) NewSandbox() (*Sandbox, error) {
	account := h.Emulator.NewAccount()
	proxy, err := faultproxy.Start(account.URL)
	if err != nil {
		account.Close()
		return nil, fmt.Errorf("starting the fault proxy: %w", err)
	}
	pool, err := h.standIn.NewPool()
	if err != nil {
		proxy.Close()
		account.Close()
		return nil, fmt.Errorf("opening a pool of hashicorp/aws: %w", err)
	}
	return &Sandbox{
		Harness: h, Account: account.ID, Proxy: proxy, AWS: &AWS{Clients: account.Clients, Regions: []string{Region}},
		account: account, settings: sandbox.Environment(proxy.URL()), pool: pool,
	}, nil
}

// Close ends the pool and the proxies. What is left in the account stays in the emulator and is seen by nobody.
func (s *Sandbox) Close() {
	s.costs.add("pool", s.pool.Close())
	s.Proxy.Close()
	s.account.Close()
}
