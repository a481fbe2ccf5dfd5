package match

import (
	"iter"
	"slices"
	"sync"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// MaxReads limits the resources that are read for one instance. Among more, no single one is likely to stand out.
const MaxReads = 100

// Listing has the resources that an instance may be. It is safe for concurrent use.
type Listing struct {
	All []*Listed
	// IsComplete is set if a resource that the listing lacks does not exist.
	IsComplete bool
	// Denied counts the resources that the listing lacks because the caller may not read them. Any of them may fit.
	Denied int
	// IsSetting is set if the only resource is a setting of the account, or of a resource outside the configuration.
	IsSetting bool
	// IsUnsupported is set if the type cannot be listed, and NeedsArgument if listing it takes an argument that is not known.
	IsUnsupported, NeedsArgument bool
	// IsConfidential is set if a read may fetch a secret, so that a resource with another name must not be read.
	IsConfidential bool

	mu      sync.Mutex
	indexes map[string]map[string][]int
	byValue *valueIndex
}

// Listed is a resource in a listing.
type Listed struct {
	// Name is unique in the listing.
	Name      string
	IsDefault bool
	// ImportID is set if the listing shows it. It lets a report offer a resource that has not been read.
	ImportID string
	// Obstacle is a sentence that says why the instance cannot be created beside this resource, or "".
	Obstacle string
	// Values are the attributes that are known without a read.
	Values tfvalue.Object
	// Resource is set if the listing has already read it.
	Resource *Resource
	// Handle is for the code that has made the listing.
	Handle any `msgpack:"-"`

	once    sync.Once
	scalars Scalars
}

// Scalars returns the strings, numbers and tags that the listing shows.
func (l *Listed) Scalars() Scalars {
	l.once.Do(func() { l.scalars = ScalarsOf(l.Values) })
	return l.scalars
}

// positions returns where the resources are that have a value, and those of which the listing does not show the attribute.
func (l *Listing) positions(attribute, value string) (equal, unshown []int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	index := l.indexes[attribute]
	if index == nil {
		index = map[string][]int{}
		for n, one := range l.All {
			key := canonicalName(one.Scalars()[attribute])
			index[key] = append(index[key], n)
		}
		if l.indexes == nil {
			l.indexes = map[string]map[string][]int{}
		}
		l.indexes[attribute] = index
	}
	return index[canonicalName(value)], index[""]
}

// Narrowest returns the resources that may have the most selective of some values, so that an instance need not look at all.
func (l *Listing) Narrowest(values iter.Seq2[string, string]) []*Listed {
	var best [2][]int
	fewest := len(l.All)
	for attribute, value := range values {
		if equal, unshown := l.positions(attribute, value); len(equal)+len(unshown) < fewest {
			best, fewest = [2][]int{equal, unshown}, len(equal)+len(unshown)
		}
	}
	if fewest == len(l.All) {
		return l.All
	}
	out := make([]*Listed, 0, fewest)
	for _, n := range slices.Concat(best[0], best[1]) {
		out = append(out, l.All[n])
	}
	return out
}

// Narrow leaves out resources whose place or name is not that of some traits.
func (l *Listing) Narrow(traits []Trait) []*Listed {
	return l.Narrowest(func(yield func(string, string) bool) {
		for _, t := range traits {
			if t.isSelective && t.pattern == nil && !yield(t.name, t.text) {
				return
			}
		}
	})
}
