"""Checks that all members of a routing group have the same address families (A and AAAA). Pure.

Route 53 routes A and AAAA separately. If only one member has IPv6, it gets all IPv6 clients, even with the weight 0. So
a family begins only if every member has it, or if an object asks for it by name. A published family stays.
"""

from collections.abc import Collection, Sequence

from libdnsapi._sources.objects.annotations import SourceFinding
from libdnsapi._sources.objects.endpoints import ALIAS_TYPES, TARGET_TYPES, SourceEndpoint
from libdnsapi._sources.records.contents import Content, Merged
from libdnsapi._sources.records.published import leaves_alias_behind, set_key
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.externaldns._differences import Difference

UNEVEN = "UnevenAddressFamilies"
UNKNOWN_MEMBER = "\U0010ffff"
"""Stands for the identifier of a deleted member that may still answer. It sorts last, so real ones are named first."""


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
    members = [one for one in merged.contents if one.identifier and one.type in ALIAS_TYPES]
    if not members:
        return
    keys = {one.key for one in members}
    wanted = {key.identifier for key in keys}
    keys |= {key for key in map(set_key, live) if key.type in ALIAS_TYPES and key.identifier not in wanted}
    everybody = {*waiting, *(key.identifier for key in keys)} - {""}
    families = {type_: some for type_ in ALIAS_TYPES if (some := [one for one in members if one.type is type_])}
    lacking = {type_: everybody - {key.identifier for key in keys if key.type is type_} for type_ in families}
    given = {type_ for type_ in families if (complete and not lacking[type_]) or _is_published(type_, live)}
    if not given and not any(one.spec.type in ALIAS_TYPES and one.spec.set_identifier in waiting for one in live):
        given = {min(families, key=lambda type_: len(lacking[type_]))}  # the name needs some answer
    given |= {one.type for one in members if _is_asked_for(one, endpoints)}
    for type_, some in families.items():
        if type_ not in given:
            merged.contents = [one for one in merged.contents if one not in some]
            served = {source for one in merged.contents for source in one.contributors}
            left = {source for one in some for source in one.contributors} - served
            merged.refused |= {(source, each) for source in left for each in TARGET_TYPES}
        if without := lacking[type_] - ({*waiting, UNKNOWN_MEMBER} if type_ in given else set()):
            finding = _finding(endpoints[0].name, type_, min(without), is_published=type_ in given)
            merged.findings += [(source, finding) for one in members for source in one.contributors]


def _is_published(type_: RecordType, live: Sequence[RecordSet]) -> bool:
    return any(one.spec.type is type_ or leaves_alias_behind(one) for one in live)


def _is_asked_for(member: Content, endpoints: Sequence[SourceEndpoint]) -> bool:
    """Return True if a person wrote the member's addresses, or named its family."""
    return any(
        (one.type is member.type and one.written is not False)
        or member.type in one.options.alias_types
        or (one.options.asks_for_ipv6 and member.type is RecordType.AAAA)
        for one in endpoints
        if one.source in member.contributors and one.options.routing.identifier == member.identifier
    )


def _finding(name: str, type_: RecordType, member: str, *, is_published: bool) -> SourceFinding:
    family = "IPv4" if type_ is RecordType.A else "IPv6"
    result = f"the other members get all {family} clients" if is_published else f"no {type_} record is published"
    note = f"{name}: member {member!r} has no {family}, so {result}. Give all members the same address families"
    if member == UNKNOWN_MEMBER:
        note = f"{name}: {type_} records wait for the Zone's delayed deletions, as one may be a member without {family}"
    return SourceFinding(
        UNEVEN, note, warning=is_published, report_after_delay=True, difference=Difference.UNEVEN_FAMILIES
    )
