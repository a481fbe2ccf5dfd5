package discovery

import (
	"cmp"
	"context"
	"regexp"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"github.com/aws/aws-sdk-go-v2/service/eventbridge"
	"github.com/aws/aws-sdk-go-v2/service/sns"
	snstypes "github.com/aws/aws-sdk-go-v2/service/sns/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

func eventTargets(ctx context.Context, q *query) error {
	bus, rule := cmp.Or(q.value("event_bus_name"), "default"), q.value("rule")
	return eachToken(ctx, func(token *string) (*string, error) {
		in := &eventbridge.ListTargetsByRuleInput{EventBusName: &bus, Rule: &rule, NextToken: token}
		page, err := eventsAPI(q.session).ListTargetsByRule(ctx, in)
		if err != nil {
			return nil, err
		}
		for _, target := range page.Targets {
			if id := aws.ToString(target.Id); q.names("target_id", id) && q.allows("arn", target.Arn) {
				q.show(attributes{"role_arn": target.RoleArn})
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
	add := func(all []snstypes.Subscription) {
		for _, s := range all {
			id := aws.ToString(s.SubscriptionArn)
			hasEndpoint := q.listing != nil || masked(aws.ToString(s.Endpoint)) == masked(q.value("endpoint"))
			if arn.IsARN(id) && q.allows("protocol", s.Protocol) && hasEndpoint {
				q.show(attributes{"arn": &id, "endpoint": new(masked(aws.ToString(s.Endpoint)))})
				q.add(id)
			}
		}
	}
	// Other accounts seldom allow listing a topic's subscriptions, but ours are listed in our own account too.
	if a, _ := arn.Parse(topic); a.AccountID != "" && q.session.Account != "" && a.AccountID != q.session.Account {
		byTopic, err := ownSubscriptions(ctx, q.account, q.session.In(a.Region))
		if !awsclient.IsDenied(err) {
			add(byTopic[topic])
			return err
		}
	}
	p := sns.NewListSubscriptionsByTopicPaginator(snsAPI(q.session), &sns.ListSubscriptionsByTopicInput{TopicArn: &topic})
	return eachPage(ctx, p, func(page *sns.ListSubscriptionsByTopicOutput) { add(page.Subscriptions) })
}

// ownSubscriptions returns the subscriptions that the account owns in a region, by topic.
func ownSubscriptions(ctx context.Context, a *Account, s *awsclient.Session) (map[string][]snstypes.Subscription, error) {
	return once(ctx, a, s.Region, "subscriptions", func() (map[string][]snstypes.Subscription, error) {
		out := map[string][]snstypes.Subscription{}
		p := sns.NewListSubscriptionsPaginator(snsAPI(s), &sns.ListSubscriptionsInput{})
		return out, eachPage(ctx, p, func(page *sns.ListSubscriptionsOutput) {
			for _, one := range page.Subscriptions {
				out[aws.ToString(one.TopicArn)] = append(out[aws.ToString(one.TopicArn)], one)
			}
		})
	})
}
