// Package interview asks the questions of import -write in a terminal, and keeps the answers for the next run.
//
// Terminal shows one prompt at a time. Run decides what to ask and when to match again, and Kept stores the answers.
package interview
