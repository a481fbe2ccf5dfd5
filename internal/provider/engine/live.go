package engine

import (
	"context"
	"errors"

	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

// This file reads and identifies one resource.

// fresh reads an object now, past every index, with its model complete.
func (k *kind) fresh(ctx context.Context, s *awsclient.Session, key Key) (*live, error) {
	l, err := k.get(ctx, s, key)
	if err != nil {
		return nil, err
	}
	return k.completed(ctx, s, l)
}

// completed returns an object with its model complete.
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

// canonicalKey is the spelling of a key that all spellings of it share, as far as the session knows.
func (k *kind) canonicalKey(s *awsclient.Session, key Key) Key {
	if k.Canonical == nil || key == nil {
		return key
	}
	return k.Canonical(s, key)
}

// spelled returns the object with the given spelling of its key: a listing, or another entry's read, has its own.
func (k *kind) spelled(l *live, key Key) *live {
	if k.Canonical == nil {
		return l
	}
	other, own := *l, objectOf(l.Model)
	other.Key = key
	for i, p := range k.Identity {
		if !own[p.Attr].IsNull() {
			own[p.Attr] = tftypes.NewValue(tftypes.String, key[i])
		}
	}
	other.Model = own.value(l.Model.Type())
	return &other
}

// objectID names an object of the type.
func (k *kind) objectID(s *awsclient.Session, key Key) objectID {
	return objectID{kind: k.fullName(), region: k.regionOf(s), id: k.idOf(k.canonicalKey(s, key))}
}

// regionOf is the session's region, "" for global types.
func (k *kind) regionOf(s *awsclient.Session) string {
	if k.Global {
		return ""
	}
	return s.Region
}

// isGone tells whether err is the service's own word that the object does not exist.
func isGone(err error) bool { return errors.Is(err, ErrNotFound) }

// notGone is err, nil where it says that the object does not exist.
func notGone(err error) error {
	if isGone(err) {
		return nil
	}
	return err
}

// foreign tells whether an object belongs to another account.
func foreign(l *live, s *awsclient.Session) bool {
	return l.Owner == OtherAccount || l.Owner != "" && s.Account != "" && l.Owner != s.Account
}
