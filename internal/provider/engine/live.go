package engine

import (
	"context"
	"errors"

	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

// This file reads and identifies one resource.

// getComplete reads a resource directly from AWS, with a complete model.
func (k *kind) getComplete(ctx context.Context, s *awsclient.Session, key Key) (*live, error) {
	l, err := k.get(ctx, s, key)
	if err != nil {
		return nil, err
	}
	return k.completed(ctx, s, l)
}

// completed returns a resource with a complete model.
func (k *kind) completed(ctx context.Context, s *awsclient.Session, l *live) (*live, error) {
	if !l.Partial {
		return l, nil
	}
	whole := *l
	if err := k.Fill(ctx, s, &whole); err != nil {
		return nil, err
	}
	whole.Partial = false
	return &whole, nil
}

// canonicalKey normalizes a key, as far as the session's earlier calls allow.
func (k *kind) canonicalKey(s *awsclient.Session, key Key) Key {
	if k.Canonical == nil || key == nil {
		return key
	}
	return k.Canonical(s, key)
}

// withKey returns the resource with its key in the given form. A listing or another instance may have used another.
func (k *kind) withKey(l *live, key Key) *live {
	if k.Canonical == nil {
		return l
	}
	other, model := *l, attrsOf(l.Model)
	other.Key = key
	for i, p := range k.Identity {
		if !model[p.Attr].IsNull() && key[i] != "" {
			model[p.Attr] = tftypes.NewValue(tftypes.String, key[i])
		}
	}
	other.Model = model.value(l.Model.Type())
	return &other
}

// resourceID returns the ID under which the walk tracks a resource.
func (k *kind) resourceID(s *awsclient.Session, key Key) resourceID {
	return resourceID{kind: k.fullName(), region: k.regionOf(s), id: k.idOf(k.canonicalKey(s, key))}
}

// regionOf returns the session's region, or "" for global types.
func (k *kind) regionOf(s *awsclient.Session) string {
	if k.Global {
		return ""
	}
	return s.Region
}

// isNotFound reports whether the service reported that the resource does not exist.
func isNotFound(err error) bool { return errors.Is(err, ErrNotFound) }

// ignoreNotFound returns err, or nil if it means that the resource does not exist.
func ignoreNotFound(err error) error {
	if isNotFound(err) {
		return nil
	}
	return err
}

// foreign reports whether a resource belongs to another account.
func foreign(l *live, s *awsclient.Session) bool {
	return l.Owner == OtherAccount || l.Owner != "" && s.Account != "" && l.Owner != s.Account
}
