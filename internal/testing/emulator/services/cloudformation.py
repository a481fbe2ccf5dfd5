"""Corrections to CloudFormation.

Source: botocore's model of cloudformation, in which DescribeStackResources takes a PhysicalResourceId in place of a StackName. The
error for a resource without a stack has the text that the AWS CLI prints in users' published transcripts.
"""

from typing import Any

from moto.cloudformation.exceptions import ValidationError
from moto.cloudformation.responses import CloudFormationResponse as Response
from moto.cloudformation.responses import StackResourceDTO
from moto.core.responses import ActionResult

from patching import Method, wrap

MAX_RESOURCES = 100


@wrap(Response)
def describe_stack_resources(self: Any, original: Method) -> Any:
    wanted = self._get_param("PhysicalResourceId")
    if wanted is None:
        return original()
    for stack in self.cloudformation_backend.stacks.values():
        resources = [StackResourceDTO(stack, resource) for resource in stack.stack_resources]
        if any(resource.physical_resource_id == wanted for resource in resources):
            return ActionResult({"StackResources": resources[:MAX_RESOURCES]})
    raise ValidationError(message=f"Stack for {wanted} does not exist")
