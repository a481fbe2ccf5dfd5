// Package engine turns the description of an AWS resource type, a ResourceType, into a managed resource, a data source
// and a list resource. The type supplies the AWS calls and the schema. The engine implements the lifecycle and all
// diagnostics once for all types, and uses no AWS service client.
//
// A create is in the files create_*.go:
//
//   - create_plan.go plans it, and create_apply.go applies it.
//   - Both look for an existing resource (create_lookup.go) and choose what to do about it (create_decide.go).
//   - The apply then adopts that resource (create_adopt.go), or calls AWS (create_call.go) and completes the new
//     resource (create_finish.go).
//
// The other rules that protect resources are also in one place each:
//
//   - guard.go checks ownership before an update or delete, against private state that Read never updates.
//   - plan.go, plan_update.go and values.go plan updates, replacements and destroys.
//   - address_new.go and address_existing.go work out the address of a block that does not set tofu_address.
//   - walk.go has what the operations of one plan or apply share.
//
// A resource's model is the attributes that its type declares, without those that the engine adds. Its binding is the
// ownership tag that each create or adoption generates and also saves in the state, which shows what state manages it.
package engine
