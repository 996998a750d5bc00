"""Adds other providers' name servers to the apex NS, and removes only those that it has added. Pure."""

from datetime import datetime

from libdnsapi.api.dns.fields.child_report import server_names
from libdnsapi.api.dns.fields.followers import MAX_SERVERS, ApexServers
from libdnsapi.api.dns.fields.notices import WARNING_MAX_LENGTH
from libdnsapi.dns.names import fqdn
from libdnsapi.engine.adapter import ProviderZone, RecordSet
from libdnsapi.engine.failures import Recovery, consequence_of, failure_message
from libdnsapi.engine.zone.model.actions import ChangeApex
from libdnsapi.engine.zone.model.dnssec import AUTOMATIC_TTL, cached_until
from libdnsapi.engine.zone.model.observation import LASTING, ApexRead, Observation, ObservedApex, RetryAfter
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot, earliest
from libdnsapi.engine.zone.model.work import ZoneWork, is_used_by_others, pause_message, paused
from libdnsapi.rules.zones.followers import lacks_address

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
    report = work.apex or snapshot.zone_status.apex_servers
    if report is None:
        return None
    wanted = wanted_servers(snapshot)
    ours = set(work.state.added_servers)
    added = sorted(wanted.intersection(report.added) | (ours - wanted))
    problem = report.problem[:WARNING_MAX_LENGTH] if report.problem and (wanted or ours) else None
    return ApexServers(added=tuple(added[:MAX_SERVERS]), cached_until=report.cached_until, problem=problem)


def work_on_apex(
    snapshot: ZoneSnapshot, observation: Observation, work: ZoneWork, zone: ProviderZone, *, serving: bool, ends: bool
) -> None:
    """Plan the change of the apex NS. Servers are stored before the call, and forgotten when they are surely gone."""
    wanted = wanted_servers(snapshot, ends=ends)
    ours = set(work.state.added_servers)
    if not (wanted or ours) or observation.reading is not None:
        return

    observed = observation.apex
    work.wake_at = earliest(work.wake_at, observed.again_at)
    old = snapshot.zone_status.apex_servers or ApexServers()
    failure = why_unsupported(snapshot, zone) or _lasting(observed.failure) or old.problem
    read = observed.read
    if read is None or read.wanted != wanted:  # a read for other servers may not show that the zone is signed
        work.apex = old.model_copy(update={"problem": failure})
        return

    listed = server_names(read.records.values)
    own = server_names(own_servers(snapshot, zone))
    live = own if read.records.foreign else own | listed  # a provider can list servers and ignore them
    # A call without an answer may still add a server. If we had forgotten that one, nobody would remove it.
    gone = set() if observed.is_open else ours - wanted - listed

    problem = None
    if serving:
        problem = _why_no_additions(observation, read, listed - own - ours)
    elif wanted:
        problem = _NOT_ACCEPTED
    # A problem stops no removal. Only servers that we have added are removed, never the zone's own or a stranger's.
    adds = frozenset() if problem else wanted - live
    removes = (ours - wanted) & listed

    if adds or removes:
        obstacle = _obstacle(snapshot, observation, listed - removes)
        problem = obstacle or problem or failure
        if not obstacle and _may_send(observed, read):
            new_servers = adds - listed  # a server that is listed already does not become ours
            ours |= new_servers
            work.actions.append(ChangeApex(zone.id, read.records, _edited(read.records, new_servers, removes)))
    work.state = work.state.model_copy(update={"added_servers": tuple(sorted(ours - gone))})

    # While a call is open, the status names no further server as added.
    added = live.intersection(old.added) if observed.is_open else live
    report = old.model_copy(update={"added": tuple(added), "problem": problem or None})
    if gone:
        report = with_removal(report, snapshot.now, read.records.ttl)
    work.apex = report


def with_removal(report: ApexServers, now: datetime, ttl: int | None) -> ApexServers:
    """Return the report with the time until which resolvers may ask a server that has just left the apex NS."""
    until = cached_until(now, ttl or AUTOMATIC_TTL)
    return report.model_copy(update={"cached_until": max(until, report.cached_until or until)})


def _may_send(observed: ObservedApex, read: ApexRead) -> bool:
    """Return False after a failed call, until its pause is over and the apex NS has been read again."""
    return observed.failure is None or observed.failure.until <= read.at


def _why_no_additions(observation: Observation, read: ApexRead, of_others: frozenset[str]) -> str | None:
    unknown = of_others - read.wanted
    if read.wanted and read.records.foreign and unknown:
        return f"The apex NS has {min(unknown)}, which is ignored only while {read.records.foreign}. Remove it first."
    if read.is_signed:
        return _SIGNED
    records = observation.records or {}
    domain = read.records.key.name

    def list_types(name: str) -> list[str]:
        return [record_set.key.type for record_set in records.get(fqdn(name, domain), ())]

    for server in sorted(read.wanted - server_names(read.records.values)):
        if lacks_address(server, domain, list_types):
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
    if failure is None or (consequence_of(failure.error).mends is Recovery.SOON and failure.failures < LASTING):
        return None
    error = failure.error
    details = (refusal.message for refusal in error.refusals[:1] if refusal.message not in error.message)
    return ": ".join((failure_message(error), *details)).removesuffix(".") + "."
