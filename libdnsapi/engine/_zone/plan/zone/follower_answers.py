"""Reports what a leader's or follower's zone answers apart from its items, so that core can compare the two. Pure."""

from heapq import nsmallest

from libdnsapi.api._domains import relative_name
from libdnsapi.api._followers import MAX_EXAMPLES
from libdnsapi.api._providers import wildcards_cover_empty_names
from libdnsapi.api.dns._child_report import server_names
from libdnsapi.api.dns._followers import MAX_SERVERS, ApexServers, ZoneAnswers
from libdnsapi.api.dns.notices import WARNING_MAX_LENGTH
from libdnsapi.api.printable import printable
from libdnsapi.engine._zone.model.dnssec import AUTOMATIC_TTL, cached_until
from libdnsapi.engine._zone.model.observation import Observation
from libdnsapi.engine._zone.model.snapshot import ZoneSnapshot, earliest
from libdnsapi.engine._zone.model.work import ZoneWork
from libdnsapi.engine.adapter import ProviderZone


def report_answers(
    snapshot: ZoneSnapshot, observation: Observation, work: ZoneWork, zone: ProviderZone
) -> ZoneAnswers | None:
    """Return the report. What was not read stays as it is."""
    if not snapshot.unit.spec.zone.is_compared:
        return None
    old, observed, news = snapshot.zone_status.answers or ZoneAnswers(), observation.apex, dict[str, object]()
    if observation.reading is not None:
        return old
    work.wake_at = earliest(work.wake_at, observed.again_at)
    if observed.is_signed is not None:
        news["signed"] = observed.is_signed
    if observed.read is not None and observation.records is not None:
        apex = observed.read.records
        listed = server_names(zone.name_servers if apex.foreign else apex.values)
        soas = (one for one in observation.records.get(zone.domain, ()) if one.key.type == "SOA")
        primary = min(
            listed & server_names(value.partition(" ")[0] for one in soas for value in one.values), default=None
        )
        news |= {"name_servers": tuple(sorted(listed))[:MAX_SERVERS], "primary": primary}
        if not listed.issuperset(old.name_servers or ()):
            _note_removal(snapshot, work, apex.ttl or AUTOMATIC_TTL)
    if (index := observation.hosts.uncovered) and not wildcards_cover_empty_names(snapshot.unit.spec.provider.name):
        first = (relative_name(host, zone.domain) for host in nsmallest(MAX_EXAMPLES, index.hosts))
        examples = tuple(printable(name)[:WARNING_MAX_LENGTH] for name in first)
        news |= {"uncovered": len(index.hosts) or None, "uncovered_examples": examples or None}
    return old.model_copy(update=news)


def _note_removal(snapshot: ZoneSnapshot, work: ZoneWork, ttl: int) -> None:
    """Begin the wait for resolvers, whoever has removed the server."""
    report, until = work.apex or snapshot.zone_status.apex_servers or ApexServers(), cached_until(snapshot.now, ttl)
    work.apex = report.model_copy(update={"cached_until": max(until, report.cached_until or until)})
