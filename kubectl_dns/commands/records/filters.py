"""The filters of `kubectl dns records`."""

import ipaddress
from collections.abc import Callable
from dataclasses import dataclass
from fnmatch import fnmatchcase

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.inputs import typed_names
from kubectl_dns.objects import claims
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.terminal.errors import CommandError

Test = Callable[[ClaimedRecord], bool]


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
            tests.append(lambda one: _matches_pattern(one.name, wanted))
        if type_ := self.type.upper():
            tests.append(lambda one: one.type == type_)
        if state := self.state.lower():
            tests.append(lambda one: one.summary.state.lower() == state)
        if self.points_to:
            tests.append(points_to(self.points_to))
        if self.problems:
            tests.append(lambda one: bool(one.problem))
        return tests

    def matches_name(self, name: str) -> bool:
        """Return True if a full name fits the pattern, or there is none."""
        return not self.pattern or _matches_pattern(name, typed_names.dns_name(self.pattern))


def _matches_pattern(name: str, pattern: str) -> bool:
    return fnmatchcase(name, pattern) or name == pattern


def zone(cluster: Cluster, text: str, namespace: str, found: list[Document]) -> tuple[ZoneKey, str]:
    """Return the Zone of --zone, and a hint if another one may be meant.

    A name that RecordSets refer to comes first, even if there is no such Zone.
    """
    referred = set(map(claims.zone_of, found))
    for reading in (text, typed_names.without_kind("zones", text)):
        wanted = claims.named(reading, namespace)
        if any(matches(one, wanted) for one in referred):
            return wanted, ""
    wanted = typed_names.find_zone(cluster, text, namespace, listed=found)
    if wanted not in referred and (others := sorted("/".join(one) for one in referred if one[1] == wanted[1])):
        return wanted, f"No RecordSet is in Zone {'/'.join(wanted)}. Do you mean --zone {' or '.join(others)}?"
    return wanted, ""


def owned_by(text: str, namespace: str, records: list[ClaimedRecord]) -> Test:
    """Return the filter for --owner: the name of an object, or else a full DNS name."""
    for reading in (text, typed_names.without_kind("recordsets", text)):
        wanted = claims.named(reading, namespace)
        if owners := {one.owner for one in records if matches(one.owner, wanted)}:
            return lambda one: one.owner in owners
    within, typed = claims.named(typed_names.without_kind("recordsets", text), namespace)
    name = typed_names.dns_name(typed)
    return lambda one: one.name == name and within in ("", one.owner[0])


def points_to(text: str) -> Test:
    """Return whether a record has an address, an address of a network, or a host name as its target."""
    try:
        network = ipaddress.ip_network(text, strict=False)
    except ValueError:
        if "/" in text:
            raise CommandError(
                f"--points-to {text}: write an address, a network such as 192.0.2.0/24, or a host name"
            ) from None
        host = text.lower().rstrip(".")
        return lambda one: any(value.split()[-1].rstrip(".").lower() == host for value in one.values if value)
    return lambda one: (
        one.type in {"A", "AAAA"} and not one.alias and any(_within(value, network) for value in one.values)
    )


def _within(address: str, network: ipaddress.IPv4Network | ipaddress.IPv6Network) -> bool:
    try:
        return ipaddress.ip_address(address) in network
    except ValueError:
        return False


def matches(key: tuple[str, str], wanted: tuple[str, str]) -> bool:
    """Return True if a key is the wanted one. The namespace "" is any."""
    return key[1] == wanted[1] and wanted[0] in ("", key[0])
