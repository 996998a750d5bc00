"""A Zone's own namespace is deleted. Its records are held unless they are young, or the class deletes zones."""

import asyncio
from collections.abc import Callable
from functools import partial

import pytest

from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.testing.world import ACCOUNTS
from tests.core_controller.zoneunit.objects import condition
from tests.simulation.helpers import OURS, THEIRS, answers, everywhere, status
from tests.simulation.judge.sizes import HOUR
from tests.simulation.simulation import Simulation
from tests.simulation.world.accounts import Accounts
from tests.simulation.world.terminal import Terminal
from tests.simulation.world.world import CLASS, ZONE

WayOut = Callable[[Simulation], object]
HOSTS = ("host0", "host1", "host2")
CAUSE = "the Zone's namespace is being deleted"
simulation = partial(Simulation, most_deletions=100)
in_any_order = pytest.mark.parametrize("zone_after", [None, 0, 60])


def create(s: Simulation, *hosts: str, namespace: str = "dns") -> None:
    for host in hosts:
        s.tenants.create(namespace, host, "A")
    s.time.wait(90)


def adopt(s: Simulation, *hosts: str) -> None:
    s.time.wait(60)
    for host in hosts:
        s.stranger.write("put", host, "A")
        s.tenants.adopt("dns", host, "A")
    s.time.wait(90)


def let_pass(s: Simulation, hours: int) -> None:
    """Stop the controllers for this time, which saves their comparisons."""
    for process in s.world.processes:
        s.machine.kill(process, down_for=hours * HOUR)
    for _ in range(hours):
        s.time.run(asyncio.sleep(HOUR))
    s.time.wait(60)


def published(s: Simulation) -> list[str]:
    return [host for host in HOSTS if answers(s, host)]


def hold(s: Simulation) -> JsonObject:
    return s.world.api.read(ZONES, ZONE)["status"].get("heldDeletions", {})


def is_empty(s: Simulation) -> bool:
    """Return True if nothing keeps the namespace any more."""
    api = s.world.api
    return not (s.claims or api.keys(ZONES) or api.keys(ZONE_CLASSES) or api.keys(ACCOUNTS.resource))


def confirm(s: Simulation) -> None:
    ended = Terminal(s.world).run("confirm", str(ZONE), "--yes", "--held", hold(s)["token"])
    assert ended.status == 0, ended.err
    s.time.wait(200)


def keep(s: Simulation) -> str:
    ended = Terminal(s.world).run("keep", str(ZONE), "--yes")
    assert ended.status == 0, ended.err
    s.time.wait(200)
    return ended.out


@pytest.mark.spec("CORE-DL-016")
@in_any_order
def test_records_of_yesterday_outlast_the_zones_namespace_until_a_confirmation(zone_after: float | None) -> None:
    with simulation("route53") as s:
        create(s, *HOSTS)
        let_pass(s, 25)
        s.owner.delete_namespace(zone_after=zone_after, pace=3)
        s.time.wait(200)
        assert (published(s), hold(s)["count"]) == ([*HOSTS], 3)

        confirm(s)
        assert (published(s), is_empty(s)) == ([], True)


@everywhere
def test_the_namespace_of_a_new_zone_goes_with_its_records(provider: str) -> None:
    with simulation(provider) as s:
        create(s, *HOSTS)
        s.owner.delete_namespace()
        s.time.wait(300)
        assert (published(s), is_empty(s)) == ([], True)


def test_a_record_of_the_zones_first_hour_is_young_for_most_of_a_day() -> None:
    with simulation("rfc2136") as s:
        create(s, *HOSTS)
        let_pass(s, 23)
        s.owner.delete_namespace()
        s.time.wait(200)
        assert (published(s), is_empty(s)) == ([], True)


def test_young_records_of_an_old_zone_go_and_an_edit_makes_no_record_young() -> None:
    with simulation("rfc2136") as s:
        create(s, "host2")
        let_pass(s, 25)
        s.tenants.replace("dns/host2-a", "A", series=2)
        create(s, "host0", "host1")
        s.owner.delete_namespace(pace=20)
        s.time.wait(200)
        assert (published(s), hold(s)["count"]) == (["host2"], 1)


@everywhere
def test_an_adopted_record_is_not_young_and_can_be_kept(provider: str) -> None:
    with simulation(provider) as s:
        adopt(s, "host0")
        s.owner.delete_namespace()
        s.time.wait(200)
        assert hold(s)["count"] == 1

        manifests = keep(s)
        assert (answers(s, "host0"), is_empty(s)) == (THEIRS, True)
        assert "kind: Zone\n" in manifests
        assert "name: host0-a\n" in manifests


