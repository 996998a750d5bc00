"""Adds other providers' name servers to the apex NS, and removes only those that it has added. Pure."""

from libdnsapi.api.dns._child_report import server_names
from libdnsapi.api.dns._followers import MAX_SERVERS, ApexServers
from libdnsapi.api.dns.notices import WARNING_MAX_LENGTH
from libdnsapi.dns._follower_answers import lacks_address
from libdnsapi.dns.names import fqdn
from libdnsapi.engine._zone.model.actions import ChangeApex
from libdnsapi.engine._zone.model.dnssec import AUTOMATIC_TTL, cached_until
from libdnsapi.engine._zone.model.observation import LASTING, ApexRead, Observation, RetryAfter
from libdnsapi.engine._zone.model.snapshot import ZoneSnapshot, earliest
from libdnsapi.engine._zone.model.work import ZoneWork, is_used_by_others, pause_message, paused
from libdnsapi.engine.adapter import ProviderZone, RecordSet
from libdnsapi.engine.failures import Recovery, consequence, failure_message

_SIGNED = (
    "The zone is signed at the provider, so resolvers would refuse another provider's answers. Stop signing first."
)
_NOT_ACCEPTED = "No server is added until the Zone is accepted."


def wanted_servers(snapshot: ZoneSnapshot, *, ends: bool = False) -> frozenset[str]:
    """Return the servers that belong into the apex NS. `ends`: the zone is about to be deleted or let go."""
    return server_names(None if ends else snapshot.unit.spec.zone.additional_name_servers)


def own_servers(snapshot: ZoneSnapshot, zone: ProviderZone) -> tuple[str, ...]:
    """Return the provider's name servers. A DNS server knows them only from the apex NS."""
    return tuple(server for server in zone.name_servers if server not in snapshot.state.added_servers)


def why_unsupported(snapshot: ZoneSnapshot, zone: ProviderZone) -> str | None:
    """Return why this zone's apex NS is neither read nor changed."""
    if zone.private:
        return "A private zone cannot list other name servers."
    return None if snapshot.dialect.traits.edits_apex else "dnsapi cannot change the apex NS at this provider."


def apex_report(snapshot: ZoneSnapshot, work: ZoneWork) -> ApexServers | None:
    """Return the status. Even without a read, it names the servers that are still to be removed."""
    wanted, ours = wanted_servers(snapshot), set(work.state.added_servers)
    if (report := work.apex or snapshot.zone_status.apex_servers) is None:
        return None
    added = sorted(wanted.intersection(report.added) | (ours - wanted))
    problem = report.problem[:WARNING_MAX_LENGTH] if report.problem and (wanted or ours) else None
    return ApexServers(added=tuple(added[:MAX_SERVERS]), cached_until=report.cached_until, problem=problem)


def work_on_apex(
    snapshot: ZoneSnapshot, observation: Observation, work: ZoneWork, zone: ProviderZone, *, serving: bool, ends: bool
) -> None:
    """Plan the change of the apex NS. Servers are stored before the call, and forgotten when they are surely gone."""
    wanted, ours, observed = wanted_servers(snapshot, ends=ends), set(work.state.added_servers), observation.apex
    if not (wanted or ours) or observation.reading is not None:
        return
    old, read = snapshot.zone_status.apex_servers or ApexServers(), observed.read
    work.wake_at = earliest(work.wake_at, observed.again_at)
    failure = why_unsupported(snapshot, zone) or _lasting(observed.failure) or old.problem
    if read is None or read.wanted != wanted:
        work.apex = old.model_copy(update={"problem": failure})
        return
    listed, own = server_names(read.records.values), server_names(own_servers(snapshot, zone))
    live, gone = own if read.records.foreign else own | listed, set() if observed.is_open else ours - wanted - listed
    problem = _why_no_additions(observation, read, listed - own - ours) if serving else wanted and _NOT_ACCEPTED
    adds, removes = frozenset() if problem else wanted - live, (ours - wanted) & listed
    if adds or removes:
        obstacle = _obstacle(snapshot, observation, listed - removes)
        problem = obstacle or problem or failure
        if not obstacle and (observed.failure is None or observed.failure.until <= read.at):
            ours |= adds - listed
            work.actions.append(ChangeApex(zone.id, read.records, _edited(read.records, adds - listed, removes)))
    work.state = work.state.model_copy(update={"added_servers": tuple(sorted(ours - gone))})
    until = cached_until(snapshot.now, read.records.ttl or AUTOMATIC_TTL)
    news = {"added": tuple(live.intersection(old.added) if observed.is_open else live), "problem": problem or None}
    work.apex = old.model_copy(update=news | ({"cached_until": max(until, old.cached_until or until)} if gone else {}))


def _why_no_additions(observation: Observation, read: ApexRead, of_others: frozenset[str]) -> str | None:
    if read.wanted and read.records.foreign and (unknown := of_others - read.wanted):
        return f"The apex NS has {min(unknown)}, which is ignored only while {read.records.foreign}. Remove it first."
    if read.is_signed:
        return _SIGNED
    records, domain = observation.records or {}, read.records.key.name
    for server in sorted(read.wanted - server_names(read.records.values)):
        if lacks_address(
            server, domain, lambda name: [record_set.key.type for record_set in records.get(fqdn(name, domain), ())]
        ):
            return f"The name server {server} has no address in this zone. Create an A or AAAA RecordSet for it."
    return None


def _obstacle(snapshot: ZoneSnapshot, observation: Observation, staying: frozenset[str]) -> str | None:
    if paused(snapshot):
        return pause_message(snapshot, "its apex NS is not changed")
    if is_used_by_others(snapshot, observation.zone):
        return "Several clusters share the zone, so change its apex NS at the provider."
    return None if staying else "The apex NS would be empty. Add the zone's own name servers to it again."


def _edited(records: RecordSet, adds: frozenset[str], removes: set[str]) -> RecordSet:
    staying = (value for value in records.values if removes.isdisjoint(server_names([value])))
    return RecordSet(records.key, records.ttl, (*staying, *(f"{server}." for server in sorted(adds))))


def _lasting(failure: RetryAfter | None) -> str | None:
    if failure is None or (consequence(failure.error).mends is Recovery.SOON and failure.failures < LASTING):
        return None
    error = failure.error
    details = (refusal.message for refusal in error.refusals[:1] if refusal.message not in error.message)
    return ": ".join((failure_message(error), *details)).removesuffix(".") + "."
