"""The resources that AWS's tagging API serves and moto's does not, with access to their tags.

Source: "Services that support the Resource Groups Tagging API" in its API reference. GetResources supports all types but IAM
users, IAM roles and Auto Scaling groups.
"""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from typing import Any

from moto.core.base_backend import BackendDict

Tags = dict[str, str]


def as_dict(pairs: Iterable[dict[str, str]] | None) -> Tags:
    return {pair["Key"]: pair.get("Value", "") for pair in pairs or []}


def as_pairs(tags: Tags) -> list[dict[str, str]]:
    return [{"Key": key, "Value": value} for key, value in tags.items()]


@dataclass
class Resource:
    arn: str
    tags: Tags
    replace_tags: Callable[[Tags], None]


def in_dict(arn: str, tags: Tags) -> Resource:
    def replace(new: Tags) -> None:
        tags.clear()
        tags.update(new)

    return Resource(arn, dict(tags), replace)


def in_tagger(arn: str, tagger: Any) -> Resource:
    return Resource(arn, tagger.get_tag_dict_for_resource(arn), lambda new: tagger.tags.update({arn: new}))


def in_pairs(model: Any) -> Resource:
    """For a model whose tags are Key and Value pairs: in a list or, as in IAM, by lowercase key."""
    keyed = isinstance(model.tags, dict)

    def replace(new: Tags) -> None:
        pairs = as_pairs(new)
        model.tags = {pair["Key"].lower(): pair for pair in pairs} if keyed else pairs

    return Resource(model.arn, as_dict(model.tags.values() if keyed else model.tags), replace)


def in_attribute(arn: str, model: Any) -> Resource:
    """For a model whose tags are a dictionary, None or absent."""
    return Resource(arn, dict(getattr(model, "tags", None) or {}), lambda new: setattr(model, "tags", new))


def prefix(backend: Any, service: str) -> str:
    return f"arn:{backend.partition}:{service}:{backend.region_name}:{backend.account_id}"


def apigateway(backend: Any) -> Iterator[Resource]:
    models_by_path = {
        "apikeys": backend.keys,
        "domainnames": backend.domain_names,
        "restapis": backend.apis,
        "usageplans": backend.usage_plans,
        "vpclinks": backend.vpc_links,
    } | {f"restapis/{api.id}/stages": api.stages for api in backend.apis.values()}
    for path, models in models_by_path.items():
        for name, model in models.items():
            yield in_attribute(f"arn:{backend.partition}:apigateway:{backend.region_name}::/{path}/{name}", model)


def apigatewayv2(backend: Any) -> Iterator[Resource]:
    yield from (in_attribute(domain.domain_name_arn, domain) for domain in backend.domain_names.values())
    yield from (in_tagger(link.arn, backend.tagger) for link in backend.vpc_links.values())
    for api in backend.apis.values():
        yield in_tagger(api.arn, backend.tagger)
        yield from (in_dict(f"{api.arn}/stages/{name}", stage.tags) for name, stage in api.stages.items())


def backup(backend: Any) -> Iterator[Resource]:
    yield from (in_tagger(m.backup_plan_arn, backend.tagger) for m in backend.plans.values() if not m.deletion_date)
    yield from (in_tagger(m.backup_vault_arn, backend.tagger) for m in backend.vaults.values())
    yield from (in_tagger(m.report_plan_arn, backend.tagger) for m in backend.report_plans.values())


def batch(backend: Any) -> Iterator[Resource]:
    models = values(backend._compute_environments, backend._job_queues, backend._job_definitions, backend._scheduling_policies)
    return (in_tagger(model.arn, backend.tagger) for model in models)


def budgets(backend: Any) -> Iterator[Resource]:
    for account, models in backend.budgets.items():
        yield from (in_attribute(f"arn:aws:budgets::{account}:budget/{name}", model) for name, model in models.items())


def cloudwatch(backend: Any) -> Iterator[Resource]:
    yield from (in_tagger(alarm.alarm_arn, backend.tagger) for alarm in backend.alarms.values())
    yield from (in_tagger(rule.rule_arn, backend.tagger) for rule in backend.insight_rules.values())


