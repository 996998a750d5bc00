"""Reports how a zone delegates the Zones below it. Only the provider's controller sees others' records. Pure."""

from collections.abc import Iterator, Mapping
from datetime import datetime

from libdnsapi.api.dns.fields.child_report import MAX_CHILDREN, MAX_SERVERS, ChildReport, server_names
from libdnsapi.api.dns.fields.dnssec import DSReport
from libdnsapi.dns.wildcards import ancestors
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.zone.model.dnssec import ledger_basis
from libdnsapi.engine.zone.model.ledger import at_names
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.plan.zone.dnssec_reports import Delegation, add_dnssec

Records = Mapping[str, tuple[RecordSet, ...]]


def child_reports(snapshot: ZoneSnapshot, observation: Observation) -> tuple[ChildReport, ...] | None:
    """Return a report for each Zone below. None before the records are read.

    A report outlives its Zone while resolvers may have its NS or DS, because the Zone can come back with other keys.
    """
    records = observation.records
    if records is None:
        return None
    stored = {report.domain_name: report for report in snapshot.zone_status.child_zones or ()}
    # If there are too many, the domains with a report about DNSSEC keep their place.
    with_dnssec = sorted(domain for domain, report in stored.items() if report.dnssec is not None)
    candidates = list(dict.fromkeys((*with_dnssec, *snapshot.child_domains, *stored)))
    domains = sorted(candidates[:MAX_CHILDREN])
    if not domains:
        return ()

    items = at_names(set(domains), snapshot.objects, snapshot.items)
    reports = []
    for domain in domains:
        report = _report(domain, snapshot, records)
        if not report.is_indirect:
            seen = {record_set.key.type: record_set for record_set in records.get(domain, ())}
            name = Delegation(snapshot, stored.get(domain, report), report, seen, items.get(domain, ()))
            report = add_dnssec(name, observation)
        if report.dnssec or report.moved_until or domain in snapshot.child_domains:
            reports.append(report)
    return tuple(reports)


def deadlines(report: DSReport) -> Iterator[datetime | None]:
    """Yield the times at which a report changes by itself."""
    yield report.moved_until
    yield from (former.until for former in report.former or ())


def _report(domain: str, snapshot: ZoneSnapshot, records: Records) -> ChildReport:
    """Report the NS record that is nearest to the apex, because resolvers follow it (RFC 1034, 4.3.2)."""
    apex = snapshot.unit.spec.zone.domain_name
    basis = ledger_basis(snapshot.unit, snapshot.state.restored_at)
    for name in reversed((domain, *ancestors(domain))):
        if len(name) <= len(apex):
            continue
        values: list[str] = []
        for record_set in records.get(name, ()):
            if record_set.key.type == "NS":
                values.extend(record_set.values)
        if servers := sorted(server_names(values))[:MAX_SERVERS]:
            return ChildReport(domain_name=domain, delegated_at=name, name_servers=tuple(servers), basis=basis)
    return ChildReport(domain_name=domain, basis=basis)
