"""Makes two Fargate services and a load balancer, as the consoles of ECS, ECR and EC2 do."""

import json
from typing import Any

import boto3
from console import REGION, Truth, allow, policy, trust
from wizard import Network, security_group

ecr, ecs, elb, iam, logs, acm, secrets, scaling = map(
    boto3.client, "ecr ecs elbv2 iam logs acm secretsmanager application-autoscaling".split()
)
truth = Truth()
net = Network("storefront", nat=True)

images = {name: ecr.create_repository(repositoryName="storefront/" + name)["repository"]["repositoryUri"] for name in ("web", "worker")}
expiry = {"tagStatus": "any", "countType": "imageCountMoreThan", "countNumber": 20}
ecr.put_lifecycle_policy(
    repositoryName="storefront/web",
    lifecyclePolicyText=json.dumps({"rules": [{"rulePriority": 1, "description": "cleanup", "selection": expiry, "action": {"type": "expire"}}]}),
)
for name in images:
    logs.create_log_group(logGroupName="/ecs/storefront-" + name)
    truth.exists(f'aws_ecr_repository.app["{name}"]', "storefront/" + name)
    truth.exists(f'aws_cloudwatch_log_group.app["{name}"]', "/ecs/storefront-" + name)
truth.exists('aws_ecr_lifecycle_policy.app["web"]', "storefront/web")
truth.new('aws_ecr_lifecycle_policy.app["worker"]', "aws_cloudwatch_metric_alarm.server_errors")

secret = secrets.create_secret(Name="prod/storefront/payments", Description="Payment API key", SecretString='{"key":"made-up"}')["ARN"]
truth.exists("aws_secretsmanager_secret.payments", secret)
EXECUTION = "arn:aws:iam::aws:policy/service-role/AmazonECSTaskExecutionRolePolicy"
execution_role = iam.create_role(RoleName="ecsTaskExecutionRole", AssumeRolePolicyDocument=trust("ecs-tasks", Sid=""))["Role"]["Arn"]
iam.attach_role_policy(RoleName="ecsTaskExecutionRole", PolicyArn=EXECUTION)
task_role = iam.create_role(
    RoleName="StorefrontTaskRole",
    Description="Allows ECS tasks to call AWS services on your behalf.",
    AssumeRolePolicyDocument=trust("ecs-tasks", Sid=""),
)["Role"]["Arn"]
iam.put_role_policy(
    RoleName="StorefrontTaskRole",
    PolicyName="SecretsAccess",
    PolicyDocument=policy(allow("secretsmanager:GetSecretValue", secret, Sid="VisualEditor0")),
)
truth.exists("aws_iam_role.execution", "ecsTaskExecutionRole")
truth.exists("aws_iam_role_policy_attachment.execution", "ecsTaskExecutionRole/" + EXECUTION)
truth.exists("aws_iam_role.task", "StorefrontTaskRole")
truth.exists("aws_iam_role_policy.secrets", "StorefrontTaskRole:SecretsAccess")

front, front_rules = security_group(net.vpc, "storefront-alb-sg", "ALB security group", (80, "0.0.0.0/0"), (443, "0.0.0.0/0"))
tasks, _ = security_group(net.vpc, "ecs-4hq7w1zc", "Created in ECS Console", (8080, front))
truth.exists("aws_security_group.alb", front)
truth.exists('aws_vpc_security_group_ingress_rule.alb["http"]', front_rules[0])
truth.exists('aws_vpc_security_group_ingress_rule.alb["https"]', front_rules[1])
truth.exists("aws_security_group.tasks", tasks)


def target_group(name: str, port: int, kind: str, path: str) -> str:
    made = elb.create_target_group(Name=name, Protocol="HTTP", Port=port, VpcId=net.vpc, TargetType=kind, HealthCheckPath=path)
    return made["TargetGroups"][0]["TargetGroupArn"]


certificate = acm.request_certificate(DomainName="shop.storefront.example", ValidationMethod="DNS")["CertificateArn"]
public = [net.subnets["public1"], net.subnets["public2"]]
balancer = elb.create_load_balancer(Name="storefront-alb", Subnets=public, SecurityGroups=[front], Scheme="internet-facing")
balancer_arn = balancer["LoadBalancers"][0]["LoadBalancerArn"]
targets = target_group("ecs-storef-storefront-web", 80, "ip", "/healthz")
redirect = {"Protocol": "HTTPS", "Port": "443", "Host": "#{host}", "Path": "/#{path}", "Query": "#{query}", "StatusCode": "HTTP_301"}
http = elb.create_listener(
    LoadBalancerArn=balancer_arn, Protocol="HTTP", Port=80, DefaultActions=[{"Type": "redirect", "RedirectConfig": redirect}]
)["Listeners"][0]["ListenerArn"]
https = elb.create_listener(
    LoadBalancerArn=balancer_arn,
    Protocol="HTTPS",
    Port=443,
    SslPolicy="ELBSecurityPolicy-TLS13-1-2-2021-06",
    Certificates=[{"CertificateArn": certificate}],
    DefaultActions=[{"Type": "forward", "TargetGroupArn": targets}],
)["Listeners"][0]["ListenerArn"]
rule = elb.create_rule(
    ListenerArn=https,
    Priority=1,
    Conditions=[{"Field": "path-pattern", "PathPatternConfig": {"Values": ["/admin/*"]}}],
    Actions=[{"Type": "fixed-response", "FixedResponseConfig": {"StatusCode": "403", "ContentType": "text/plain", "MessageBody": "Forbidden"}}],
    Tags=[{"Key": "Name", "Value": "Block admin"}],
)["Rules"][0]["RuleArn"]
truth.exists("aws_acm_certificate.shop", certificate)
truth.exists("aws_lb.main", balancer_arn)
truth.exists("aws_lb_target_group.web", targets)
truth.exists("aws_lb_listener.http", http)
truth.exists("aws_lb_listener.https", https)
truth.exists("aws_lb_listener_rule.block_admin", rule)

