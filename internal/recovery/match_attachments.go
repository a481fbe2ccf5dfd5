package recovery

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
)

// This file finds the resources that only other open instances refer to.

// followUnidentified follows the references of instances that cannot be identified before what they refer to, such as a NAT
// gateway and its address, or an association and its route table.
func (m *matcher) followUnidentified(ctx context.Context, assessed map[*instance]*assessment) error {
	pinned := m.onlyFits(assessed)
	maps.DeleteFunc(pinned, func(i *instance, c compared) bool {
		return m.confirmedAnchor(i, c.found) == nil || !assessed[i].isComplete || m.mayBeConsumers(i)
	})
	_, err := m.follow(ctx, func(ctx context.Context, i *instance) ([]mention, error) {
		all, err := m.mentionsIn(ctx, i, func(user *instance) tfvalue.Object {
			if c, isPinned := pinned[user]; isPinned {
				return c.found.State
			}
			return nil
		})
		for n := range all {
			all[n].isLoose = true
		}
		if err != nil || assessed[i] == nil {
			return all, err
		}
		attached, err := m.attachments(ctx, i, assessed[i])
		if all = append(all, attached...); len(all) == 0 || err != nil {
			return nil, err
		}
		others, err := m.mentionsOf(ctx, i)
		return append(all, others...), err
	})
	return err
}

// maxSupposed limits the resources that an attachment is looked up with.
const maxSupposed = 40

// attachments looks up each untaggable instance that waits only for another, with every resource that this other may be.
func (m *matcher) attachments(ctx context.Context, i *instance, a *assessment) (out []mention, _ error) {
	var options []*option
	for _, c := range a.fits {
		options = append(options, optionOf(c.found))
	}
	for _, l := range a.similar {
		if !l.conflicts {
			options = append(options, l.option)
		}
	}
	if !a.isWhole() || a.denied > 0 || len(options) > maxSupposed {
		return nil, nil
	}
	for _, l := range m.trace.to[i.name] {
		user := m.instances[l.user]
		if !m.isOpen(user) || user.request.config[allTags] != nil || !m.isAttached(user) {
			continue
		}
		one := mention{user: user, argument: l.argument}
		for _, o := range options {
			f, err := o.read(ctx, i)
			if err != nil {
				return nil, err
			} else if f == nil || m.claimed[suspect{i, f}.key()] {
				continue
			}
			if exists, err := m.existsWith(ctx, user, i, f); err != nil {
				return nil, err
			} else if exists {
				one.options = append(one.options, f)
			}
		}
		if one.isLoose = len(one.options) > 1; len(one.options) > 0 {
			out = append(out, one)
		}
	}
	return out, nil
}

// isAttached reports whether an instance joins something to an identified instance.
func (m *matcher) isAttached(i *instance) bool {
	row := awstypes.Of(i.Address.Type)
	isAlwaysFound := row.StateID != "" || row.IsSetting() // whatever it is given
	return m.parentOf(i) != nil && !isAlwaysFound && !m.mayBeConsumers(i)
}

// existsWith reports whether an untaggable instance has a resource, just as configured, if another instance is f.
func (m *matcher) existsWith(ctx context.Context, user, source *instance, f *found) (bool, error) {
	supposed := *user
	if supposed.trusted = m.configWith(user, source.name, f.State); supposed.trusted == nil {
		return false, nil
	}
	key := strings.Join([]string{"exists", user.name, string(supposed.trusted.Encode())}, " ")
	return memo.Get(&m.comparisons, key, func() (bool, error) {
		attached, err := user.searcher().lookUp(ctx, &supposed)
		if _, isProblem := errors.AsType[*problem](err); !isProblem && discovery.HidesResource(err) {
			return false, err
		} else if err != nil {
			return false, nil //nolint:nilerr // Many imports report an attachment that does not exist as an error.
		}
		c, err := m.compare(ctx, &supposed, attached)
		isOfSource := func(name string) bool {
			return tfvalue.IsUnknown(user.trusted[name]) && sameResource(attached.State.GetString(name), supposed.trusted.GetString(name))
		}
		return err == nil && c.restored.isExact() && slices.ContainsFunc(user.waitsFor(), isOfSource), err
	})
}
