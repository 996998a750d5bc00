"""The `status.following` of a follower, its Events, and the warnings about following."""

from collections.abc import Iterator

from core_controller.zoneunit.facts.follower_partners import ServingPartner
from core_controller.zoneunit.plan.acceptance.follower_answers import describe_listed_servers, find_differences
from core_controller.zoneunit.plan.acceptance.follower_serving import WAY_OUT, leaving_until, obstacles, removals
from core_controller.zoneunit.plan.actions import EmitEvent
from core_controller.zoneunit.snapshot import ClaimFacts, CopyProgress, UnitSnapshot
from libdnsapi.api.dns.fields.followers import MAX_SERVERS, Following
from libdnsapi.api.dns.fields.notices import WARNING_MAX_LENGTH
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.dns.zoneunit import ZoneUnit
from libdnsapi.api.meta import ObjectReference
from libdnsapi.api.printable import printable
from libdnsapi.api.reasons import WarningReason
from libdnsapi.api.status.followers import MAX_EXAMPLES, FollowerState
from libdnsapi.dns.names import fqdn
from libdnsapi.rules.warnings.advice import Advice
from libdnsapi.rules.zones.followers import UNSIGNED_FOLLOWER, asks_together
from libdnsapi.rules.zones.other_zones import ZoneVisibility, visibility_of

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
    new = old if progress is None else _describe_progress(snapshot, zone, progress, old)
    if leaving is not None:
        new = _leaving(snapshot, leaving, new)
    elif progress is not None:
        new = _add_serving(snapshot, zone, new, old.name_servers or ())
    return new if new.state is old.state else new.model_copy(update={"since": now})


def _leaving(snapshot: UnitSnapshot, own: ServingPartner, compared: Following) -> Following:
    removal = next(removals(snapshot, own), None)
    text = f"{removal} {WAY_OUT}" if removal else _CACHED
    until = leaving_until(snapshot, own)
    return compared.model_copy(
        update={"state": FollowerState.LEAVING, "message": _fitted(text), "name_servers": None, "until": until}
    )


def _add_serving(snapshot: UnitSnapshot, zone: Zone, compared: Following, shown: tuple[str, ...]) -> Following:
    """Add the name servers of a follower that serves, or why it does not. Only Leaving takes them away."""
    partners = snapshot.serving_partners
    own = snapshot.own_partner
    is_listed = own is not None and partners.is_listed(own)
    servers = None
    if own is not None and partners.wants(own) and (is_listed or shown):
        of_both = partners.delegated(own.name, shown).union(own.servers or shown)
        servers = tuple(sorted(of_both))[:MAX_SERVERS]

    state = compared.state
    if is_listed and state is FollowerState.EQUAL:
        state = FollowerState.SERVING
    if state is FollowerState.EQUAL and not asks_together(zone):
        note = " ".join(_describe_standby(snapshot))
    else:
        note = next(obstacles(snapshot, zone), "")
    text = compared.message or _fitted(note) or None
    return compared.model_copy(update={"state": state, "message": text, "name_servers": servers, "until": None})


def _describe_progress(snapshot: UnitSnapshot, zone: Zone, progress: CopyProgress, old: Following) -> Following:
    """Return the state, the counts and the examples, from the copies and from what else both zones answer."""
    unfinished = old.state if old.state is FollowerState.FILLING else FollowerState.BEHIND
    if progress.frozen:
        message = f"{progress.frozen} Nothing is copied or compared meanwhile."
        return old.model_copy(update={"state": unfinished, "examples": None, "message": _fitted(message)})

    count = progress.differing
    examples = list(progress.examples)
    remedies = []
    for difference in find_differences(snapshot, zone):
        # A record that an example names already is not counted twice.
        records = difference.examples or ()
        named = {example.partition(": ")[0] for example in examples}.intersection(records)
        examples += (f"{record}: {difference.cause}" for record in records if record not in named)
        count += difference.number - len(named)
        remedies.append(_fitted(difference.remedy))

    is_leader_read = _has_reported_unmanaged(snapshot.leader_unit)
    state: FollowerState
    if progress.is_under_way or not is_leader_read:
        state = unfinished
    elif snapshot.is_equal and not remedies:
        state = FollowerState.EQUAL
    else:
        state = FollowerState.BEHIND
    return Following(
        state=state,
        since=old.since,
        equal=progress.equal,
        differing=count,
        examples=tuple(map(_fitted, examples[:MAX_EXAMPLES])) or None,
        message=next(iter(remedies), None) if is_leader_read else _UNREAD,
    )


def _has_reported_unmanaged(unit: ZoneUnit | None) -> bool:
    return unit is not None and unit.status.zone is not None and unit.status.zone.unmanaged is not None


def _find_public_pair(snapshot: UnitSnapshot) -> tuple[ServingPartner, ServingPartner] | None:
    """Return a follower and its leader if a delegation can lead to either."""
    own = snapshot.own_partner
    if own is None or snapshot.leader is None:
        return None
    leader = snapshot.serving_partners.zones.get(snapshot.leader.key.name)
    if leader is None:
        return None
    are_public = all(visibility_of(partner.zone) is ZoneVisibility.PUBLIC for partner in (own, leader))
    return (own, leader) if are_public else None


def _describe_standby(snapshot: UnitSnapshot) -> Iterator[str]:
    """Yield what the owner must know before delegating to an equal follower, or removing it."""
    if (pair := _find_public_pair(snapshot)) is None:
        return
    own, leader = pair
    if leader.answers.name_servers:
        if steps := describe_listed_servers(leader, own):
            yield f"Resolvers may ask both providers. Unless you want that: {steps}"
    if unmanaged := _list_needless_records(own):
        yield f"This zone also has records that no RecordSet owns, such as {', '.join(unmanaged)}."
    if leader.is_signed and own.is_signed and not _has_common_key(own, leader):
        yield _OTHER_KEYS
    if leader.answers.name_servers and leader.answers.signed is None:
        yield "The leader's credentials may not read its signing. Before you delegate, check that the domain has no DS."


def _list_needless_records(own: ServingPartner) -> list[str]:
    """Return examples of a follower's unmanaged records, without those that its zone needs."""
    if own.report.unmanaged is None:
        return []
    if not own.answers.name_servers:
        return []  # The bridge reports no servers, and needs its witness.
    # A zone needs the addresses of its own servers.
    domain = own.zone.spec.domain_name
    examples = own.report.unmanaged.examples or ()
    return [record for record in examples if fqdn(record.split()[0], domain) not in own.servers]


def _has_common_key(own: ServingPartner, leader: ServingPartner) -> bool:
    if own.report.dnssec is None or leader.report.dnssec is None:
        return False
    return not set(own.report.dnssec.keys or ()).isdisjoint(leader.report.dnssec.keys or ())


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
    stored = (warning for warning in facts.claim.status.warnings or () if warning.reason in reasons)
    kept = (Advice(WarningReason(warning.reason), warning.message) for warning in stored)
    yield from kept if facts.not_copied is None else facts.not_copied
