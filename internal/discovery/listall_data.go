package discovery

import (
	"context"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"github.com/aws/aws-sdk-go-v2/service/firehose"
	"github.com/aws/aws-sdk-go-v2/service/kinesis"
	"github.com/aws/aws-sdk-go-v2/service/rds"
	"github.com/aws/aws-sdk-go-v2/service/sqs"
)

// This file lists databases with their groups, queues and streams.

var (
	firehoseAPI = client("firehose", firehose.NewFromConfig)
	kinesisAPI  = client("kinesis", kinesis.NewFromConfig)
	rdsAPI      = client("rds", rds.NewFromConfig)
	sqsAPI      = client("sqs", sqs.NewFromConfig)
)

// regionalARN returns the ARN of a resource in the account and region of the listing.
func (l *listing) regionalARN(service, resource string) *string {
	a := arn.ARN{Partition: l.session.Partition, Service: service, Region: l.session.Region, AccountID: l.session.Account, Resource: resource}
	return new(a.String())
}

func allDatabases(ctx context.Context, l *listing) error {
	p := rds.NewDescribeDBInstancesPaginator(rdsAPI(l.session), &rds.DescribeDBInstancesInput{})
	return eachPage(ctx, p, func(page *rds.DescribeDBInstancesOutput) {
		for _, db := range page.DBInstances {
			if db.DBClusterIdentifier != nil || aws.ToString(db.DBInstanceStatus) == "deleting" { // a member of a cluster has another type
				continue
			}
			values := attributes{
				"arn": db.DBInstanceArn, "identifier": db.DBInstanceIdentifier, "engine": db.Engine, "instance_class": db.DBInstanceClass,
				"db_name": db.DBName, "allocated_storage": text(db.AllocatedStorage),
			}
			if db.DBSubnetGroup != nil {
				values["db_subnet_group_name"] = db.DBSubnetGroup.DBSubnetGroupName
			}
			item := l.add(db.DBInstanceIdentifier, values)
			for _, group := range db.VpcSecurityGroups {
				item.addTo("vpc_security_group_ids", aws.ToString(group.VpcSecurityGroupId))
			}
		}
	})
}

func allDatabaseSubnetGroups(ctx context.Context, l *listing) error {
	p := rds.NewDescribeDBSubnetGroupsPaginator(rdsAPI(l.session), &rds.DescribeDBSubnetGroupsInput{})
	return eachPage(ctx, p, func(page *rds.DescribeDBSubnetGroupsOutput) {
		for _, g := range page.DBSubnetGroups {
			item := l.add(g.DBSubnetGroupName, attributes{
				"arn": g.DBSubnetGroupArn, "name": g.DBSubnetGroupName, "description": g.DBSubnetGroupDescription, "vpc_id": g.VpcId,
			})
			for _, subnet := range g.Subnets {
				item.addTo("subnet_ids", aws.ToString(subnet.SubnetIdentifier))
			}
		}
	})
}

func allParameterGroups(ctx context.Context, l *listing) error {
	p := rds.NewDescribeDBParameterGroupsPaginator(rdsAPI(l.session), &rds.DescribeDBParameterGroupsInput{})
	return eachPage(ctx, p, func(page *rds.DescribeDBParameterGroupsOutput) {
		for _, g := range page.DBParameterGroups {
			l.add(g.DBParameterGroupName, attributes{
				"arn": g.DBParameterGroupArn, "name": g.DBParameterGroupName, "description": g.Description, "family": g.DBParameterGroupFamily,
			})
		}
	})
}

func allClusterParameterGroups(ctx context.Context, l *listing) error {
	p := rds.NewDescribeDBClusterParameterGroupsPaginator(rdsAPI(l.session), &rds.DescribeDBClusterParameterGroupsInput{})
	return eachPage(ctx, p, func(page *rds.DescribeDBClusterParameterGroupsOutput) {
		for _, g := range page.DBClusterParameterGroups {
			l.add(g.DBClusterParameterGroupName, attributes{
				"arn": g.DBClusterParameterGroupArn, "name": g.DBClusterParameterGroupName, "description": g.Description,
				"family": g.DBParameterGroupFamily,
			})
		}
	})
}

func allQueues(ctx context.Context, l *listing) error {
	in := &sqs.ListQueuesInput{MaxResults: aws.Int32(1000)} // without a page size, SQS silently ends after 1,000 queues
	return eachPage(ctx, sqs.NewListQueuesPaginator(sqsAPI(l.session), in), func(page *sqs.ListQueuesOutput) {
		for _, url := range page.QueueUrls {
			l.add(nil, attributes{"arn": l.regionalARN("sqs", lastPart(url)), "name": new(lastPart(url))})
		}
	})
}

func allStreams(ctx context.Context, l *listing) error {
	p := kinesis.NewListStreamsPaginator(kinesisAPI(l.session), &kinesis.ListStreamsInput{})
	return eachPage(ctx, p, func(page *kinesis.ListStreamsOutput) {
		for _, name := range page.StreamNames {
			l.add(&name, attributes{"arn": l.regionalARN("kinesis", "stream/"+name), "name": &name})
		}
	})
}

func allDeliveryStreams(ctx context.Context, l *listing) error {
	return eachToken(ctx, func(last *string) (*string, error) {
		in := &firehose.ListDeliveryStreamsInput{ExclusiveStartDeliveryStreamName: last, Limit: aws.Int32(1000)}
		page, err := firehoseAPI(l.session).ListDeliveryStreams(ctx, in)
		if err != nil {
			return nil, err
		}
		for _, name := range page.DeliveryStreamNames {
			l.add(nil, attributes{"arn": l.regionalARN("firehose", "deliverystream/"+name), "name": &name})
			last = &name
		}
		if !aws.ToBool(page.HasMoreDeliveryStreams) {
			return nil, nil
		}
		return last, nil
	})
}
