"""Corrections to CodeBuild.

Source: botocore's model of codebuild.
"""

from typing import Any

from moto.codebuild import responses
from moto.codebuild.responses import CodeBuildResponse as Response

from operations import Document, find, operation


def validate_location(name: str) -> None:
    """Requires a location only for the types that have one. A pipeline supplies its own."""
    original = getattr(responses, name)
    setattr(responses, name, lambda part: None if part["type"] in ("CODEPIPELINE", "NO_SOURCE") else original(part))


validate_location("_validate_required_params_source")
validate_location("_validate_required_params_artifacts")


def project_name(request: Document) -> str:
    """Takes a name or an ARN."""
    return request["name"].split(":project/")[-1]


@operation(Response)
def update_project(self: Any, request: Document) -> Document:
    project = find(self.codebuild_backend.codebuild_projects, project_name(request), "ResourceNotFoundException")
    project.project_metadata |= request | {"name": project_name(request)}
    return {"project": project.project_metadata}


@operation(Response)
def delete_project(self: Any, request: Document) -> None:
    self.codebuild_backend.delete_project(project_name(request))
