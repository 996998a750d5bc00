"""The `status.following` of a follower, its Events, and the warnings about following."""

from collections.abc import Iterator

from core_controller.zoneunit.facts.follower_partners import ServingPartner
from core_controller.zoneunit.plan.acceptance.follower_answers import describe_listed_servers, find_differences
from core_controller.zoneunit.plan.acceptance.follower_serving import WAY_OUT, leaving_until, obstacles, removals
from core_controller.zoneunit.plan.actions import EmitEvent
from core_controller.zoneunit.snapshot import ClaimFacts, CopyProgress, UnitSnapshot
from libdnsapi.api._followers import MAX_EXAMPLES, FollowerState
from libdnsapi.api.dns._followers import MAX_SERVERS, Following
from libdnsapi.api.dns.notices import WARNING_MAX_LENGTH
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.meta import ObjectReference
from libdnsapi.api.printable import printable
from libdnsapi.api.reasons import WarningReason
from libdnsapi.dns._follower_answers import UNSIGNED_FOLLOWER
from libdnsapi.dns._followers import asks_together
from libdnsapi.dns._other_zones import ZoneVisibility, visibility_of
from libdnsapi.dns.advice import Advice
from libdnsapi.dns.names import fqdn

_UNREAD = "Waiting for the leader's provider controller to report the records that no RecordSet owns."
_CACHED = "The added name servers are removed, but resolvers may still have them. Remove them at the registrar too."
_OTHER_KEYS = "The leader signs with other keys, so its DS does not fit this Zone. Do not just change the delegation."
STATE_CHANGED = "FollowerStateChanged"


def following(snapshot: UnitSnapshot, zone: Zone) -> Following | None:
    """Return `status.following`. It stays as it is while core starts."""
    own = snapshot.own_partner
    leaving = own if own is not None and snapshot.serving_partners.is_leaving(own) else None
    if zone.spec.follows is None and leaving is None:
        return None
    now = snapshot.now.replace(microsecond=0)
    old = zone.status.following or Following(state=FollowerState.FILLING, since=now)
    progress = snapshot.progress if zone.spec.follows is not None else None
    new = old if progress is None else _compared(snapshot, zone, progress, old)
    if leaving is not None:
        new = _leaving(snapshot, leaving, new)
    elif progress is not None:
        new = _together(snapshot, zone, new, old.name_servers or ())
    return new if new.state is old.state else new.model_copy(update={"since": now})


def _leaving(snapshot: UnitSnapshot, own: ServingPartner, compared: Following) -> Following:
    removal = next(removals(snapshot, own), None)
    text = f"{removal} {WAY_OUT}" if removal else _CACHED
    until = leaving_until(snapshot, own)
    return compared.model_copy(
        update={"state": FollowerState.LEAVING, "message": _fitted(text), "name_servers": None, "until": until}
    )


def _together(snapshot: UnitSnapshot, zone: Zone, compared: Following, shown: tuple[str, ...]) -> Following:
    """Add the name servers of a follower that serves, or why it does not. Only Leaving takes them away."""
    serving_partners, own = snapshot.serving_partners, snapshot.own_partner
    is_listed, servers = own is not None and serving_partners.is_listed(own), None
    if own is not None and serving_partners.wants(own) and (is_listed or shown):
        servers = tuple(sorted(serving_partners.delegated(own.name, shown).union(own.servers or shown)))[:MAX_SERVERS]
    state = FollowerState.SERVING if is_listed and compared.state is FollowerState.EQUAL else compared.state
    is_standby = state is FollowerState.EQUAL and not asks_together(zone)
    note = " ".join(_describe_standby(snapshot)) if is_standby else next(obstacles(snapshot, zone), "")
    text = compared.message or _fitted(note) or None
    return compared.model_copy(update={"state": state, "message": text, "name_servers": servers, "until": None})


