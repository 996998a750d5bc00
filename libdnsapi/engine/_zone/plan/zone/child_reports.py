"""Reports how a zone delegates the Zones below it. Only the provider's controller sees others' NS records. Pure."""

from collections.abc import Mapping

from libdnsapi.api.dns._child_report import MAX_CHILDREN, MAX_SERVERS, ChildReport
from libdnsapi.dns.visibility import ancestors
from libdnsapi.engine._zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.adapter import RecordSet

Records = Mapping[str, tuple[RecordSet, ...]]


def child_reports(snapshot: ZoneSnapshot, records: Records | None) -> tuple[ChildReport, ...] | None:
    """Return a report for each Zone below. None before the records are read."""
    if records is None:
        return None
    apex = snapshot.unit.spec.zone.domain_name
    return tuple(_report(domain, apex, records) for domain in snapshot.child_domains[:MAX_CHILDREN])


def _report(domain: str, apex: str, records: Records) -> ChildReport:
    """Report the NS record that is nearest to the apex, because resolvers follow it (RFC 1034, 4.3.2)."""
    for name in reversed((domain, *ancestors(domain))):
        values = (value for each in records.get(name, ()) if each.key.type == "NS" for value in each.values)
        if len(name) > len(apex) and (servers := sorted({value.lower().removesuffix(".")[:253] for value in values})):
            return ChildReport(domain_name=domain, delegated_at=name, name_servers=tuple(servers[:MAX_SERVERS]))
    return ChildReport(domain_name=domain)
