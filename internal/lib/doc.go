// Package lib is the area for general helpers, which know nothing about estates. It has no code of its own. Its
// packages are:
//
//   - atomicfile replaces a file atomically.
//   - batch combines concurrent requests into one call.
//   - bounded limits the length and the duration of listings.
//   - console is how long-running work reports to a user, and is interrupted.
//   - input reads files within limits on size and nesting, and converts their encoding.
//   - memo computes a result once for each name.
//   - pace spaces calls to fit a rate limit that is not known.
//   - tables decodes embedded YAML tables.
//
// It is the lowest area, and imports no other.
package lib
