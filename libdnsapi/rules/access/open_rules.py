"""Finds the rules that give all namespaces power over each other's names, or all room in the zone. Pure.

A rule for all namespaces is meant for host names, of which each has one owner. But `_acme-challenge.shop` gives
certificates for `shop`, and NS or DS at `shop` decides whether that host answers, whichever namespace owns it.
"""

import re
from collections.abc import Collection, Iterator

from libdnsapi.api.dns.zone import AllowedNamespaces, NamePattern, ZoneSpec
from libdnsapi.api.externaldns.dnsprovider import DEFAULT_TYPES, ClusterDNSProviderSpec
from libdnsapi.api.source_metadata.names import ORDINARY_NAMES
from libdnsapi.rules.access.exceptions import is_excepted
from libdnsapi.rules.access.patterns import matches_fully
from libdnsapi.rules.access.policy import covers
from libdnsapi.rules.access.team_names import NAME_LABEL

_CHALLENGE = "_acme-challenge"
_CHALLENGE_TYPES = frozenset({"TXT", "CNAME"})
"""A certificate authority follows a CNAME to the token."""
_ANY_HOSTS = ("x", "0-any-host.9z.y")
"""Hosts that nobody lists. Exceptions that have their challenges are meant for the challenges of all hosts."""
_DANGERS = {
    "NS": "delegate another team's name with NS",
    "DS": "take another team's signed zone offline with DS",
}
_NEW_NAMESPACE = {NAME_LABEL: "<new>"}
"""The labels of a namespace that nobody has labelled. No selector can list this name."""

_QUOTED = re.compile(r"\\Q(.*?)(?:\\E|\Z)|\\.", re.DOTALL)
_STRUCTURE = r"\(\?[imsU-]*[:)]|\(\?P?<\w+>|\{\d+(?:,\d*)?\}|\\[AzbB]|[()|^$*+?]"
_CHARACTER = r"\[\^?\]?(?:\[:\^?[a-z]+:\]|\\.|[^\]])*\]?|\\[pPx]\{[\w^]*\}|\\x\w\w|\\[pP]\w|\\?."
_TOKEN = re.compile(rf"{_STRUCTURE}|(?P<character>{_CHARACTER})", re.DOTALL)
"""The parts of a pattern in RE2's syntax (https://github.com/google/re2/wiki/Syntax)."""


def selects_all(namespaces: AllowedNamespaces) -> bool:
    """Return True if a namespace needs no label and no special name, even if the selector leaves out a few."""
    selector = namespaces.selector
    return not selector.is_empty and selector.matches(_NEW_NAMESPACE)


def lacks_quota(spec: ZoneSpec) -> bool:
    """Return True if any namespace may publish any number of host names."""
    for quota in spec.quotas or ():
        has_limit = quota.per_namespace is not None or quota.total is not None
        if has_limit and selects_all(quota.namespaces):
            return False
    for rule in spec.allowed_record_sets or ():
        if selects_all(rule.namespaces) and any(_covers_any_host(entry.name) for entry in rule.records):
            return True
    return False


def _covers_any_host(names: NamePattern) -> bool:
    return any(covers(names, host) for host in _ANY_HOSTS)


def warn_of_open_rules(spec: ZoneSpec) -> Iterator[str]:
    """Yield a warning for each entry that gives all namespaces `_acme-challenge`, NS or DS without a placeholder."""
    for position, rule in enumerate(spec.allowed_record_sets or ()):
        if not selects_all(rule.namespaces):
            continue
        for number, entry in enumerate(rule.records):
            if danger := _describe_danger(entry.name, entry.types):
                yield (
                    f"spec.allowedRecordSets[{position}].records[{number}] {danger}. "
                    "Give that in a rule that selects one team, or put {namespace} into the pattern."
                )


def warn_of_open_pipeline(spec: ClusterDNSProviderSpec) -> Iterator[str]:
    """Yield the same warning for the rule that a managed pipeline gives its Zones."""
    records = spec.allowed_records
    if records is None or spec.allowed_namespaces is None or not selects_all(spec.allowed_namespaces):
        return
    names = records.name or NamePattern(pattern=ORDINARY_NAMES)
    if danger := _describe_danger(names, records.types or DEFAULT_TYPES):
        yield f"spec.allowedRecords {danger}. Narrow its pattern and types, or spec.allowedNamespaces."


def _describe_danger(names: NamePattern, types: Collection[str]) -> str:
    """Return what any namespace can do with an entry, or ""."""
    dangers = []
    if not _CHALLENGE_TYPES.isdisjoint(types) and _covers_a_challenge(names):
        dangers.append(f"get certificates for another team's name with {_CHALLENGE}")
    for type_, danger in _DANGERS.items():
        if type_ in types and _matches_a_name_that_begins(names.pattern, ""):
            dangers.append(danger)
    return f"lets every namespace {', and '.join(dangers)}" if dangers else ""


def _covers_a_challenge(names: NamePattern) -> bool:
    if covers(names, _CHALLENGE):
        return True
    excepts_all_hosts = all(is_excepted(names, f"{_CHALLENGE}.{host}") for host in _ANY_HOSTS)
    return not excepts_all_hosts and _matches_a_name_that_begins(names.pattern, f"{_CHALLENGE}.")


def _matches_a_name_that_begins(pattern: str, beginning: str) -> bool:
    r"""Return True if a pattern matches this text followed by some host name, without the help of a placeholder.

    RE2 has no partial match. So each character of the pattern may also match the end of the text: `ab` becomes
    `(?:a|\z)(?:b|\z)`, which matches "", "a" and "ab".
    """
    without_quotes = _QUOTED.sub(_escape_quoted, pattern)
    return matches_fully(_TOKEN.sub(_allow_end_of_text, without_quotes), beginning)


def _escape_quoted(token: re.Match[str]) -> str:
    return token[0] if token[1] is None else re.escape(token[1])


def _allow_end_of_text(token: re.Match[str]) -> str:
    # A brace begins a placeholder. An underscore is in no host name, so `.+[.]_domainkey` gives no certificate.
    if token["character"] in (None, "{", "_"):
        return token[0]
    return rf"(?:{token[0]}|\z)"
