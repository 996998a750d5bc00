"""Holds back an NS or DS that would make validating resolvers refuse a child Zone. Pure.

Deletions never wait here, and nothing that is published is removed: only a person gives up security.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from libdnsapi.api._dnssec import SigningCause, SigningState
from libdnsapi.api._waits import WaitCause
from libdnsapi.api.dns._child_report import server_names
from libdnsapi.api.dns._dnssec import DSReport, SigningReport
from libdnsapi.dns._dnssec import canonical, fits
from libdnsapi.engine._zone.model.decisions import Refuse, Wait
from libdnsapi.engine._zone.model.dnssec import ANSWER_TIME, RelatedZone, effective_ttl, last_expiry, shown_time
from libdnsapi.engine._zone.model.snapshot import earliest
from libdnsapi.engine._zone.plan.evidence.context import ZoneContext
from libdnsapi.engine._zone.plan.evidence.record import RecordState
from libdnsapi.engine._zone.plan.names.draft import NameDraft
from libdnsapi.engine._zone.plan.names.refusals import rejected, repeated
from libdnsapi.engine._zone.plan.names.successors import wait_for_successors
from libdnsapi.engine.adapter import RecordSet

_Rule = Callable[[SigningReport], Wait | None]
_MOVING = Wait(WaitCause.CACHED_DELEGATION, "until the delegation has moved")


@dataclass(frozen=True, slots=True)
class _Delegation:
    """One delegated name while its changes are decided."""

    draft: NameDraft
    report: DSReport
    zones: Sequence[RelatedZone]
    states: Sequence[RecordState]
    now: datetime

    @property
    def servers(self) -> frozenset[str]:
        """The published name servers."""
        return server_names(value for one in self.draft.of_type("NS") for value in one.values)

    @property
    def known_ds(self) -> set[str]:
        """The published and the cached DS values."""
        return {*(self.report.ds or ()), *(value for one in self.report.former or () for value in one.ds)}

    def is_changing(self, type_: str) -> bool:
        return any(one.item.type == type_ and one.evidence.open for one in self.states)

    def until(self, moment: datetime, about: str = "") -> Wait | None:
        if moment <= self.now:
            return None
        self.draft.retry_at = earliest(self.draft.retry_at, moment)
        return Wait(WaitCause.CACHED_DELEGATION, f"until {about or shown_time(moment)}")

    def judged(self, servers: frozenset[str], rule: _Rule) -> Wait | None:
        """Apply a rule to the Zones on these servers. If a leader is one of them, the other servers must pass too."""
        reached = [one for one in self.zones if not servers.isdisjoint(one.servers)]
        leaders = [one for one in reached if one.is_followed]
        rest = servers.difference(*(one.servers for one in leaders))
        others = [one for one in reached if not rest.isdisjoint(one.servers)]
        # On the leader's servers, a follower that passes only because its keys are unknown must not excuse it.
        beside = [one for one in reached if one.had_dnssec and rest.isdisjoint(one.servers) and not one.is_followed]
        return self._unless_one_passes([*leaders, *beside], rule) or self._unless_one_passes(others, rule)

    def _unless_one_passes(self, zones: Sequence[RelatedZone], rule: _Rule) -> Wait | None:
        """Zones can share servers, so one that passes is enough."""
        waits = [self._judged(one, rule) for one in zones]
        return waits[0] if waits and all(waits) else None

    def _judged(self, zone: RelatedZone, rule: _Rule) -> Wait | None:
        """Apply a rule to fresh keys. A Zone without `spec.dnssec` need not be readable, nor answer at all."""
        signing, asked_at = zone.signing, self.report.asked_at or self.now
        if signing is not None and signing.state == SigningState.UNKNOWN and not zone.had_dnssec:
            return None
        is_read = signing is not None and signing.keys is not None and asked_at in (signing.answers or ())
        if not is_read and (zone.had_dnssec or self.until(asked_at + ANSWER_TIME)):
            return Wait(WaitCause.CHILD_KEYS)
        return None if signing is None else rule(signing)


def keep_chain(
    free: Sequence[RecordState], busy: Sequence[RecordState], draft: NameDraft, context: ZoneContext
) -> None:
    """Cancel the creations and edits that do not fit a child Zone's keys, or what resolvers may have cached."""
    if (chain := context.chains.get(draft.name)) is None:
        return
    name = _Delegation(draft, chain.report, chain.zones, [*free, *busy], context.now)
    for type_, wait_of in (("NS", _ns_wait), ("DS", _ds_wait)):
        for state in [one for one in free if one.item.type == type_ and one.key in draft.creates]:
            if wait := _keep_ttl_in_rollover(name, state) or wait_of(name, draft.creates[state.key]):
                draft.cancel(state.item, wait)
                wait_for_successors(free, draft, context)


def _keep_ttl_in_rollover(name: _Delegation, state: RecordState) -> Refuse | None:
    """Plan a DS's new values before its lower TTL, for `_after_longer_ds`. Return any refusal of that first step."""
    draft, report, new = name.draft, name.report, name.draft.creates[state.key]
    if new.key.type != "DS" or canonical(new.values) == report.ds or effective_ttl(new) >= (report.ttl or 0):
        return None
    draft.creates[state.key] = new = replace(new, ttl=report.ttl)
    step = replace(state, item=replace(state.item, desired=new, digest=state.dialect.digest(new)))
    draft.affected[state.key] = replace(draft.affected[state.key], digest=step.wanted, again=step.was_accepted_before)
    return rejected(step, name.now) or repeated(step, name.now)


