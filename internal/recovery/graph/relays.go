package graph

import (
	"maps"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// Relays has the arguments that a read does not return and that other arguments refer to, such as the password of a database which a
// secret takes from aws_db_instance.x.password. Each comes with the parts of it that a read does return.
type Relays map[relayOwner]map[string]tfvalue.Leaves

// relayOwner names a resource, because a provider's request has no address.
type relayOwner struct{ typeName, id string }

// Add records an argument of an instance that has a value in the scratch state.
func (r Relays) Add(u Use, live tfvalue.Leaves) {
	value := u.Instance.Request.Prior
	if e := u.Instance.Restored(); e != nil {
		value = e.Value
	} else if !u.Instance.IsKept() {
		return
	}
	owner := relayOwner{u.Instance.Address.Type, value.ID()}
	if r[owner] == nil {
		r[owner] = map[string]tfvalue.Leaves{}
	}
	r[owner][u.Argument] = live
}

// Planned returns the value of an existing resource with the configured values of its relays, as a real plan would pass them on. It
// returns nil if the resource has those already.
func (r Relays) Planned(typeName string, config, prior tfvalue.Object) (planned tfvalue.Object) {
	for argument, live := range r[relayOwner{typeName, prior.ID()}] {
		for path := range tfvalue.LeavesOf(config[argument]).Without(tfvalue.LeavesOf(prior[argument])) {
			if len(live[path]) > 0 {
				continue
			}
			if planned == nil {
				planned = maps.Clone(prior)
			}
			planned[argument] = config[argument]
		}
	}
	return planned
}
