"""Rules for the spec of a Zone."""

from collections.abc import Container, Iterable, Iterator
from typing import Any

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.zone import AllowedRecords, AllowedRecordSetsRule, NamePattern, Quota, Zone
from libdnsapi.api.meta import JsonObject
from libdnsapi.contract.cel.engine import Deadline, unlimited
from libdnsapi.contract.specs.pattern_budget import TOO_COSTLY, PatternBudget
from libdnsapi.contract.specs.payloads import payload_problems
from libdnsapi.contract.specs.references import reference_problems
from libdnsapi.contract.specs.selectors import selector_problems
from libdnsapi.contract.specs.versions import Declared
from libdnsapi.contract.targets import Target
from libdnsapi.dns.names import domain_name_problem
from libdnsapi.dns.problems import Problem
from libdnsapi.rules.access.exceptions import exception_problem
from libdnsapi.rules.access.patterns import pattern_problem
from libdnsapi.rules.access.placeholders import parse_pattern
from libdnsapi.rules.zones.active_passive import check_active_passive
from libdnsapi.rules.zones.followers import follows_problems

_KNOWN_TYPES = frozenset(t.value for t in RecordType)
"""The core record types. A Provider's supportedTypes can only be a part of them."""
MAX_ENTRIES = 1000
"""The maximum number of records entries in all rules of a Zone.

Each RecordSet of another namespace is matched against them.
"""
MAX_EXCEPTION_CHARACTERS = 100_000
"""The maximum length of all exceptions of a Zone together. Each ZoneGrant has a copy of those that apply to it."""


def zone_problems(
    zone: Zone, document: JsonObject, declared: Declared, deadline: Deadline = unlimited, old: JsonObject | None = None
) -> Iterator[Problem]:
    """Yield the problems of a Zone. `document` is the same object as it was written, and `old` the stored one."""
    yield from _domain_name_problems(zone.spec.domain_name)
    yield from reference_problems("spec.zoneClassRef", zone.spec.zone_class_ref)
    yield from follows_problems(zone)
    yield from check_active_passive(zone.spec.active_passive, zone.spec.provider.name, zone.spec.domain_name)
    yield from declared.problems
    yield from _allowed_record_sets_problems(zone.spec.allowed_record_sets or (), list_patterns(old))
    yield from check_quotas(zone.spec.quotas or ())
    yield from payload_problems(declared.version, Target.ZONE, document, deadline)


def list_patterns(document: dict[str, Any] | None) -> set[str]:
    """Return the name patterns of a stored Zone or ClusterDNSProvider."""
    try:
        spec = (document or {})["spec"]
        entries = [entry for rule in spec.get("allowedRecordSets", ()) for entry in rule["records"]]
        return {entry["name"]["pattern"] for entry in entries or [spec["allowedRecords"]]}
    except AttributeError, KeyError, TypeError:  # it has none, or is a malformed old manifest of a plan
        return set()


def check_name_pattern(pattern: str, stored: Container[str]) -> str | None:
    """Return why a rule cannot have a pattern, or None. A stored one may be older than placeholders."""
    misplaced = parse_pattern(pattern).problem
    return pattern_problem(pattern) or (None if pattern in stored else misplaced)


def check_exceptions(path: str, names: NamePattern, budget: PatternBudget) -> Iterator[Problem]:
    """Yield the problems of the exceptions of an entry's `name`, which is at `path`."""
    for position, exception in enumerate(names.except_ or ()):
        if budget.is_used_up:
            return
        budget.spend(exception)
        if wrong := exception_problem(exception) or (budget.is_used_up and TOO_COSTLY):
            yield Problem(f"{path}.except[{position}]", wrong)


def check_exceptions_size(entries: Iterable[NamePattern]) -> str | None:
    """Return why the exceptions of one Zone are too long, or None."""
    length = sum(len("".join(names.except_ or ())) for names in entries)
    if length <= MAX_EXCEPTION_CHARACTERS:
        return None
    return f"must have at most {MAX_EXCEPTION_CHARACTERS} characters in all exceptions, has {length}"


def check_quotas(quotas: tuple[Quota, ...]) -> Iterator[Problem]:
    """Yield the problems of the quotas of a Zone or ClusterDNSProvider."""
    for position, quota in enumerate(quotas):
        path, selector = f"spec.quotas[{position}]", quota.namespaces.selector
        if any(quota.name == earlier.name for earlier in quotas[:position]):
            yield Problem(f"{path}.name", f'"{quota.name}" is the name of an earlier entry')
        if selector.is_empty:
            yield Problem(f"{path}.namespaces.selector", "must not be empty: select the namespaces by a label")
        yield from selector_problems(f"{path}.namespaces.selector", selector)
        if quota.per_namespace is None and quota.total is None and quota.disposable is None:
            yield Problem(path, "has no effect: set perNamespace, total or disposable")


def _domain_name_problems(domain: str) -> Iterator[Problem]:
    if wrong := domain_name_problem(domain):
        yield Problem("spec.domainName", wrong)


def _allowed_record_sets_problems(rules: tuple[AllowedRecordSetsRule, ...], stored: set[str]) -> Iterator[Problem]:
    entries = sum(len(rule.records) for rule in rules)
    if entries > MAX_ENTRIES:
        yield Problem(
            "spec.allowedRecordSets", f"must have at most {MAX_ENTRIES} records entries in all, has {entries}"
        )
        return
    if too_long := check_exceptions_size(records.name for rule in rules for records in rule.records):
        yield Problem("spec.allowedRecordSets", too_long)
        return
    budget = PatternBudget()
    for position, rule in enumerate(rules):
        path = f"spec.allowedRecordSets[{position}]"
        selector = rule.namespaces.selector
        if selector.is_empty:
            text = "must not be empty: a zone cannot be opened to all namespaces, select them by a label"
            yield Problem(f"{path}.namespaces.selector", text)
        yield from selector_problems(f"{path}.namespaces.selector", selector)
        for number, records in enumerate(rule.records):
            yield from _records_problems(f"{path}.records[{number}]", records, budget, stored)


def _records_problems(path: str, records: AllowedRecords, budget: PatternBudget, stored: set[str]) -> Iterator[Problem]:
    if budget.is_used_up:  # an earlier entry has the problem
        return
    pattern = records.name.pattern
    if pattern not in stored:  # a stored Zone must stay editable
        budget.spend(pattern)
    if wrong := check_name_pattern(pattern, stored) or (budget.is_used_up and TOO_COSTLY):
        yield Problem(f"{path}.name.pattern", wrong)
    yield from check_exceptions(f"{path}.name", records.name, budget)
    for position, name in enumerate(records.types):
        if name not in _KNOWN_TYPES:
            known = ", ".join(RecordType)
            yield Problem(f"{path}.types[{position}]", f'"{name}" is not a record type; write one of {known}')
