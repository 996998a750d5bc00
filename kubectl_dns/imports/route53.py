"""The output of `aws route53 list-resource-record-sets`, as JSON or YAML."""

import re
from collections.abc import Mapping
from typing import Any

from kubectl_dns.imports.found import Found, Read, aliased, canonical, each, listed, record_set
from libdnsapi.dns import _quoting

_OCTAL = re.compile(r"\\([0-3][0-7]{2})")
_ESCAPE = re.compile(rf"{_OCTAL.pattern}|\\.", re.DOTALL)
"""An escaped backslash does not begin an escape."""
_REASONS = (
    ("SetIdentifier", "it has a routing policy"),
    ("HealthCheckId", "it has a health check"),
    ("TrafficPolicyInstanceId", "it belongs to a traffic policy"),
)


def read(document: Mapping[str, Any], domain: str) -> Read:
    """Read the record sets of one hosted zone; its name is that of its SOA."""
    found = list(each(document["ResourceRecordSets"], _found))
    return Read("Route 53", found, domain or next((one.name for one in found if one.type == "SOA"), ""))


def octal(text: str) -> str:
    r"""Undo Route 53's escapes: it writes characters as octal numbers, so that `*` is `\052`."""
    return _OCTAL.sub(lambda found: chr(int(found[1], 8)), text)


def alias(target: str, hosted_zone: str, *, evaluate: bool) -> dict[str, Any]:
    """Return the options of an alias."""
    zone = hosted_zone.removeprefix("/hostedzone/")
    return {"alias": {"dnsName": f"{canonical(target)}.", "hostedZoneID": zone, "evaluateTargetHealth": evaluate}}


def _found(one: Mapping[str, Any]) -> Found:
    name, type_ = octal(one["Name"]), one["Type"]
    left = next((reason for field, reason in _REASONS if one.get(field)), "")
    target = one.get("AliasTarget")
    if left or target is None:
        values = listed([record["Value"] for record in one.get("ResourceRecords", ())], "ResourceRecords")
        return record_set(name, type_, values, ttl=one.get("TTL"), text=unquoted, left=left)
    if type_ not in {"A", "AAAA"}:
        return record_set(name, type_, (), ttl=None, left="it is an alias of another type than A and AAAA")
    zone, evaluate = target["HostedZoneId"], target["EvaluateTargetHealth"]
    return aliased(name, type_, lambda: alias(target["DNSName"], zone, evaluate=evaluate))


def unquoted(text: str) -> str:
    """Read strings as a zone file's, after writing Route 53's octal escapes as decimal ones."""
    return _quoting.from_zone(_ESCAPE.sub(lambda found: f"\\{int(found[1], 8):03}" if found[1] else found[0], text))