def test_a_record_that_was_retained_and_adopted_again_is_not_young() -> None:
    with simulation("rfc2136") as s:
        create(s, "host0")
        s.tenants.abandon("dns/host0-a")
        s.time.wait(60)
        s.tenants.adopt("dns", "host0", "A")
        s.time.wait(60)
        s.owner.delete_namespace()
        s.time.wait(200)
        assert (answers(s, "host0"), hold(s)["count"]) == (OURS, 1)


def stored_guard(s: Simulation) -> JsonObject:
    return s.world.api.read(ZONE_UNITS, ZONE)["status"]["provider"]["state"].get("deletionGuard", {})


def test_records_without_stored_ages_are_not_young_and_cause_no_write() -> None:
    with simulation("rfc2136") as s:
        create(s, *HOSTS)
        s.machine.kill("engine", down_for=5)
        without_ages = {"status": {"provider": {"state": {"deletionGuard": None}}}}
        s.world.run(s.world.api.merge_patch(ZONE_UNITS, ZONE, without_ages, subresource="status"))
        version = s.world.api.version(ZONE_UNITS, ZONE)
        s.time.wait(HOUR / 4)
        assert s.world.api.version(ZONE_UNITS, ZONE) == version

        s.owner.delete_namespace()
        s.time.wait(200)
        assert (published(s), hold(s)["count"]) == ([*HOSTS], 3)


