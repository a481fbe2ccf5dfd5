"""Corrections to Auto Scaling."""

from typing import Any

from moto.autoscaling.models import AutoScalingBackend, InstanceState
from moto.autoscaling.responses import AutoScalingResponse

from patching import Method, keep, wrap


@wrap(AutoScalingResponse, "create_auto_scaling_group", "update_auto_scaling_group")
def write_group(self: Any, original: Method) -> Any:
    result = original()
    group = self.autoscaling_backend.autoscaling_groups[self._get_param("AutoScalingGroupName")]
    keep(self, group, "DefaultInstanceWarmup", "DesiredCapacityType", "InstanceMaintenancePolicy", "ServiceLinkedRoleARN")
    return result


@wrap(AutoScalingBackend)
def update_auto_scaling_group(self: Any, original: Method, **changes: Any) -> Any:
    """Keeps the mixed instances policy through an update that names nothing else to launch."""
    group = self.autoscaling_groups.get(changes["name"])
    if group and not any(changes.get(key) for key in ("mixed_instances_policy", "launch_template", "launch_config_name")):
        if policy := group.mixed_instances_policy:
            # moto refuses a template that has both an id and a name, and fills the name in again.
            policy["LaunchTemplate"]["LaunchTemplateSpecification"].pop("LaunchTemplateName", None)
            changes["mixed_instances_policy"] = policy
    return original(**changes)


@wrap(AutoScalingResponse)
def put_scaling_policy(self: Any, original: Method) -> Any:
    result = original()
    group, name = self._get_param("AutoScalingGroupName"), self._get_param("PolicyName")
    for policy in self.autoscaling_backend.describe_policies(autoscaling_group_name=group, policy_names=[name]):
        policy.Enabled = self._get_param("Enabled", True)
        policy.PredictiveScalingConfiguration = self._get_param("PredictiveScalingConfiguration")
    return result


def weighted_capacity(self: Any) -> str | None:
    """Returns the weight of the first override, which moto launches. hashicorp/aws waits for the sum of the weights."""
    overrides = (self.auto_scaling_group.mixed_instances_policy or {}).get("LaunchTemplate", {}).get("Overrides")
    return overrides[0].get("WeightedCapacity") if overrides else None


InstanceState.weighted_capacity = property(weighted_capacity)
