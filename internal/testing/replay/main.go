// Command replay solves recordings of import and recover again, with the matcher of this checkout. It needs no CLI and no AWS.
package main

import (
	"flag"
	"fmt"
	"os"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/recording"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

const usage = `Usage: go run ./internal/testing/replay [-v] FILE...

Solves each recording again, and prints the decisions that differ from the recorded ones. With -v, it also prints the last
decision on each instance, with the rules and vetoes that made it. To record a run, set ESTATE_RECORD to the name of a file.

The exit status is 1 if a decision differs, and 2 if a file cannot be read.
`

func main() {
	verbose := flag.Bool("v", false, "")
	flag.Usage = func() { fmt.Fprint(os.Stderr, usage) }
	if flag.Parse(); flag.NArg() == 0 {
		flag.Usage()
		os.Exit(2)
	}
	status := 0
	for _, path := range flag.Args() {
		isSame, err := replay(path, *verbose)
		if err != nil {
			fmt.Fprintf(os.Stderr, "%s: %s\n", path, err)
			status = 2
		} else if !isSame {
			status = max(status, 1)
		}
	}
	os.Exit(status)
}

func replay(path string, verbose bool) (isSame bool, _ error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return false, err
	}
	saved, err := recording.Parse(text)
	if err != nil {
		return false, err
	}
	last, differences := saved.Replay()
	fmt.Printf("%s: %s, %s\n", path, report.Count(len(last), "instance"), report.Count(len(differences), "difference"))
	for _, line := range differences {
		fmt.Println("  " + line)
	}
	for _, s := range last {
		if verbose {
			fmt.Println("  " + s.String())
		}
	}
	return len(differences) == 0, nil
}