def test_the_stored_ages_are_limited_and_time_alone_causes_no_write(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("libdnsapi.ledger.zone_size.MOST_YOUNG", 2)
    with simulation("rfc2136") as s:
        create(s, "www", namespace="team-a")
        assert not stored_guard(s)
        create(s, *HOSTS)
        (first_hour,) = stored_guard(s)["ownYoung"]
        assert len(first_hour["recordSets"]) == 2

        version = s.world.api.version(ZONE_UNITS, ZONE)
        let_pass(s, 25)
        assert s.world.api.version(ZONE_UNITS, ZONE) == version
        s.tenants.edit("team-a/www-a", series=2)
        s.time.wait(60)
        assert not stored_guard(s)


def test_the_limit_of_a_protected_zone_does_not_use_these_ages() -> None:
    hosts = [f"host{number}" for number in range(5)]
    with simulation("rfc2136") as s:
        let_pass(s, 25)
        create(s, *hosts)
        s.owner.protect()
        s.time.wait(20)
        s.tenants.delete(*s.claims)
        s.time.wait(60)
        assert hold(s)["count"] == len(hosts)


def test_an_old_cache_of_namespaces_costs_no_record() -> None:
    with simulation("rfc2136") as s:
        adopt(s, "host0")
        s.machine.delay_watch("engine", "Namespace", 800)
        s.owner.delete_namespace(zone_after=60)
        s.time.wait(40)
        assert (published(s), hold(s)["count"]) == (["host0"], 1)


def test_a_protected_zone_holds_them_before_it_is_deleted_itself() -> None:
    with simulation("rfc2136") as s:
        s.owner.protect("0s")
        adopt(s, "host0")
        s.owner.delete_namespace(zone_after=100)
        s.time.wait(90)
        assert (published(s), hold(s)["count"]) == (["host0"], 1)

        s.time.wait(60)
        keep(s)
        assert (published(s), is_empty(s)) == (["host0"], True)


def test_a_team_that_waits_for_the_name_does_not_get_it() -> None:
    with simulation("rfc2136") as s:
        adopt(s, "host0")
        create(s, "host0", namespace="team-a")
        s.owner.delete_namespace(zone_after=100)
        s.time.wait(90)
        assert (answers(s, "host0"), hold(s)["count"]) == (THEIRS, 1)
        s.time.wait(60)


@in_any_order
def test_nothing_is_held_if_the_class_deletes_zones(zone_after: float | None) -> None:
    with simulation("route53", deletes_zones=True) as s:
        adopt(s, *HOSTS)
        s.owner.delete_namespace(zone_after=zone_after)
        s.time.wait(400)
        assert (s.world.zone.id, is_empty(s)) == ("", True)


def test_nothing_is_held_if_only_the_zone_its_record_sets_and_a_teams_namespace_are_deleted() -> None:
    with simulation("rfc2136") as s:
        create(s, "host0", "host1")
        create(s, "host2", namespace="team-a")
        let_pass(s, 25)
        s.owner.delete_zone()
        s.tenants.delete_namespace("team-a")
        s.tenants.delete("dns/host0-a", "dns/host1-a")
        s.time.wait(200)
        assert (published(s), s.claims, s.world.api.keys(ZONES)) == ([], [], [])


def test_each_message_names_the_cause_and_both_ways_out() -> None:
    with simulation("route53") as s:
        adopt(s, "host0")
        s.owner.delete_namespace()
        s.time.wait(200)

        zone = s.world.api.read(ZONES, ZONE)["status"]
        programmed = [said["message"] for said in zone["conditions"] if said["type"] == "Programmed"]
        warnings = [warning["message"] for warning in zone["warnings"]]
        events = [event.note for event in s.world.events if event.reason.endswith("DeletionsHeld")]
        terminal = Terminal(s.world)
        listed = terminal.run("confirm", str(ZONE), "--dry-run").err
        explained = terminal.run("explain", "host0.example.com", "--no-dns").out
        zones = terminal.run("zones", "--all-namespaces").out
        assert all((programmed, warnings, events))
        for message in (status(s, "dns/host0-a"), *programmed, *warnings, *events, listed, explained, zones):
            words = " ".join(message.split())
            assert CAUSE in words
            assert "confirm" in words
            assert "kubectl dns keep" in words


class Secret:
    """The identity's Secret. As the real adapters do, a process keeps the keys for its cleanup."""

    def __init__(self, s: Simulation, patch: pytest.MonkeyPatch) -> None:
        self._world = s.world
        self._exists = True
        readers: set[Accounts] = set()

        def service(process: Accounts, _identity: object, *, cleanup: bool = False) -> Accounts:
            if self._exists:
                readers.add(process)
            elif not (cleanup and process in readers):
                raise ServiceError(Failure.CREDENTIALS_UNAVAILABLE, "the Secret is gone")
            return process

        patch.setattr(Accounts, "service", service)
        patch.setattr(ACCOUNTS.model, "secret_name", "keys")

    def delete(self) -> None:
        self._exists = False
        generation = self._world.api.read(ACCOUNTS.resource, CLASS)["metadata"]["generation"]
        conditions = [condition("Accepted", "True", "Accepted"), condition("Ready", "False", "CredentialUnavailable")]
        update = {"status": {"conditions": [said | {"observedGeneration": generation} for said in conditions]}}
        self._world.run(self._world.api.merge_patch(ACCOUNTS.resource, CLASS, update, subresource="status"))


@pytest.mark.parametrize(("secret_after", "protected"), [(1, False), (30, False), (1, True)])
@pytest.mark.parametrize(("way_out", "left"), [(confirm, []), (keep, [*HOSTS])])
def test_both_ways_out_work_without_the_secret(
    monkeypatch: pytest.MonkeyPatch, secret_after: float, protected: bool, way_out: WayOut, left: list[str]
) -> None:
    with simulation("cloudflare", protected=protected) as s:
        secret = Secret(s, monkeypatch)
        adopt(s, *HOSTS)
        s.owner.delete_namespace()
        s.time.wait(secret_after)
        secret.delete()
        s.time.wait(200)

        way_out(s)
        assert (published(s), is_empty(s)) == (left, True)


def test_a_confirmation_needs_no_secret_before_the_ledger_is_deleted_either(monkeypatch: pytest.MonkeyPatch) -> None:
    with simulation("cloudflare") as s:
        secret = Secret(s, monkeypatch)
        adopt(s, "host0")
        s.owner.delete_namespace(zone_after=400)
        s.time.wait(1)
        secret.delete()
        s.time.wait(60)

        confirm(s)
        assert (published(s), s.claims) == ([], [])
        s.time.wait(200)


@pytest.mark.parametrize(("restart_after", "protected"), [(1, False), (30, False), (1, True)])
def test_the_records_can_be_kept_after_a_restart_has_lost_the_keys(
    monkeypatch: pytest.MonkeyPatch, restart_after: float, protected: bool
) -> None:
    with simulation("cloudflare", protected=protected) as s:
        secret = Secret(s, monkeypatch)
        adopt(s, *HOSTS)
        s.owner.delete_namespace()
        s.time.wait(restart_after)
        secret.delete()
        s.machine.kill("engine")
        s.time.wait(200)
        assert hold(s)["withNamespace"]
        version = s.world.api.version(ZONE_UNITS, ZONE)
        s.time.wait(HOUR / 4)
        assert s.world.api.version(ZONE_UNITS, ZONE) == version

        keep(s)
        assert (published(s), is_empty(s)) == ([*HOSTS], True)


def test_a_confirmation_without_the_keys_says_what_it_waits_for_and_can_be_given_up(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    with simulation("cloudflare") as s:
        secret = Secret(s, monkeypatch)
        adopt(s, "host0")
        s.owner.delete_namespace()
        s.time.wait(30)
        secret.delete()
        s.machine.kill("engine")
        s.time.wait(60)

        confirm(s)
        assert "The Secret is gone" in status(s, "dns/host0-a")
        s.tenants.retain("dns/host0-a")
        s.time.wait(200)
        assert (published(s), is_empty(s)) == (["host0"], True)
