"""Corrections to WAF.

Sources: botocore's model of wafv2, and the Service Authorization Reference for the ARN of a pattern set.
"""

from functools import partial
from typing import Any

from moto.wafv2 import models
from moto.wafv2.responses import WAFV2Response as Response
from moto.wafv2.utils import make_arn

from operations import Document, find, operation

SERVICES = {"API_GATEWAY": "apigateway", "APPLICATION_LOAD_BALANCER": "elasticloadbalancing", "COGNITO_USER_POOL": "cognito-idp"}

models.make_arn_for_regex_pattern_set = partial(make_arn, resource="regexpatternset")


@operation(Response)
def list_resources_for_web_acl(self: Any, request: Document) -> Document:
    arns = find(self.wafv2_backend.wacls, request["WebACLArn"], "WAFNonexistentItemException").associated_resources
    kind = request.get("ResourceType", "APPLICATION_LOAD_BALANCER")
    return {"ResourceArns": [arn for arn in arns if arn.split(":")[2] == SERVICES.get(kind, kind.lower())]}
