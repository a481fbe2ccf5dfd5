package responder

import (
	"net/http"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
)

// bucket is the token bucket of one operation.
type bucket struct {
	used float64
	at   time.Time
}

// quota returns an operation's bucket size and its refill rate per second. These are AWS's default quotas, except that
// IAM publishes none, so its rates are assumptions.
func quota(c faultproxy.Call) (burst, rate float64) {
	switch c.Name() {
	case "ec2:CreateTags", "ec2:DeleteTags":
		return 100, 10
	case "logs:CreateLogGroup", "logs:DescribeLogGroups":
		return 10, 10
	case "tagging:GetResources":
		return 15, 15
	}
	switch {
	case c.Service == "ec2" && c.Write:
		return 50, 5
	case c.Service == "ec2":
		return 100, 20
	case c.Service == "iam" && c.Write:
		return 10, 10
	case c.Service == "iam":
		return 20, 20
	case c.Service == "sts":
		return 600, 600
	}
	return 5, 5
}

// throttle takes a token for a call, or counts the attempt and returns the service's error.
func (s *Server) throttle(c faultproxy.Call) *failure {
	scale := s.conditions.Rate
	if scale == 0 {
		return nil
	}
	b := s.buckets[c.Name()]
	if b == nil {
		b = &bucket{}
		s.buckets[c.Name()] = b
	}
	burst, rate := quota(c)
	now := s.now()
	b.used, b.at = max(0, b.used-now.Sub(b.at).Seconds()*rate*scale), now
	if b.used+1 <= max(1, burst*scale) {
		b.used++
		return nil
	}
	s.counts.Throttled[c.Name()]++
	switch c.Service {
	case "ec2":
		return &failure{http.StatusServiceUnavailable, "RequestLimitExceeded", "Request limit exceeded."}
	case "logs":
		return reject("ThrottlingException", "Rate exceeded")
	case "tagging":
		return reject("ThrottledException", "Rate exceeded")
	}
	return reject("Throttling", "Rate exceeded")
}
