package fakecli

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"

	"github.com/zclconf/go-cty/cty"
	ctymsgpack "github.com/zclconf/go-cty/cty/msgpack"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/protobuf/proto"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// client is a configured connection to a provider that the program serves.
type client struct {
	conn    *grpc.ClientConn
	schemas *tfplugin5.GetProviderSchema_Response
}

// connect evaluates the provider block with a local name.
func connect(ctx context.Context, reattach, name, version string, root *configuration.Instance) (*client, error) {
	var providers map[string]struct{ Addr struct{ String string } }
	if err := json.Unmarshal([]byte(reattach), &providers); err != nil {
		return nil, err
	}
	conn, err := grpc.NewClient("unix://"+providers["hashicorp/"+name].Addr.String, grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		return nil, err
	}
	c := &client{conn: conn, schemas: &tfplugin5.GetProviderSchema_Response{}}
	if err := c.configure(ctx, name, version, root); err != nil {
		c.close()
		return nil, err
	}
	return c, nil
}

func (c *client) close() { _ = c.conn.Close() }

func (c *client) call(ctx context.Context, method string, in proto.Message, out upstream.Response) error {
	if err := c.conn.Invoke(ctx, upstream.MethodPrefix+method, in, out); err != nil {
		return err
	}
	if upstream.HasErrors(out.GetDiagnostics()) {
		return errors.New(upstream.ErrorText(out.GetDiagnostics()))
	}
	return nil
}

func encode(v cty.Value) *tfplugin5.DynamicValue {
	raw, _ := ctymsgpack.Marshal(v, v.Type()) // it has no marks
	return &tfplugin5.DynamicValue{Msgpack: raw}
}

func (c *client) configure(ctx context.Context, name, version string, root *configuration.Instance) error {
	if err := c.call(ctx, "GetSchema", &tfplugin5.GetProviderSchema_Request{}, c.schemas); err != nil {
		return err
	}
	typ, err := upstream.ImpliedType(c.schemas.GetProvider().GetBlock())
	if err != nil {
		return err
	}
	block := cmp.Or(root.Module.Configurations[name], &configuration.Resource{})
	config, err := evaluate(root, block, configuration.Repetition{}, typ)
	if err != nil {
		return err
	}
	in := &tfplugin5.Configure_Request{TerraformVersion: version, Config: encode(config)}
	return c.call(ctx, "Configure", in, &tfplugin5.Configure_Response{})
}

// plan completes the change of an instance. stored is nil if it is not in the state.
func (c *client) plan(ctx context.Context, planned *change, config cty.Value, stored json.RawMessage) error {
	typeName := planned.address.Type
	prior := &tfplugin5.UpgradeResourceState_Response{UpgradedState: encode(cty.NullVal(config.Type()))}
	if stored != nil {
		in := &tfplugin5.UpgradeResourceState_Request{TypeName: typeName, RawState: &tfplugin5.RawState{Json: stored}}
		if err := c.call(ctx, "UpgradeResourceState", in, prior); err != nil {
			return err
		}
	}
	before, err := ctymsgpack.Unmarshal(prior.UpgradedState.GetMsgpack(), config.Type())
	if err != nil {
		return err
	}
	proposed, out := config, &tfplugin5.PlanResourceChange_Response{}
	isUpdate := !before.IsNull() && !config.IsNull()
	if isUpdate {
		proposed = upstream.ProposedNewState(c.schemas.ResourceSchemas[typeName].Block)(config, before)
	}
	if err := c.call(ctx, "PlanResourceChange", &tfplugin5.PlanResourceChange_Request{
		TypeName: typeName, PriorState: prior.UpgradedState, Config: encode(config), ProposedNewState: encode(proposed),
	}, out); err != nil {
		return err
	}
	planned.private = out.PlannedPrivate
	planned.after, err = ctymsgpack.Unmarshal(out.PlannedState.GetMsgpack(), config.Type())
	if err == nil && isUpdate && !planned.after.RawEquals(before) {
		planned.action, planned.before = actionUpdate, before
		if planned.replacing = upstream.ReplacingAttributes(out.RequiresReplace, before, planned.after); len(planned.replacing) > 0 {
			planned.action = actionReplace
		}
	}
	return err
}
