package recovery

import (
	"errors"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// This file has the providers' part in a tracing plan. There each identifier of a new resource is planned as a token, and
// not as unknown, so that the configurations of other instances show which instance they refer to, and where.

// tracedAttribute is what a token stands for.
type tracedAttribute struct {
	request *request
	name    string
}

// A token for an ARN has the form of one, for expressions that split it.
const (
	tokenStem    = "estatetrace"
	tokenARNHead = "arn:aws:traced:traced:000000000000:traced/" //nolint:gosec // G101: it is no credential.
)

// token captures the head of an ARN, and the index in server.traced.
var token = regexp.MustCompile(`(?i)(` + tokenARNHead + `)?` + tokenStem + `(\d+)x(?:\.invalid)?`)

var errTraced = errors.New("it depends on a resource that has not been found")

// publicNames are the attributes, other than IDs and ARNs, that AWS gives only one resource.
var publicNames = []string{"api_endpoint", "dns_name", "domain_name", "public_ip", "url"}

// ownNames returns the attributes whose values a resource of a type can be read by, if AWS or the provider chooses them.
func ownNames(typeName string) []string {
	noun := typeName[strings.LastIndex(typeName, "_")+1:]
	return []string{"id", "arn", "name", "identifier", "allocation_id", noun, noun + "_id", noun + "_arn", noun + "_name", "key_name"}
}

func isTraced(typeName, attribute string) bool {
	return slices.Contains(ownNames(typeName), attribute) || slices.Contains(publicNames, attribute) || isARNAttribute(attribute)
}

func isARNAttribute(name string) bool { return strings.HasSuffix("_"+name, "_arn") }

// withoutTokens returns a configuration as an ordinary plan has it, so that no provider sends a token to AWS.
func withoutTokens(config tfvalue.Object) tfvalue.Object {
	out := maps.Clone(config)
	for name, raw := range config {
		if token.Match(raw) {
			out[name] = tfvalue.Unknown
		}
	}
	return out
}

// rejectTokens keeps data sources and provider blocks from being used with a token.
func (s *server) rejectTokens(encoded []byte) error {
	if s.tracing.Load() && token.Match(encoded) {
		return errTraced
	}
	return nil
}

// planNew returns the planned value of a new resource. isString tells the string attributes of its type.
func (s *server) planNew(
	r *request, typeName string, isString func(string) bool, plan func(config tfvalue.Object) (tfvalue.Object, error),
) (tfvalue.Object, error) {
	if !s.tracing.Load() {
		return plan(r.config)
	}
	planned, err := plan(withoutTokens(r.config))
	if err != nil {
		return nil, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for name, raw := range planned {
		switch {
		case token.Match(r.config[name]):
			planned[name] = r.config[name]
		case tfvalue.IsUnknown(raw) && tfvalue.IsNull(r.config[name]) && isTraced(typeName, name) && isString(name):
			text := tokenStem + strconv.Itoa(len(s.traced)) + "x"
			if isARNAttribute(name) {
				text = tokenARNHead + text
			} else if slices.Contains(publicNames, name) {
				text += ".invalid" // another provider may be configured with it, and must reach no host
			}
			planned[name], s.traced = tfvalue.EncodeString(text), append(s.traced, tracedAttribute{r, name})
		}
	}
	return planned, nil
}
