"""Checks that all members of a routing group have the same address families (A and AAAA). Pure.

Route 53 routes A and AAAA separately. If only one member has IPv6, it gets all IPv6 clients, even with the weight 0. So
a family begins only if every member has it, or if an object asks for it by name. A published family stays.
"""

from collections.abc import Collection, Sequence
from dataclasses import dataclass

from libdnsapi.api.advice.differences import Difference
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.sources.objects.annotations import SourceFinding
from libdnsapi.sources.objects.endpoints import ALIAS_TYPES, TARGET_TYPES, SourceEndpoint, SourceKey
from libdnsapi.sources.records.members import group_by_identifier
from libdnsapi.sources.records.merged import Content, Merged
from libdnsapi.sources.records.published import leaves_alias_behind, set_key

UNEVEN = "UnevenAddressFamilies"
UNKNOWN_MEMBER = "\U0010ffff"
"""Stands for the identifier of a deleted member that may still answer. It sorts last, so real ones are named first."""


@dataclass(frozen=True, slots=True)
class _Family:
    """The wanted members of one address family."""

    type: RecordType
    members: list[Content]
    lacking: set[str]
    """The identifiers of the group's members that do not have this family."""


def drop_incomplete_families(
    merged: Merged,
    endpoints: Sequence[SourceEndpoint],
    live: Sequence[RecordSet],
    waiting: Collection[str],
    *,
    complete: bool,
) -> None:
    """Drop a new address family that not all members have, unless an object asks for it. Report incomplete families.

    `waiting` are the identifiers of objects without an address. Unless `complete`, there may be further members.
    """
    members = [content for content in merged.contents if content.identifier and content.type in ALIAS_TYPES]
    if not members:
        return
    families = _collect_families(members, live, waiting)
    published = _choose_types(families, live, waiting, complete=complete)
    by_identifier = group_by_identifier(endpoints)
    published |= {member.type for member in members if _is_asked_for(member, by_identifier[member.identifier])}

    for family in families:
        is_published = family.type in published
        if is_published:
            # These members may well have the family, so they are no reason for a warning.
            lacking = family.lacking - {*waiting, UNKNOWN_MEMBER}
        else:
            lacking = family.lacking
            _drop_family(merged, family)
        if lacking:
            finding = _finding(endpoints[0].name, family.type, min(lacking), is_published=is_published)
            for member in members:
                merged.findings += [(source, finding) for source in member.contributors]


def _collect_families(members: Sequence[Content], live: Sequence[RecordSet], waiting: Collection[str]) -> list[_Family]:
    """Return the families that at least one wanted member has, IPv4 first."""
    keys = {member.key for member in members}
    wanted = {member.identifier for member in members}
    for record_set in live:
        # A member that nobody asks for now still answers, for example while its object is held.
        key = set_key(record_set)
        if key.type in ALIAS_TYPES and key.identifier not in wanted:
            keys.add(key)
    identifiers = {*waiting, *(key.identifier for key in keys)} - {""}

    families = []
    for type_ in ALIAS_TYPES:
        of_type = [member for member in members if member.type is type_]
        if of_type:
            having = {key.identifier for key in keys if key.type is type_}
            families.append(_Family(type_, of_type, lacking=identifiers - having))
    return families


def _choose_types(
    families: Sequence[_Family], live: Sequence[RecordSet], waiting: Collection[str], *, complete: bool
) -> set[RecordType]:
    """Return the families that are published even if no object asks for them by name."""
    chosen = set()
    for family in families:
        # Before all objects are read, a member without this family may still appear.
        all_have_it = complete and not family.lacking
        if all_have_it or _is_published(family.type, live):
            chosen.add(family.type)
    if chosen:
        return chosen

    for record_set in live:
        if record_set.spec.type in ALIAS_TYPES and record_set.spec.set_identifier in waiting:
            return set()  # A member that waits for its address still answers for the name.
    # The name needs some answer.
    most_common = min(families, key=lambda family: len(family.lacking))
    return {most_common.type}


def _drop_family(merged: Merged, family: _Family) -> None:
    """Remove the members of a family. An object that is left with nothing keeps the records that it has."""
    dropped = {member.key for member in family.members}
    merged.contents = [content for content in merged.contents if content.key not in dropped]
    served: set[SourceKey] = set()
    for content in merged.contents:
        served.update(content.contributors)
    for member in family.members:
        for source in member.contributors:
            if source not in served:
                merged.refused |= {(source, type_) for type_ in TARGET_TYPES}


def _is_published(type_: RecordType, live: Sequence[RecordSet]) -> bool:
    return any(record_set.spec.type is type_ or leaves_alias_behind(record_set) for record_set in live)


def _is_asked_for(member: Content, endpoints: Sequence[SourceEndpoint]) -> bool:
    """Return True if a person wrote the member's addresses, or named its family. `endpoints` have its identifier."""
    contributors = set(member.contributors)
    for endpoint in endpoints:
        options = endpoint.options
        if endpoint.source not in contributors:
            continue
        if endpoint.type is member.type and endpoint.written is not False:
            return True
        if member.type in options.alias_types:
            return True
        if options.asks_for_ipv6 and member.type is RecordType.AAAA:
            return True
    return False


def _finding(name: str, type_: RecordType, member: str, *, is_published: bool) -> SourceFinding:
    family = "IPv4" if type_ is RecordType.A else "IPv6"
    result = f"the other members get all {family} clients" if is_published else f"no {type_} record is published"
    note = f"{name}: member {member!r} has no {family}, so {result}. Give all members the same address families"
    if member == UNKNOWN_MEMBER:
        note = f"{name}: {type_} records wait for the Zone's delayed deletions, as one may be a member without {family}"
    return SourceFinding(
        UNEVEN, note, warning=is_published, report_after_delay=True, difference=Difference.UNEVEN_FAMILIES
    )
