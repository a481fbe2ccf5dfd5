// Package addressing finds the address of the resource instance that a plugin request is for. No request carries one.
//
// An existing instance is found in the State. A new one is matched against the evaluated configuration by a Locator. If
// several instances match, there is no address: a wrong one would make a recovery adopt the wrong resource. The wrapper
// and the native provider both use this package.
package addressing
