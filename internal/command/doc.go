// Package command is the area for the command-line interface of the provider's binary. It parses flags, connects the lower
// areas to the real CLI, AWS and terminal, and prints their results. It may import every area but testing, and none imports it.
//
// Each command is a struct that has its own options and implements the command interface, in a file of its name.
// Options that several commands share are small structs that they embed. To add a command, list it in groups.
//
// A command prints its result on stdout and its diagnostics on stderr. With -json, both are one object on stdout. The
// exit status is Fine, Findings or Failed. No command changes AWS or a configuration without -write.
package command
