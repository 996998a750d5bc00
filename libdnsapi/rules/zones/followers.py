"""Which Zone may follow which, and what a follower needs to give its leader's answers.

Admission, core, the engine and `kubectl dns plan` share these rules.
"""

from collections.abc import Iterator, Mapping, Sequence
from types import MappingProxyType

from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.dns.zoneclass import ZoneClass
from libdnsapi.api.domains import is_subdomain, relative_name
from libdnsapi.api.meta import ObjectKey, is_object_name
from libdnsapi.api.provider_table import BUILT_IN
from libdnsapi.api.status.dnssec import SigningState
from libdnsapi.api.status.followers import TOGETHER, FollowerState
from libdnsapi.dns.exclusions import dns_excludes
from libdnsapi.dns.problems import Problem
from libdnsapi.dns.wildcards import TypesAt, ancestors
from libdnsapi.rules.ownership.addresses import ADDRESS_TYPES
from libdnsapi.rules.zones.active_passive import FIELD
from libdnsapi.rules.zones.other_zones import ZoneVisibility, visibility_of

BY_LEADER = "leader"
"""The index of a cache of Zones by the Zone that they follow."""
Classes = Mapping[ObjectKey, ZoneVisibility]
"""The `class_visibility` of ZoneClasses. It counts for Zones that their provider has not reported yet."""
_NO_CLASSES: Classes = MappingProxyType({})
_ROWS = {row.group: row for row in BUILT_IN}
_SERVE = "spec.follows.serve"
UNSIGNED_FOLLOWER = (
    "Zone {leader} is signed, and its follower {follower} is not. While the domain has a DS, validating resolvers "
    "refuse the follower's answers. Remove the DS, and wait until it has expired, before you delegate to the follower."
)


def by_leader(zone: Zone) -> tuple[str, ...]:
    """Return a follower's value in the index `BY_LEADER`."""
    return () if zone.leader_key is None else (str(zone.leader_key),)


def follows_problems(zone: Zone) -> Iterator[Problem]:
    """Yield the problems of `spec.follows` that need no other object."""
    if (follows := zone.spec.follows) is None:
        return
    if follows.namespace not in (None, zone.metadata.namespace):
        yield Problem("spec.follows.namespace", "the leader must be in this Zone's namespace")
    elif not is_object_name(follows.name):
        yield Problem("spec.follows.name", "must be the name of a Zone in this namespace")
    elif follows.name == zone.metadata.name:
        yield Problem("spec.follows.name", "a Zone cannot follow itself")
    if zone.spec.protection is None:
        yield Problem("spec.protection", "is required with spec.follows; write `protection: {}`")
    if zone.spec.active_passive is not None:
        yield Problem(FIELD, "cannot be combined with spec.follows")


def leader_problems(zone: Zone, leader: Zone, classes: Classes = _NO_CLASSES) -> Iterator[Problem]:
    """Yield why a Zone cannot follow this leader."""
    if leader.spec.active_passive is not None:
        yield Problem("spec.follows.name", f"Zone {leader.key} has {FIELD}, so it cannot have a follower")
    if leader.leader_key is not None and leader.key != zone.key:
        text = f"Zone {leader.key} follows {leader.leader_key}, and a leader must not follow another Zone"
        yield Problem("spec.follows.name", text)
    if _visibility(leader, classes) is ZoneVisibility.PRIVATE and _visibility(zone, classes) is ZoneVisibility.PUBLIC:
        yield Problem("spec.follows.name", f"Zone {leader.key} is private, and this Zone would make its records public")


def together_problems(zone: Zone, leader: Zone | None, classes: Classes = _NO_CLASSES) -> Iterator[Problem]:
    """Yield why a Zone cannot serve together with its leader. They do not stop the copying."""
    if not asks_together(zone):
        return
    if leader is not None and leader.spec.domain_name != zone.spec.domain_name:
        yield Problem(_SERVE, f"Together needs one domain, but Zone {leader.key} has {leader.spec.domain_name}")
    for member in filter(None, (zone, leader)):
        if is_private(member, classes):
            yield Problem(_SERVE, f"Together needs two public Zones, but Zone {member.key} is private")
        row = _ROWS.get(member.spec.provider.name)
        if row is not None and not row.can_serve_together:
            text = f"Together changes the apex NS, which Provider {row.group} of Zone {member.key} cannot"
            yield Problem(_SERVE, text)
        may_be_signed = member.status.dnssec is not None and member.status.dnssec.state != SigningState.UNSIGNED
        if asks_signing(member) or may_be_signed:
            yield Problem(_SERVE, f"Together needs unsigned Zones, but Zone {member.key} is or may be signed")


