"""The filters of `kubectl dns records`."""

import ipaddress
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from fnmatch import fnmatchcase

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.inputs import typed_names
from kubectl_dns.objects import claims
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.terminal.errors import CommandError
from kubectl_dns.terminal.output import count
from libdnsapi.api.meta import ObjectKey

Test = Callable[[ClaimedRecord], bool]
_NAMED = 5


@dataclass(frozen=True, slots=True)
class RecordFilter:
    """The filters that a record alone decides. They ignore case and the final dot of names. "" matches all."""

    pattern: str = ""
    type: str = ""
    state: str = ""
    points_to: str = ""
    problems: bool = False

    def tests(self) -> list[Test]:
        """Return a predicate for each filter. Raises CommandError if one is invalid."""
        tests: list[Test] = []
        if self.pattern:
            wanted = typed_names.dns_name(self.pattern)
            tests.append(lambda record: _matches_pattern(record.name, wanted))
        if type_ := self.type.upper():
            tests.append(lambda record: record.type == type_)
        if state := self.state.lower():
            tests.append(lambda record: record.summary.state.lower() == state)
        if self.points_to:
            tests.append(points_to(self.points_to))
        if self.problems:
            tests.append(lambda record: bool(record.problem))
        return tests

    def matches_name(self, name: str) -> bool:
        """Return True if a full name fits the pattern, or there is none."""
        return not self.pattern or _matches_pattern(name, typed_names.dns_name(self.pattern))


def _matches_pattern(name: str, pattern: str) -> bool:
    return fnmatchcase(name, pattern) or name == pattern


def find_zone(cluster: Cluster, text: str, namespace: str, found: list[RecordSet]) -> tuple[ObjectKey, str]:
    """Return the Zone of --zone, and a hint if another one may be meant.

    A name that RecordSets refer to comes first, even if there is no such Zone.
    """
    referred = {claim.zone_key for claim in found}
    for reading in (text, typed_names.without_kind("zones", text)):
        wanted = claims.parse_key(reading, namespace)
        if any(matches(key, wanted) for key in referred):
            return wanted, ""
    wanted = typed_names.find_zone(cluster, text, namespace, listed=found)
    others = sorted(str(key) for key in referred if key.name == wanted.name)
    if others and wanted not in referred:
        return wanted, f"No RecordSet is in Zone {'/'.join(wanted)}. Do you mean --zone {' or '.join(others)}?"
    return wanted, ""


def select_records(records: Iterable[ClaimedRecord], tests: Sequence[Test]) -> list[ClaimedRecord]:
    """Return the records that pass all tests."""
    return [record for record in records if all(test(record) for test in tests)]


def in_zone(wanted: ObjectKey) -> Test:
    """Return the filter for the Zone of --zone."""
    return lambda record: matches(record.zone, wanted)


def owned_by(text: str, namespace: str, records: list[ClaimedRecord]) -> Test:
    """Return the filter for --owner: the name of an object, or else a full DNS name."""
    for reading in (text, typed_names.without_kind("recordsets", text)):
        wanted = claims.parse_key(reading, namespace)
        if owners := {record.owner for record in records if matches(record.owner, wanted)}:
            return lambda record: record.owner in owners
    within, typed = claims.parse_key(typed_names.without_kind("recordsets", text), namespace)
    name = typed_names.dns_name(typed)
    return lambda record: record.name == name and within in ("", record.owner.namespace)


def points_to(text: str) -> Test:
    """Return whether a record has an address, an address of a network, or a host name as its target.

    While an edit is unfinished, DNS may still have the values from before it, so these count too.
    """
    try:
        network = ipaddress.ip_network(text, strict=False)
    except ValueError:
        if "/" in text:
            raise CommandError(
                f"--points-to {text}: write an address, a network such as 192.0.2.0/24, or a host name"
            ) from None
        host = text.lower().rstrip(".")
        return lambda record: any(_ends_with(value, host) for value in (*record.values, *record.old_values))
    return lambda record: (
        record.type in {"A", "AAAA"} and any(_within(value, network) for value in (*record.values, *record.old_values))
    )


def _ends_with(value: str, host: str) -> bool:
    return bool(value.strip()) and value.rsplit(maxsplit=1)[-1].rstrip(".").lower() == host


def describe_unfinished(records: Iterable[ClaimedRecord], found: Iterable[ClaimedRecord]) -> str:
    """Return what a search by value may have missed, or "". The status of a generated RecordSet has no old values."""
    shown = {record.owner for record in found}
    names = [record.name for record in records if record.may_have_old_values and record.owner not in shown]
    if not names:
        return ""
    others = count(len(names), "other record set has", "other record sets have")
    listed = ", ".join(names[:_NAMED]) + (" and more" if names[_NAMED:] else "")
    return f"{others} an unfinished change, so DNS may still answer with earlier values: {listed}."


def _within(address: str, network: ipaddress.IPv4Network | ipaddress.IPv6Network) -> bool:
    try:
        return ipaddress.ip_address(address) in network
    except ValueError:
        return False


def matches(key: ObjectKey, wanted: ObjectKey) -> bool:
    """Return True if a key is the wanted one. The namespace "" is any."""
    return key.name == wanted.name and wanted.namespace in ("", key.namespace)