def _ns_wait(name: _Delegation, new: RecordSet) -> Wait | None:
    """Delegate to another Zone only if each DS that a resolver can have fits it."""
    report, domain = name.report, name.draft.name

    def rule(child: SigningReport) -> Wait | None:
        keys = () if child.leaving_since else child.keys
        if name.is_changing("DS") or (report.ds and not name.draft.of_type("DS")):
            return Wait(WaitCause.EARLIER_CHANGE)
        if report.ds and not fits(domain, report.ds, keys):
            advice = "Delete the DS, or let its rdata.fromZone name that Zone."
            return Wait(WaitCause.DS_MISMATCH, f"the published DS fits no key of the Zone on these servers. {advice}")
        # An assumed DS must not keep a zone from answering at all, if the known one fits it.
        is_repair = not name.servers and fits(domain, name.known_ds, keys)
        unfit = [one for one in report.former or () if not fits(domain, one.ds, keys) and (one.ds or not is_repair)]
        return name.until(*last_expiry(unfit, name.now))

    has_ds = report.ds or report.former or name.is_changing("DS")
    return name.judged(server_names(new.values) - name.servers, rule) if has_ds else None


def _ds_wait(name: _Delegation, new: RecordSet) -> Wait | None:
    """Publish other DS values only if they fit the Zone that every resolver asks."""
    report, domain, values = name.report, name.draft.name, canonical(new.values)
    if name.draft.of_type("DS") and values == report.ds:
        return _after_longer_ds(name, new) if effective_ttl(new) < (report.ttl or 0) else None
    items = (one.item for one in name.states if one.item.type == "NS" and one.item.allowed and not one.leaves)
    wanted = server_names(value for item in items if item.desired for value in item.desired.values)
    is_moving = bool(wanted and name.servers) and wanted.isdisjoint(name.servers)
    is_moved_now = is_moving and any(one.key.type == "NS" for one in name.draft.creates.values())

    def rule(child: SigningReport) -> Wait | None:
        if child.leaving_since:
            return Wait(WaitCause.DS_MISMATCH, "its signing is about to stop. Delete this DS, or keep the Zone signed.")
        if not fits(domain, values, child.keys):
            advice = "Use rdata.fromZone, or the values in its status.dnssec."
            return _MOVING if is_moving else Wait(WaitCause.DS_MISMATCH, f"this DS fits none of its keys. {advice}")
        return _MOVING if is_moved_now or name.is_changing("NS") else _too_early(name, new, child)

    servers = wanted if is_moved_now or name.is_changing("NS") else name.servers or wanted
    if servers and all(servers.isdisjoint(one.servers) for one in name.zones):
        return _delegated_elsewhere(name, values)
    return name.judged(servers, rule)


def _too_early(name: _Delegation, new: RecordSet, child: SigningReport) -> Wait | None:
    """Return what a DS that fits the child's keys still waits for."""
    report, domain = name.report, name.draft.name
    is_first = not name.draft.of_type("DS")  # the correction of a wrong DS ends an outage, so it waits for no cache
    has_settled = child.ds or (child.waits_for and child.waits_for.cause == SigningCause.CDS)
    if child.state == SigningState.UNKNOWN or (is_first and not has_settled):
        return Wait(WaitCause.CHILD_KEYS, f" It is {child.state}.")
    is_still_cached = name.known_ds.intersection(canonical(new.values)) and all(one.ds for one in report.former or ())
    if is_first and (until := report.moved_until) and not is_still_cached:
        return name.until(until, f"{shown_time(until)}, because the delegation has moved or its past is unknown")
    return _after_longer_ds(name, new) if is_first or fits(domain, report.ds, child.keys) else None


def _delegated_elsewhere(name: _Delegation, values: Sequence[str]) -> Wait | None:
    """Keep a Zone's DS from other servers. A published DS that fits shows that they are its own, under other names."""
    domain, published = name.draft.name, name.report.ds

    def rule(child: SigningReport) -> Wait | None:
        text = (
            "this DS is for a Zone that the delegation does not lead to. Move the delegation first. If it has other "
            "names for that Zone's servers, list them in its spec.dnssec.vanityNameServers."
        )
        is_early = fits(domain, values, child.keys) and not fits(domain, published, child.keys)
        return Wait(WaitCause.DS_MISMATCH, text) if is_early else None

    return next(
        filter(None, (name.judged(one.servers, rule) for one in name.zones if one.had_dnssec or published)), None
    )


def _after_longer_ds(name: _Delegation, new: RecordSet) -> Wait | None:
    """Delay a DS that other cached values would outlast. A signer keeps its old key only for the TTL that it sees."""
    until = max((one.until for one in name.report.former or () if one.ds != canonical(new.values)), default=name.now)
    return name.until(until - timedelta(seconds=effective_ttl(new) + (name.report.key_ttl or 0)))
