"""When a follower begins to serve together with its leader, and when it has left."""

from collections.abc import Iterator
from datetime import datetime, timedelta

from core_controller.zoneunit.facts.follower_partners import ServingPartner
from core_controller.zoneunit.plan.acceptance.child_zones import values_in
from core_controller.zoneunit.plan.acceptance.follower_answers import describe_listed_servers, find_differences
from core_controller.zoneunit.snapshot import ParentClaim, UnitSnapshot
from libdnsapi.api._dnssec import SIGNED
from libdnsapi.api.dns._child_report import server_names
from libdnsapi.api.dns._dnssec import DNSSEC
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.dns.zoneunit import ZoneTarget
from libdnsapi.api.names import IGNORE_DELEGATIONS_ANNOTATION
from libdnsapi.contract._follower_copies import AUTOMATIC_TTL
from libdnsapi.dns._child_zones import is_failing
from libdnsapi.dns._followers import asks_signing, together_problems

WAY_OUT = f'To stop waiting and risk failed queries, set the annotation {IGNORE_DELEGATIONS_ANNOTATION}: "true".'


def with_servers(snapshot: UnitSnapshot, target: ZoneTarget) -> ZoneTarget:
    """Return a zone's desired state with the Zones that serve together, and their name servers."""
    serving_partners, own = snapshot.serving_partners, snapshot.own_partner
    if own is None:
        return target
    is_joined = serving_partners.has_joined(own) or _may_join(snapshot, own)
    is_member = is_joined or own.name == own.leader or (bool(own.members) and not _has_left(snapshot, own))
    members = (serving_partners.members(own) if is_member else ()) or None
    servers = serving_partners.additional(own) if is_joined or (members and own.name == own.leader) else None
    return target.model_copy(update={"serving_zones": members, "additional_name_servers": servers})


def allowed_signing(snapshot: UnitSnapshot, zone: Zone) -> DNSSEC | None:
    """Return `spec.dnssec`. While Zones serve together or ask to, a new request to sign only watches."""
    serving_partners, own = snapshot.serving_partners, snapshot.own_partner
    allowed = own.unit.spec.zone.dnssec if own is not None and own.unit is not None else None
    if own is None or not asks_signing(zone) or (allowed is not None and allowed.state == SIGNED):
        return zone.spec.dnssec
    is_asked = any(serving_partners.wants(one) and one.leader == own.name for one in serving_partners.zones.values())
    return DNSSEC() if is_asked or serving_partners.members(own) else zone.spec.dnssec


def obstacles(snapshot: UnitSnapshot, zone: Zone) -> Iterator[str]:
    """Yield why a follower cannot serve together with its leader, apart from its records."""
    for problem in together_problems(zone, snapshot.leader):
        yield f"{problem}."
    own = snapshot.own_partner
    if (
        own is None
        or not snapshot.serving_partners.wants(own)
        or (leader := snapshot.serving_partners.zones.get(own.leader)) is None
    ):
        return
    for one, other in ((own, leader), (leader, own)):
        is_unread = one.zone.spec.dnssec is not None and one.zone.status.dnssec is None
        if not one.servers or is_failing(one.zone) or is_unread or one.leader != leader.name:
            yield f"Together waits for Zone {one.zone.key}; see its status."
        elif snapshot.serving_partners.has_joined(own) and not one.lists(other):
            yield _apex_wait(one)
        elif one.is_signed:
            yield f"Together needs unsigned Zones, but Zone {one.zone.key} is signed at its provider."
        elif not snapshot.serving_partners.has_joined(own) and _is_signing_unread(one):
            remedy = "If this lasts, check its rights at the provider, then run `kubectl dns reconcile` for it."
            yield f"Together waits until the signing of Zone {one.zone.key} is read. {remedy}"


def _is_signing_unread(one: ServingPartner) -> bool:
    """Return True until it is reported. A controller of an earlier release reports none, and only guards itself."""
    if one.unit is None or not one.unit.spec.zone.is_compared:
        return True
    if one.report.answers is None:
        return one.unit.status.observed_generation != one.unit.metadata.generation
    return one.answers.signed is None


