"""Holds back an NS or DS that would make validating resolvers refuse a child Zone. Pure.

Deletions never wait here, and nothing that is published is removed: only a person gives up security.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from libdnsapi.api.dns.fields.child_report import server_names
from libdnsapi.api.dns.fields.dnssec import DSReport, SigningReport
from libdnsapi.api.status.dnssec import SigningCause, SigningState
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.dns.dnssec import canonical, fits
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.zone.model.decisions import Refuse, Wait
from libdnsapi.engine.zone.model.dnssec import ANSWER_TIME, RelatedZone, effective_ttl, last_expiry, shown_time
from libdnsapi.engine.zone.model.snapshot import earliest
from libdnsapi.engine.zone.plan.evidence.context import ZoneContext
from libdnsapi.engine.zone.plan.evidence.record import RecordState
from libdnsapi.engine.zone.plan.names.draft import NameDraft
from libdnsapi.engine.zone.plan.names.refusals import rejected, repeated
from libdnsapi.engine.zone.plan.names.successors import wait_for_successors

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
        values: list[str] = []
        for record_set in self.draft.of_type("NS"):
            values.extend(record_set.values)
        return server_names(values)

    @property
    def wanted_servers(self) -> frozenset[str]:
        """The name servers that the accepted NS items ask for."""
        values: list[str] = []
        for state in self.states:
            item = state.item
            if item.type == "NS" and item.allowed and not state.leaves and item.desired:
                values.extend(item.desired.values)
        return server_names(values)

    @property
    def known_ds(self) -> set[str]:
        """The published and the cached DS values."""
        values = set(self.report.ds or ())
        for former in self.report.former or ():
            values.update(former.ds)
        return values

    def is_changing(self, type_: str) -> bool:
        return any(state.item.type == type_ and state.evidence.open for state in self.states)

    def until(self, moment: datetime, about: str = "") -> Wait | None:
        """Return a wait if this moment has not come yet, and plan the name again then."""
        if moment <= self.now:
            return None
        self.draft.retry_at = earliest(self.draft.retry_at, moment)
        return Wait(WaitCause.CACHED_DELEGATION, f"until {about or shown_time(moment)}")

    def check_servers(self, servers: frozenset[str], rule: _Rule) -> Wait | None:
        """Apply a rule to the Zones on these servers.

        A resolver may ask any of the servers. So if a leader is one of the Zones, the other servers must pass too.
        """
        reached = [zone for zone in self.zones if not servers.isdisjoint(zone.servers)]
        leaders = [zone for zone in reached if zone.is_followed]
        other_servers = servers.difference(*(leader.servers for leader in leaders))

        on_leaders_servers = list(leaders)
        on_other_servers = []
        for zone in reached:
            if not other_servers.isdisjoint(zone.servers):
                on_other_servers.append(zone)
            elif zone.had_dnssec and not zone.is_followed:
                # A follower that passes only because its keys are unknown must not excuse the leader.
                on_leaders_servers.append(zone)
        return self._unless_one_passes(on_leaders_servers, rule) or self._unless_one_passes(on_other_servers, rule)

    def _unless_one_passes(self, zones: Sequence[RelatedZone], rule: _Rule) -> Wait | None:
        """Zones can share servers, so one that passes is enough."""
        waits = [self._check_zone(zone, rule) for zone in zones]
        return waits[0] if waits and all(waits) else None

    def _check_zone(self, zone: RelatedZone, rule: _Rule) -> Wait | None:
        """Apply a rule to fresh keys. A Zone without `spec.dnssec` need not be readable, nor answer at all."""
        signing = zone.signing
        if signing is not None and signing.state == SigningState.UNKNOWN and not zone.had_dnssec:
            return None  # released IAM policies may not read the signing, and that must delay no record

        # The child may have stopped signing since its last report, so only the answer to our question counts.
        asked_at = self.report.asked_at or self.now
        is_read = signing is not None and signing.keys is not None and asked_at in (signing.answers or ())
        if not is_read:
            if zone.has_dnssec and zone.lacks_reports:
                return Wait(WaitCause.UNREPORTED_KEYS)
            if zone.had_dnssec:
                return Wait(WaitCause.CHILD_KEYS)
            if self.until(asked_at + ANSWER_TIME):
                return Wait(WaitCause.CHILD_KEYS)
        return None if signing is None else rule(signing)


def keep_chain(
    free: Sequence[RecordState], busy: Sequence[RecordState], draft: NameDraft, context: ZoneContext
) -> None:
    """Cancel the creations and edits that do not fit a child Zone's keys, or what resolvers may have cached."""
    if (chain := context.chains.get(draft.name)) is None:
        return
    name = _Delegation(draft, chain.report, chain.zones, [*free, *busy], context.now)
    # The NS goes first, because the rules for a DS ask whether the delegation moves in this batch.
    for type_, find_wait in (("NS", _find_ns_wait), ("DS", _find_ds_wait)):
        planned = [state for state in free if state.item.type == type_ and state.key in draft.creates]
        for state in planned:
            wait = _keep_ttl_in_rollover(name, state) or find_wait(name, draft.creates[state.key])
            if wait:
                draft.cancel(state.item, wait)
                wait_for_successors(free, draft, context)


