"""Incidents in a zone, played with the real controllers: which alerts fire, and what `kubectl dns` says."""

from collections.abc import Callable
from contextlib import closing
from typing import Any

import pytest

from e2e.repetitions import repeated
from kubectl_dns.commands.check import findings
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from tests.charts.incidents.conftest import Watch
from tests.charts.incidents.failures import NOT_PROGRAMMED, failing
from tests.charts.incidents.prometheus import alert
from tests.kubectl_dns.calls import called
from tests.simulation.helpers import answers, publish, status
from tests.simulation.simulation import Simulation
from tests.simulation.world.calls import Calls
from tests.simulation.world.quota import FULL_ZONE
from tests.simulation.world.records import Records
from tests.simulation.world.terminal import Terminal
from tests.simulation.world.world import ZONE

MISSING = alert("DnsapiZoneMissing", "critical", zone=str(ZONE))
RESTORE = alert("DnsapiRestoreUnfinished", "warning", zone=str(ZONE))
COMPARISON = 11
"""Minutes within which a controller reads each zone."""


def conflict(s: Simulation, team: str, name: str) -> dict[str, str]:
    """Let a team ask for a stranger's name. Return the alert for that."""
    s.stranger.write("put", name, "A")
    s.tenants.create(team, name, "A")
    return failing(team, "ProviderConflict")


def zone_reasons(s: Simulation) -> set[str]:
    return {each["reason"] for each in s.world.api.read(ZONES, ZONE)["status"]["conditions"]}


@pytest.mark.parametrize(
    "provider", repeated(["route53", "cloudflare", "google", "azure", "rfc2136"], first=["route53"])
)
def test_a_deleted_hosted_zone_is_critical_although_a_team_has_a_conflict(
    provider: str, watch: Watch, monkeypatch: pytest.MonkeyPatch
) -> None:
    with watch(s := Simulation(provider)) as prometheus:
        publish(s, "www")
        old = conflict(s, "team-b", "taken")
        prometheus.wait(10)
        prometheus.expect(old)

        s.account.delete_zone(seconds=7200)
        for _ in range(2 * COMPARISON):
            if "ExternalResourceNotFound" not in zone_reasons(s):
                prometheus.wait(0.5)
        prometheus.wait(1.5)
        prometheus.expect_for(6, MISSING)

        found = findings.zones(Terminal(s.world))
        assert (found.result, found.page) == ("fail", "troubleshooting.md#The zone cannot be found")


def test_the_alert_outlasts_a_restart_and_ends_when_a_new_zone_is_adopted(watch: Watch) -> None:
    with watch(s := Simulation("route53")) as prometheus:
        publish(s, "www")
        s.account.delete_zone(seconds=20 * 60)
        prometheus.wait(COMPARISON + 2)
        s.machine.kill("engine", down_for=1)
        prometheus.expect_for(5, MISSING)
        prometheus.wait(4)
        prometheus.expect()
        assert answers(s)


def test_a_wrong_id_in_a_new_zone_is_only_a_warning(watch: Watch) -> None:
    with watch(s := Simulation("route53")) as prometheus:
        s.world.patch(ZONES, ZONE, {"spec": {"adoption": {"hostedZoneId": "Z999999999999"}}})
        prometheus.wait(10)
        prometheus.expect(alert("DnsapiZoneFailing", "warning", zone=str(ZONE), reason="ExternalResourceNotFound"))


def test_an_old_conflict_of_one_team_hides_no_problem_of_another(watch: Watch) -> None:
    with watch(s := Simulation("route53")) as prometheus:
        publish(s, "www")
        old = conflict(s, "team-b", "taken")
        prometheus.wait(62)
        prometheus.expect(old, NOT_PROGRAMMED)

        new = conflict(s, "team-a", "shop")
        prometheus.wait(10)
        prometheus.expect(old, NOT_PROGRAMMED, new)