def relation_problems(zone: Zone, others: Sequence[Zone], classes: Classes = _NO_CLASSES) -> Iterator[Problem]:
    """Yield a Zone's problems with its leader and its followers among `others`.

    Refuse an edit only for those that the stored Zone does not have, so that a Zone can be repaired step by step.
    """
    others = [other for other in others if other.key != zone.key]
    leader = next((other for other in others if other.key == zone.leader_key), None)
    followers = [other for other in others if other.leader_key == zone.key]

    if leader is not None:
        yield from leader_problems(zone, leader, classes)
    if zone.spec.follows is not None:
        # If two Zones follow each other, `leader_problems` has said so already.
        chained = [follower for follower in followers if follower is not leader]
        if chained:
            text = f"Zone {chained[0].key} follows this Zone, and a leader must not follow another Zone"
            yield Problem("spec.follows.name", text)
    if zone.spec.active_passive is not None and followers:
        yield Problem(FIELD, f"cannot be set in a leader, and Zone {followers[0].key} follows this Zone")

    yield from together_problems(zone, leader, classes)
    yield from _check_signing(zone, followers)


def _check_signing(zone: Zone, followers: Sequence[Zone]) -> Iterator[Problem]:
    """Refuse to sign while two providers may serve the domain. They would need shared keys (RFC 8901)."""
    if not asks_signing(zone):
        return
    serving = next(filter(_may_serve, (zone, *followers)), None)
    if serving is not None:
        steps = f"set {_SERVE} of Zone {serving.key} to Standby, and wait until Leaving is over"
        yield Problem("spec.dnssec.state", f"a Zone that serves Together cannot be signed; {steps}")


def missing_leader(zone: Zone, others: Sequence[Zone]) -> Iterator[str]:
    """Yield a warning if a Zone's leader is not among `others`."""
    if zone.leader_key not in (None, *(other.key for other in others)):
        yield f"spec.follows.name: Zone {zone.leader_key} does not exist. Nothing is copied until it does."


def override_refusal(
    follower: ObjectKey, namespace: str, wanted: str, originals: Sequence[tuple[ObjectKey, str]]
) -> str | None:
    """Return why a namespace may not have a type at a follower's name, given the leader's RecordSets there."""
    if namespace == follower.namespace or any(
        (key.namespace, type_) == (namespace, wanted) for key, type_ in originals
    ):
        return None
    for key, type_ in originals:
        shares_clients = type_ == wanted or dns_excludes(type_, wanted) or {type_, wanted} <= ADDRESS_TYPES
        if shares_clients and key.namespace != namespace:
            return (
                f"RecordSet {key} has this name in the leader. Only that namespace and the Zone's own can override it."
            )
    return None


def class_visibility(zone_class: ZoneClass) -> ZoneVisibility:
    """Return the visibility of a class's zones, as far as the class tells it."""
    if zone_class.spec.parameters.get("zoneType") == "Private":
        return ZoneVisibility.PRIVATE
    row = _ROWS.get(zone_class.spec.provider.name)
    return ZoneVisibility.PUBLIC if row is not None and row.has_visibility_in_class else ZoneVisibility.UNKNOWN


def asks_together(zone: Zone) -> bool:
    """Return True if a Zone has `serve: Together`."""
    return zone.spec.follows is not None and zone.spec.follows.serve == TOGETHER


def asks_signing(zone: Zone) -> bool:
    """Return True if a Zone has `dnssec.state: Signed`."""
    return zone.spec.dnssec is not None and zone.spec.dnssec.state == "Signed"


def is_private(zone: Zone, classes: Classes) -> bool:
    """Return True if a Zone's status or class says that it is private."""
    return _visibility(zone, classes) is ZoneVisibility.PRIVATE


def _may_serve(zone: Zone) -> bool:
    seen = zone.status.following
    return asks_together(zone) or (
        seen is not None and (bool(seen.name_servers) or seen.state is FollowerState.LEAVING)
    )


def _visibility(zone: Zone, classes: Classes) -> ZoneVisibility:
    reported = visibility_of(zone)
    return classes.get(zone.class_key, reported) if reported is ZoneVisibility.UNKNOWN else reported


def lacks_address(server: str, domain: str, types_at: TypesAt) -> bool:
    """Return True for a name server inside a zone that has no address there. `types_at` gets relative names.

    A wildcard does not count, because it has the address of something else.
    """
    if not is_subdomain(server, domain):
        return False
    name = relative_name(server, domain)
    is_delegated = server != domain and any("NS" in types_at(ancestor) for ancestor in (name, *ancestors(name)))
    return not is_delegated and {"A", "AAAA"}.isdisjoint(types_at(name))
