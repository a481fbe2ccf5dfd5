// Package provider is the native provider, which manages the estate_* resource types. This package has its schema, its
// configuration, the list of resource types and the protocol server. Each resource type has a data source of the same
// name.
//
// In the area below it, engine implements the lifecycle of all types, service describes each AWS type, and attrs builds
// their attributes. datasources has the estate-wide data sources, functions the provider-defined functions, and
// offline what commands need of the provider without configuring it.
//
// The area may import inventory, discovery, ownership, aws, terraform, markers and lib. It must not import wrapper,
// recovery, install or command.
package provider
