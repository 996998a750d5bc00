"""When a follower begins to serve together with its leader, and when it has left."""

from collections.abc import Iterator
from datetime import datetime, timedelta

from core_controller.zoneunit.facts.follower_partners import ServingPartner
from core_controller.zoneunit.plan.acceptance.child_zones import values_in
from core_controller.zoneunit.plan.acceptance.follower_answers import describe_listed_servers, find_differences
from core_controller.zoneunit.snapshot import ParentClaim, UnitSnapshot
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.fields.child_report import server_names
from libdnsapi.api.dns.fields.dnssec import DNSSEC
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.dns.zoneunit import ZoneTarget
from libdnsapi.api.names import IGNORE_DELEGATIONS_ANNOTATION
from libdnsapi.api.status.dnssec import SIGNED
from libdnsapi.contract.follower_copies import AUTOMATIC_TTL
from libdnsapi.rules.zones.children import is_failing
from libdnsapi.rules.zones.followers import asks_signing, together_problems

WAY_OUT = f'To stop waiting and risk failed queries, set the annotation {IGNORE_DELEGATIONS_ANNOTATION}: "true".'


def with_servers(snapshot: UnitSnapshot, target: ZoneTarget) -> ZoneTarget:
    """Return a zone's desired state with the Zones that serve together, and their name servers."""
    serving_partners = snapshot.serving_partners
    own = snapshot.own_partner
    if own is None:
        return target

    members: tuple[str, ...] = ()
    servers = None
    # Only joining needs equal records. A follower that falls behind later loses no server.
    if serving_partners.has_joined(own) or _may_join(snapshot, own):
        members = serving_partners.members(own)
        servers = serving_partners.additional(own)
    elif own.name == own.leader:
        members = serving_partners.members(own)
        servers = serving_partners.additional(own) if members else None
    elif own.members and not _has_left(snapshot, own):
        # A leaving follower adds no server. It stays a member, so that its zone outlasts what resolvers have cached.
        members = serving_partners.members(own)
    return target.model_copy(update={"serving_zones": members or None, "additional_name_servers": servers})


def allowed_signing(snapshot: UnitSnapshot, zone: Zone) -> DNSSEC | None:
    """Return `spec.dnssec`. While Zones serve together or ask to, a new request to sign only watches."""
    serving_partners = snapshot.serving_partners
    own = snapshot.own_partner
    if own is None or not asks_signing(zone):
        return zone.spec.dnssec

    stored = own.unit.spec.zone.dnssec if own.unit is not None else None
    if stored is not None and stored.state == SIGNED:
        return zone.spec.dnssec  # the request is not new, so it is Together that has to wait

    # The other provider lacks this zone's keys (RFC 8901), so validating resolvers would reject its answers.
    is_asked = any(
        serving_partners.wants(follower) and follower.leader == own.name for follower in serving_partners.zones.values()
    )
    if is_asked or serving_partners.members(own):
        return DNSSEC()
    return zone.spec.dnssec


def obstacles(snapshot: UnitSnapshot, zone: Zone) -> Iterator[str]:
    """Yield why a follower cannot serve together with its leader, apart from its records."""
    for problem in together_problems(zone, snapshot.leader):
        yield f"{problem}."

    serving_partners = snapshot.serving_partners
    own = snapshot.own_partner
    if own is None or not serving_partners.wants(own):
        return
    leader = serving_partners.zones.get(own.leader)
    if leader is None:
        return

    has_joined = serving_partners.has_joined(own)
    for partner, other in ((own, leader), (leader, own)):
        if not _is_ready(partner, leader):
            yield f"Together waits for Zone {partner.zone.key}; see its status."
        elif has_joined and not partner.lists(other):
            yield _apex_wait(partner)
        elif partner.is_signed:
            # A provider can sign without `spec.dnssec`. Validating resolvers would then reject the other's answers.
            yield f"Together needs unsigned Zones, but Zone {partner.zone.key} is signed at its provider."
        elif not has_joined and _is_signing_unread(partner):
            remedy = "If this lasts, check its rights at the provider, then run `kubectl dns reconcile` for it."
            yield f"Together waits until the signing of Zone {partner.zone.key} is read. {remedy}"


def _is_ready(partner: ServingPartner, leader: ServingPartner) -> bool:
    """Return True if a Zone works, and has reported what is needed to list its name servers."""
    if not partner.servers or is_failing(partner.zone):
        return False  # resolvers must not be sent to servers that may not have the zone
    if partner.zone.spec.dnssec is not None and partner.zone.status.dnssec is None:
        return False  # it may be signed
    return partner.leader == leader.name  # otherwise it has joined another leader, or asks to


def _is_signing_unread(partner: ServingPartner) -> bool:
    """Return True until it is reported."""
    if partner.unit is None or not partner.unit.spec.zone.is_compared:
        return True
    if partner.report.answers is None:
        return partner.unit.status.observed_generation != partner.unit.metadata.generation
    return partner.answers.signed is None


