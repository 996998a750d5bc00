"""The routing policies that cli53 writes after a record: `; AWS routing="WEIGHTED" weight=1 identifier="a"`."""

import re

from kubectl_dns.commands.import_ import routing
from kubectl_dns.readers.found import ImportedRecordSet
from kubectl_dns.readers.zone_lines import bare

_START = re.compile(r"\s*AWS\s+(?=\w+=)(?=(?:.*\s)?(?:routing|identifier)=)")
_PAIR = re.compile(r'\b(\w+)=("[^"\\]*(?:\\.[^"\\]*)*"|[^\s"]+)')
_POLICIES: dict[str, dict[str, str]] = {
    "WEIGHTED": {"weight": "weight"},
    "FAILOVER": {"failover": "failover"},
    "LATENCY": {"region": "latencyRegion"},
    # cli53 writes subdivisionCode, but reads it only with this misspelling.
    "GEOLOCATION": {**{f"{part}Code": part for part in routing.LOCATION}, "subdivisonCode": "subdivision"},
    "MULTIVALUE": {},
}
"""The keys of each policy, with the names of our options."""


def is_policy(remark: str) -> bool:
    """Return True if the comment after a record is cli53's."""
    return _START.match(remark) is not None


def with_policy(imported: ImportedRecordSet, remark: str) -> ImportedRecordSet:
    """Return a record as a member of its group, or with the reason why it is left out."""
    pairs = {key: re.sub(r"\\(.)", r"\1", bare(value)) for key, value in _PAIR.findall(remark)}
    policy = pairs.pop("routing", "").upper()
    identifier = pairs.pop("identifier", None)
    keys = {**_POLICIES.get(policy, {}), "healthCheckId": "healthCheckID"}
    given = {keys[key]: value for key, value in pairs.items() if key in keys}
    is_understood = policy in _POLICIES and len(given) == len(pairs) and _PAIR.sub("", remark).split() == ["AWS"]
    problem = "" if is_understood and identifier else f"cli53's routing policy cannot be read: {remark.strip()[:120]}"
    return routing.routed(imported, identifier, {**given, "multiValueAnswer": policy == "MULTIVALUE"}, problem)
