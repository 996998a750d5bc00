"""The output of `aws route53 list-resource-record-sets`, as JSON or YAML."""

import re
from collections.abc import Mapping
from typing import Any

from kubectl_dns.commands.import_ import routing
from kubectl_dns.objects.names import canonical
from kubectl_dns.readers.found import ONE_ZONE, ImportedRecordSet, Read, convert_entries, flag, listed
from kubectl_dns.readers.unknown_fields import KnownFields
from kubectl_dns.readers.values import ALIAS_AND_VALUE, Spelling, aliased, record_set
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.dns import quoting

_OCTAL = re.compile(r"\\(?!056)([0-3][0-7]{2})")
"""Matches an octal escape, except that of a dot, which must not become a label separator."""
_ESCAPE = re.compile(r"\\([0-3][0-7]{2})|\\.", re.DOTALL)
"""Matches an octal escape or any escaped character, so that an escaped backslash never begins an escape."""
_UNSUPPORTED = (
    ("TrafficPolicyInstanceId", routing.TRAFFIC_POLICY),
    ("GeoProximityLocation", routing.GEOPROXIMITY),
    ("CidrRoutingConfig", routing.CIDR),
)
_ROUTING = {
    "weight": "Weight",
    "failover": "Failover",
    "latencyRegion": "Region",
    "multiValueAnswer": "MultiValueAnswer",
    "healthCheckID": "HealthCheckId",
}
_FIELDS = KnownFields(
    f"Name Type TTL SetIdentifier ResourceRecords.Value {' '.join(_ROUTING.values())} "
    "AliasTarget.DNSName AliasTarget.HostedZoneId AliasTarget.EvaluateTargetHealth "
    "GeoLocation.ContinentCode GeoLocation.CountryCode GeoLocation.SubdivisionCode"
)


def read(document: Mapping[str, Any], domain: str) -> Read:
    """Read the record sets of one hosted zone; its name is that of its SOA."""
    if flag(document.get("IsTruncated"), "IsTruncated") or document.get("NextToken") or document.get("NextRecordName"):
        hint = "List them again without --max-items and --no-paginate."
        raise CommandError("this is only one page of the hosted zone's record sets", hint)
    found = list(convert_entries(document["ResourceRecordSets"], _found))
    apexes = [imported.name for imported in found if imported.type == "SOA"]
    if len(set(apexes)) < len(apexes):
        raise CommandError("it has two SOA records of one name, so it lists two hosted zones", ONE_ZONE)
    return Read("Route 53", found, domain or next(iter(apexes), ""))


def octal(name: str) -> str:
    r"""Undo Route 53's escapes in a name: it writes characters as octal numbers, so that `*` is `\052`."""
    return _OCTAL.sub(lambda found: chr(int(found[1], 8)), name)


def _decimal(text: str) -> str:
    """Write Route 53's octal escapes as the decimal ones of a zone file."""
    return _ESCAPE.sub(lambda found: f"\\{int(found[1], 8):03}" if found[1] else found[0], text)


SPELLING = Spelling(lambda text: quoting.from_zone(_decimal(text)), lambda name: canonical(octal(name)), _decimal)


def _found(entry: Mapping[str, Any]) -> ImportedRecordSet:
    location = entry.get("GeoLocation") or {}
    given = {option: entry.get(field) for option, field in _ROUTING.items()}
    given |= {part: location.get(f"{part.title()}Code") for part in routing.LOCATION}
    unsupported = next((reason for field, reason in _UNSUPPORTED if entry.get(field)), "")
    return routing.routed(_FIELDS.checked(_content(entry), entry), entry.get("SetIdentifier"), given, unsupported)


def _content(entry: Mapping[str, Any]) -> ImportedRecordSet:
    name = octal(entry["Name"])
    type_ = entry["Type"]
    target = entry.get("AliasTarget")
    if target is None:
        values = listed([record["Value"] for record in entry.get("ResourceRecords") or ()], "ResourceRecords")
        return record_set(name, type_, values, ttl=entry.get("TTL"), spelling=SPELLING)
    if entry.get("ResourceRecords"):
        return record_set(name, type_, (), ttl=None, left=ALIAS_AND_VALUE)
    evaluate = flag(target["EvaluateTargetHealth"], "EvaluateTargetHealth")
    return aliased(name, type_, octal(target["DNSName"]), target["HostedZoneId"], evaluate=evaluate)