def _may_join(snapshot: UnitSnapshot, own: ServingPartner) -> bool:
    """Return True if a follower may be listed. Resolvers then ask either Zone, so both must give the same answers."""
    if not snapshot.serving_partners.wants(own) or own.leader not in snapshot.serving_partners.zones:
        return False
    if not snapshot.is_equal:
        return False
    if any(find_differences(snapshot, own.zone)):
        return False  # equal copies are not enough, for example if the follower has records of its own
    return not any(obstacles(snapshot, own.zone))


def _has_left(snapshot: UnitSnapshot, own: ServingPartner) -> bool:
    """Return True if a follower's membership is over. From then on, its zone may be deleted or signed."""
    if not snapshot.serving_partners.is_leaving(own):
        return False
    if own.additional is not None:
        return False  # its own ledger still asks for the other servers
    if snapshot.serving_partners.is_forced(own):
        return True  # the owner accepts failed queries, as when the other provider is gone for good

    # Resolvers ask the removed servers until their TTL has passed.
    until = leaving_until(snapshot, own)
    return until is not None and until <= snapshot.now


def leaving_until(snapshot: UnitSnapshot, own: ServingPartner) -> datetime | None:
    """Return when no resolver has a leaving follower's servers with the others. None until they are removed."""
    if any(removals(snapshot, own)):
        return None

    # The TTL of the delegations begins in the first pass that finds nothing left to remove. The status remembers it.
    until = _read_stored_end(own)
    if until is None:
        claims = (parent.claim for parent in _delegations(snapshot, own) if parent.claim is not None)
        ttl = max((claim.spec.ttl or AUTOMATIC_TTL for claim in claims), default=-1)
        until = snapshot.now.replace(microsecond=0) + timedelta(seconds=ttl + 1)

    # Each provider's controller reports how long its old apex NS may be cached.
    for member in snapshot.serving_partners.zones.values():
        if member.name in own.members and member.apex.cached_until is not None:
            until = max(until, member.apex.cached_until)
    return until


def _read_stored_end(own: ServingPartner) -> datetime | None:
    following = own.zone.status.following
    return following.until if following is not None else None


def removals(snapshot: UnitSnapshot, own: ServingPartner) -> Iterator[str]:
    """Yield the removals that a leaving follower waits for. Once its time runs, edits of other records do not count."""
    serving_partners = snapshot.serving_partners
    is_timed = _read_stored_end(own) is not None

    # Each apex must lose the servers that its ledger has added.
    other_servers: set[str] = set()
    for name in own.members:
        member = serving_partners.zones.get(name)
        if member is None or member.unit is None:
            yield f"Zone {snapshot.key.namespace}/{name} or its ledger is missing, and may still list this Zone."
            continue
        other_servers |= member.servers - own.servers
        # A report that is missing or old does not show that the servers are gone.
        is_observed = is_timed or member.unit.status.observed_generation == member.unit.metadata.generation
        if _has_extra_servers(snapshot, member) or not member.servers or not is_observed:
            yield _apex_wait(member)

    # An apex can also have servers that a person or a lost ledger has added.
    for name in own.members:
        other = serving_partners.zones.get(name)
        if other is None or other is own:
            continue
        if steps := describe_listed_servers(other, own):
            yield f"dnsapi removes only the name servers that this ledger has added. {steps}"

    # No delegation may name both sides, and the parent's provider must have finished that change.
    for parent in _delegations(snapshot, own):
        is_settled = is_timed or all(place.is_settled for place in parent.placed)
        if _is_delegated_to_both(parent, own, other_servers) or not is_settled:
            yield f"Waiting for the delegation of RecordSet {parent.key} to change; see its status."


def _has_extra_servers(snapshot: UnitSnapshot, member: ServingPartner) -> bool:
    """Return True if a Zone's apex has, or its ledger asks for, added servers that it should no longer have."""
    added = server_names(member.apex.added) | server_names(member.additional)
    return not added.issubset(snapshot.serving_partners.additional(member))


def _is_delegated_to_both(parent: ParentClaim, own: ServingPartner, other_servers: set[str]) -> bool:
    """Return True if a delegation has a leaving follower's servers beside the others, in the ledger or as published."""
    delegations = [values_in(place.item) for place in parent.placed if place.item is not None and not place.is_clean]
    if not delegations:
        return False

    for report in parent.zone.status.child_zones or ():
        if report.domain_name == own.zone.spec.domain_name:
            delegations.append(report.name_servers or ())
    return any(own.servers.intersection(servers) and other_servers.intersection(servers) for servers in delegations)


def _delegations(snapshot: UnitSnapshot, own: ServingPartner) -> list[ParentClaim]:
    """Return the delegations that follow one of the serving Zones, and their copies."""
    member_keys = {(snapshot.key.namespace, name) for name in own.members}
    claims = [parent.claim for parent in snapshot.parents if parent.claim is not None]
    ns_claims = [claim for claim in claims if claim.spec.type is RecordType.NS]
    originals = {claim.key for claim in ns_claims if claim.child_key in member_keys}
    copies = {claim.key for claim in ns_claims if claim.original_key in originals}
    return [parent for parent in snapshot.parents if parent.key in originals or parent.key in copies]


def _apex_wait(partner: ServingPartner) -> str:
    return f"Waiting for the apex NS of Zone {partner.zone.key} to change. {partner.apex.problem or ''}".rstrip()
