// Package markers implements the ownership tags (marker spec version 1). They record on each remote object which
// resource instance manages it, so that it can be found without a state:
//
//   - tofu-estate names the estate that owns the resource.
//   - tofu-address is the escaped address of the instance, such as module.net:a.estate_subnet.this:0 for
//     module.net["a"].estate_subnet.this[0]. A long address continues in tofu-address-2 to tofu-address-4.
//   - tofu-slot identifies an instance of a block with count.
//   - tofu-binding identifies the instance in one state that created or adopted the resource, and where that state is.
//   - tofu-pending is set while a create has steps left.
//
// A [Marker] is the content of these tags. [Marker.Tags] encodes it and [Observe] decodes it. [Classify] compares tags
// with an estate and an address. [Evaluate] also compares them with the state, and its [Verdict] determines what a read,
// an update, a delete and an import may do.
//
// A comment says "stricter" where this package rejects what the specification's reference implementation accepts. Tags
// are not authenticated: anyone who may tag a resource can claim it.
//
// The package does no I/O, knows no AWS service, and imports nothing from internal.
package markers
