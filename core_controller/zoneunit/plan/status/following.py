"""The `status.following` of a follower, and the warning on a RecordSet that is not copied."""

from collections.abc import Iterator

from core_controller.zoneunit.plan.acceptance.together import WAY_OUT, leaving_until, obstacles, removals
from core_controller.zoneunit.snapshot import ClaimFacts, CopyProgress, UnitSnapshot
from core_controller.zoneunit.twins import Twin
from libdnsapi.api._followers import MAX_EXAMPLES, FollowerState
from libdnsapi.api.dns._following import MAX_SERVERS, Following
from libdnsapi.api.dns.notices import WARNING_MAX_LENGTH
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.printable import printable
from libdnsapi.api.reasons import WarningReason
from libdnsapi.dns.advice import Advice

_UNREAD = "Waiting for the leader's provider controller to report the records that no RecordSet owns."
_CACHED = "The added name servers are removed, but resolvers may still have them. Remove them at the registrar too."
_UNMANAGED = "The leader's zone has records that no RecordSet owns. To copy them, adopt them with `kubectl dns import`."


def following(snapshot: UnitSnapshot, zone: Zone) -> Following | None:
    """Return `status.following`. It stays as it is while core starts."""
    own = snapshot.twin
    leaving = own if own is not None and snapshot.twins.is_leaving(own) else None
    if zone.spec.follows is None and leaving is None:
        return None
    now = snapshot.now.replace(microsecond=0)
    old = zone.status.following or Following(state=FollowerState.FILLING, since=now)
    progress = snapshot.progress if zone.spec.follows is not None else None
    new = old if progress is None else _compared(snapshot, progress, old)
    if leaving is not None:
        new = _leaving(snapshot, leaving, new)
    elif progress is not None:
        new = _together(snapshot, zone, new, old.name_servers or ())
    return new if new.state is old.state else new.model_copy(update={"since": now})


def _leaving(snapshot: UnitSnapshot, own: Twin, compared: Following) -> Following:
    removal = next(removals(snapshot, own), None)
    text = f"{removal} {WAY_OUT}" if removal else _CACHED
    until = leaving_until(snapshot, own)
    return compared.model_copy(
        update={"state": FollowerState.LEAVING, "message": _fitted(text), "name_servers": None, "until": until}
    )


def _together(snapshot: UnitSnapshot, zone: Zone, compared: Following, shown: tuple[str, ...]) -> Following:
    """Add the name servers of a follower that serves, or why it does not. Only Leaving takes them away."""
    twins, own = snapshot.twins, snapshot.twin
    is_listed, servers = own is not None and twins.is_listed(own), None
    if own is not None and twins.wants(own) and (is_listed or shown):
        servers = tuple(sorted(twins.delegated(own.name, shown).union(own.servers or shown)))[:MAX_SERVERS]
    state = FollowerState.SERVING if is_listed and compared.state is FollowerState.EQUAL else compared.state
    text = compared.message or _fitted(next(obstacles(snapshot, zone), "")) or None
    return compared.model_copy(update={"state": state, "message": text, "name_servers": servers, "until": None})


def _compared(snapshot: UnitSnapshot, progress: CopyProgress, old: Following) -> Following:
    unfinished = old.state if old.state is FollowerState.FILLING else FollowerState.BEHIND
    if progress.frozen:
        message = f"{progress.frozen} Nothing is copied or compared meanwhile."
        return old.model_copy(update={"state": unfinished, "examples": None, "message": _fitted(message)})
    leader = snapshot.leader_unit.status.zone if snapshot.leader_unit is not None else None
    unmanaged = leader.unmanaged if leader is not None else None
    count, names = (unmanaged.count, unmanaged.examples or ()) if unmanaged is not None else (0, ())
    examples = (*progress.examples, *(f"{name}: unmanaged" for name in names))[:MAX_EXAMPLES]
    finished = FollowerState.EQUAL if snapshot.is_equal else FollowerState.BEHIND
    return Following(
        state=unfinished if progress.is_under_way or unmanaged is None else finished,
        since=old.since,
        equal=progress.equal,
        differing=progress.differing + count,
        examples=tuple(map(_fitted, examples)) or None,
        message=_UNREAD if unmanaged is None else _UNMANAGED if count else None,
    )


def _fitted(text: str) -> str:
    return printable(text)[:WARNING_MAX_LENGTH]


def not_copied_advice(facts: ClaimFacts) -> Iterator[Advice]:
    """Yield a warning for each follower that lacks a RecordSet's record. Stored ones stay while core starts."""
    stored = (each.message for each in facts.claim.status.warnings or () if each.reason == WarningReason.NOT_COPIED)
    for message in stored if facts.not_copied is None else facts.not_copied:
        yield Advice(WarningReason.NOT_COPIED, message)