def _may_join(snapshot: UnitSnapshot, own: ServingPartner) -> bool:
    is_wanted = snapshot.serving_partners.wants(own) and own.leader in snapshot.serving_partners.zones
    is_equal = snapshot.is_equal and not any(find_differences(snapshot, own.zone))
    return is_wanted and is_equal and not any(obstacles(snapshot, own.zone))


def _has_left(snapshot: UnitSnapshot, own: ServingPartner) -> bool:
    if not snapshot.serving_partners.is_leaving(own) or own.additional is not None:
        return False
    until = leaving_until(snapshot, own)
    return snapshot.serving_partners.is_forced(own) or (until is not None and until <= snapshot.now)


def leaving_until(snapshot: UnitSnapshot, own: ServingPartner) -> datetime | None:
    """Return when no resolver has a leaving follower's servers with the others. None until they are removed."""
    if any(removals(snapshot, own)):
        return None
    claims = (one.claim for one in _delegations(snapshot, own) if one.claim is not None)
    ttl = max((claim.spec.ttl or AUTOMATIC_TTL for claim in claims), default=-1)
    stored = own.zone.status.following.until if own.zone.status.following is not None else None
    delegated = stored or snapshot.now.replace(microsecond=0) + timedelta(seconds=ttl + 1)
    apexes = (one.apex.cached_until for one in snapshot.serving_partners.zones.values() if one.name in own.members)
    return max((delegated, *filter(None, apexes)))


def removals(snapshot: UnitSnapshot, own: ServingPartner) -> Iterator[str]:
    """Yield the removals that a leaving follower waits for. Once its time runs, edits of other records do not count."""
    serving_partners, others = snapshot.serving_partners, set[str]()
    is_timed = own.zone.status.following is not None and own.zone.status.following.until is not None
    for name in own.members:
        if (one := serving_partners.zones.get(name)) is None or one.unit is None:
            yield f"Zone {snapshot.key.namespace}/{name} or its ledger is missing, and may still list this Zone."
            continue
        others |= one.servers - own.servers
        extra = server_names((*one.apex.added, *(one.additional or ()))).difference(serving_partners.additional(one))
        is_observed = is_timed or one.unit.status.observed_generation == one.unit.metadata.generation
        if extra or not (one.servers and is_observed):
            yield _apex_wait(one)
    for other in filter(None, map(serving_partners.zones.get, own.members)):
        if other is not own and (steps := describe_listed_servers(other, own)):
            yield f"dnsapi removes only the name servers that this ledger has added. {steps}"
    for parent in _delegations(snapshot, own):
        reports = (one for one in parent.zone.status.child_zones or () if one.domain_name == own.zone.spec.domain_name)
        items = [values_in(place.item) for place in parent.placed if place.item is not None and not place.is_clean]
        sets = (*items, *(one.name_servers or () for one in reports if items))
        is_mixed = any(own.servers.intersection(one) and others.intersection(one) for one in sets)
        if is_mixed or not (is_timed or all(place.is_settled for place in parent.placed)):
            yield f"Waiting for the delegation of RecordSet {parent.key} to change; see its status."


def _delegations(snapshot: UnitSnapshot, own: ServingPartner) -> Iterator[ParentClaim]:
    """Yield the delegations that follow one of the serving Zones, and their copies."""
    keys = {(snapshot.key.namespace, name) for name in own.members}
    claims = [one.claim for one in snapshot.parents if one.claim is not None and one.claim.spec.type is RecordType.NS]
    originals = {claim.key for claim in claims if claim.child_key in keys}
    copies = {claim.key for claim in claims if claim.original_key in originals}
    return (one for one in snapshot.parents if one.key in originals | copies)


def _apex_wait(one: ServingPartner) -> str:
    return f"Waiting for the apex NS of Zone {one.zone.key} to change. {one.apex.problem or ''}".rstrip()
