"""Corrections to SNS."""

from typing import Any

from moto.core.utils import camelcase_to_underscores
from moto.sns.responses import SNSResponse

from patching import Method, wrap

# moto stores these attributes, and does not return them.
OMITTED = ["ArchivePolicy", "FifoThroughputScope", "SignatureVersion", "TracingConfig"] + [
    protocol + setting
    for protocol in ("Application", "Firehose", "HTTP", "Lambda", "SQS")
    for setting in ("FailureFeedbackRoleArn", "SuccessFeedbackRoleArn", "SuccessFeedbackSampleRate")
]


@wrap(SNSResponse)
def get_topic_attributes(self: Any, original: Method) -> Any:
    described = original()
    topic = self.backend.get_topic(self._get_param("TopicArn"))
    for name in OMITTED:
        if value := getattr(topic, camelcase_to_underscores(name), None):
            described.result["Attributes"][name] = value
    return described
