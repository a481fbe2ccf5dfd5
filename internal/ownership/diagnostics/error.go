package diagnostics

// Error lets a function return a diagnostic as an error. Callers recover it with errors.AsType.
func (d *Diagnostic) Error() string { return d.Summary + ": " + d.Detail }