def _keep_ttl_in_rollover(name: _Delegation, state: RecordState) -> Refuse | None:
    """Plan a DS's new values before its lower TTL, for `_after_longer_ds`. Return any refusal of that first step."""
    draft = name.draft
    report = name.report
    new = draft.creates[state.key]
    if new.key.type != "DS":
        return None
    if canonical(new.values) == report.ds or effective_ttl(new) >= (report.ttl or 0):
        return None

    new = replace(new, ttl=report.ttl)
    draft.creates[state.key] = new
    step = replace(state, item=replace(state.item, desired=new, digest=state.dialect.digest(new)))
    draft.affected[state.key] = replace(draft.affected[state.key], digest=step.wanted, again=step.was_accepted_before)
    return rejected(step, name.now) or repeated(step, name.now)


def _find_ns_wait(name: _Delegation, new: RecordSet) -> Wait | None:
    """Delegate to another Zone only if each DS that a resolver can have fits it."""
    may_have_ds = name.report.ds or name.report.former or name.is_changing("DS")
    if not may_have_ds:
        return None
    added_servers = server_names(new.values) - name.servers
    return name.check_servers(added_servers, lambda child: _check_delegation_to(name, child))


def _check_delegation_to(name: _Delegation, child: SigningReport) -> Wait | None:
    """Return a wait if a resolver can have a DS with which it would refuse this child."""
    report = name.report
    domain = name.draft.name
    # While the DS changes, or the report is behind the last read, it is not known which DS resolvers get.
    if name.is_changing("DS") or (report.ds and not name.draft.of_type("DS")):
        return Wait(WaitCause.EARLIER_CHANGE)

    keys = () if child.leaving_since else child.keys  # the keys of a Zone that stops signing are about to go
    if report.ds and not fits(domain, report.ds, keys):
        advice = "Delete the DS, or let its rdata.fromZone name that Zone."
        return Wait(WaitCause.DS_MISMATCH, f"the published DS fits no key of the Zone on these servers. {advice}")

    unfit = [former for former in report.former or () if not fits(domain, former.ds, keys)]
    if not name.servers and fits(domain, name.known_ds, keys):
        # An assumed DS, which has no values, must not keep a zone from answering at all, if the known one fits it.
        unfit = [former for former in unfit if former.ds]
    until, about = last_expiry(unfit, name.now)
    return name.until(until, about)