def codebuild(backend: Any) -> Iterator[Resource]:
    def in_project(project: dict[str, Any]) -> Resource:
        def replace(new: Tags) -> None:
            project["tags"] = [{"key": key, "value": value} for key, value in new.items()]

        return Resource(project["arn"], {pair["key"]: pair["value"] for pair in project["tags"] or []}, replace)

    return (in_project(model.project_metadata) for model in backend.codebuild_projects.values())


def cognitoidentity(backend: Any) -> Iterator[Resource]:
    for name, pool in backend.identity_pools.items():
        yield in_attribute(f"{prefix(backend, 'cognito-identity')}:identitypool/{name}", pool)


def config(backend: Any) -> Iterator[Resource]:
    yield from (in_attribute(model.config_rule_arn, model) for model in backend.config_rules.values())
    yield from (in_attribute(model.configuration_aggregator_arn, model) for model in backend.config_aggregators.values())


def ec2(backend: Any) -> Iterator[Resource]:
    groups = [group for vpc in backend.groups.values() for group in vpc.values()]
    ids_by_type = {
        "dhcp-options": backend.dhcp_options_sets,
        "egress-only-internet-gateway": backend.egress_only_internet_gateways,
        "elastic-ip": [address.allocation_id for address in backend.addresses],
        "launch-template": backend.launch_templates,
        "network-acl": backend.network_acls,
        "security-group-rule": [rule.id for group in groups for rule in group.ingress_rules + group.egress_rules],
        "transit-gateway-route-table": backend.transit_gateways_route_tables,
        "vpc-endpoint": backend.vpc_end_points,
        "vpn-gateway": backend.vpn_gateways,
    }
    for kind, ids in ids_by_type.items():
        yield from (in_dict(f"{prefix(backend, 'ec2')}:{kind}/{i}", backend.tags[i]) for i in ids if i)


def eks(backend: Any) -> Iterator[Resource]:
    for cluster in backend.clusters.values():
        yield from (in_attribute(model.arn, model) for model in (cluster, *cluster.nodegroups.values()))


def elbv2(backend: Any) -> Iterator[Resource]:
    listeners = [listener for balancer in backend.load_balancers.values() for listener in balancer.listeners.values()]
    rules = [rule for listener in listeners for rule in listener.rules.values()]
    for model in *backend.load_balancers.values(), *backend.target_groups.values(), *listeners, *rules:
        yield in_tagger(model.arn, backend.tagging_service)


def guardduty(backend: Any) -> Iterator[Resource]:
    for detector in backend.detectors.values():
        arn = f"{prefix(backend, 'guardduty')}:detector/{detector.id}"
        yield in_attribute(arn, detector)
        yield from (in_attribute(f"{arn}/filter/{name}", model) for name, model in detector.filters.items())


def iam(backend: Any) -> Iterator[Resource]:
    """Leaves out roles and users, as AWS does."""
    for models in backend.instance_profiles, backend.managed_policies, backend.open_id_providers, backend.saml_providers:
        yield from (in_pairs(model) for model in models.values() if ":aws:policy/" not in model.arn)


def route53(backend: Any) -> Iterator[Resource]:
    for kind, ids in ("hostedzone", backend.zones), ("healthcheck", backend.health_checks):
        yield from (in_dict(f"arn:aws:route53:::{kind}/{i}", backend.resource_tags[i]) for i in ids)


def ssm(backend: Any) -> Iterator[Resource]:
    for name in list(backend._parameters):
        if backend._parameters[name] and not name.startswith("/aws/"):
            yield in_dict(f"{backend.ssm_prefix}/{name.lstrip('/')}", backend._resource_tags["Parameter"][name])
    for window in list(backend.windows):
        yield in_dict(f"{prefix(backend, 'ssm')}:maintenancewindow/{window}", backend._resource_tags["MaintenanceWindow"][window])


