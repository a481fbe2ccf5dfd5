package discovery

import (
	"slices"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

func TestSubscriptionToAnotherAccountsTopic(t *testing.T) {
	const topic = "arn:aws:sns:eu-west-1:999999999999:news"
	subscription := func(topic string) string {
		return element("SubscriptionArn", topic+":1") + element("TopicArn", topic) + "<Protocol>sqs</Protocol><Endpoint>q</Endpoint>"
	}
	for name, answers := range map[string]canned.Answers{
		"in our account": {"ListSubscriptions": {members("Subscriptions", subscription(topic+"-old"), subscription(topic))}},
		"through the topic": {
			"ListSubscriptions":        {"!403 AuthorizationError no"},
			"ListSubscriptionsByTopic": {members("Subscriptions", subscription(topic))},
		},
	} {
		a, _ := account(t, answers)
		got, err := a.Search(t.Context(), "aws_sns_topic_subscription", "", block("topic_arn="+topic+" protocol=sqs endpoint=q"))
		if err != nil || !slices.Equal(got, []string{topic + ":1"}) {
			t.Errorf("%s: got %q, %v", name, got, err)
		}
	}
}