def _find_ds_wait(name: _Delegation, new: RecordSet) -> Wait | None:
    """Publish other DS values only if they fit the Zone that every resolver asks."""
    values = canonical(new.values)
    if name.draft.of_type("DS") and values == name.report.ds:
        # The values stay, so only a lower TTL can do harm.
        if effective_ttl(new) < (name.report.ttl or 0):
            return _after_longer_ds(name, new)
        return None

    published = name.servers
    wanted = name.wanted_servers
    is_move_wanted = bool(wanted and published) and wanted.isdisjoint(published)
    is_move_planned = is_move_wanted and any(planned.key.type == "NS" for planned in name.draft.creates.values())
    is_ns_changing = is_move_planned or name.is_changing("NS")

    def check_child(child: SigningReport) -> Wait | None:
        if child.leaving_since:
            return Wait(WaitCause.DS_MISMATCH, "its signing is about to stop. Delete this DS, or keep the Zone signed.")
        if not fits(name.draft.name, values, child.keys):
            if is_move_wanted:
                return _MOVING  # the DS may be for the Zone on the new servers
            advice = "Use rdata.fromZone, or the values in its status.dnssec."
            return Wait(WaitCause.DS_MISMATCH, f"this DS fits none of its keys. {advice}")
        if is_ns_changing:
            return _MOVING  # resolvers still ask the old servers, which may lack these keys
        return _find_wait_of_fitting_ds(name, new, child)

    # The DS must fit the Zone that the delegation leads to after this batch.
    servers = wanted if is_ns_changing or not published else published
    if servers and all(servers.isdisjoint(zone.servers) for zone in name.zones):
        return _check_delegation_elsewhere(name, values)
    return name.check_servers(servers, check_child)


def _find_wait_of_fitting_ds(name: _Delegation, new: RecordSet, child: SigningReport) -> Wait | None:
    """Return what a DS that fits the child's keys still waits for."""
    report = name.report
    if child.state == SigningState.UNKNOWN:  # the keys are those of an earlier read, and may be gone
        return Wait(WaitCause.CHILD_KEYS, f" It is {child.state}.")

    if name.draft.of_type("DS"):
        if not fits(name.draft.name, report.ds, child.keys):
            return None  # the correction of a wrong DS ends an outage, so it waits for no cache
        return _after_longer_ds(name, new)

    # This is the first DS. With it, resolvers refuse each unsigned answer that they have cached.
    # A child that only lacks a CDS has settled too.
    has_settled = child.ds or (child.waits_for and child.waits_for.cause == SigningCause.CDS)
    if not has_settled:
        return Wait(WaitCause.CHILD_KEYS, f" It is {child.state}.")

    # They also refuse the answers of the former name servers. Only a DS that comes back does not wait for those.
    until = report.moved_until
    if until and not _is_still_cached(name, new):
        return name.until(until, f"{shown_time(until)}, because the delegation has moved or its past is unknown")
    return _after_longer_ds(name, new)


def _is_still_cached(name: _Delegation, new: RecordSet) -> bool:
    """Return True if resolvers may still have a value of this DS, and no part of the past is only assumed."""
    if name.known_ds.isdisjoint(canonical(new.values)):
        return False
    return all(former.ds for former in name.report.former or ())


def _check_delegation_elsewhere(name: _Delegation, values: Sequence[str]) -> Wait | None:
    """Keep a Zone's DS from other servers. A published DS that fits shows that they are its own, under other names."""
    domain = name.draft.name
    published = name.report.ds

    def check_child(child: SigningReport) -> Wait | None:
        text = (
            "this DS is for a Zone that the delegation does not lead to. Move the delegation first. If it has other "
            "names for that Zone's servers, list them in its spec.dnssec.vanityNameServers."
        )
        is_early = fits(domain, values, child.keys) and not fits(domain, published, child.keys)
        return Wait(WaitCause.DS_MISMATCH, text) if is_early else None

    for zone in name.zones:
        # Without `spec.dnssec`, a Zone cannot list other names for its servers. Its first DS would then wait for ever,
        # unless the delegation is about to move there.
        is_next = not name.wanted_servers.isdisjoint(zone.servers)
        if zone.had_dnssec or published or is_next:
            wait = name.check_servers(zone.servers, check_child)
            if wait:
                return wait
    return None


def _after_longer_ds(name: _Delegation, new: RecordSet) -> Wait | None:
    """Delay a DS that other cached values would outlast. A signer keeps its old key only for the TTL that it sees."""
    expiries = [former.until for former in name.report.former or () if former.ds != canonical(new.values)]
    until = max(expiries, default=name.now)
    return name.until(until - timedelta(seconds=effective_ttl(new) + (name.report.key_ttl or 0)))
