package planner

import (
	"errors"
	"maps"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
)

// This file has the providers' part in a tracing plan. There each identifier of a new resource is planned as a token, and
// not as unknown, so that the configurations of other instances show which instance they refer to, and where.

// tracedAttribute is what a token stands for.
type tracedAttribute struct {
	request *graph.Request
	name    string
}

var errTraced = errors.New("it depends on a resource that has not been found")

// withoutTokens returns a configuration as an ordinary plan has it, so that no provider sends a token to AWS.
func withoutTokens(config tfvalue.Object) tfvalue.Object {
	out := maps.Clone(config)
	for name, raw := range config {
		if match.Token.Match(raw) {
			out[name] = tfvalue.Unknown
		}
	}
	return out
}

// rejectTokens keeps data sources and provider blocks from being used with a token.
func (s *server) rejectTokens(encoded []byte) error {
	if s.is(tracing) && match.Token.Match(encoded) {
		return errTraced
	}
	return nil
}

// planNew returns the planned value of a new resource. isString tells the string attributes of its type.
func (s *server) planNew(
	r *graph.Request, typeName string, isString func(string) bool, plan func(config tfvalue.Object) (tfvalue.Object, error),
) (tfvalue.Object, error) {
	if !s.is(tracing) {
		return plan(r.Config)
	}
	planned, err := plan(withoutTokens(r.Config))
	if err != nil {
		return nil, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for name, raw := range planned {
		switch {
		case match.Token.Match(r.Config[name]):
			planned[name] = r.Config[name]
		case tfvalue.IsUnknown(raw) && tfvalue.IsNull(r.Config[name]) && isString(name):
			if text := match.NewToken(typeName, name, len(s.traced)); text != "" {
				planned[name], s.traced = tfvalue.EncodeString(text), append(s.traced, tracedAttribute{r, name})
			}
		}
	}
	return planned, nil
}

func hasToken(config tfvalue.Object) bool {
	for _, raw := range config {
		if match.Token.Match(raw) {
			return true
		}
	}
	return false
}
