// Package named knows how the resources of providers other than ours are named. It performs no I/O.
//
// The arguments of kubernetes_secret_v1 with the name "db" in the namespace "shop" give the import ID "shop/db". A Row of the table
// says that for each type. A type without a row gets one from its identity schema, if its arguments give the whole identity.
// source.Named has the user's provider read the resource of such a name.
package named
