"""Warns a public Zone that resolvers do not reach it, because the managed zone above does not delegate to it."""

from collections.abc import Iterable, Iterator

from libdnsapi.api.conditions import ConditionType
from libdnsapi.api.dns._child_report import ChildReport
from libdnsapi.api.dns.zone import Zone, ZoneStatus
from libdnsapi.api.reasons import WarningReason
from libdnsapi.dns._other_zones import has_condition
from libdnsapi.dns.advice import Advice


def current_reports(parent: Zone | None) -> tuple[ChildReport, ...]:
    """Return a Zone's reports about its child Zones, or nothing unless the Zone is Programmed."""
    if parent is None or not has_condition(parent, ConditionType.PROGRAMMED):
        return ()
    return parent.status.child_zones or ()


def undelegated_advice(zone: Zone, status: ZoneStatus, above: Iterable[Zone]) -> Iterator[Advice]:
    """Yield the warning `NotDelegated` if the parent zone does not delegate to this Zone's name servers.

    `above` begins with the nearest Zone. The message has only what public DNS shows.
    """
    domain, servers = zone.spec.domain_name, status.name_servers
    reports = [(one, report) for one in above for report in current_reports(one) if report.domain_name == domain]
    if not servers or zone.metadata.deleting or not reports or any(report.leads_to(servers) for _, report in reports):
        return
    parent, report = reports[0]
    if not report.is_indirect:
        what = f"delegates {domain} to other name servers" if report.name_servers else f"does not delegate {domain}"
        yield Advice(
            WarningReason.NOT_DELEGATED,
            f"{parent.spec.domain_name} {what}, so resolvers may not see this Zone's records. Ask its owner for an NS "
            "record with this Zone's status.nameServers.",
        )
