"""Hours with the real controllers and their real back-offs. Scrapes are not aligned with evaluations."""

from collections.abc import Callable
from typing import Any

import pytest

from libdnsapi.engine.errors import Failure, ServiceError
from tests.charts.incidents.conftest import Watch
from tests.charts.incidents.failures import NOT_PROGRAMMED, failing
from tests.charts.incidents.prometheus import SimulatedPrometheus, alert
from tests.simulation.helpers import WWW, publish
from tests.simulation.simulation import Simulation
from tests.simulation.world.calls import Calls
from tests.simulation.world.records import Records
from tests.simulation.world.world import ZONE


def unaligned(prometheus: SimulatedPrometheus) -> SimulatedPrometheus:
    prometheus.interval = 47
    prometheus.evaluation_interval = 30
    return prometheus


def fail_writes(monkeypatch: pytest.MonkeyPatch, failure: Failure, *, forbidden: bool = False) -> None:
    change = Calls.change

    def refuse(_: Records) -> None:
        raise ServiceError(failure, "refused", forbidden=forbidden, wrote_nothing=True)

    def failing_change(calls: Calls, _: Callable[[Records], object], *args: Any, **kwargs: Any) -> object:  # noqa: ANN401
        return change(calls, refuse, *args, **kwargs)

    monkeypatch.setattr(Calls, "change", failing_change)


@pytest.mark.sample(2)
@pytest.mark.parametrize(
    ("provider", "forbidden"),
    [
        ("route53", True),
        ("route53", False),
        ("cloudflare", True),
        ("google", False),
        ("azure", True),
        ("rfc2136", True),
    ],
)
def test_a_denial_of_writes_fires_until_it_ends_also_after_a_restart(
    provider: str, forbidden: bool, watch: Watch, monkeypatch: pytest.MonkeyPatch
) -> None:
    """With `forbidden`, one right is missing. Otherwise the provider does not know the caller."""
    with unaligned(watch(s := Simulation(provider))) as prometheus:
        labels = {"identity": str(s.world.class_key)} | ({"outcome": "AccessDenied"} if provider == "route53" else {})
        alerts = (
            alert(f"Dnsapi{provider.title()}Denied", "critical", **labels),
            failing("team-a", "ProviderAccessDenied"),
        )
        publish(s, "www")
        fail_writes(monkeypatch, Failure.ACCESS_DENIED, forbidden=forbidden)
        s.tenants.edit(WWW, series=2)
        prometheus.wait(18)
        prometheus.expect_for(20, *alerts)
        s.machine.kill("engine")
        prometheus.expect_for(20, *alerts)

        monkeypatch.undo()
        prometheus.wait(15)
        prometheus.expect_for(2)


@pytest.mark.parametrize(
    ("failure", "name"), [(Failure.THROTTLED, "Throttled"), (Failure.UNAVAILABLE, "Unavailable")], ids=str
)
def test_writes_that_always_fail_fire_although_they_become_rare(
    failure: Failure, name: str, watch: Watch, monkeypatch: pytest.MonkeyPatch
) -> None:
    with unaligned(watch(s := Simulation("route53"))) as prometheus:
        prometheus.watch_only(f"DnsapiRoute53{name}")
        publish(s, "www")
        fail_writes(monkeypatch, failure)
        s.tenants.edit(WWW, series=2)
        prometheus.wait(30)
        prometheus.expect_for(30, alert(f"DnsapiRoute53{name}", "warning", identity=str(s.world.class_key)))


def test_a_refused_record_fires_until_it_is_accepted(watch: Watch) -> None:
    with unaligned(watch(s := Simulation("route53"))) as prometheus:
        refused = failing("team-b", "ProviderInvalidRequest")
        s.provider.refuse("api", 3 * 3600)
        s.tenants.create("team-b", "api", "A")
        prometheus.wait(8)
        prometheus.expect_for(50, refused)
        s.machine.kill("engine")
        prometheus.wait(6)
        prometheus.expect_for(30, refused, NOT_PROGRAMMED)

        s.tenants.delete("team-b/api-a")
        prometheus.wait(3)
        prometheus.expect()


@pytest.mark.sample(1)
@pytest.mark.parametrize("change", ["edit", "create"])
def test_a_zone_that_always_has_a_change_on_its_way_fires_nothing(change: str, watch: Watch) -> None:
    with unaligned(watch(s := Simulation("route53"))) as prometheus:
        publish(s, "www")
        s.provider.propagate_in(70)
        for number in range(90):
            if change == "edit":
                s.tenants.edit(WWW, ttl=100 + number)
            else:
                s.tenants.create("team-a", f"host{number}", "A")
            prometheus.expect_for(0.8)


def test_a_change_that_is_never_sent_is_a_problem_after_an_hour(watch: Watch) -> None:
    with unaligned(watch(s := Simulation("route53"))) as prometheus:
        publish(s, "www")
        s.owner.pause()
        s.tenants.edit(WWW, series=2)
        prometheus.expect_for(55)
        prometheus.wait(25)
        prometheus.expect_for(5, alert("DnsapiZoneNotProgrammed", "warning", zone=str(ZONE)))
