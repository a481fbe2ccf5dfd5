# Which IAM actions calls of AWS's APIs need, and which of them the provider's resource types use.

# IAM's words for services that are called otherwise by the SDK, in lower case without spaces, or in signatures.
services: {apigatewayv2: apigateway, applicationautoscaling: application-autoscaling, cloudwatchlogs: logs, eventbridge: events,
  resourcegroupstaggingapi: tag, s3control: s3, sfn: states, ssoadmin: sso,
  elasticloadbalancingv2: elasticloadbalancing, tagging: tag}

# Calls whose action has another name, from AWS's Service Authorization Reference (SAR), "Actions, resources, and condition keys for Amazon S3";
# what DELETE does to a sub-resource needs the action of its PUT.
renamed:
  s3:DeleteBucketTagging: s3:PutBucketTagging
  s3:DeletePublicAccessBlock: s3:PutBucketPublicAccessBlock
  s3:GetPublicAccessBlock: s3:GetBucketPublicAccessBlock
  s3:PutPublicAccessBlock: s3:PutBucketPublicAccessBlock
  s3:DeleteObjects: s3:DeleteObject
  s3:GetObjectLockConfiguration: s3:GetBucketObjectLockConfiguration
  s3:HeadBucket: s3:ListBucket
  s3:ListBuckets: s3:ListAllMyBuckets
  s3:ListObjectVersions: s3:ListBucketVersions
  s3:ListObjectsV2: s3:ListBucket
  # API Gateway names its actions after HTTP methods.
  apigateway:GetApiKeys: apigateway:GET
  apigateway:GetApiMappings: apigateway:GET
  apigateway:GetApis: apigateway:GET
  apigateway:GetAuthorizers: apigateway:GET
  apigateway:GetDeployments: apigateway:GET
  apigateway:GetIntegrationResponses: apigateway:GET
  apigateway:GetIntegrations: apigateway:GET
  apigateway:GetModels: apigateway:GET
  apigateway:GetRequestValidators: apigateway:GET
  apigateway:GetResources: apigateway:GET
  apigateway:GetRestApis: apigateway:GET
  apigateway:GetRouteResponses: apigateway:GET
  apigateway:GetRoutes: apigateway:GET
  apigateway:GetStages: apigateway:GET
  apigateway:GetUsagePlans: apigateway:GET
  apigateway:GetVpcLinks: apigateway:GET

# Actions that a call needs beside its own, if the request has a parameter or a header whose name holds a word.
further:
  # "If tags are specified in the resource-creating action, Amazon performs additional authorization on the ec2:CreateTags action" (EC2's user
  # guide, "Grant permission to tag resources during creation").
  ec2:AllocateAddress: {ec2:CreateTags: TagSpecification}
  ec2:AuthorizeSecurityGroupEgress: {ec2:CreateTags: TagSpecification}
  ec2:AuthorizeSecurityGroupIngress: {ec2:CreateTags: TagSpecification}
  ec2:CreateInternetGateway: {ec2:CreateTags: TagSpecification}
  ec2:CreateNatGateway: {ec2:CreateTags: TagSpecification}
  ec2:CreateRouteTable: {ec2:CreateTags: TagSpecification}
  ec2:CreateSecurityGroup: {ec2:CreateTags: TagSpecification}
  ec2:CreateSubnet: {ec2:CreateTags: TagSpecification}
  ec2:CreateVpc: {ec2:CreateTags: TagSpecification}
  # IAM's user guide, "Tagging IAM roles" and "Tagging customer managed policies".
  iam:CreatePolicy: {iam:TagPolicy: Tags}
  iam:CreateRole: {iam:TagRole: Tags}
  # The parameter tags of the operation's page.
  logs:CreateLogGroup: {logs:TagResource: tags}
  # Route 53's developer guide, "Amazon Route 53 API permissions": for private zones.
  route53:AssociateVPCWithHostedZone: {ec2:DescribeVpcs: VPC}
  route53:CreateHostedZone: {ec2:DescribeVpcs: VPC}
  route53:DisassociateVPCFromHostedZone: {ec2:DescribeVpcs: VPC}
  # The operations' pages; tags: S3's user guide, "Using tags with S3 general purpose buckets".
  s3:CreateBucket: {s3:TagResource: Tags, s3:PutBucketObjectLockConfiguration: Object-Lock, s3:PutBucketVersioning: Object-Lock}
  s3:DeleteObject: {s3:DeleteObjectVersion: versionId, s3:BypassGovernanceRetention: Bypass-Governance}

