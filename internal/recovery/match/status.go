package match

// Status is how far the evidence for an instance's resource goes.
type Status string

// The statuses.
const (
	// StatusIdentified means that the evidence leaves no doubt about which resource is meant.
	StatusIdentified Status = "identified"
	// StatusProposed means that one resource fits, by values that another one could have too, or follows from such a one.
	StatusProposed Status = "proposed"
	// StatusAmbiguous means that several resources fit, that one fits on nothing distinctive, or that evidence conflicts.
	StatusAmbiguous Status = "ambiguous"
	// StatusAbsent means that a complete search has found none that fits and is free to import.
	StatusAbsent Status = "absent"
	// StatusUnknown means that a search has failed, does not exist, or needs a value that is not known.
	StatusUnknown Status = "unknown"
)

// Method is how an instance was recovered.
type Method string

// The methods.
const (
	ByTag       Method = "tag"
	ByArguments Method = "arguments"
	// ByReference is for a resource that a recovered one refers to.
	ByReference Method = "reference"
	// ByImport is for a resource that an import block of the configuration names, or that the user has chosen.
	ByImport Method = "import"
	// ByParent is for the only resource that fits inside an identified one.
	ByParent Method = "parent"
	// ByProposal is for an accepted proposal.
	ByProposal Method = "proposal"
	// Solved is for a random value that was found in the attributes of live resources.
	Solved Method = "solved"
	// Recreated is for a resource that exists only in the state, such as terraform_data. Its id may be a new one.
	Recreated Method = "recreated"
)
