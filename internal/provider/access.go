package provider

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"

	awsbase "github.com/hashicorp/aws-sdk-go-base/v2"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/types"
	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
	"github.com/hashicorp/terraform-plugin-go/tftypes"
	"github.com/zclconf/go-cty/cty"
	ctyjson "github.com/zclconf/go-cty/cty/json"
	"github.com/zclconf/go-cty/cty/msgpack"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

// access returns the block's settings for AWS access.
func (b block) access() (awsclient.Config, error) {
	value, err := toCty(b.raw)
	if err != nil {
		return awsclient.Config{}, fmt.Errorf("reading the provider block: %w", err)
	}
	c, err := awsclient.DecodeConfig(value)
	// In this provider, an empty block selects the role that the environment names.
	hasWebIdentity := len(get[types.List](b, "assume_role_with_web_identity").Elements()) > 0
	if hasWebIdentity && c.AssumeRoleWithWebIdentity == nil && os.Getenv("AWS_ROLE_ARN") != "" {
		c.AssumeRoleWithWebIdentity = &awsbase.AssumeRoleWithWebIdentity{}
	}
	return c, err
}

// toCty converts a value through the wire format, which both libraries implement.
func toCty(v tftypes.Value) (cty.Value, error) {
	encodedType, err := json.Marshal(v.Type())
	if err != nil {
		return cty.NilVal, err
	}
	valueType, err := ctyjson.UnmarshalType(encodedType)
	if err != nil {
		return cty.NilVal, err
	}
	encoded, err := tfprotov6.NewDynamicValue(v.Type(), v)
	if err != nil {
		return cty.NilVal, err
	}
	return msgpack.Unmarshal(encoded.MsgPack, valueType)
}

// accessFailed reports an error of block.access or awsclient.Open.
func accessFailed(err error) diag.Diagnostic {
	problem, ok := errors.AsType[*awsclient.ConfigError](err)
	if !ok {
		return diag.NewErrorDiagnostic("Unreadable provider configuration", err.Error())
	}
	d := diag.NewErrorDiagnostic(problem.Summary, problem.Detail())
	switch {
	case problem.Block != "":
		return diag.WithPath(path.Root(problem.Block).AtListIndex(problem.Index).AtName(problem.Argument), d)
	case problem.Argument != "":
		return diag.WithPath(path.Root(problem.Argument), d)
	}
	return d
}
