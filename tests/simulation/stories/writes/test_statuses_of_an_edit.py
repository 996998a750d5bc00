"""What one edit costs in statuses, with core and the engine together."""

from tests.simulation.helpers import WWW, publish, status
from tests.simulation.simulation import Simulation


def test_a_slow_edit_costs_one_status_with_the_providers_reason_and_one_with_the_result() -> None:
    with Simulation("route53") as s:
        # The first records fill the ZoneUnit. A slice reports a pending change later than the ZoneUnit does.
        publish(s, "a", "b", "c", "d")
        publish(s, "www")
        s.world.api.requests.clear()
        s.tenants.edit(WWW, series=2)
        s.time.wait(10)
        meanwhile = status(s)
        s.time.wait(80)
        written = s.world.api.writes()["json_patch", "recordsets/status"]
        afterwards = status(s)
    assert meanwhile.startswith("ProviderChangePending")
    assert afterwards.startswith("Programmed")
    assert written == 2
