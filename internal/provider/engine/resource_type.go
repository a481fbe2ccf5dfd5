package engine

import (
	"context"
	"errors"
	"iter"
	"regexp"
	"strings"
	"time"

	"github.com/hashicorp/terraform-plugin-framework/resource/schema"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// ErrNotFound is what Get, Fill and Delete return, possibly wrapped, when the service reports that the resource does
// not exist. No other error counts as absence, least of all denied access.
var ErrNotFound = errors.New("not found")

// ErrRemains is what Delete returns for a resource that AWS cannot delete, such as the versioning setting of a bucket.
// Delete has then reset what it can, and the engine removes the instance from the state without waiting.
var ErrRemains = errors.New("it cannot be deleted")

// Tier is how the resources of a type are found, and what shows their owner.
type Tier int

const (
	// ByTags types get their key from AWS, and are found by searching for their ownership tags.
	ByTags Tier = iota + 1
	// ByName types have a configured name, and the ownership tags of the resource with that name show its owner. The name is
	// the key, unless the type has FindConflict.
	ByName
	// Untaggable types have no tags. Their key consists of parents and arguments, and the parents' tags show the owner.
	Untaggable
)

// Key identifies a resource within its type, account and region. It has one value for each part of Identity, which is
// "" for an absent optional part.
type Key []string

// String joins the parts with ":", for messages and for the ID of types with one part.
func (k Key) String() string { return strings.Join(k, ":") }

// Token is the idempotency token of a create call: 64 characters of [0-9a-f]. In the same situation, an instance
// computes the same token in every process, so that a retry creates no duplicate.
type Token string

// Part is one attribute of a Key.
type Part struct {
	// Attr is the attribute's name, which is "id" for a ByTags type.
	Attr string
	// Optional parts may be absent from the resource and from an import ID.
	Optional bool
	// Prefix names the *_prefix attribute from which the name is generated if it is not configured. It is "" for parts
	// that are never generated.
	Prefix string
}

// ResourceType describes an AWS resource type with data and a few functions, from which the engine derives all
// behavior. M is the model: a struct whose tfsdk tags are the type's attributes and blocks. It excludes the attributes
// that the engine adds: id, region, tags, tags_all, timeouts and those that start with tofu_.
type ResourceType[M any] struct {
	// Name is the type's name without the provider's prefix: "vpc" is estate_vpc.
	Name string
	// Service is the documentation group, such as "VPC".
	Service string
	// Doc is the documentation; its first sentence is the summary.
	Doc string
	// Tier is how resources are found.
	Tier Tier
	// Identity lists the attributes of the Key, in import order. ByTags types may leave it nil, which means "id".
	Identity []Part
	// Separator joins the parts of an import ID and of the id attribute. The default is ":".
	Separator string
	// ImportID has a group for each part of an import ID, for types whose parts may contain the Separator. Optional.
	ImportID *regexp.Regexp
	// IDFormat describes an import ID in messages. The default lists all parts of the key.
	IDFormat string
	// Attrs and Blocks are the schema, without the attributes that the engine adds.
	Attrs  map[string]schema.Attribute
	Blocks map[string]schema.Block
	// Separate has the arguments of hashicorp/aws that are resources of their own here, by name. They are not in the model.
	Separate map[string]Separate
	// Validate checks the rules that involve several attributes. The attributes named in unknown are not fully known yet,
	// and are null in config. Optional.
	Validate func(config *M, unknown []string) error
	// ConfigOnly names the attributes that Get never returns, such as force_destroy. They keep their value in the
	// state. A change of one that is in no Update forces replacement, except in the first plan after an import, when
	// its prior value is not known.
	ConfigOnly []string
	// Tags writes the tags of a resource. It is nil for Untaggable types, and only for them.
	Tags Tagger
	// Global types have no region.
	Global bool
	// ListsAll is set if List returns the whole account because the service cannot filter by tag. The engine then lists
	// only as many pages as pagesWorth allows, unless it must search by tag.
	ListsAll bool
	// GeneratedName is an attribute outside the key that the engine generates from Prefix and a hash
	// if it is not configured, such as the name of a security group. It requires FindConflict.
	GeneratedName *Part
	// OverwriteFlag names a ConfigOnly bool that, if true, acts like on_existing = "adopt" in the block: an existing
	// resource with other values may be overwritten. An example is allow_overwrite of route53_record.
	OverwriteFlag string
	// KeepFlag names a ConfigOnly bool that, if true, acts like tofu_on_destroy = "keep". An example is skip_destroy of
	// cloudwatch_log_group.
	KeepFlag string
	// TakesToken is set if the create call accepts a Token but no tags, which the engine writes next. AWS creates one
	// resource for each token, however often it is called, and returns it in Live.Token. For other ByTags types, a
	// create call whose response was lost is never repeated.
	TakesToken bool
	// Timeouts are the defaults of hashicorp/aws v6. An operation for which that has none is zero: it is left out of
	// the timeouts block, and gets ten minutes.
	Timeouts Timeouts

	// Get reads a resource and its tags by key, or returns ErrNotFound. It may set Partial and leave the rest to Fill,
	// so that an ownership check costs one call.
	Get func(ctx context.Context, s *awsclient.Session, k Key) (Live[M], error)
	// List yields the resources that match the filter. It may yield more, because the engine filters again. A new
	// resource of a ByTags type without a token is read back with a filter by address, so that listing should be
	// narrow. Required for taggable types.
	List func(ctx context.Context, s *awsclient.Session, f markers.Filter) iter.Seq2[Live[M], error]
	// Search yields the resources that match all filter blocks of the data source. Optional, for services whose list
	// calls take filters, such as EC2.
	Search func(ctx context.Context, s *awsclient.Session, filters []Filter) iter.Seq2[Live[M], error]
	// ListByParent yields all resources that share the first part of k, for types that AWS lists for one parent at a
	// time. The engine reads the first few of a parent individually, and lists when it needs more. Such types leave
	// List nil, and never return a Partial resource. Optional.
	ListByParent func(ctx context.Context, s *awsclient.Session, k Key) iter.Seq2[Live[M], error]
	// ParentType is the type, without prefix, whose ID is the first part of the key. Inventories list untaggable
	// resources under their parents. Optional.
	ParentType string
	// Canonical normalizes a key that can be configured in several forms, such as "www" and "WWW.example.com.". It
	// makes no call, but may use what earlier calls of the Session returned. Get returns the Key, and its parts in the
	// Model, in the form that was requested. Optional.
	Canonical func(s *awsclient.Session, k Key) Key
	// Fill completes a Partial resource. The engine calls it only when it needs the whole model, so that List can
	// return just what one call shows of many resources. It is nil if no resource is ever Partial.
	Fill func(ctx context.Context, s *awsclient.Session, live *Live[M]) error
	// Create creates the resource with all its tags, and returns its key without waiting. The engine then reads the
	// resource and runs each Update whose attributes still differ.
	Create func(ctx context.Context, s *awsclient.Session, plan *M, tags markers.Tags, token Token) (Key, error)
	// Updates are the in-place changes, applied in this order. A configurable attribute in none of them
	// forces replacement.
	Updates []Update[M]
	// FixedPresence names attributes of Updates whose value can change in place, but that cannot be set or unset.
	FixedPresence []string
	// UpdateRecreates makes an update create an Untaggable resource that no longer exists. Set it if the resource ends with
	// another one that the same apply may replace, as an association ends with its route table.
	UpdateRecreates bool
	// Replaces returns the attributes whose change from prior to plan forces replacement, if that depends on the
	// values. Optional.
	Replaces func(prior, plan *M) []string
	// Delete starts the deletion. ErrNotFound counts as success. prior is the state, including ConfigOnly attributes.
	Delete func(ctx context.Context, s *awsclient.Session, k Key, prior *M) error
	// Propagating describes the session's last change of a resource while it is in progress, and returns "" after that. The engine
	// does not poll Get until then. Optional.
	Propagating func(ctx context.Context, s *awsclient.Session, k Key) (reason string, err error)
	// FindConflict returns the resource that has the planned unique name or range, if that is not the key. Optional.
	FindConflict func(ctx context.Context, s *awsclient.Session, plan *M) (Key, error)
	// SimilarBy names the attributes that tell resources of a ByTags type apart but that AWS does not require to be
	// unique, such as the range of a VPC. A create that finds no owned resource warns about untagged ones that are
	// equal in them, because one may have lost its ownership tags. Optional.
	SimilarBy []string
	// ListOmits names attributes that are null in list results, and ListOmitsFalse those that are null instead of false.
	// Terraform generates configuration from every value, and these would conflict with other arguments. Optional.
	ListOmits, ListOmitsFalse []string
	// Finish runs the steps of a create that no attribute reflects, and only for resources that the provider created.
	// The resource is tagged with tofu-pending until it has run. It must be idempotent. Optional.
	Finish func(ctx context.Context, s *awsclient.Session, k Key, plan *M) error
	// Parents reads the tags of the parents of an Untaggable resource. It omits a parent that does not exist.
	Parents func(ctx context.Context, s *awsclient.Session, k Key) ([]Parent, error)
	// IsAlreadyExists reports whether an error of Create means that a resource with the name or token exists.
	IsAlreadyExists func(err error) bool
	// Exclusive is set if AWS always rejects a create whose name or range is in use, with an error that IsAlreadyExists
	// recognizes.
	Exclusive bool
	// IsRetryable reports whether an error of Create, an Update or Delete is retried until the operation times out,
	// such as a DependencyViolation or a principal that IAM does not know yet. An Obstructed error with a permanent
	// obstacle is reported after a few seconds.
	IsRetryable func(err error) bool
	// IsParentNotFound reports whether an error of Create, an Update or Delete means that AWS does not know a parent,
	// perhaps not yet. The call is retried for two minutes if this walk created the parent, and otherwise for a few
	// seconds. It is never called for ErrNotFound, so Create and Updates must not use that for a missing parent.
	// Optional.
	IsParentNotFound func(err error) bool
}

// Filter is a filter of the service's list call. One of its values must match.
type Filter struct {
	Name   string
	Values []string
}

// Update is one in-place change.
type Update[M any] struct {
	// Attrs names attributes and blocks. Apply runs once if any of them differs.
	Attrs []string
	// Recomputes are computed attributes that the change may alter.
	Recomputes []string
	// WaitReady makes the engine wait until the resource is Ready before the next Update.
	WaitReady bool
	// Apply makes the change. prior has the live values. plan has no unknown values: those that are left to AWS are
	// copied from prior, so the two differ only in what must change. Apply is nil for ConfigOnly attributes that are
	// not sent to AWS, such as force_destroy, whose change updates only the state.
	Apply func(ctx context.Context, s *awsclient.Session, k Key, prior, plan *M) error
}

// State is the lifecycle status of a remote resource.
type State int

const (
	// Ready resources are usable.
	Ready State = iota
	// Pending resources will become Ready or Gone.
	Pending
	// Failed resources will not become Ready by themselves.
	Failed
	// Gone resources are terminated, deleted or being deleted. AWS returns some of them for a while.
	Gone
)

// Live is a resource as AWS returns it.
type Live[M any] struct {
	Key Key
	// Owner is the account ID if the call can return other accounts' resources, and otherwise "". It is OtherAccount if
	// the service does not reveal which one.
	Owner string
	// Tags has all tags. It is nil if the call did not return them.
	Tags map[string]string
	// State is the status in AWS, and Reason is AWS's explanation of it.
	State  State
	Reason string
	// Token is that of the create call, if AWS returns it. An untagged resource with one of our tokens is from a create
	// that was interrupted before it wrote the tags.
	Token Token
	// Created is the creation time, or zero if AWS does not return it.
	Created time.Time
	// CreatedByAWS is set for resources such as a default VPC or a service-linked role. Only listings need to set it.
	CreatedByAWS bool
	// IsInitial is set for an Untaggable setting that has the values that AWS gives it by itself, or that a destroy leaves. A
	// create overwrites them if the parent belongs to the estate.
	IsInitial bool
	// IsUnset is set for a setting that AWS returns although it was never configured. Any create overwrites it.
	IsUnset bool
	// Partial is set until Fill has completed the Model.
	Partial bool
	Model   M
}

// OtherAccount is the Owner of a resource of which the service reveals only that another account owns it.
const OtherAccount = "another account"

// Parent is a resource that an Untaggable one belongs to.
type Parent struct {
	// Type is the resource type without prefix. ID identifies the parent in diagnostics.
	Type, ID string
	Tags     map[string]string
	// FoldsCase is set if the parent's service ignores the case of tag keys, as IAM does.
	FoldsCase bool
}

// Timeouts are the time limits of operations.
type Timeouts struct{ Create, Read, Update, Delete time.Duration }

// Tagger writes tags through one tagging API.
type Tagger interface {
	// Write sets and removes tags, and leaves other keys alone. If the API needs two calls, it removes first.
	Write(ctx context.Context, s *awsclient.Session, k Key, set markers.Tags, remove []string) error
	// FoldsCase reports whether the service ignores the case of tag keys.
	FoldsCase() bool
}
