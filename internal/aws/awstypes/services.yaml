# What applies to all types whose names begin with the same words. Service in table.go documents the columns.
# The limits on tag values are those of the API models in botocore 1.45, as far as an ownership tag can reach them.

aws_ami: {ec2: true}
aws_appflow: {ascii_only: true}
aws_appsync: {ascii_only: true}
aws_auditmanager: {max_length: 255}
aws_bcmdataexports: {global: bcm-data-exports}
aws_bcmpricingcalculator: {ascii_only: true, rejected_characters: '.'}
aws_bedrock: {ascii_only: true}
aws_bedrockagent: {ascii_only: true}
aws_bedrockagentcore: {ascii_only: true}
aws_billing: {global: billing}
aws_budgets: {global: budgets}
aws_ce: {global: ce}
aws_cloudfront: {global: cloudfront}
aws_codebuild: {max_length: 255}
aws_connectcases: {ascii_only: true}
aws_cur: {global: cur}
aws_datasync: {ascii_only: true}
aws_datazone: {ascii_only: true}
aws_dsql: {ascii_only: true}
aws_dx_gateway: {global: directconnect}
aws_ebs: {ec2: true}
aws_ec2: {ec2: true}
aws_emrserverless: {ascii_only: true}
aws_evs: {ascii_only: true, rejected_characters: ' '}
aws_globalaccelerator: {global: globalaccelerator}
aws_groundstation: {ascii_only: true}
aws_iam: {global: iam}
aws_kms: {shared: true}
aws_launchwizard: {ascii_only: true}
aws_networkmanager: {global: networkmanager}
aws_notifications: {global: notifications}
aws_notificationscontacts: {global: notifications-contacts}
aws_organizations: {global: organizations}
aws_rolesanywhere: {ascii_only: true}
aws_route53_health_check: {global: route53}
aws_route53_zone: {global: route53}
aws_route53domains: {global: route53domains}
aws_route53recoverycontrolconfig: {global: route53-recovery-control, rejected_characters: ' '}
aws_route53recoveryreadiness: {global: route53-recovery-readiness}
aws_savingsplans: {global: savingsplans}
aws_shield: {global: shield}
aws_spot: {ec2: true}
aws_ssmincidents: {ascii_only: true}
aws_ssmquicksetup: {ascii_only: true}
aws_verifiedaccess: {ec2: true}
aws_vpc: {ec2: true}
aws_vpn: {ec2: true}
aws_waf: {global: waf}
aws_workspaces: {max_length: 255}