@pytest.mark.sample(1)
@pytest.mark.parametrize("provider", FULL_ZONE)
def test_a_full_zone_fires_its_alert_until_there_is_room(
    provider: str, watch: Watch, monkeypatch: pytest.MonkeyPatch
) -> None:
    change = Calls.change

    def limited(calls: Calls, edit: Callable[[Records], object], *args: Any, **kwargs: Any) -> object:  # noqa: ANN401
        def within_quota(records: Records) -> None:
            edit(records)
            if len(records) > 1:
                error = FULL_ZONE[provider]()
                raise error

        return change(calls, within_quota, *args, **kwargs)

    monkeypatch.setattr(Calls, "change", limited)
    with watch(s := Simulation(provider)) as prometheus:
        publish(s, "www")
        s.tenants.create("team-b", "api", "A")
        prometheus.wait(9.5)
        for_owner = alert("DnsapiZoneFailing", "warning", zone=str(ZONE), reason="ZoneFull")
        alerts = [alert("DnsapiQuotaReached", "warning", zone=str(ZONE), team="team-b"), for_owner]
        if provider == "route53":
            alerts.append(alert("DnsapiRoute53LimitReached", "warning", identity=str(s.world.class_key)))
        prometheus.expect_for(10, *alerts)

        s.tenants.delete("team-a/www-a")
        prometheus.wait(COMPARISON + 1)
        prometheus.expect()
        assert answers(s, "api")


@pytest.mark.parametrize("provider", ["rfc2136", "bridge"])
def test_a_refusal_that_names_no_quota_fires_the_alert_for_its_team(provider: str, watch: Watch) -> None:
    with watch(s := Simulation(provider)) as prometheus:
        publish(s, "www")
        s.provider.refuse("api", 3600)
        s.tenants.create("team-b", "api", "A")
        prometheus.wait(10)
        prometheus.expect(failing("team-b", "ProviderInvalidRequest"))


@pytest.mark.parametrize("way", ["command", "velero", "etcd"])
def test_a_stuck_restore_has_its_own_alert_until_it_is_finished(way: str, watch: Watch) -> None:
    with watch(s := Simulation("route53")) as prometheus:
        publish(s, "www")
        s.backups.back_up()
        s.backups.restore(way)
        prometheus.wait(10)
        prometheus.expect(RESTORE)
        s.backups.apply_manifests()
        prometheus.expect_for(5, RESTORE)

        s.backups.finish()
        prometheus.wait(2)
        prometheus.expect()


def test_a_restore_that_finds_no_hosted_zone_is_not_called_a_pause() -> None:
    s = Simulation("route53")
    with closing(s.time):
        s.owner.pause()
        s.tenants.create("team-a", "www", "A")
        s.time.wait(30)
        s.world.annotate(ZONE_UNITS, ZONE, "restore", "review")
        s.owner.resume()
        s.time.wait(30)

        assert status(s).endswith("no hosted zone is created. Waits for `kubectl dns restore`.")


def test_nothing_advises_to_resume_a_zone_that_waits_for_a_restore(
    watch: Watch, monkeypatch: pytest.MonkeyPatch
) -> None:
    with watch(s := Simulation("route53", tags={"cost": "old"})) as prometheus:
        publish(s, "www")
        s.backups.back_up()
        s.backups.restore("etcd")
        s.owner.edit_class(tags={"cost": "new"})
        prometheus.interval = 240
        prometheus.wait(12 * 60 + 20)
        prometheus.expect(RESTORE, NOT_PROGRAMMED)

        said = str(s.world.api.read(ZONES, ZONE)["status"]["conditions"])
        assert ("paused" in said, "kubectl dns restore" in said) == (False, True)
        Terminal(s.world).serve_commands(monkeypatch)
        told = called("resume", str(ZONE), "--namespace=dns").err
        assert ("are sent" in told, "kubectl dns restore" in told) == (False, True)