# The actions with which existing resources of hashicorp/aws are found. A run needs only those of its own types.
discovery: >-
  apigateway:GET autoscaling:DescribeAutoScalingGroups autoscaling:DescribeTrafficSources backup:ListBackupSelections
  cloudfront:ListDistributions cloudfront:ListKeyGroups cloudfront:ListOriginAccessControls cloudfront:ListPublicKeys
  cloudfront:ListTagsForResource dynamodb:DescribeTable ec2:DescribeAddresses ec2:DescribeCustomerGateways
  ec2:DescribeInstances ec2:DescribeInternetGateways ec2:DescribeKeyPairs ec2:DescribeNatGateways ec2:DescribeNetworkAcls
  ec2:DescribeRouteTables ec2:DescribeSecurityGroupRules ec2:DescribeSecurityGroups ec2:DescribeSubnets ec2:DescribeTags
  ec2:DescribeVolumes ec2:DescribeVpcEndpoints ec2:DescribeVpcPeeringConnections ec2:DescribeVpcs
  ecs:DescribeClusters ecs:DescribeServices
  ecs:DescribeTaskDefinition events:DescribeRule events:ListTargetsByRule globalaccelerator:ListEndpointGroups
  globalaccelerator:ListListeners iam:GetAccountAuthorizationDetails iam:GetInstanceProfile iam:GetPolicy
  iam:ListAccessKeys iam:ListGroupPolicies iam:ListInstanceProfiles iam:ListPolicies iam:ListRolePolicies iam:ListRoles
  iam:ListSSHPublicKeys iam:ListUserPolicies kms:DescribeKey kms:ListAliases kms:ListGrants kms:ListKeys
  kms:ListResourceTags lambda:GetFunction lambda:GetPolicy lambda:ListEventSourceMappings lambda:ListLayerVersions
  logs:DescribeLogGroups logs:DescribeQueryDefinitions route53:GetHostedZone route53:ListHealthChecks
  route53:ListHostedZones route53:ListHostedZonesByName route53:ListQueryLoggingConfigs route53:ListReusableDelegationSets
  route53:ListTagsForResources route53resolver:ListResolverQueryLogConfigAssociations s3:ListAllMyBuckets s3:ListBucket
  secretsmanager:DescribeSecret secretsmanager:ListSecretVersionIds sns:GetTopicAttributes sns:ListSubscriptions
  sns:ListSubscriptionsByTopic tag:GetResources transfer:DescribeUser

