package engine

import (
	"context"
	"encoding/json"
	"errors"
	"math/big"
	"regexp"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/resource"
	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// This file is `moved` across types: from hashicorp/aws's type of the same name, and from types that the descriptor names.

const (
	awsPrefix = "aws_"
	ourPrefix = "estate_"
)

// MoveState implements resource.ResourceWithMoveState. It runs before Configure, in Terraform in a process of its own, so
// that it works from the raw state alone. What it cannot tell from that is left to the Read that follows.
func (r *managed) MoveState(context.Context) []resource.StateMover {
	return []resource.StateMover{{StateMover: r.move}}
}

// move takes a state of this type, by type and by the provider's own part of its address: registries and mirrors differ. Anything
// else is left to the framework's error.
func (r *managed) move(ctx context.Context, req resource.MoveStateRequest, resp *resource.MoveStateResponse) {
	var err error
	from := "/hashicorp/" + req.SourceProviderAddress // OpenTofu before 1.12 says "aws" alone
	switch {
	case req.SourceTypeName == awsPrefix+r.Name() && strings.HasSuffix(from, "/hashicorp/aws"):
		err = r.moveFromAWS(ctx, req, resp)
	case req.SourceTypeName == r.fullName() && strings.HasSuffix(from, "/estate"):
		// Ours, of another registry: the entry is the same, and binding and private state come along.
		if _, err = rawAttributes(req.SourceRawState); err != nil {
			break
		}
		resp.TargetPrivate = req.SourcePrivate
		resp.TargetState.Raw, err = req.SourceRawState.UnmarshalWithOpts(resp.TargetState.Raw.Type(), tfprotov6.UnmarshalOpts{
			ValueFromJSONOpts: tftypes.ValueFromJSONOpts{IgnoreUndefinedAttributes: true},
		})
	}
	if err != nil {
		resp.Diagnostics.Append(Report(diagnostics.UnreadableMove(req.SourceTypeName, r.fullName(), err)))
	}
}

// moveFromAWS takes over a state of hashicorp/aws, of any of its versions. There is no binding, so that the next plan takes
// over openly, by one change of tags.
func (r *managed) moveFromAWS(ctx context.Context, req resource.MoveStateRequest, resp *resource.MoveStateResponse) error {
	source, err := rawAttributes(req.SourceRawState)
	if err != nil {
		return err
	}
	for _, name := range []string{attrAddress, attrKey, attrOnDestroy, attrOnExisting, attrAdoptUnmarked} {
		delete(source, name) // of a block that stood under the wrapper of hashicorp/aws
	}
	target := r.decodeAttributes(source)
	r.settleMoved(ctx, target)
	if err := r.rekey(target); err != nil {
		return err
	}
	account, region := placeInARN(source)
	if v, ok := target[attrRegion]; ok && text(v) == "" { // before v6
		target[attrRegion] = str(region)
	}
	if r.Tagged() {
		o := markers.Observe(movedTags(target), r.foldsCase())
		e := ownership.NativeState{Account: account, Expectation: markers.Expectation{Estate: o.Estate, Seen: o.Binding}}
		if o.Decoded {
			e.Address, e.Slot = o.Address.String(), o.Slot
		}
		r.stripMoved(target)
		resp.Diagnostics.Append(writeExpectation(ctx, resp.TargetPrivate, e)...)
	}
	resp.TargetState.Raw = target.value(resp.TargetState.Raw.Type())
	return nil
}

// decodeAttributes reads the attributes of a raw state one by one. One that is absent, or of another shape than the schema's, is null
// and left to the refresh.
func (k *kind) decodeAttributes(state map[string]json.RawMessage) object {
	whole := object{}
	for name, t := range objectTypes(tftypes.NewValue(k.schema.Type().TerraformType(context.Background()), nil)) {
		whole[name] = tftypes.NewValue(t, nil)
		if raw, ok := state[name]; ok {
			//nolint:staticcheck // the only reader of a state that has no schema of its own
			if v, err := tftypes.ValueFromJSONWithOpts(raw, t, tftypes.ValueFromJSONOpts{IgnoreUndefinedAttributes: true}); err == nil {
				whole[name] = v
			}
		}
		if _, isBlock := k.schema.Blocks[name]; isBlock && whole[name].IsNull() {
			whole[name] = emptyBlock(t)
		}
	}
	return whole
}

// rekey makes the id that of the key, and says which part of the key a state lacks.
func (k *kind) rekey(whole object) error {
	var key Key
	for _, p := range k.Identity {
		part := text(whole[p.Attr])
		if part == "" && !p.Optional {
			return errors.New("it has no " + p.Attr)
		}
		key = append(key, part)
	}
	whole[attrID] = str(k.idOf(key))
	return nil
}

// settleMoved says what hashicorp/aws says in other words. It writes "" and 0 for what nobody configured, which an attribute
// that AWS never shows would keep for ever, and which is no CIDR block and no ARN; it lacks attributes of other versions, for
// which their default stands; and timeouts of which none is set are none.
func (r *managed) settleMoved(ctx context.Context, target object) {
	for name, a := range r.Attrs {
		_, hasDefault := defaultOf(ctx, a)
		v, free := target[name], a.IsOptional() && !a.IsComputed()
		if v.Type().Is(tftypes.String) && text(v) == "" && !hasDefault || free && isZero(v) {
			target[name] = none(v)
		}
		if target[name].IsNull() {
			target[name] = r.rawDefault(ctx, name, target[name])
		}
	}
	if v, ok := target[attrTimeouts]; ok && identityEmpty(v) {
		target[attrTimeouts] = none(v)
	}
}

// isZero tells whether v is the number 0. A false is left alone: somebody may have said it.
func isZero(v tftypes.Value) bool {
	var n *big.Float
	return v.Type().Is(tftypes.Number) && v.As(&n) == nil && n != nil && n.Sign() == 0
}

// movedTags are all tags of a state that was moved in; one of before tags_all has tags alone.
func movedTags(target object) map[string]string {
	if target[attrTagsAll].IsNull() {
		return knownTags(target[attrTags])
	}
	return knownTags(target[attrTagsAll])
}

// stripMoved takes the markers out of the tags. tags_all is never null: Read would take the state for an import.
func (r *managed) stripMoved(target object) {
	target[attrTagsAll] = rawTags(movedTags(target))
	for _, name := range []string{attrTags, attrTagsAll} {
		if !target[name].IsNull() {
			target[name] = rawTags(markers.Strip(knownTags(target[name]), r.foldsCase()))
		}
	}
}

// accountID is the form of an account in an ARN; AWS's own objects have none.
var accountID = regexp.MustCompile(`^\d{12}$`)

// placeInARN is where the object's ARN says that it is; "" for what it does not say, as for objects of IAM and Route 53.
func placeInARN(source map[string]json.RawMessage) (account, region string) {
	var arn string
	if json.Unmarshal(source["arn"], &arn) != nil {
		return "", ""
	}
	parts := strings.SplitN(arn, ":", 6) // arn:partition:service:region:account:resource
	if len(parts) != 6 || parts[0] != "arn" {
		return "", ""
	}
	if accountID.MatchString(parts[4]) {
		account = parts[4]
	}
	return account, parts[3]
}

// rawAttributes takes a raw state apart. States of before Terraform 0.12 are no JSON.
func rawAttributes(state *tfprotov6.RawState) (map[string]json.RawMessage, error) {
	if state == nil || len(state.JSON) == 0 {
		return nil, errors.New("it is empty, or written by Terraform 0.11")
	}
	var source map[string]json.RawMessage
	if err := json.Unmarshal(state.JSON, &source); err != nil {
		return nil, err
	}
	return source, nil
}

// HeldBy returns the object that a raw state holds: its id, and its region where the state tells it.
func HeldBy(state *tfprotov6.RawState) (id, region string) {
	source, err := rawAttributes(state)
	if err != nil || json.Unmarshal(source[attrID], &id) != nil {
		return "", ""
	}
	if json.Unmarshal(source[attrRegion], &region) != nil || region == "" {
		_, region = placeInARN(source)
	}
	return id, region
}
