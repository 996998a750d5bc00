"""A step about a source object, with the advice for its reason."""

from typing import NamedTuple

from kubectl_dns.shared.diagnosis.explanation import Action, ExplanationResult, Step
from libdnsapi.api.advice.reasons import AUTHOR, OPERATOR
from libdnsapi.api.advice.sources import find_step

GATEWAY_OWNER = "owner of the Gateway"
NOT_WRITTEN = "RecordSetNotWritten"
AS_LAST_SEEN = "with the address that the sources last saw, because you may not read where that comes from"
_FOR_THE_OPERATOR = {
    "AddressesNotRead",
    "AmbiguousZone",
    "EvaluationFailed",
    "FQDNTemplateFailed",
    "LeftOutByFilter",
    "ListenerSetsNotRead",
    "NoPipeline",
    "NotSelected",
    "NotUpdatedInPreview",
    "PipelineDeleted",
    "PipelineNotValid",
    "PodsNotRead",
    "PrivateZoneNotUsable",
    "WebhookUnreachable",
    "ZoneNotFound",
}
"""The reasons that lie in a pipeline or in the settings of the sources."""
_FOR_THE_GATEWAYS_OWNER = {"GatewayWithoutAddress"}


class Finding(NamedTuple):
    """A step, and what to do about it."""

    step: Step
    action: Action | None = None


def fine(message: str, result: ExplanationResult = ExplanationResult.OK) -> Finding:
    """Return a step about a source object that stops nothing."""
    return Finding(Step("source", result, message))


def waits(reason: str, message: str) -> Finding:
    """Return the finding that a source object waits for another controller."""
    return Finding(Step("source", ExplanationResult.WAIT, message, reason), advice(reason))


def fails(reason: str, message: str, action: str = "") -> Finding:
    """Return the finding that a source object must be changed. `action` replaces the reason's general advice."""
    step = Step("source", ExplanationResult.FAIL, message, reason)
    return Finding(step, Action(AUTHOR, action) if action else advice(reason))


def advice(reason: str, own_step: str = "") -> Action | None:
    """Return the advice for a reason of the sources, if it has any. The step of the single case goes first."""
    if own_step:
        return Action(AUTHOR, f"{own_step}.")
    step = find_step(reason)
    return Action(_find_actor(reason), step) if step else None


def _find_actor(reason: str) -> str:
    if reason in _FOR_THE_OPERATOR:
        return OPERATOR
    return GATEWAY_OWNER if reason in _FOR_THE_GATEWAYS_OWNER else AUTHOR