def _compared(snapshot: UnitSnapshot, zone: Zone, progress: CopyProgress, old: Following) -> Following:
    unfinished = old.state if old.state is FollowerState.FILLING else FollowerState.BEHIND
    if progress.frozen:
        message = f"{progress.frozen} Nothing is copied or compared meanwhile."
        return old.model_copy(update={"state": unfinished, "examples": None, "message": _fitted(message)})
    leader = snapshot.leader_unit.status.zone if snapshot.leader_unit is not None else None
    unmanaged = leader.unmanaged if leader is not None else None
    count, examples, remedies = progress.differing, [*progress.examples], list[str]()
    for found in find_differences(snapshot, zone):
        named = {one.partition(": ")[0] for one in examples}.intersection(found.examples or ())
        examples += (f"{record}: {found.cause}" for record in found.examples or () if record not in named)
        count += found.number - len(named)
        remedies.append(_fitted(found.remedy))
    finished = FollowerState.EQUAL if snapshot.is_equal and not remedies else FollowerState.BEHIND
    return Following(
        state=unfinished if progress.is_under_way or unmanaged is None else finished,
        since=old.since,
        equal=progress.equal,
        differing=count,
        examples=tuple(map(_fitted, examples[:MAX_EXAMPLES])) or None,
        message=_UNREAD if unmanaged is None else next(iter(remedies), None),
    )


def _find_public_pair(snapshot: UnitSnapshot) -> tuple[ServingPartner, ServingPartner] | None:
    """Return a follower and its leader if a delegation can lead to either."""
    own, leader = (
        snapshot.own_partner,
        snapshot.serving_partners.zones.get(snapshot.leader.key.name) if snapshot.leader else None,
    )
    if own and leader and {visibility_of(own.zone), visibility_of(leader.zone)} == {ZoneVisibility.PUBLIC}:
        return own, leader
    return None


def _describe_standby(snapshot: UnitSnapshot) -> Iterator[str]:
    """Yield what the owner must know before delegating to an equal follower, or removing it."""
    if (pair := _find_public_pair(snapshot)) is None:
        return
    own, leader = pair
    if leader.answers.name_servers and (steps := describe_listed_servers(leader, own)):
        yield f"Resolvers may ask both providers. Unless you want that: {steps}"
    # A zone needs the addresses of its own servers. The bridge reports no servers, and needs its witness.
    unmanaged = (own.report.unmanaged.examples or ()) if own.report.unmanaged and own.answers.name_servers else ()
    if others := [one for one in unmanaged if fqdn(one.split()[0], own.zone.spec.domain_name) not in own.servers]:
        yield f"This zone also has records that no RecordSet owns, such as {', '.join(others)}."
    ours, theirs = (set(one.report.dnssec.keys or ()) if one.report.dnssec else set() for one in pair)
    if leader.is_signed and own.is_signed and ours.isdisjoint(theirs):
        yield _OTHER_KEYS
    if leader.answers.name_servers and leader.answers.signed is None:
        yield "The leader's credentials may not read its signing. Before you delegate, check that the domain has no DS."


def unsigned_advice(snapshot: UnitSnapshot) -> Iterator[Advice]:
    """Yield the warning for the unsigned follower of a signed leader. A DS at a registry cannot be seen."""
    own, leader = _find_public_pair(snapshot) or (None, None)
    if own and leader and leader.is_signed and not own.is_signed:
        text = UNSIGNED_FOLLOWER.format(leader=leader.zone.key, follower=own.zone.key)
        yield Advice(WarningReason.UNSIGNED_FOLLOWER, text)


def following_events(about: ObjectReference, old: Following | None, new: Following | None) -> Iterator[EmitEvent]:
    """Yield the Event for a new state. It has no details, so that those of a busy follower form a few series."""
    if (old and old.state) != (new and new.state):
        text = f"The follower is {new.state}; see status.following." if new else "The Zone no longer follows another."
        yield EmitEvent(about, warning=False, reason=STATE_CHANGED, message=text)


def _fitted(text: str) -> str:
    return printable(text)[:WARNING_MAX_LENGTH]


def not_copied_advice(facts: ClaimFacts) -> Iterator[Advice]:
    """Yield a warning for each follower that lacks a RecordSet's record. Stored ones stay while core starts."""
    reasons = (WarningReason.NOT_COPIED, WarningReason.ANSWERS_DIFFER)
    stored = (each for each in facts.claim.status.warnings or () if each.reason in reasons)
    kept = (Advice(WarningReason(each.reason), each.message) for each in stored)
    yield from kept if facts.not_copied is None else facts.not_copied
