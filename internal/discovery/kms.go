package discovery

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/kms"
	kmstypes "github.com/aws/aws-sdk-go-v2/service/kms/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

// keyKind tells the four resource types of KMS keys apart. Reading a key as the wrong type fails.
type keyKind struct{ external, replica bool }

type kmsKey struct {
	id, arn, description string
	kind                 keyKind
	// tags is nil unless this is a readable customer key that is not being deleted.
	tags map[string]string
	// denied is why the caller's own permissions did not allow reading the key.
	denied error
	// hidden is set if any policy did not allow it.
	hidden bool
}

func (a *Account) keys(ctx context.Context, s *awsclient.Session) ([]kmsKey, error) {
	return once(ctx, a, s.Region, "KMS keys", func() ([]kmsKey, error) { return listKeys(ctx, kmsAPI(s)) })
}

func (k keyKind) search(ctx context.Context, q *query) error {
	keys, err := q.account.keys(ctx, q.session)
	for _, key := range keys {
		if key.kind == k && q.account.owns(key.tags) {
			q.add(key.id)
		}
	}
	return err
}

// listKeys reads every key of a region. Shared accounts have keys that the caller may not read, and so cannot manage
// either. They are skipped, unless no customer key is readable, which suggests a missing permission.
func listKeys(ctx context.Context, c *kms.Client) ([]kmsKey, error) {
	var ids []string
	err := eachPage(ctx, kms.NewListKeysPaginator(c, &kms.ListKeysInput{}), func(page *kms.ListKeysOutput) {
		for _, key := range page.Keys {
			ids = append(ids, aws.ToString(key.KeyId))
		}
	})
	if err != nil {
		return nil, err
	}
	keys, err := inParallel(ctx, ids, func(ctx context.Context, id string) (kmsKey, error) {
		key, err := readKey(ctx, c, id)
		switch {
		case notFound(err), awsclient.IsDenied(err) && strings.Contains(awsclient.Message(err), "resource-based policy"):
			return kmsKey{hidden: !notFound(err)}, nil
		case awsclient.IsDenied(err):
			return kmsKey{denied: err, hidden: true}, nil
		}
		return key, err
	})
	if !slices.ContainsFunc(keys, func(key kmsKey) bool { return key.tags != nil }) {
		for _, key := range keys {
			err = cmp.Or(err, key.denied)
		}
	}
	return keys, err
}

func readKey(ctx context.Context, c *kms.Client, id string) (kmsKey, error) {
	out, err := c.DescribeKey(ctx, &kms.DescribeKeyInput{KeyId: &id})
	if err != nil || out.KeyMetadata == nil {
		return kmsKey{}, err
	}
	about := out.KeyMetadata
	if about.KeyManager == kmstypes.KeyManagerTypeAws || pendingDeletion(about.KeyState) {
		return kmsKey{}, nil
	}
	key := kmsKey{id: id, tags: map[string]string{}, kind: keyKind{external: about.Origin == kmstypes.OriginTypeExternal}}
	key.arn, key.description = aws.ToString(about.Arn), aws.ToString(about.Description)
	if multi := about.MultiRegionConfiguration; multi != nil {
		key.kind.replica = multi.MultiRegionKeyType == kmstypes.MultiRegionKeyTypeReplica
	}
	p := kms.NewListResourceTagsPaginator(c, &kms.ListResourceTagsInput{KeyId: &id})
	return key, eachPage(ctx, p, func(page *kms.ListResourceTagsOutput) {
		for _, tag := range page.Tags {
			key.tags[aws.ToString(tag.TagKey)] = aws.ToString(tag.TagValue)
		}
	})
}

func pendingDeletion(state kmstypes.KeyState) bool {
	return state == kmstypes.KeyStatePendingDeletion || state == kmstypes.KeyStatePendingReplicaDeletion
}

func kmsAliases(ctx context.Context, q *query) error {
	key := lastPart(q.value("target_key_id"))
	p := kms.NewListAliasesPaginator(kmsAPI(q.session), &kms.ListAliasesInput{KeyId: &key})
	return eachPage(ctx, p, func(page *kms.ListAliasesOutput) {
		for _, alias := range page.Aliases {
			if name := aws.ToString(alias.AliasName); q.namesOr("name", "alias/", name) {
				q.add(name)
			}
		}
	})
}

func kmsGrants(ctx context.Context, q *query) error {
	key := q.value("key_id")
	p := kms.NewListGrantsPaginator(kmsAPI(q.session), &kms.ListGrantsInput{KeyId: &key})
	return eachPage(ctx, p, func(page *kms.ListGrantsOutput) {
		for _, grant := range page.Grants {
			if q.allows("name", grant.Name) && q.allows("grantee_principal", grant.GranteePrincipal) {
				q.add(key + ":" + aws.ToString(grant.GrantId))
			}
		}
	})
}
