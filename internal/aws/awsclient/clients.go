package awsclient

import (
	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/cloudwatchlogs"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	ec2types "github.com/aws/aws-sdk-go-v2/service/ec2/types"
	"github.com/aws/aws-sdk-go-v2/service/iam"
	"github.com/aws/aws-sdk-go-v2/service/route53"
)

// EC2 returns the session's EC2 client.
func EC2(s *Session) *ec2.Client {
	return Client(s, "ec2", func(c aws.Config) *ec2.Client { return ec2.NewFromConfig(c) })
}

// EC2Filter returns a filter that matches any of the values.
func EC2Filter(name string, values ...string) ec2types.Filter {
	return ec2types.Filter{Name: &name, Values: values}
}

// IAM returns the session's IAM client.
func IAM(s *Session) *iam.Client {
	return Client(s, "iam", func(c aws.Config) *iam.Client { return iam.NewFromConfig(c) })
}

// Logs returns the session's CloudWatch Logs client.
func Logs(s *Session) *cloudwatchlogs.Client {
	return Client(s, "logs", func(c aws.Config) *cloudwatchlogs.Client { return cloudwatchlogs.NewFromConfig(c) })
}

// Route53 returns the session's Route 53 client.
func Route53(s *Session) *route53.Client {
	return Client(s, "route53", func(c aws.Config) *route53.Client { return route53.NewFromConfig(c) })
}
