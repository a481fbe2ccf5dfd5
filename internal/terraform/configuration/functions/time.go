package functions

import (
	"time"

	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/function"
)

var timeCmp = newFunction(cty.Number, params(cty.String, "timestamp_a", "timestamp_b"), func(args []cty.Value) (cty.Value, error) {
	parsed := make([]time.Time, len(args))
	for i, arg := range args {
		var err error
		if parsed[i], err = time.Parse(time.RFC3339, arg.AsString()); err != nil {
			return cty.NilVal, function.NewArgErrorf(i, "the string is not an RFC 3339 timestamp")
		}
	}
	return cty.NumberIntVal(int64(parsed[0].Compare(parsed[1]))), nil
})
