# The tag conditions that IAM supports for each AWS service, from its page in the Service Authorization Reference. An action
# that no list names cannot be granted by tag. The type service in services.go documents the fields.
#
# A create with tags is authorized as if the resource already had them: aws:ResourceTag has the new tags. The page on global
# condition keys states that for all services that support the key. Services without CreateAction rely on it.

dynamodb:
  page: list_amazondynamodb.html
  tags: TagResource
  untags: UntagResource
  reads: >-
    DescribeContinuousBackups DescribeContributorInsights DescribeEndpoints DescribeKinesisStreamingDestination DescribeLimits
    DescribeTable DescribeTableReplicaAutoScaling DescribeTimeToLive ListTables ListTagsOfResource
  owned: >-
    BatchGetItem BatchWriteItem ConditionCheckItem DeleteItem DeleteTable DisableKinesisStreamingDestination
    EnableKinesisStreamingDestination ExportTableToPointInTime GetItem PartiQLDelete PartiQLInsert PartiQLSelect PartiQLUpdate PutItem
    Query Scan UpdateContinuousBackups UpdateContributorInsights UpdateItem UpdateKinesisStreamingDestination UpdateTable
    UpdateTableReplicaAutoScaling UpdateTimeToLive
  makes:
    CreateTable: {new: table/*}

# Without transit gateways, VPNs, IPAM, Verified Access and fleets.
ec2:
  page: list_amazonec2.html
  tags: CreateTags
  untags: DeleteTags
  bare: DeleteTags
  create_action: true
  reads: >-
    Describe* GetEbsDefaultKmsKeyId GetEbsEncryptionByDefault GetIpamPoolAllocations GetManagedPrefixListEntries GetSecurityGroupsForVpc
    GetSubnetCidrReservations
  owned: >-
    AcceptVpcPeeringConnection AssignPrivateIpAddresses AssignPrivateNatGatewayAddress AssociateAddress AssociateDhcpOptions AssociateIamInstanceProfile
    AssociateNatGatewayAddress AssociateRouteTable AssociateSecurityGroupVpc AssociateSubnetCidrBlock AssociateVpcCidrBlock
    AttachInternetGateway AttachNetworkInterface AttachVolume CreateLaunchTemplateVersion CreateNetworkAclEntry CreateRoute
    DeleteDhcpOptions DeleteEgressOnlyInternetGateway DeleteFlowLogs DeleteInternetGateway DeleteKeyPair DeleteLaunchTemplate
    DeleteLaunchTemplateVersions DeleteManagedPrefixList DeleteNatGateway DeleteNetworkAcl DeleteNetworkAclEntry DeleteNetworkInterface
    DeletePlacementGroup DeleteRoute DeleteRouteTable DeleteSecurityGroup DeleteSnapshot DeleteSubnet DeleteVolume DeleteVpc
    DeleteVpcEndpoints DeleteVpcPeeringConnection DescribeInstanceAttribute DetachInternetGateway DetachNetworkInterface DetachVolume
    DisableVgwRoutePropagation DisassociateAddress DisassociateIamInstanceProfile DisassociateNatGatewayAddress DisassociateRouteTable
    DisassociateSecurityGroupVpc DisassociateSubnetCidrBlock DisassociateVpcCidrBlock EnableVgwRoutePropagation GetConsoleOutput
    GetConsoleScreenshot GetLaunchTemplateData GetPasswordData ModifyAddressAttribute ModifyImageAttribute ModifyInstanceAttribute
    ModifyInstanceCreditSpecification ModifyInstanceMaintenanceOptions ModifyInstanceMetadataOptions ModifyInstancePlacement
    ModifyLaunchTemplate ModifyManagedPrefixList ModifyNetworkInterfaceAttribute ModifyPrivateDnsNameOptions ModifySnapshotAttribute
    ModifySubnetAttribute ModifyVolume ModifyVpcAttribute ModifyVpcEndpoint ModifyVpcPeeringConnectionOptions ModifyVpcTenancy
    RebootInstances ReleaseAddress ReplaceIamInstanceProfileAssociation ReplaceNetworkAclAssociation ReplaceNetworkAclEntry ReplaceRoute
    ReplaceRouteTableAssociation ResetAddressAttribute ResetNetworkInterfaceAttribute RevokeSecurityGroupEgress RevokeSecurityGroupIngress
    StartInstances StopInstances TerminateInstances UnassignPrivateIpAddresses UnassignPrivateNatGatewayAddress
    UpdateSecurityGroupRuleDescriptionsEgress UpdateSecurityGroupRuleDescriptionsIngress
  makes:
    AllocateAddress: {new: elastic-ip/*}
    # IAM authorizes the rules only if the call tags them.
    AuthorizeSecurityGroupEgress: {new: security-group-rule/*, in: true}
    AuthorizeSecurityGroupIngress: {new: security-group-rule/*, in: true}
    CreateDhcpOptions: {new: dhcp-options/*}
    CreateEgressOnlyInternetGateway: {new: egress-only-internet-gateway/*, in: true}
    CreateFlowLogs: {new: vpc-flow-log/*, in: true}
    CreateInternetGateway: {new: internet-gateway/*}
    CreateKeyPair: {new: key-pair/*}
    CreateLaunchTemplate: {new: launch-template/*}
    CreateManagedPrefixList: {new: prefix-list/*}
    CreateNatGateway: {new: natgateway/*, in: true}
    CreateNetworkAcl: {new: network-acl/*, in: true}
    CreateNetworkInterface: {new: network-interface/*, in: true}
    CreatePlacementGroup: {new: placement-group/*}
    CreateRouteTable: {new: route-table/*, in: true}
    CreateSecurityGroup: {new: security-group/*, in: true}
    CreateSnapshot: {new: '*::snapshot/*', in: true}
    CreateSubnet: {new: subnet/*, in: true}
    CreateVolume: {new: volume/*, in: true}
    CreateVpc: {new: vpc/*}
    CreateVpcEndpoint: {new: vpc-endpoint/*, in: true}
    CreateVpcPeeringConnection: {new: vpc-peering-connection/*, in: true}
    ImportKeyPair: {new: key-pair/*}
    # Rules have tags only if a call set some, so their group must belong to the estate.
    ModifySecurityGroupRules: {in: true, with: security-group-rule/*}
    # Images mostly belong to other accounts, which would have to tag them.
    RunInstances: {new: instance/* network-interface/* volume/*, in: true, with: '*::image/*'}

ecr:
  page: list_amazonelasticcontainerregistry.html
  tags: TagResource
  untags: UntagResource
  reads: >-
    DescribeImages DescribeRegistry DescribeRepositories GetAuthorizationToken GetLifecyclePolicy GetRepositoryPolicy ListImages
    ListTagsForResource
  owned: >-
    BatchCheckLayerAvailability BatchDeleteImage BatchGetImage CompleteLayerUpload DeleteLifecyclePolicy DeleteRepository
    DeleteRepositoryPolicy GetDownloadUrlForLayer InitiateLayerUpload PutImage PutImageScanningConfiguration PutImageTagMutability
    PutLifecyclePolicy SetRepositoryPolicy StartImageScan UploadLayerPart
  makes:
    CreateRepository: {new: repository/*}

ecs:
  page: list_amazonelasticcontainerservice.html
  tags: TagResource
  untags: UntagResource
  create_action: true
  reads: Describe* List*
  owned: >-
    DeleteCapacityProvider DeleteCluster DeleteService DeleteTaskDefinitions PutClusterCapacityProviders StopTask UpdateCapacityProvider
    UpdateCluster UpdateClusterSettings UpdateService
  makes:
    CreateCapacityProvider: {anywhere: true}
    CreateCluster: {new: cluster/*}
    RegisterTaskDefinition: {new: task-definition/*}
  refused:
    CreateService CreateTaskSet RunTask StartTask: ECS does not look at the tags of the cluster here; allow it in a policy of your own, with ecs:cluster
    DeregisterTaskDefinition: ECS names no task definition in this call; allow it in a policy of your own on all of them, or use ecs:DeleteTaskDefinitions

eks:
  page: list_amazonelastickubernetesservice.html
  tags: TagResource
  untags: UntagResource
  reads: Describe* List*
  owned: >-
    AccessKubernetesApi AssociateAccessPolicy AssociateEncryptionConfig DeleteAccessEntry DeleteAddon DeleteCluster DeleteFargateProfile
    DeleteNodegroup DeletePodIdentityAssociation DisassociateAccessPolicy DisassociateIdentityProviderConfig UpdateAccessEntry UpdateAddon
    UpdateClusterConfig UpdateClusterVersion UpdateNodegroupConfig UpdateNodegroupVersion UpdatePodIdentityAssociation
  makes:
    AssociateIdentityProviderConfig: {inside: true}
    CreateAccessEntry: {inside: true}
    CreateAddon: {inside: true}
    CreateCluster: {anywhere: true}
    CreateFargateProfile: {inside: true}
    CreateNodegroup: {inside: true}
    CreatePodIdentityAssociation: {inside: true}

elasticloadbalancing:
  page: list_awselasticloadbalancing.html
  tags: AddTags
  untags: RemoveTags
  create_action: true
  reads: Describe*
  owned: >-
    AddListenerCertificates DeleteListener DeleteLoadBalancer DeleteRule DeleteTargetGroup DeleteTrustStore DeregisterTargets
    ModifyListener ModifyListenerAttributes ModifyLoadBalancerAttributes ModifyRule ModifyTargetGroup ModifyTargetGroupAttributes
    ModifyTrustStore RegisterTargets RemoveListenerCertificates SetIpAddressType SetRulePriorities SetSecurityGroups SetSubnets
  makes:
    CreateListener: {inside: true}
    CreateLoadBalancer: {new: loadbalancer/*}
    CreateRule: {inside: true}
    CreateTargetGroup: {new: targetgroup/*}
    CreateTrustStore: {new: truststore/*}

iam:
  page: list_awsidentityandaccessmanagementiam.html
  tags: TagRole TagInstanceProfile TagOpenIDConnectProvider TagPolicy TagSAMLProvider TagServerCertificate TagUser
  untags: >-
    UntagInstanceProfile UntagOpenIDConnectProvider UntagPolicy UntagRole UntagSAMLProvider UntagServerCertificate UntagUser
  deny: Tag* Untag*
  scope: ':*:'
  reads: >-
    GetAccountAuthorizationDetails GetInstanceProfile GetOpenIDConnectProvider GetPolicy GetPolicyVersion GetRole GetRolePolicy
    GetSAMLProvider GetServerCertificate GetUser GetUserPolicy List*
  owned: >-
    AddClientIDToOpenIDConnectProvider AddRoleToInstanceProfile AttachRolePolicy AttachUserPolicy CreateAccessKey CreatePolicyVersion
    DeleteAccessKey DeleteInstanceProfile DeleteOpenIDConnectProvider DeletePolicy DeletePolicyVersion DeleteRole
    DeleteRolePermissionsBoundary DeleteRolePolicy DeleteSAMLProvider DeleteServerCertificate DeleteUser DeleteUserPermissionsBoundary
    DeleteUserPolicy DetachRolePolicy DetachUserPolicy PutRolePermissionsBoundary PutRolePolicy PutUserPermissionsBoundary PutUserPolicy
    RemoveClientIDFromOpenIDConnectProvider RemoveRoleFromInstanceProfile SetDefaultPolicyVersion UpdateAccessKey UpdateAssumeRolePolicy
    UpdateOpenIDConnectProviderThumbprint UpdateRole UpdateRoleDescription UpdateSAMLProvider UpdateServerCertificate UpdateUser
  makes:
    CreateInstanceProfile: {new: instance-profile/*, tag: TagInstanceProfile}
    CreateOpenIDConnectProvider: {new: oidc-provider/*, tag: TagOpenIDConnectProvider}
    CreatePolicy: {new: policy/*, tag: TagPolicy}
    CreateRole: {new: role/*}
    CreateSAMLProvider: {new: saml-provider/*, tag: TagSAMLProvider}
    CreateUser: {new: user/*, tag: TagUser}
    UploadServerCertificate: {new: server-certificate/*, tag: TagServerCertificate}
  refused:
    PassRole: a role's tags do not decide who may pass it; allow it in a policy of your own for the roles, arn:aws:iam::ACCOUNT:role/NAME

kms:
  page: list_awskeymanagementservice.html
  tags: TagResource
  untags: UntagResource
  reads: >-
    DescribeKey GetKeyPolicy GetKeyRotationStatus GetPublicKey ListAliases ListGrants ListKeyPolicies ListKeyRotations ListKeys
    ListResourceTags
  owned: >-
    CancelKeyDeletion CreateGrant Decrypt DeleteImportedKeyMaterial DisableKey DisableKeyRotation EnableKey EnableKeyRotation Encrypt
    GenerateDataKey GenerateDataKeyPair GenerateDataKeyPairWithoutPlaintext GenerateDataKeyWithoutPlaintext GenerateMac PutKeyPolicy
    ReEncryptFrom ReEncryptTo RetireGrant RevokeGrant RotateKeyOnDemand ScheduleKeyDeletion Sign UpdateKeyDescription Verify VerifyMac
  makes:
    CreateKey: {anywhere: true}
    # An alias has no tags, but each of these calls is also about the key.
    CreateAlias: {in: true, with: alias/*}
    DeleteAlias: {in: true, with: alias/*}
    UpdateAlias: {in: true, with: alias/*}

lambda:
  page: list_awslambda.html
  tags: TagResource
  untags: UntagResource
  reads: GetAccountSettings GetCodeSigningConfig ListCodeSigningConfigs ListFunctions ListTags
  owned: >-
    AddPermission CreateAlias CreateFunctionUrlConfig DeleteAlias DeleteCodeSigningConfig DeleteFunction DeleteFunctionCodeSigningConfig
    DeleteFunctionConcurrency DeleteFunctionEventInvokeConfig DeleteFunctionUrlConfig DeleteProvisionedConcurrencyConfig GetAlias
    GetFunction GetFunctionCodeSigningConfig GetFunctionConcurrency GetFunctionConfiguration GetFunctionEventInvokeConfig
    GetFunctionRecursionConfig GetFunctionUrlConfig GetPolicy GetProvisionedConcurrencyConfig GetRuntimeManagementConfig InvokeFunction
    ListAliases ListVersionsByFunction PublishVersion PutFunctionCodeSigningConfig PutFunctionConcurrency PutFunctionEventInvokeConfig
    PutFunctionRecursionConfig PutProvisionedConcurrencyConfig PutRuntimeManagementConfig RemovePermission UpdateAlias
    UpdateCodeSigningConfig UpdateFunctionCode UpdateFunctionConfiguration UpdateFunctionEventInvokeConfig UpdateFunctionUrlConfig
  makes:
    CreateCodeSigningConfig: {anywhere: true}
    CreateFunction: {new: function:*}
  refused:
    CreateEventSourceMapping: Lambda does not look at the tags of the function here; allow it in a policy of your own, with lambda:FunctionArn
    DeleteLayerVersion PublishLayerVersion: layers have no tags; allow it in a policy of your own for the layer's name

logs:
  page: list_amazoncloudwatchlogs.html
  tags: TagResource TagLogGroup
  untags: UntagResource UntagLogGroup
  reads: >-
    DescribeLogGroups DescribeMetricFilters DescribeSubscriptionFilters GetDataProtectionPolicy GetLogAnomalyDetector GetTransformer
    ListLogAnomalyDetectors ListLogGroups ListTagsForResource ListTagsLogGroup
  owned: >-
    AssociateKmsKey DeleteDataProtectionPolicy DeleteLogAnomalyDetector DeleteLogGroup DeleteMetricFilter DeleteRetentionPolicy
    DeleteSubscriptionFilter DeleteTransformer DisassociateKmsKey FilterLogEvents PutDataProtectionPolicy PutLogGroupDeletionProtection
    PutMetricFilter PutRetentionPolicy PutSubscriptionFilter PutTransformer StartQuery UpdateLogAnomalyDetector
  makes:
    CreateLogAnomalyDetector: {inside: true}
    CreateLogGroup: {new: log-group:*}
  refused:
    CreateLogStream DeleteLogStream GetLogEvents PutLogEvents: log streams have no tags of their own; allow it in a policy of your own for the log groups' names

rds:
  page: list_amazonrds.html
  tags: AddTagsToResource
  untags: RemoveTagsFromResource
  reads: Describe* ListTagsForResource
  owned: >-
    AddRoleToDBCluster AddRoleToDBInstance AddSourceIdentifierToSubscription ApplyPendingMaintenanceAction DeleteDBCluster
    DeleteDBClusterEndpoint DeleteDBClusterParameterGroup DeleteDBClusterSnapshot DeleteDBInstance DeleteDBInstanceAutomatedBackup
    DeleteDBParameterGroup DeleteDBProxy DeleteDBProxyEndpoint DeleteDBSnapshot DeleteDBSubnetGroup DeleteEventSubscription
    DeleteOptionGroup DownloadDBLogFilePortion FailoverDBCluster ModifyDBCluster ModifyDBClusterEndpoint ModifyDBClusterParameterGroup
    ModifyDBInstance ModifyDBParameterGroup ModifyDBProxy ModifyDBProxyEndpoint ModifyDBSubnetGroup ModifyEventSubscription
    ModifyOptionGroup PromoteReadReplica RebootDBCluster RebootDBInstance RemoveRoleFromDBCluster RemoveRoleFromDBInstance
    RemoveSourceIdentifierFromSubscription ResetDBClusterParameterGroup ResetDBParameterGroup StartDBCluster StartDBInstance StopDBCluster
    StopDBInstance
  makes:
    CreateDBCluster: {new: cluster:*, in: true, with: cluster-pg:default.* og:default:*}
    CreateDBClusterEndpoint: {new: cluster-endpoint:*, in: true}
    CreateDBClusterParameterGroup: {new: cluster-pg:*}
    CreateDBClusterSnapshot: {new: cluster-snapshot:*, in: true}
    CreateDBInstance: {new: db:*, in: true, with: og:default:* pg:default.*}
    CreateDBParameterGroup: {new: pg:*}
    CreateDBProxy: {anywhere: true}
    CreateDBProxyEndpoint: {new: db-proxy-endpoint:*, in: true}
    CreateDBSnapshot: {new: snapshot:*, in: true}
    CreateDBSubnetGroup: {new: subgrp:*}
    CreateEventSubscription: {new: es:*}
    CreateOptionGroup: {new: og:*}

route53:
  page: list_amazonroute53.html
  whole: ChangeTagsForResource
  blind: Route 53 lets no policy look at tags, neither those of a zone nor those in a call; allow it in a policy of your own for the zones, arn:aws:route53:::hostedzone/ID; what creates names none and needs *
  reads: Get* List* TestDNSAnswer

s3:
  page: list_amazons3.html
  tags: TagResource
  untags: UntagResource
  whole: PutBucketTagging
  blind: S3 looks at the tags of a bucket only where that was switched on for the bucket, which no create does; allow it in a policy of your own for the buckets, arn:aws:s3:::NAME
  reads: >-
    GetAccelerateConfiguration GetAccountPublicAccessBlock GetBucket* GetEncryptionConfiguration GetLifecycleConfiguration
    GetReplicationConfiguration ListAllMyBuckets ListTagsForResource

secretsmanager:
  page: list_awssecretsmanager.html
  tags: TagResource
  untags: UntagResource
  reads: DescribeSecret GetRandomPassword GetResourcePolicy ListSecrets ListSecretVersionIds
  owned: >-
    CancelRotateSecret DeleteResourcePolicy DeleteSecret GetSecretValue PutResourcePolicy PutSecretValue RemoveRegionsFromReplication
    ReplicateSecretToRegions RestoreSecret RotateSecret StopReplicationToReplica UpdateSecret UpdateSecretVersionStage
    ValidateResourcePolicy
  makes:
    CreateSecret: {new: secret:*}

sns:
  page: list_amazonsns.html
  tags: TagResource
  untags: UntagResource
  reads: >-
    GetDataProtectionPolicy GetSubscriptionAttributes GetTopicAttributes ListSubscriptions ListSubscriptionsByTopic ListTagsForResource
    ListTopics
  owned: >-
    AddPermission ConfirmSubscription DeleteTopic Publish PutDataProtectionPolicy RemovePermission SetTopicAttributes Subscribe
  makes:
    CreateTopic: {new: '*'}
  refused:
    SetSubscriptionAttributes Unsubscribe: SNS names no subscription or topic in this call; allow it in a policy of your own, on *

sqs:
  page: list_amazonsqs.html
  tags: TagQueue
  untags: UntagQueue
  reads: GetQueueAttributes GetQueueUrl ListDeadLetterSourceQueues ListQueues ListQueueTags
  owned: >-
    AddPermission CancelMessageMoveTask ChangeMessageVisibility DeleteMessage DeleteQueue PurgeQueue ReceiveMessage RemovePermission
    SendMessage SetQueueAttributes StartMessageMoveTask
  makes:
    CreateQueue: {new: '*'}

ssm:
  page: list_awssystemsmanager.html
  tags: AddTagsToResource
  untags: RemoveTagsFromResource
  reads: >-
    DescribeDocument DescribeDocumentPermission DescribeMaintenanceWindows DescribeParameters DescribePatchBaselines GetDocument
    GetMaintenanceWindow GetPatchBaseline ListDocuments ListDocumentVersions ListTagsForResource
  owned: >-
    DeleteDocument DeleteMaintenanceWindow DeleteParameter DeleteParameters DeletePatchBaseline GetParameter GetParameterHistory
    GetParameters LabelParameterVersion ModifyDocumentPermission UnlabelParameterVersion UpdateDocument UpdateDocumentDefaultVersion
    UpdateDocumentMetadata UpdateMaintenanceWindow UpdatePatchBaseline
  makes:
    CreateDocument: {new: document/*}
    CreateMaintenanceWindow: {anywhere: true}
    CreatePatchBaseline: {anywhere: true}
    # Creates and overwrites. SSM rejects an overwrite with tags.
    PutParameter: {new: parameter/*, in: true}

sts:
  page: list_awssecuritytokenservice.html
  reads: GetCallerIdentity

tag:
  page: list_amazonresourcegrouptaggingapi.html
  blind: the tagging API also asks for the service's own action, and goes by no tags itself; name that action here, and allow this one in a policy of your own
  reads: GetResources GetTagKeys GetTagValues

# Services that appear only in the policy that protects ownership tags.
acm: {page: list_awscertificatemanager.html, tags: AddTagsToCertificate, untags: RemoveTagsFromCertificate}
autoscaling: {page: list_amazonec2autoscaling.html, tags: CreateOrUpdateTags, untags: DeleteTags}
backup: {page: list_awsbackup.html, tags: TagResource, untags: UntagResource}
cloudfront: {page: list_amazoncloudfront.html, tags: TagResource, untags: UntagResource}
cloudwatch: {page: list_amazoncloudwatch.html, tags: TagResource, untags: UntagResource}
cognito-idp: {page: list_amazoncognitouserpools.html, tags: TagResource, untags: UntagResource}
elasticache: {page: list_amazonelasticache.html, tags: AddTagsToResource, untags: RemoveTagsFromResource}
elasticfilesystem: {page: list_amazonelasticfilesystem.html, tags: TagResource CreateTags, untags: UntagResource DeleteTags}
es: {page: list_amazonopensearchservice.html, tags: AddTags, untags: RemoveTags}
events: {page: list_amazoneventbridge.html, tags: TagResource, untags: UntagResource}
firehose: {page: list_amazonkinesisfirehose.html, tags: TagDeliveryStream, untags: UntagDeliveryStream}
glue: {page: list_awsglue.html, tags: TagResource, untags: UntagResource}
kafka: {page: list_amazonmanagedstreamingforapachekafka.html, tags: TagResource, untags: UntagResource}
kinesis: {page: list_amazonkinesisdatastreams.html, tags: TagResource AddTagsToStream, untags: UntagResource RemoveTagsFromStream}
redshift: {page: list_amazonredshift.html, tags: CreateTags, untags: DeleteTags}
states: {page: list_awsstepfunctions.html, tags: TagResource, untags: UntagResource}
wafv2: {page: list_awswafv2.html, tags: TagResource, untags: UntagResource}
