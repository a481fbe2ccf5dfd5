package discovery

import (
	"cmp"
	"context"
	"regexp"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"github.com/aws/aws-sdk-go-v2/service/eventbridge"
	"github.com/aws/aws-sdk-go-v2/service/sns"
)

func eventTargets(ctx context.Context, q *query) error {
	bus, rule := cmp.Or(q.value("event_bus_name"), "default"), q.value("rule")
	return eachToken(func(token *string) (*string, error) {
		in := &eventbridge.ListTargetsByRuleInput{EventBusName: &bus, Rule: &rule, NextToken: token}
		page, err := eventsAPI(q.session).ListTargetsByRule(ctx, in)
		if err != nil {
			return nil, err
		}
		for _, target := range page.Targets {
			if id := aws.ToString(target.Id); q.names("target_id", id) && q.allows("arn", target.Arn) {
				q.add(bus + "/" + rule + "/" + id)
			}
		}
		return page.NextToken, nil
	})
}

// urlPassword matches a URL up to the end of its password, which SNS shows as asterisks.
var urlPassword = regexp.MustCompile(`^(https?://[^:/@]*):[^/]*@`)

// subscriptions leaves out unconfirmed subscriptions. SNS lists them without an ARN, and subscribing again only
// repeats the confirmation request.
func subscriptions(ctx context.Context, q *query) error {
	topic := q.value("topic_arn")
	masked := func(endpoint string) string { return urlPassword.ReplaceAllString(endpoint, "$1:****@") }
	p := sns.NewListSubscriptionsByTopicPaginator(snsAPI(q.session), &sns.ListSubscriptionsByTopicInput{TopicArn: &topic})
	return eachPage(ctx, p, func(page *sns.ListSubscriptionsByTopicOutput) {
		for _, s := range page.Subscriptions {
			id := aws.ToString(s.SubscriptionArn)
			if arn.IsARN(id) && q.allows("protocol", s.Protocol) && masked(aws.ToString(s.Endpoint)) == masked(q.value("endpoint")) {
				q.add(id)
			}
		}
	})
}
