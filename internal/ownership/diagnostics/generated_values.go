package diagnostics

// valueImportIDs has the form of the import ID for each type of generated value that can be imported.
var valueImportIDs = map[string]string{
	"random_bytes":    "BASE64",
	"random_id":       "[PREFIX,]ID",
	"random_integer":  "RESULT,MIN,MAX",
	"random_password": "RESULT",
	"random_string":   "RESULT",
	"random_uuid":     "RESULT",
	"time_static":     "RFC3339",
}

// KeepValue returns how to go on using a generated value that was lost with the state, and the command for that, if any.
// The command begins with advice.CLI.
//
// An import sets the arguments to their defaults, so without ignore_changes the next plan could generate a new value.
func KeepValue(source Subject) (how, command string) {
	id, importable := valueImportIDs[source.Type]
	if !importable {
		return "put it in the configuration in place of " + source.Address, ""
	}
	how = "add lifecycle { ignore_changes = all } to " + source.block() + ", so that the next plan does not replace it, " +
		"and import it"
	if source.Type == "random_id" { // its hex value would be accepted, as another number
		how += " by its prefix, if it has one, and its id, which is URL-safe base64 and not hex"
	}
	return how, source.importAs(id)
}