def wafv2(backend: Any) -> Iterator[Resource]:
    models = values(backend.wacls, backend.ip_sets, backend.rule_groups, backend.regex_pattern_sets)
    return (in_tagger(model.arn, backend.tagging_service) for model in models)


def values(*collections: Any) -> list[Any]:
    return [model for collection in collections for model in collection.values()]


SERVICES: dict[str, Callable[[Any], Iterator[Resource]]] = {
    "apigateway": apigateway,
    "apigatewayv2": apigatewayv2,
    "applicationautoscaling": lambda b: (in_attribute(m.arn, m) for m in values(*b.targets.values())),
    "awslambda": lambda b: (in_dict(m.arn, m.tags) for m in values(b._event_source_mappings)),
    "backup": backup,
    "batch": batch,
    "budgets": budgets,
    "cloudtrail": lambda b: (in_tagger(m.arn, b.tagging_service) for m in values(b.trails)),
    "cloudwatch": cloudwatch,
    "codebuild": codebuild,
    "codepipeline": lambda b: (in_attribute(m._arn, m) for m in values(b.pipelines)),
    "cognitoidentity": cognitoidentity,
    "cognitoidp": lambda b: (in_dict(m.arn, m.extended_config.setdefault("UserPoolTags", {})) for m in values(b.user_pools)),
    "config": config,
    "ec2": ec2,
    "ecr": lambda b: (in_tagger(m.arn, b.tagger) for m in values(b.repositories)),
    "eks": eks,
    "elbv2": elbv2,
    "events": lambda b: (in_tagger(m.arn, b.tagger) for bus in values(b.event_buses) for m in values(bus.rules)),
    "guardduty": guardduty,
    "iam": iam,
    "kinesis": lambda b: (in_attribute(m.arn, m) for m in values(b.streams)),
    "mq": lambda b: (in_tagger(m.arn, b.tagger) for m in values(b.brokers, b.configs)),
    "opensearch": lambda b: (in_tagger(m.arn, b.tagger) for m in values(b.domains)),
    "organizations": lambda b: (in_attribute(m.arn, m) for m in b.accounts + b.ou + b.policies),
    "ram": lambda b: (in_attribute(m.arn, m) for m in b.resource_shares if m.status != "DELETED"),
    "rds": lambda b: map(in_pairs, values(b.subnet_groups, b.db_parameter_groups, b.option_groups)),
    "redshift": lambda b: map(in_pairs, values(b.subnet_groups)),
    "resourcegroups": lambda b: (in_dict(m.arn, m.tags) for m in values(b.groups.by_arn)),
    "route53": route53,
    "route53resolver": lambda b: (in_tagger(m.arn, b.tagger) for m in values(b.resolver_endpoints, b.resolver_rules)),
    "scheduler": lambda b: (in_tagger(m.arn, b.tagger) for m in values(b.schedule_groups)),
    "servicediscovery": lambda b: (in_tagger(m.arn, b.tagger) for m in values(b.namespaces, b.services)),
    "shield": lambda b: (in_tagger(m.protection_arn, b.tagger) for m in values(b.protections)),
    "sqs": lambda b: (in_dict(m.queue_arn, m.tags) for m in values(b.queues)),
    "ssm": ssm,
    "ssoadmin": lambda b: map(in_pairs, b.permission_sets),
    "wafv2": wafv2,
}


def package(cls: type) -> str:
    """Names the service of a backend's class. Unlike service_name, it is unique."""
    return cls.__module__.split(".")[1]


def of_backend(backend: Any) -> Iterator[Resource]:
    return SERVICES[package(type(backend))](backend)


def resources(account: str, region: str) -> dict[str, Resource]:
    """Returns the resources of a region by ARN. Those of global services are in us-east-1."""
    found: dict[str, Resource] = {}
    for backends in list(BackendDict._instances):
        if package(backends.backend) not in SERVICES or account not in backends:
            continue
        for location, backend in list(backends[account].items()):
            if region == ("us-east-1" if location == "aws" else location):
                found |= {resource.arn: resource for resource in of_backend(backend)}
    return found
