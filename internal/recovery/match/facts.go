package match

import (
	"cmp"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// Facts are the answers to the questions that Solve has asked so far.
type Facts map[Question]*Answer

// Kind is the kind of a question.
type Kind string

// The kinds of questions, with the field of Answer that each one fills. Any of them can be answered with a Problem instead,
// apart from AskOwners, AskReplacement and AskEstates.
const (
	// AskImported asks for the resource that the instance's import block has read: Match.
	AskImported Kind = "imported"
	// AskChosen asks for the resource that the user has chosen for the instance: Match.
	AskChosen Kind = "chosen"
	// AskLookup asks for the resource with the instance's ownership tags, or with arguments that AWS keeps unique: Match.
	AskLookup Kind = "lookup"
	// AskOccupant asks for the resource in the only place that the instance can have, whoever has put it there: Resource, or nil if
	// the place is free. The answer is a Problem if the known arguments give no such place.
	AskOccupant Kind = "occupant"
	// AskListing asks for the resources that the instance may be: Listing.
	AskListing Kind = "listing"
	// AskSimilar asks for the resources of the instance's type in its region, or in its parent, whatever their names: Listing.
	AskSimilar Kind = "similar"
	// AskOtherRegions asks whether another region has a resource with the instance's name: Problem, which is nil if none has.
	AskOtherRegions Kind = "other regions"
	// AskRead asks for a listed resource: Resource, which is nil if it has been deleted.
	AskRead Kind = "read"
	// AskReferenced asks for the resource of the instance's type whose attribute Name is Value: Resource, or nil.
	AskReferenced Kind = "referenced"
	// AskComparison asks what the next plan would change if the instance had a resource: Comparison.
	AskComparison Kind = "comparison"
	// AskOwners asks who else manages a resource: Owners.
	AskOwners Kind = "owners"
	// AskAttachment asks for the resource of an untaggable instance if its unknown arguments were Supposed: Resource and
	// Comparison, or neither.
	AskAttachment Kind = "attachment"
	// AskReplacement asks whether another value of the argument Name would replace the instance's resource: Replaces.
	AskReplacement Kind = "replacement"
	// AskEstates asks which other estates have resources that are bound to this state's location: Estates.
	AskEstates Kind = "estates"
)

// Question identifies a fact.
type Question struct {
	Kind Kind
	// Scope is that of the instance. Address is set too if instances with the same scope can get different answers.
	Scope, Address string
	Resource       Key
	Name, Value    string
}

// Need is a question without an answer, with what it takes to fetch one.
type Need struct {
	Question
	// Instance is the first that has asked. It is nil for AskEstates.
	Instance *Instance
	// About is the resource with the question's key.
	About *Resource
	// Listed is the resource to read.
	Listed *Listed
	// Supposed has values for unknown arguments.
	Supposed map[string]string
}

// Answer is a fact. Kind describes which field answers which question.
type Answer struct {
	Problem    *problem.Problem
	Match      *Match
	Listing    *Listing
	Resource   *Resource
	Comparison *Comparison
	Owners     *Owners
	Replaces   bool
	Estates    []string
}

// Key identifies a live resource.
type Key struct{ Type, ID, ARN, Region string }

// KeyOf returns the key of a resource of a type.
func KeyOf(typeName string, value tfvalue.Object) Key {
	key := Key{Type: awstypes.Name(typeName), ID: value.ID(), ARN: value.GetString("arn")}
	if row := awstypes.Of(typeName); row.RejectsImport { // a read of a copy accepts the original too
		key.Type = cmp.Or(row.SameARNAs, key.Type)
	}
	if key.ARN == "" {
		key.Region, key.ID = value.GetString("region"), parentPrefix(typeName, value)+key.ID
	} else if value[allTags] != nil { // the arn of an untaggable resource may be another's
		key.ID = ""
	}
	return key
}

// parentPrefix returns the name of a resource's parent if its ID is unique only in there, as that of a Lambda permission is. An
// argument may have the parent's name or its ARN.
func parentPrefix(typeName string, value tfvalue.Object) string {
	isID := func(name string) bool { return value.GetString(name) == value.ID() }
	if value.ID() == "" || !slices.ContainsFunc(awstypes.WithRole(typeName, awstypes.RoleArbitraryName), isID) {
		return ""
	}
	parent := awstypes.Fill(awstypes.Of(typeName).ParentID, value.IDPart)
	if parts := strings.Split(parent, ":"); IsARN(parent) && len(parts) > 6 {
		parent = parts[6]
	}
	return parent + "/"
}

// Resource is a live resource, as an import reads it.
type Resource struct {
	Key Key
	// ID is the one to show. Names are the values by which other resources may refer to this one.
	ID    string
	Names []string
	State tfvalue.Object
	// HasEstateTag is set if the resource or its parent has one, and IsBoundHere if their tags name this state's location.
	HasEstateTag, IsBoundHere bool
	// Handle is for the code that has read the resource.
	Handle any `msgpack:"-"`

	scalars Scalars
}

// Scalars returns the resource's strings, numbers and tags.
func (r *Resource) Scalars() Scalars {
	if r.scalars == nil {
		r.scalars = ScalarsOf(r.State)
	}
	return r.scalars
}

// Comparison is what the next plan would do to a resource, in names of arguments.
type Comparison struct {
	// Changes can be made in place, and Replaces cannot. Unknown were not compared.
	Changes, Replaces, Unknown []string
	// Handle is for the code that has made the comparison.
	Handle any `msgpack:"-"`
}

func (c *Comparison) isExact() bool { return len(c.Changes)+len(c.Replaces) == 0 }

// Owners is what shows who manages a resource. Under the policy of recover, only Estate and HasAddress are looked up.
type Owners struct {
	// Estate is set if ownership tags name another estate or another state's location.
	Estate *problem.Problem
	// HasAddress is set if ownership tags name the instance, and TaggedAs has another address of its type that they name.
	HasAddress bool
	TaggedAs   string
	// State is a sentence that names another state which has the resource. Tool names another tool that manages it.
	State, Tool string
	ByAWS       bool
	// Stack is set if a CloudFormation stack has the resource. Former is a sentence that says why the tags of a stack do not count.
	Stack  *problem.Problem
	Former string
	// Workspace is set if another workspace of the same backend has the resource.
	Workspace *problem.Problem
	// Unreadable is set if the tags could not be read.
	Unreadable *problem.Problem
}
