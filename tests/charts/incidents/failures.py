"""The alerts about a Zone that is not programmed, and about its failing RecordSets."""

from tests.charts.incidents.prometheus import alert
from tests.simulation.world.world import ZONE

NOT_PROGRAMMED = alert("DnsapiZoneNotProgrammed", "warning", zone=str(ZONE))


def failing(team: str, reason: str) -> dict[str, str]:
    return alert("DnsapiRecordSetsFailing", "warning", zone=str(ZONE), team=team, reason=reason)
