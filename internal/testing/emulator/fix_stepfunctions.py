"""Corrections to Step Functions."""

import json
from typing import Any

from moto.stepfunctions.responses import StepFunctionResponse

from patching import define


@define(StepFunctionResponse)
def validate_state_machine_definition(self: Any) -> str:
    """Accepts any definition, as moto's create does. hashicorp/aws calls this during a plan."""
    return json.dumps({"result": "OK", "diagnostics": []})


@define(StepFunctionResponse)
def list_state_machine_versions(self: Any) -> str:
    versions = self.stepfunction_backend.describe_state_machine(self._get_param("stateMachineArn")).versions
    return json.dumps({"stateMachineVersions": [{"stateMachineVersionArn": v.arn} for v in reversed(versions.values())]})
