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

// This file implements moved blocks from hashicorp/aws's type of the same name, and from this provider in another
// registry.

const (
	awsPrefix = "aws_"
	ourPrefix = "estate_"
)

// MoveState implements resource.ResourceWithMoveState. It runs before Configure, and Terraform runs it in a separate
// process, so it has only the raw state. The Read that follows fills in the rest.
func (r *managedResource) MoveState(context.Context) []resource.StateMover {
	return []resource.StateMover{{StateMover: r.move}}
}

// move recognizes the source by its type and the end of its provider address, because registries and mirrors differ.
// For any other source it sets nothing, and the framework reports an error.
func (r *managedResource) move(ctx context.Context, req resource.MoveStateRequest, resp *resource.MoveStateResponse) {
	var err error
	from := "/hashicorp/" + req.SourceProviderAddress // OpenTofu before 1.12 sends only "aws"
	switch {
	case req.SourceTypeName == awsPrefix+r.Name() && strings.HasSuffix(from, "/hashicorp/aws"):
		err = r.moveFromAWS(ctx, req, resp)
	case req.SourceTypeName == r.fullName() && strings.HasSuffix(from, "/estate"):
		// This provider from another registry: keep the instance as it is, with its binding and private state.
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

// moveFromAWS converts a state of any version of hashicorp/aws. It sets no binding, so that the next plan shows the
// adoption as a change of tags.
func (r *managedResource) moveFromAWS(ctx context.Context, req resource.MoveStateRequest, resp *resource.MoveStateResponse) error {
	source, err := rawAttributes(req.SourceRawState)
	if err != nil {
		return err
	}
	for _, name := range []string{attrAddress, attrKey, attrOnDestroy, attrOnExisting, attrAdoptUnmarked} {
		delete(source, name) // set if the block used the wrapper of hashicorp/aws
	}
	resp.Diagnostics.Append(r.dropSeparate(req.SourceTypeName, source))
	target := r.decodeAttributes(source)
	r.normalizeMoved(ctx, target)
	if err := r.rekey(target); err != nil {
		return err
	}
	account, region := accountAndRegion(source)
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
		resp.Diagnostics.Append(writePrivate(ctx, resp.TargetPrivate, e)...)
	}
	resp.TargetState.Raw = target.value(resp.TargetState.Raw.Type())
	return nil
}

// decodeAttributes decodes each attribute of a raw state separately. One that is absent or does not fit the schema
// becomes null, and is left to the refresh.
func (k *kind) decodeAttributes(state map[string]json.RawMessage) attrMap {
	whole := attrMap{}
	for name, t := range objectTypes(tftypes.NewValue(k.schema.Type().TerraformType(context.Background()), nil)) {
		whole[name] = tftypes.NewValue(t, nil)
		if raw, ok := state[name]; ok {
			//nolint:staticcheck // the only reader of a state that has no schema of its own
			v, err := tftypes.ValueFromJSONWithOpts(raw, t, tftypes.ValueFromJSONOpts{IgnoreUndefinedAttributes: true})
			if err == nil {
				whole[name] = v
			}
		}
		if _, isBlock := k.schema.Blocks[name]; isBlock && whole[name].IsNull() {
			whole[name] = emptyBlock(t)
		}
	}
	return whole
}

// rekey sets id from the key, or reports which part of the key is missing.
func (k *kind) rekey(whole attrMap) error {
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

// normalizeMoved converts the conventions of hashicorp/aws. Its "" and 0 for unset arguments become null: they are not
// valid CIDR blocks or ARNs, and would stay forever in an attribute that AWS never returns. Attributes that its version
// lacked get their default, and an empty timeouts block becomes null.
func (r *managedResource) normalizeMoved(ctx context.Context, target attrMap) {
	for name, a := range r.Attrs {
		_, hasDefault := defaultOf(ctx, a)
		v, free := target[name], a.IsOptional() && !a.IsComputed()
		if v.Type().Is(tftypes.String) && text(v) == "" && !hasDefault || free && isZero(v) {
			target[name] = nullOf(v)
		}
		if target[name].IsNull() {
			target[name] = r.rawDefault(ctx, name, target[name])
		}
	}
	if v, ok := target[attrTimeouts]; ok && identityEmpty(v) {
		target[attrTimeouts] = nullOf(v)
	}
}

// isZero reports whether v is the number 0. false does not count, because it may have been configured.
func isZero(v tftypes.Value) bool {
	var n *big.Float
	return v.Type().Is(tftypes.Number) && v.As(&n) == nil && n != nil && n.Sign() == 0
}

// movedTags returns all tags of a moved state. One from before tags_all existed has only tags.
func movedTags(target attrMap) map[string]string {
	if target[attrTagsAll].IsNull() {
		return knownTags(target[attrTags])
	}
	return knownTags(target[attrTagsAll])
}

// stripMoved removes the ownership tags. It never leaves tags_all null, which Read would take for an import.
func (r *managedResource) stripMoved(target attrMap) {
	target[attrTagsAll] = rawTags(movedTags(target))
	for _, name := range []string{attrTags, attrTagsAll} {
		if !target[name].IsNull() {
			target[name] = rawTags(markers.Strip(knownTags(target[name]), r.foldsCase()))
		}
	}
}

// accountID matches the account in an ARN. Resources that AWS owns have none.
var accountID = regexp.MustCompile(`^\d{12}$`)

// accountAndRegion parses the state's ARN. A part that it lacks is "", as for IAM and Route 53 resources.
func accountAndRegion(source map[string]json.RawMessage) (account, region string) {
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

// rawAttributes splits a raw state into attributes. States from before Terraform 0.12 are not JSON.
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

// IDFromState returns the ID in a raw state, and the region if the state shows it.
func IDFromState(state *tfprotov6.RawState) (id, region string) {
	source, err := rawAttributes(state)
	if err != nil || json.Unmarshal(source[attrID], &id) != nil {
		return "", ""
	}
	if json.Unmarshal(source[attrRegion], &region) != nil || region == "" {
		_, region = accountAndRegion(source)
	}
	return id, region
}