cluster = ecs.create_cluster(clusterName="storefront", settings=[{"name": "containerInsights", "value": "disabled"}])["cluster"]
truth.exists("aws_ecs_cluster.main", "storefront", cluster["clusterArn"])


def register(name: str, version: str, ports: list[dict[str, Any]]) -> str:
    options = {"awslogs-group": "/ecs/storefront-" + name, "awslogs-create-group": "true", "awslogs-region": REGION}
    container = {
        "name": name,
        "image": f"{images[name]}:{version}",
        "essential": True,
        "portMappings": ports,
        "logConfiguration": {"logDriver": "awslogs", "options": {**options, "awslogs-stream-prefix": "ecs", "mode": "non-blocking"}},
    }
    return ecs.register_task_definition(
        family="storefront-" + name,
        requiresCompatibilities=["FARGATE"],
        networkMode="awsvpc",
        cpu="512",
        memory="1024",
        executionRoleArn=execution_role,
        taskRoleArn=task_role,
        runtimePlatform={"cpuArchitecture": "X86_64", "operatingSystemFamily": "LINUX"},
        containerDefinitions=[container],
    )["taskDefinition"]["taskDefinitionArn"]


web_port = {"name": "web-8080-tcp", "containerPort": 8080, "hostPort": 8080, "protocol": "tcp", "appProtocol": "http"}
revisions = {"web": [register("web", v, [web_port]) for v in ("1.4.0", "1.4.1", "1.5.0")], "worker": [register("worker", "latest", [])]}
for name, suffix, count in (("web", "8k2jd7qa", 2), ("worker", "n5tq0x3e", 1)):
    service = f"storefront-{name}-service-{suffix}"
    placement = {"subnets": [net.subnets["private1"], net.subnets["private2"]], "securityGroups": [tasks], "assignPublicIp": "DISABLED"}
    made = ecs.create_service(
        cluster="storefront",
        serviceName=service,
        taskDefinition=revisions[name][-1],
        desiredCount=count,
        launchType="FARGATE",
        enableECSManagedTags=True,
        networkConfiguration={"awsvpcConfiguration": placement},
        loadBalancers=[{"targetGroupArn": targets, "containerName": "web", "containerPort": 8080}] if name == "web" else [],
    )
    truth.exists(f'aws_ecs_task_definition.app["{name}"]', revisions[name][-1])
    truth.exists(f"aws_ecs_service.{name}", "storefront/" + service, made["service"]["serviceArn"])

scaled = {
    "ServiceNamespace": "ecs",
    "ResourceId": "service/storefront/storefront-web-service-8k2jd7qa",
    "ScalableDimension": "ecs:service:DesiredCount",
}
scaling.register_scalable_target(MinCapacity=2, MaxCapacity=4, **scaled)
scaling.put_scaling_policy(
    PolicyName="web-cpu-scaling",
    PolicyType="TargetTrackingScaling",
    TargetTrackingScalingPolicyConfiguration={
        "TargetValue": 70,
        "PredefinedMetricSpecification": {"PredefinedMetricType": "ECSServiceAverageCPUUtilization"},
        "ScaleInCooldown": 300,
        "ScaleOutCooldown": 300,
    },
    **scaled,
)
truth.exists("aws_appautoscaling_target.web", "/".join(scaled.values()))
truth.exists("aws_appautoscaling_policy.cpu", "/".join(scaled.values()) + "/web-cpu-scaling")

# Leftovers that the configuration does not describe.
ecs.create_cluster(clusterName="test-cluster")
ecr.create_repository(repositoryName="hello-world")
target_group("storefront-tg", 80, "instance", "/")
security_group(net.vpc, "launch-wizard-1", "launch-wizard-1 created 2025-01-20T14:02:11.532Z", (22, "203.0.113.7/32"))
logs.create_log_group(logGroupName="/ecs/first-run-task-definition")
truth.write()