# The further actions with which resources are found that have no ownership tags.
matching: >-
  acm:ListCertificates backup:ListBackupPlans budgets:ListTagsForResource cloudformation:DescribeStackResources
  cloudformation:DescribeStacks cloudformation:ListStackResources cloudformation:ListStacks
  cloudfront:ListCachePolicies cloudfront:ListResponseHeadersPolicies
  cloudwatch:DescribeAlarms cloudwatch:ListDashboards codebuild:ListProjects ec2:DescribeCapacityReservations
  ec2:DescribeDhcpOptions ec2:DescribeEgressOnlyInternetGateways ec2:DescribeFlowLogs ec2:DescribeLaunchTemplates
  ec2:DescribeManagedPrefixLists ec2:DescribeNetworkInterfaces ec2:DescribeSpotInstanceRequests
  ec2:DescribeTransitGatewayRouteTables ec2:DescribeTransitGatewayVpcAttachments ec2:DescribeTransitGateways
  ec2:DescribeVpcBlockPublicAccessExclusions ec2:DescribeVpnConnections ec2:DescribeVpnGateways
  ecs:ListServices ecs:ListTaskDefinitions eks:ListAccessEntries elasticloadbalancing:DescribeListeners
  elasticloadbalancing:DescribeLoadBalancers elasticloadbalancing:DescribeRules elasticloadbalancing:DescribeTargetGroups
  events:ListRules firehose:ListDeliveryStreams globalaccelerator:ListTagsForResource iam:ListGroups
  iam:ListOpenIDConnectProviders iam:ListSAMLProviders iam:ListUsers kinesis:ListStreams lambda:ListAliases
  lambda:ListCodeSigningConfigs lambda:ListFunctions lambda:ListLayers logs:DescribeDeliveries logs:DescribeMetricFilters
  logs:DescribeResourcePolicies logs:DescribeSubscriptionFilters organizations:ListPolicies
  rds:DescribeDBClusterParameterGroups rds:DescribeDBInstances rds:DescribeDBParameterGroups rds:DescribeDBSubnetGroups
  route53:ListResourceRecordSets route53resolver:ListResolverEndpoints route53resolver:ListResolverRules
  scheduler:ListSchedules secretsmanager:ListSecrets shield:ListProtections shield:ListTagsForResource sns:ListTopics
  sqs:ListQueues ssm:DescribeParameters ssm:ListDocuments sso:DescribePermissionSet sso:ListPermissionSets
  states:ListStateMachines

