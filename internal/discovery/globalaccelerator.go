package discovery

import (
	"cmp"
	"context"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/globalaccelerator"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagging"
)

// accelerators returns a client for the one region in which Global Accelerator has an API.
func (q *query) accelerators() *globalaccelerator.Client {
	return acceleratorAPI(q.session.In(tagging.HomeRegion(q.session.Partition, "globalaccelerator")))
}

func acceleratorListeners(ctx context.Context, q *query) error {
	in := &globalaccelerator.ListListenersInput{AcceleratorArn: aws.String(q.value("accelerator_arn"))}
	p := globalaccelerator.NewListListenersPaginator(q.accelerators(), in)
	return eachPage(ctx, p, func(page *globalaccelerator.ListListenersOutput) {
		for _, listener := range page.Listeners {
			q.add(aws.ToString(listener.ListenerArn))
		}
	})
}

// endpointGroups finds the one group that a listener can have in a region.
func endpointGroups(ctx context.Context, q *query) error {
	in := &globalaccelerator.ListEndpointGroupsInput{ListenerArn: aws.String(q.value("listener_arn"))}
	p := globalaccelerator.NewListEndpointGroupsPaginator(q.accelerators(), in)
	return eachPage(ctx, p, func(page *globalaccelerator.ListEndpointGroupsOutput) {
		for _, group := range page.EndpointGroups {
			if aws.ToString(group.EndpointGroupRegion) == cmp.Or(q.value("endpoint_group_region"), q.session.Region) {
				q.add(aws.ToString(group.EndpointGroupArn))
			}
		}
	})
}
