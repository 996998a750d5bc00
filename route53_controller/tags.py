"""Which tags a class may set. Pure.

Sources: Amazon Route 53 API Reference, Tag (key 1 to 128 characters,
value to 256); AWS General Reference, tag naming limits (50 tags a resource, the prefix `aws:` is AWS's own).
"""

from collections.abc import Mapping

from libdnsapi.api.providers.route53.rules import tag_limit_problem
from libdnsapi.provider import RESERVED_TAG_KEYS, Reason, Verdict, ZonePolicy, refused

MAX_TAGS = 50


def tags_refusal(policy: ZonePolicy) -> Verdict | None:
    """Return why a class's tags are not allowed, or None.

    Only admission checks the characters. A stored class with a wrong one must keep serving its Zones.
    """
    reserved = _reserved_tag_problem(policy.tags)
    if reserved:
        return refused(Reason.DENIED_BY_POLICY, reserved)
    limit = _tag_limit_problem(policy.tags)
    return refused(Reason.INVALID_PARAMETERS, limit) if limit else None


def _reserved_tag_problem(tags: Mapping[str, str]) -> str:
    """Return a message about tag keys that are reserved for the controller, or ""."""
    reserved = sorted(RESERVED_TAG_KEYS & tags.keys())
    if not reserved:
        return ""
    return f"spec.parameters.tags: {', '.join(reserved)} {'is' if len(reserved) == 1 else 'are'} set by the controller"


def _tag_limit_problem(tags: Mapping[str, str]) -> str:
    """Return a message about the first tag that Route 53 would refuse, or ""."""
    most = MAX_TAGS - len(RESERVED_TAG_KEYS)
    if len(tags) > most:
        return (
            f"spec.parameters.tags: {len(tags)} tags; at most {most} are allowed, because the controller adds its own"
        )
    problems = (tag_limit_problem(key, value) for key, value in sorted(tags.items()))
    return next((f"spec.parameters.tags: {problem}" for problem in problems if problem), "")
