package command

import "github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"

// ui gives the lower areas access to the output of an invocation. It implements console.UI and setup.UI.
type ui struct{ in *invocation }

func (u ui) Progress(what string, total int) (step func(int), end func()) {
	return u.in.progress(what, total)
}
func (u ui) Print(format string, args ...any) { u.in.print(format, args...) }
func (u ui) Warn(summary, detail string)      { u.in.warn(summary, detail) }
func (u ui) Flush() error                     { return u.in.flush() }

func (u ui) PrintReasons(results []retag.Result) {
	if !u.in.json {
		printReasons(u.in.out, results)
	}
}
