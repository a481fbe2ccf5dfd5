// Package standin makes a CLI command with hashicorp/aws cheap.
//
// A plan of one VPC spends most of its time on starting hashicorp/aws three times, and on decoding the schemas of about 2,300
// types. The program in the directory provider takes the place of hashicorp/aws. It serves only the schemas that a test uses,
// and passes every other request to a real hashicorp/aws, which the test's Pool keeps running between commands.
//
// A process cannot change its environment or its directory from outside. So a Pool lends a process only to a command with the
// same directory and the same AWS settings, and to one provider configuration at a time.
//
// Killing the stand-in ends the borrowed process only a moment later, and the stand-in logs nothing. Tests of signals, logs and
// the real package therefore run hashicorp/aws itself.
package standin
