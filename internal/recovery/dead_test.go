package recovery

import (
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

func TestDeadResourceIsAbsent(t *testing.T) {
	t.Parallel()
	for command, matching := range map[string]*Matching{"import": {}, "recover": nil} {
		t.Run(command, func(t *testing.T) {
			p := newProject(t, "").declare("aws_nat_gateway.n", `subnet_id = "subnet-1"`).declare("aws_vpc_endpoint.e", `vpc_id = "vpc-1"`)
			p.Matching = matching
			p.aws.Find("aws_nat_gateway", p.own("aws_nat_gateway.n", "subnet_id=subnet-1"), "").HasFailed = true
			p.own("aws_vpc_endpoint.e", "vpc_id=vpc-1", "state=Failed")
			p.rebuildState().has().reports("aws_nat_gateway.n", problem.Missing, problem.NotFound).reports("aws_vpc_endpoint.e", problem.Missing, problem.NotFound)

			gateway, endpoint := p.own("aws_nat_gateway.n", "subnet_id=subnet-1"), p.own("aws_vpc_endpoint.e", "vpc_id=vpc-1", "state=available")
			p.rebuildState().has("aws_nat_gateway.n", gateway, "aws_vpc_endpoint.e", endpoint)
		})
	}
}
