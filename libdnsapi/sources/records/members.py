"""The record sets of one name by set identifier. Pure.

Endpoints with the same identifier are merged, and the oldest object's routing policy is used. A simple record set and
members of its type exclude each other, as do a CNAME and other types. Then the published one wins, otherwise the oldest
object's. The other objects keep what they have, so a name switches only when all its objects ask for that.
"""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.sources.objects.endpoints import SourceEndpoint, interchangeable
from libdnsapi.sources.pipelines.routing import ZonePlacement
from libdnsapi.sources.records.contents import age, merge
from libdnsapi.sources.records.merged import Content, Merged
from libdnsapi.sources.records.published import SetKey, group_by_source, has_record, set_key

CONFLICT = "RoutingPolicyConflict"


def merge_members(
    name: str, placement: ZonePlacement, endpoints: Iterable[SourceEndpoint], live: Sequence[RecordSet]
) -> Merged:
    """Return the record sets of a relative name, as `merge` does for one identifier."""
    groups = group_by_identifier(endpoints)
    standing: dict[str, list[RecordSet]] = {}
    for record_set in live:
        standing.setdefault(set_key(record_set).identifier, []).append(record_set)
    given_up: list[RecordSet] = []
    for identifier, record_sets in standing.items():
        if identifier not in groups:
            given_up += record_sets
    given_up_by_source = group_by_source(given_up)

    merged = Merged()
    for identifier, same in groups.items():
        # An object that changes its identifier keeps its precedence and its IPv6 alias.
        earlier: dict[str, RecordSet] = {}
        for source in dict.fromkeys(endpoint.source for endpoint in same):
            earlier |= {old.metadata.name: old for old in given_up_by_source.get(source, ())}
        part = merge(name, placement, same, (*standing.get(identifier, ()), *earlier.values()))
        merged.findings += part.findings
        merged.refused |= part.refused
        for content in part.contents:
            merged.contents.append(_member(merged, name, content, same) if identifier else content)
    if len(groups) > 1:
        _settle(merged, name, groups, {set_key(record_set): has_record(record_set) for record_set in live})
    return merged


def group_by_identifier(endpoints: Iterable[SourceEndpoint]) -> dict[str, list[SourceEndpoint]]:
    """Return the endpoints of each set identifier. That of a simple record set is empty."""
    groups: dict[str, list[SourceEndpoint]] = {}
    for endpoint in endpoints:
        groups.setdefault(endpoint.options.routing.identifier, []).append(endpoint)
    return groups


def _member(merged: Merged, name: str, content: Content, same: list[SourceEndpoint]) -> Content:
    """Return a record set with the set identifier and routing policy of its oldest source object."""
    contributors = set(content.contributors)
    own = sorted((endpoint for endpoint in same if endpoint.source in contributors), key=age)
    first, *others = [endpoint for endpoint in own if _gives(endpoint, content.type)] or own
    wish, policy = first.options.routing, first.options.routing.options()
    note = (
        f"{name}: member {wish.identifier!r} can have only one routing policy. That of {first.source} is used; others "
        "are ignored"
    )
    merged.tell((other.source for other in others if other.options.routing.options() != policy), CONFLICT, note)
    options = content.fields.get("options")
    fields = {**content.fields, "options": {**(options if isinstance(options, dict) else {}), **policy}}
    return replace(content, fields=fields, identifier=wish.identifier)


def _gives(endpoint: SourceEndpoint, type_: RecordType) -> bool:
    """Whether an endpoint can be the origin of a record set: a host name may have become an alias."""
    aliases = endpoint.options.alias_types or interchangeable(RecordType.CNAME)
    return endpoint.type is type_ or (endpoint.type is RecordType.CNAME and type_ in aliases)


def _settle(merged: Merged, name: str, groups: dict[str, list[SourceEndpoint]], live: dict[SetKey, bool]) -> None:
    """Refuse record sets that conflict with others of their name. `live` says which RecordSets may have a record.

    The addresses of one identifier start together, or IPv6 clients would get another policy than the others.
    """
    units: dict[tuple[str, tuple[RecordType, ...]], list[Content]] = {}
    for content in merged.contents:
        units.setdefault((content.identifier, interchangeable(content.type)), []).append(content)

    def rank(unit: list[Content]) -> tuple[object, ...]:
        """Put first what may have a record, then what has a RecordSet, then the oldest object's."""
        exists = any(content.key in live for content in unit)
        may_have_record = any(live.get(content.key) for content in unit)
        identifier = unit[0].identifier
        return not may_have_record, not exists, min(map(age, groups[identifier])), identifier

    winners: dict[tuple[RecordType, bool], Content] = {}
    merged.contents = []
    for unit in sorted(units.values(), key=rank):
        lost_to = _find_conflicts(unit, winners.values())
        for content in unit:
            if content.key in lost_to:
                _refuse(merged, name, content, lost_to[content.key])
            elif lost_to and content.key not in live:
                # It does not start without the other address of its identifier.
                _refuse(merged, name, content, next(iter(lost_to.values())))
            else:
                merged.contents.append(content)
                winners.setdefault((content.type, bool(content.identifier)), content)


def _find_conflicts(contents: list[Content], winners: Collection[Content]) -> dict[SetKey, Content]:
    """Return the record sets that a winner excludes, each with the last such winner."""
    lost_to = {}
    for content in contents:
        for winner in winners:
            if winner.key.excludes(content.key):
                lost_to[content.key] = winner
    return lost_to


def _refuse(merged: Merged, name: str, content: Content, winner: Content) -> None:
    is_mixed = bool(content.identifier) != bool(winner.identifier) and content.type is winner.type
    remedy = "Give all objects of the name a set identifier, or none" if is_mixed else "A CNAME excludes other types"
    note = (
        f"{name}: {content.key} is not published, because {winner.contributors[0]} asks for {winner.key}. {remedy}."
        " Published records stay"
    )
    merged.refuse(content.contributors, content.type, CONFLICT, note)
