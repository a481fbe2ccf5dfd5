// Package awstypes describes the resource types of hashicorp/aws: how each is identified, imported and tagged.
// Facts that the provider's schemas do not give are in types.yaml, one row for each type. The package does no I/O.
package awstypes

// Type is a row of types.yaml. Every column is optional. IDs are formats, as Fill describes them.
type Type struct {
	// Name is the row's key, such as "aws_vpc".
	Name string `yaml:"-"`
	// AliasOf is the type that this one is a second name for. Such a row has no other column.
	AliasOf string `yaml:"alias_of"`
	// Search names the function in package discovery that asks the service for the resources that a block may describe.
	Search string `yaml:"search"`
	// NoImport is set if an import is missing or unusable. The resource is then read from a state that has its ID.
	NoImport bool `yaml:"no_import"`
	// RejectsImport is set for a taggable type whose import fails with an error that says so. A candidate is read as with NoImport.
	RejectsImport bool `yaml:"rejects_import"`

	// Finding a taggable resource.

	// ARNs are the formats of the type's ARNs. The first also gives the import ID that a block's arguments name.
	ARNs []*ARN `yaml:"arn"`
	// ListedID is the import ID of a listed resource whose ARN has no format here. It uses arguments, the placeholders of
	// WithParts and {id}, the end of the ARN. It is only tried: a read with it that finds nothing proves nothing.
	ListedID string `yaml:"listed_id"`
	// Version5ARN builds the ARN from the arguments of ListedID, for a type that hashicorp/aws 5 imports only by its ARN.
	Version5ARN string `yaml:"version5_arn"`
	// SameARNAs is a type whose ARNs have the same format, but which may be imported differently.
	SameARNAs string `yaml:"same_arn_as"`
	// IDPrefix begins the IDs of an EC2 type, such as "sg". EC2 lists tags by ID.
	IDPrefix string `yaml:"id_prefix"`
	// NamedBy has IDs made of arguments, which take precedence over ARNs. The first whose arguments are set applies.
	NamedBy []string `yaml:"named_by"`
	// IDAlias is an attribute that repeats the ID, and that other resources commonly refer to.
	IDAlias string `yaml:"id_alias"`
	// Listing is the API that lists the type's tags, if that is neither EC2 nor the tagging API.
	Listing string `yaml:"listing"`
	// SearchFirst is set if importing a deleted resource takes minutes, so the service is asked whether it exists.
	SearchFirst bool `yaml:"search_first"`
	// ImportFirst is set if the type's data source is slower to report absence than its import, or reads more.
	ImportFirst bool `yaml:"import_first"`
	// DeadIf has, by attribute, the values of a resource that has failed for good or is being deleted, and that hashicorp/aws reads like
	// any other. It is only for types whose dead resources do not keep a name from being used again.
	DeadIf map[string][]string `yaml:"dead_if"`
	// HidesDeath is set if no attribute shows that, so that the service is asked.
	HidesDeath bool `yaml:"hides_death"`
	// HidesDenial is set if hashicorp/aws reports a denied read as absence. Only a search can then confirm absence.
	HidesDenial bool `yaml:"hides_denial"`
	// UniqueWith is an argument that, if set, makes AWS reject a second create with the same arguments. Such a create
	// neither duplicates nor overwrites a resource.
	UniqueWith string `yaml:"unique_with"`
	// KeepsRevisions is set if skip_destroy serves to keep earlier revisions, which must not be adopted.
	KeepsRevisions bool `yaml:"keeps_revisions"`

	// Finding a resource that has no ownership tags.

	// Unique has the sets of top-level arguments whose values AWS keeps unique together within an account and region, so
	// that a second create with them fails or returns the same resource. It is for types whose arguments give no import ID.
	// It defaults to the result of ArgumentsInListedID.
	Unique [][]string `yaml:"unique"`
	// Candidates are queries that return every resource that a block may describe. The first whose arguments are set applies.
	Candidates []*Listing `yaml:"candidates"`
	// ListResource allows the type's list resource, which is otherwise not used. Read its source in hashicorp/aws first. When it is
	// asked for identities, it must fetch no secret and no content. It may read each resource only if that takes the place of
	// a read that a comparison needs anyway, or if the resources are those of the block's own parent.
	ListResource string `yaml:"list_resource"`
	// Confidential is the argument with the name of a resource that holds a secret, or that is an object in a bucket. Such a
	// resource is read only if it has the known parts of the configured name.
	Confidential string `yaml:"confidential"`
	// Consumes has the arguments that commonly name a resource of another configuration, which this one only uses.
	Consumes []string `yaml:"consumes"`

	// Roles has the arguments that have a role only in this type. The row "*" has those that have it in every type.
	Roles map[Role][]string `yaml:"roles"`
	// TakesDefault is set if a block manages a resource that AWS has created, such as the default VPC.
	TakesDefault bool `yaml:"takes_default"`
	// SharedByAll is set if every deployment in the account may put its resources into a resource of the type.
	SharedByAll bool `yaml:"shared_by_all"`
	// QuickImport is set if an import does not wait for a resource that is absent. A search would read an existing one twice.
	QuickImport bool `yaml:"quick_import"`

	// Writing tags.

	// TagUpdate is what a change of tags does. If it is not known, the service's tag call is tried before an update.
	TagUpdate string `yaml:"tag_update"`
	// MaxTags is the limit on tags, or on tags in one call, if that is below 50.
	MaxTags int `yaml:"max_tags"`
	// TagBlocks is set if tags are "tag" blocks instead of a map.
	TagBlocks bool `yaml:"tag_blocks"`
	// TagID is the attribute with the ID for EC2's tag calls, if the arn attribute does not end with it.
	TagID string `yaml:"tag_id"`
	// TagARN is the ARN for tag calls, if there is no arn attribute and none is named after the type. It is an attribute,
	// or else the service and the resource part of an ARN in the resource's own account and region.
	TagARN string `yaml:"tag_arn"`
	// NoARN is set if no ARN stands for the resource, so that only hashicorp/aws can read and write its tags.
	NoARN bool `yaml:"no_arn"`
	// TagsNeed is what older resources of the type lack, so that they take no tags.
	TagsNeed string `yaml:"tags_need"`
	// S3Object is set for objects in a bucket. No API lists their tags, and a new upload drops them.
	S3Object bool `yaml:"s3_object"`

	// Finding an untaggable resource.

	// ImportID is the import ID, if arguments determine it. This and the next columns may also use the provider's
	// {partition}, {account} and {region}.
	ImportID string `yaml:"import_id"`
	// StateID is the id attribute of a type without a usable import. Refreshing a state that has this ID and the planned
	// arguments shows whether the resource exists.
	StateID string `yaml:"state_id"`
	// Key distinguishes a resource from others of its type. It defaults to ImportID.
	Key string `yaml:"key"`
	// Defaults are the values that IDs have for arguments that a block omits.
	Defaults map[string]string `yaml:"defaults"`
	// DataSource returns an ID that AWS assigned.
	DataSource *DataSource `yaml:"data_source"`
	// Parent is the taggable type whose tags tell who owns the resource.
	Parent string `yaml:"parent"`
	// ParentID is the parent's import ID. It defaults to the first placeholder of ImportID.
	ParentID string `yaml:"parent_id"`

	// Creating an untaggable resource.

	// Create is what a create does if the resource exists. If that is not known, only a recovery looks for the resource:
	// it may be a setting that AWS returns before anyone has created it.
	Create string `yaml:"create"`
	// Recreated tells users what a second create causes, unless it just fails or changes nothing.
	Recreated string `yaml:"recreated"`
	// Secret is set if the create returns a secret that no read shows, so the resource is never adopted.
	Secret bool `yaml:"secret"`
	// GeneratedSecrets is set if the attributes named like passwords or secrets exist only in the state.
	GeneratedSecrets bool `yaml:"generated_secrets"`
	// Exclusive is set if the resource removes attachments that it does not list.
	Exclusive bool `yaml:"exclusive"`
	// Unrecoverable is why no lookup can restore the resource.
	Unrecoverable string `yaml:"unrecoverable"`

	// Set by Derive, for an untaggable type whose row has no lookup.

	// ByIdentity is set if the resource is imported by an identity that consists of the arguments in Selectors.
	// A setting of the account or region has none.
	ByIdentity bool `yaml:"-"`
	// ByList is set if the type's list resource, given the arguments in Selectors, returns candidates.
	ByList    bool     `yaml:"-"`
	Selectors []string `yaml:"-"`
}