# The actions of each type: first those that every object needs, then those that arguments ask for. They are what its life was seen to need
# against the emulator; why says of the others what the emulator lacks to show them.
types:
  estate_cloudwatch_log_group:
    - actions: >-
        logs:CreateLogGroup logs:DeleteLogGroup logs:DeleteRetentionPolicy logs:DescribeLogGroups logs:ListTagsForResource
        logs:PutRetentionPolicy logs:TagResource logs:UntagResource
    - {for: [deletion_protection_enabled], why: the emulator has no such call, actions: logs:PutLogGroupDeletionProtection}
    - {for: [kms_key_id], why: the emulator has no such call, actions: logs:AssociateKmsKey logs:DisassociateKmsKey}
  estate_eip:
    - {actions: ec2:AllocateAddress ec2:CreateTags ec2:DeleteTags ec2:DescribeAddresses ec2:DescribeAddressesAttribute ec2:ReleaseAddress}
    - {for: [instance, network_interface], actions: ec2:AssociateAddress ec2:DisassociateAddress}
  estate_iam_policy:
    - actions: >-
        iam:CreatePolicy iam:CreatePolicyVersion iam:DeletePolicy iam:DeletePolicyVersion iam:GetPolicy iam:GetPolicyVersion
        iam:ListPolicies iam:ListPolicyVersions iam:TagPolicy iam:UntagPolicy
    - {for: [delay_after_policy_creation_in_ms], actions: iam:SetDefaultPolicyVersion}
  estate_iam_role:
    - actions: >-
        iam:CreateRole iam:DeleteRole iam:GetAccountAuthorizationDetails iam:GetRole iam:ListInstanceProfilesForRole iam:ListRoles
        iam:RemoveRoleFromInstanceProfile iam:TagRole iam:UntagRole iam:UpdateAssumeRolePolicy iam:UpdateRole
    - {for: [force_detach_policies], actions: iam:DeleteRolePolicy iam:DetachRolePolicy iam:ListAttachedRolePolicies iam:ListRolePolicies}
    - {for: [permissions_boundary], actions: iam:DeleteRolePermissionsBoundary iam:PutRolePermissionsBoundary}
  estate_iam_role_policy:
    - {actions: iam:DeleteRolePolicy iam:GetAccountAuthorizationDetails iam:GetRole iam:GetRolePolicy iam:PutRolePolicy}
  estate_iam_role_policy_attachment:
    - {actions: iam:AttachRolePolicy iam:DetachRolePolicy iam:GetAccountAuthorizationDetails iam:GetRole iam:ListAttachedRolePolicies}
  estate_internet_gateway:
    - actions: >-
        ec2:AttachInternetGateway ec2:CreateInternetGateway ec2:CreateTags ec2:DeleteInternetGateway ec2:DeleteTags
        ec2:DescribeInternetGateways ec2:DetachInternetGateway
    - for: [messages]
      why: called only if dependent resources block a delete
      actions: >-
        ec2:DescribeInstances ec2:DescribeNetworkInterfaces
  estate_nat_gateway:
    - {actions: ec2:CreateNatGateway ec2:CreateTags ec2:DeleteNatGateway ec2:DeleteTags ec2:DescribeNatGateways}
    - for: [availability_zone_address, secondary_allocation_ids]
      why: the emulator has no such call
      actions: >-
        ec2:AssociateNatGatewayAddress ec2:DisassociateNatGatewayAddress
    - for: [secondary_private_ip_addresses]
      why: the emulator has no such call
      actions: >-
        ec2:AssignPrivateNatGatewayAddress ec2:UnassignPrivateNatGatewayAddress
  estate_route:
    - {actions: ec2:CreateRoute ec2:DeleteRoute ec2:DescribeRouteTables ec2:ReplaceRoute}
  estate_route53_record:
    - actions: >-
        route53:ChangeResourceRecordSets route53:GetChange route53:GetHostedZone route53:ListResourceRecordSets
        route53:ListTagsForResource
  estate_route53_zone:
    - actions: >-
        route53:ChangeTagsForResource route53:CreateHostedZone route53:DeleteHostedZone route53:GetChange route53:GetHostedZone
        route53:ListHostedZones route53:ListTagsForResource route53:ListTagsForResources route53:UpdateHostedZoneComment
    - {for: [enable_accelerated_recovery], why: the emulator has no such call, actions: route53:UpdateHostedZoneFeatures}
    - {for: [force_destroy], actions: route53:ChangeResourceRecordSets route53:GetDNSSEC}
    - for: [force_destroy]
      why: the emulator signs no zones
      actions: >-
        route53:DeactivateKeySigningKey route53:DeleteKeySigningKey route53:DisableHostedZoneDNSSEC
    - {for: [force_destroy, vpc], actions: route53:ListResourceRecordSets}
    - {for: [vpc], actions: ec2:DescribeVpcs route53:AssociateVPCWithHostedZone route53:DisassociateVPCFromHostedZone}
  estate_route_table:
    - {actions: ec2:CreateRouteTable ec2:CreateTags ec2:DeleteRouteTable ec2:DeleteTags ec2:DescribeRouteTables ec2:DisassociateRouteTable}
    - {for: [propagating_vgws], actions: ec2:DisableVgwRoutePropagation ec2:EnableVgwRoutePropagation}
    - {for: [route], actions: ec2:CreateRoute ec2:DeleteRoute ec2:ReplaceRoute}
  estate_route_table_association:
    - actions: >-
        ec2:AssociateRouteTable ec2:DescribeRouteTables ec2:DescribeSubnets ec2:DisassociateRouteTable ec2:ReplaceRouteTableAssociation
    - {for: [gateway_id], actions: ec2:DescribeInternetGateways}
  estate_s3_bucket:
    - actions: >-
        s3:CreateBucket s3:DeleteBucket s3:GetBucketObjectLockConfiguration s3:GetBucketTagging s3:ListAllMyBuckets s3:ListBucket
        s3:TagResource s3:UntagResource
    - for: [fallback]
      why: 'called only where S3 Control does not support bucket tags'
      actions: >-
        s3:PutBucketTagging
    - {for: [force_destroy], actions: s3:DeleteObject s3:DeleteObjectVersion s3:ListBucketVersions}
    - {for: [force_destroy with object_lock_enabled], why: the emulator deletes objects in retention, actions: s3:BypassGovernanceRetention}
    - {for: [force_destroy with object_lock_enabled], why: the emulator deletes objects under a legal hold, actions: s3:PutObjectLegalHold}
    - {for: [object_lock_enabled], actions: s3:PutBucketObjectLockConfiguration s3:PutBucketVersioning}
  estate_s3_bucket_policy:
    - {actions: s3:DeleteBucketPolicy s3:GetBucketPolicy s3:GetBucketTagging s3:PutBucketPolicy}
  estate_s3_bucket_public_access_block:
    - {actions: s3:GetBucketPublicAccessBlock s3:GetBucketTagging s3:PutBucketPublicAccessBlock}
  estate_s3_bucket_versioning:
    - {actions: s3:GetBucketTagging s3:GetBucketVersioning s3:PutBucketVersioning}
  estate_security_group:
    - actions: >-
        ec2:CreateSecurityGroup ec2:CreateTags ec2:DeleteSecurityGroup ec2:DeleteTags ec2:DescribeSecurityGroupRules
        ec2:DescribeSecurityGroups ec2:DescribeVpcs ec2:RevokeSecurityGroupEgress
    - for: [messages]
      why: called only if dependent resources block a delete
      actions: >-
        ec2:DescribeInstances ec2:DescribeNetworkInterfaces
    - {for: [revoke_rules_on_delete], actions: ec2:DescribeNetworkInterfaces ec2:RevokeSecurityGroupIngress}
  estate_subnet:
    - {actions: ec2:CreateSubnet ec2:CreateTags ec2:DeleteSubnet ec2:DeleteTags ec2:DescribeSubnets ec2:ModifySubnetAttribute}
    - {for: [ipv6_cidr_block], actions: ec2:AssociateSubnetCidrBlock ec2:DisassociateSubnetCidrBlock}
    - for: [messages]
      why: called only if dependent resources block a delete
      actions: >-
        ec2:DescribeInstances ec2:DescribeNetworkInterfaces
  estate_vpc:
    - actions: >-
        ec2:CreateTags ec2:CreateVpc ec2:DeleteTags ec2:DeleteVpc ec2:DescribeNetworkAcls ec2:DescribeRouteTables
        ec2:DescribeSecurityGroups ec2:DescribeVpcAttribute ec2:DescribeVpcs ec2:ModifyVpcAttribute
    - {for: [assign_generated_ipv6_cidr_block], actions: ec2:AssociateVpcCidrBlock ec2:DisassociateVpcCidrBlock}
    - {for: [instance_tenancy], actions: ec2:ModifyVpcTenancy}
    - {for: [ipv6_ipam_pool_id], why: the emulator has no IPAM, actions: ec2:GetIpamPoolAllocations}
    - for: [messages]
      why: called only if dependent resources block a delete
      actions: >-
        ec2:DescribeInternetGateways ec2:DescribeSubnets
  estate_vpc_security_group_egress_rule:
    - actions: >-
        ec2:AuthorizeSecurityGroupEgress ec2:CreateTags ec2:DeleteTags ec2:DescribeSecurityGroupRules ec2:DescribeSecurityGroups
        ec2:ModifySecurityGroupRules ec2:RevokeSecurityGroupEgress
  estate_vpc_security_group_ingress_rule:
    - actions: >-
        ec2:AuthorizeSecurityGroupIngress ec2:CreateTags ec2:DeleteTags ec2:DescribeSecurityGroupRules ec2:DescribeSecurityGroups
        ec2:ModifySecurityGroupRules ec2:RevokeSecurityGroupIngress
