"""Makes a static site as the consoles do."""

import json

import boto3
from console import Truth

s3, cf, acm, r = map(boto3.client, "s3 cloudfront acm route53".split())
truth = Truth()
D = "bakery.example"
B = "bakery-example-site"
z = r.create_hosted_zone(
    Name=D, CallerReference="RISWorkflow-RD:1c2d", HostedZoneConfig={"Comment": "HostedZone created by Route53 Registrar"}
)["HostedZone"]["Id"].split("/")[-1]
for b in (B, B + "-logs"):
    s3.create_bucket(Bucket=b)
    s3.put_public_access_block(
        Bucket=b,
        PublicAccessBlockConfiguration=dict(
            BlockPublicAcls=True, IgnorePublicAcls=True, BlockPublicPolicy=True, RestrictPublicBuckets=True
        ),
    )
    s3.put_bucket_encryption(
        Bucket=b,
        ServerSideEncryptionConfiguration={
            "Rules": [{"ApplyServerSideEncryptionByDefault": {"SSEAlgorithm": "AES256"}, "BucketKeyEnabled": True}]
        },
    )
    s3.put_bucket_ownership_controls(Bucket=b, OwnershipControls={"Rules": [{"ObjectOwnership": "BucketOwnerEnforced"}]})
s3.put_bucket_versioning(Bucket=B, VersioningConfiguration={"Status": "Enabled"})
s3.put_bucket_lifecycle_configuration(
    Bucket=B + "-logs",
    LifecycleConfiguration={
        "Rules": [{"ID": "Delete old logs", "Status": "Enabled", "Filter": {"Prefix": ""}, "Expiration": {"Days": 90}}]
    },
)
c = acm.request_certificate(DomainName=D, SubjectAlternativeNames=[D, "www." + D], ValidationMethod="DNS")["CertificateArn"]
validations = acm.describe_certificate(CertificateArn=c)["Certificate"]["DomainValidationOptions"]
ch = [
    {
        "Action": "UPSERT",
        "ResourceRecordSet": {
            "Name": o["ResourceRecord"]["Name"],
            "Type": "CNAME",
            "TTL": 300,
            "ResourceRecords": [{"Value": o["ResourceRecord"]["Value"]}],
        },
    }
    for o in validations
]
O = B + ".s3.us-east-1.amazonaws.com"
oac = cf.create_origin_access_control(
    OriginAccessControlConfig={
        "Name": O,
        "Description": "",
        "SigningProtocol": "sigv4",
        "SigningBehavior": "always",
        "OriginAccessControlOriginType": "s3",
    }
)["OriginAccessControl"]["Id"]
d = cf.create_distribution(
    DistributionConfig={
        "CallerReference": "5b1f0c52",
        "Comment": "",
        "Enabled": True,
        "Aliases": {"Quantity": 2, "Items": [D, "www." + D]},
        "DefaultRootObject": "index.html",
        "HttpVersion": "http2",
        "IsIPV6Enabled": True,
        "PriceClass": "PriceClass_All",
        "Origins": {
            "Quantity": 1,
            "Items": [{"Id": O, "DomainName": O, "OriginAccessControlId": oac, "S3OriginConfig": {"OriginAccessIdentity": ""}}],
        },
        "DefaultCacheBehavior": {
            "TargetOriginId": O,
            "ViewerProtocolPolicy": "redirect-to-https",
            "Compress": True,
            "CachePolicyId": "658327ea-f89d-4fab-a63d-7e88639e58f6",
            "AllowedMethods": {
                "Quantity": 2,
                "Items": ["GET", "HEAD"],
                "CachedMethods": {"Quantity": 2, "Items": ["GET", "HEAD"]},
            },
        },
        "ViewerCertificate": {"ACMCertificateArn": c, "SSLSupportMethod": "sni-only", "MinimumProtocolVersion": "TLSv1.2_2021"},
    }
)["Distribution"]
s3.put_bucket_policy(
    Bucket=B,
    Policy=json.dumps(
        {
            "Version": "2008-10-17",
            "Id": "PolicyForCloudFrontPrivateContent",
            "Statement": [
                {
                    "Sid": "AllowCloudFrontServicePrincipal",
                    "Effect": "Allow",
                    "Principal": {"Service": "cloudfront.amazonaws.com"},
                    "Action": "s3:GetObject",
                    "Resource": f"arn:aws:s3:::{B}/*",
                    "Condition": {"StringEquals": {"AWS:SourceArn": d["ARN"]}},
                }
            ],
        }
    ),
)
for n in (D, "www." + D):
    for t in ("A", "AAAA"):
        ch.append(
            {
                "Action": "UPSERT",
                "ResourceRecordSet": {
                    "Name": n,
                    "Type": t,
                    "AliasTarget": {
                        "HostedZoneId": "Z2FDTNDATAQYW2",
                        "DNSName": d["DomainName"] + ".",
                        "EvaluateTargetHealth": False,
                    },
                },
            }
        )
ch.append(
    {
        "Action": "UPSERT",
        "ResourceRecordSet": {
            "Name": D,
            "Type": "MX",
            "TTL": 300,
            "ResourceRecords": [{"Value": "10 mx1.mail.example"}, {"Value": "20 mx2.mail.example"}],
        },
    }
)
ch.append(
    {
        "Action": "UPSERT",
        "ResourceRecordSet": {
            "Name": D,
            "Type": "TXT",
            "TTL": 300,
            "ResourceRecords": [{"Value": '"v=spf1 mx ~all"'}, {"Value": '"site-verification=abc123"'}],
        },
    }
)
for x in ch:
    r.change_resource_record_sets(HostedZoneId=z, ChangeBatch={"Changes": [x]})

truth.exists("aws_route53_zone.main", z)
for kind in ("", "_public_access_block", "_versioning", "_server_side_encryption_configuration", "_policy"):
    truth.exists(f"aws_s3_bucket{kind}.site", B)
for kind in ("", "_lifecycle_configuration"):
    truth.exists(f"aws_s3_bucket{kind}.logs", B + "-logs")
truth.exists("aws_acm_certificate.site", c)
for o in validations:
    truth.record(f'aws_route53_record.validation["{o["DomainName"]}"]', z, o["ResourceRecord"]["Name"], "CNAME")
truth.only_in_state("aws_acm_certificate_validation.site")
truth.exists("aws_cloudfront_origin_access_control.site", oac)
truth.exists("aws_cloudfront_distribution.site", d["Id"])
for n in (D, "www." + D):
    for t in ("A", "AAAA"):
        truth.record(f'aws_route53_record.alias["{n} {t}"]', z, n, t)
truth.record("aws_route53_record.mx", z, D, "MX", "")
truth.record("aws_route53_record.spf", z, D, "TXT")
truth.write()