// LacksImport reports whether a resource of the type has to be read from a state that has its ID, and gets no import block.
func (t Type) LacksImport() bool { return t.NoImport || t.RejectsImport }

// DataSource is a query to a data source of hashicorp/aws.
type DataSource struct {
	Name string `yaml:"name"`
	// Arguments is a JSON object. Its strings are formats, filled with the resource's arguments.
	Arguments string `yaml:"arguments"`
	// ForEach is an attribute of the result that lists candidates. In Where and ImportID it stands for one element.
	ForEach string `yaml:"for_each"`
	// Names is an attribute of the result that has the name of each element of ForEach, for a confidential type.
	Names string `yaml:"names"`
	// Where maps placeholders of the result to the arguments that they must equal.
	Where map[string]string `yaml:"where"`
	// Having maps list attributes of an element to a value that they must contain, and that only one element can have.
	Having map[string]string `yaml:"having"`
	// ImportID is filled with the attributes of the result.
	ImportID string `yaml:"import_id"`
	// Earlier is the query for releases that lack this data source.
	Earlier *DataSource `yaml:"earlier"`
}

// Listing is a query to a data source of hashicorp/aws that lists resources.
type Listing struct {
	// Name, Arguments and ForEach are as in a DataSource.
	Name      string `yaml:"name"`
	Arguments string `yaml:"arguments"`
	ForEach   string `yaml:"for_each"`
	// ImportID, ARN and Attributes describe a resource, and are filled with the attributes of the result. One of the first
	// two is enough.
	ImportID   string            `yaml:"import_id"`
	ARN        string            `yaml:"arn"`
	Attributes map[string]string `yaml:"attributes"`
	// Partial is set if the data source may omit a resource, or return one of another parent.
	Partial bool `yaml:"partial"`
}

