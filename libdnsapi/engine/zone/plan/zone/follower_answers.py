"""Reports what a leader's or follower's zone answers apart from its items, so that core can compare the two. Pure."""

from collections.abc import Iterable
from heapq import nsmallest

from libdnsapi.api.dns.fields.child_report import server_names
from libdnsapi.api.dns.fields.followers import MAX_SERVERS, ApexServers, ZoneAnswers
from libdnsapi.api.dns.fields.notices import WARNING_MAX_LENGTH
from libdnsapi.api.domains import relative_name
from libdnsapi.api.printable import printable
from libdnsapi.api.provider_table import wildcards_cover_empty_names
from libdnsapi.api.status.followers import MAX_EXAMPLES
from libdnsapi.engine.adapter import ProviderZone, RecordSet
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot, earliest
from libdnsapi.engine.zone.model.work import ZoneWork
from libdnsapi.engine.zone.plan.zone.follower_apex import with_removal


def report_answers(
    snapshot: ZoneSnapshot, observation: Observation, work: ZoneWork, zone: ProviderZone
) -> ZoneAnswers | None:
    """Return the report. What was not read stays as it is."""
    if not snapshot.unit.spec.zone.is_compared:
        return None
    old = snapshot.zone_status.answers or ZoneAnswers()
    if observation.reading is not None:
        return old

    observed = observation.apex
    work.wake_at = earliest(work.wake_at, observed.again_at)
    news: dict[str, object] = {}
    if observed.is_signed is not None:
        news["signed"] = observed.is_signed

    if observed.read is not None and observation.records is not None:
        apex = observed.read.records
        listed = server_names(zone.name_servers if apex.foreign else apex.values)
        news["name_servers"] = tuple(sorted(listed))[:MAX_SERVERS]
        news["primary"] = _find_primary(observation.records.get(zone.domain, ()), listed)
        if not listed.issuperset(old.name_servers or ()):
            # The wait for resolvers begins, whoever has removed the server.
            report = work.apex or snapshot.zone_status.apex_servers or ApexServers()
            work.apex = with_removal(report, snapshot.now, apex.ttl)

    uncovered = observation.hosts.uncovered
    if uncovered and not wildcards_cover_empty_names(snapshot.unit.spec.provider.name):
        news["uncovered"] = len(uncovered.hosts) or None
        news["uncovered_examples"] = _list_examples(uncovered.hosts, zone.domain) or None
    return old.model_copy(update=news)


def _find_primary(at_apex: Iterable[RecordSet], listed: frozenset[str]) -> str | None:
    """Return the server that the SOA names, if the apex NS lists it."""
    named: list[str] = []
    for record_set in at_apex:
        if record_set.key.type == "SOA":
            named.extend(value.partition(" ")[0] for value in record_set.values)
    return min(listed & server_names(named), default=None)


def _list_examples(hosts: Iterable[str], domain: str) -> tuple[str, ...]:
    names = (relative_name(host, domain) for host in nsmallest(MAX_EXAMPLES, hosts))
    return tuple(printable(name)[:WARNING_MAX_LENGTH] for name in names)
