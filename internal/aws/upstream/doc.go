// Package upstream is a client for a Terraform provider that speaks plugin protocol 5, usually hashicorp/aws. It starts
// the provider as a child process, caches its schemas, and works with its values.
//
// Values stay in MessagePack, and only the attributes that a caller asks for are decoded. Validate checks each message
// where it enters the program, so the accessors of Object need not return errors.
package upstream