// IsSearch reports whether the query returns candidates, and not the one resource that the arguments determine.
func (d *DataSource) IsSearch() bool { return d.ForEach != "" && len(d.Having) == 0 }

// Values of Type.Listing.
const (
	ListAutoScaling      = "autoscaling"
	ListInstanceProfiles = "iam_instance_profiles"
	ListPolicies         = "iam_policies"
	ListPrincipals       = "iam_principals"
)

// Values of Type.ListResource.
const (
	// Complete means that the list resource skips no resource, and reads none.
	Complete = "complete"
	// Partial means that the list resource may skip resources, such as those that it cannot read.
	Partial = "partial"
)

// Values of Type.TagUpdate.
const (
	// Plain means that an update in which only tags differ makes only tag calls.
	Plain = "plain"
	// DirectOnly means that any update has side effects, so only the service's tag call may be used.
	DirectOnly = "direct_only"
	// CreateOnly means that any tag write after the create redeploys the resource.
	CreateOnly = "create_only"
	// Replaces means that a change of tags forces replacement.
	Replaces = "replaces"
	// Shared means that the tags are those of the resource that this one accepts.
	Shared = "shared"
)

// Values of Type.TagsNeed.
const (
	NeedARN     = "arn"
	NeedLongARN = "long_arn"
)

// Values of Type.Create.
const (
	// CreateNew asks AWS for a new resource, so it fails or creates a duplicate.
	CreateNew = "new"
	// CreateIdempotent overwrites the resource, and changes nothing if the arguments are the same.
	CreateIdempotent = "idempotent"
	// CreateHarmless only waits or grants, so an apply repeats it without a lookup. Only rebuilding a state needs one.
	CreateHarmless = "harmless"
)

// Idempotent reports whether repeating a create is harmless.
func (t Type) Idempotent() bool { return t.Create == CreateIdempotent || t.Create == CreateHarmless }

// TakesOver reports whether a create succeeds although the resource exists, and gives that resource the configured values. If the
// row does not say, that is assumed of a resource that only one argument identifies, because most of those are settings.
func (t Type) TakesOver() bool {
	return t.TakesDefault || t.Create == CreateIdempotent || t.Create == "" && t.Untaggable() && t.Key != "" && len(Placeholders(t.Key)) <= 1
}
