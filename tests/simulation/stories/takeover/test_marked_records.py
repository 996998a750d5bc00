"""Stories about a plain adoption of a record that ExternalDNS has marked. The judge checks each."""

import pytest

from tests.simulation.helpers import THEIRS, answers, repeated_everywhere, status
from tests.simulation.simulation import Simulation

WWW = "dns/www-a"


def beside_external_dns(provider: str = "rfc2136", *, is_marked: bool = True) -> Simulation:
    s = Simulation(provider)
    s.time.wait(5)
    s.stranger.write("put", "www", "A")
    if is_marked:
        s.external_dns.mark("blue", "www", "A")
    s.owner.ask_for_comparison()
    s.time.wait(30)
    return s


def adopt(s: Simulation) -> None:
    s.tenants.adopt("dns", "www", "A")
    s.time.wait(60)


def compare(s: Simulation) -> None:
    s.owner.ask_for_comparison()
    s.time.wait(60)


def adopt_while_external_dns_writes(provider: str) -> None:
    with beside_external_dns(provider) as s:
        adopt(s)
        said = status(s, WWW)
        s.external_dns.publish("blue", "www", "A", series=8)
        compare(s)
        assert answers(s) == ["192.0.8.1"]
        assert "with a marker of ExternalDNS" in said


def test_a_plain_adoption_does_not_undo_what_external_dns_writes() -> None:
    adopt_while_external_dns_writes("route53")


@repeated_everywhere
def test_a_plain_adoption_waits_at_each_provider(provider: str) -> None:
    adopt_while_external_dns_writes(provider)


@pytest.mark.parametrize("step", ["confirmation", "removal by dnsapi", "removal by hand"])
def test_one_step_ends_the_wait(step: str) -> None:
    with beside_external_dns() as s:
        adopt(s)
        if step == "confirmation":
            s.owner.list_takeovers()
            s.owner.confirm_takeovers()
        elif step == "removal by dnsapi":
            s.owner.remove_markers("blue")
        else:
            s.stranger.write("delete", "a-www", "TXT")
            s.owner.ask_for_comparison()
        s.time.wait(60)
        assert (status(s, WWW).partition(":")[0], answers(s)) == ("Programmed", THEIRS)


def test_a_record_that_is_ours_does_not_begin_to_wait() -> None:
    with beside_external_dns(is_marked=False) as s:
        adopt(s)
        s.external_dns.mark("blue", "www", "A")
        s.machine.kill("engine")
        s.tenants.edit(WWW, series=2)
        compare(s)
        assert (status(s, WWW).partition(":")[0], answers(s)) == ("Programmed", ["192.0.2.1"])


@pytest.mark.parametrize("is_retained", [False, True])
def test_a_teams_text_that_looks_like_a_marker_stops_nobody(*, is_retained: bool) -> None:
    with beside_external_dns(is_marked=False) as s:
        s.tenants.forge_marker("team-a", "www", "A", "blue")
        s.time.wait(60)
        if is_retained:
            s.tenants.abandon("team-a/a-www-txt")
        compare(s)
        adopt(s)
        assert status(s, WWW).startswith("Programmed")


def test_the_marker_of_another_type_stops_nobody() -> None:
    with beside_external_dns(is_marked=False) as s:
        s.external_dns.publish("blue", "www", "AAAA")
        compare(s)
        adopt(s)
        assert status(s, WWW).startswith("Programmed")


def test_a_migrated_record_moves_to_another_namespace_beside_its_marker() -> None:
    with beside_external_dns() as s:
        s.migrations.permit("blue")
        s.tenants.take_over("team-a/www-a", owner="blue")
        s.time.wait(60)
        s.tenants.hand_over("team-a/www-a", "team-b")
        s.time.wait(120)
        assert status(s, "team-b/www-a").startswith("Programmed")
        assert answers(s, "a-www", "TXT")
