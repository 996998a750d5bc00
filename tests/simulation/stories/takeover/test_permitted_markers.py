"""Stories about a Zone that permits only the adoption by one deployment's markers. The judge checks each."""

from tests.simulation.helpers import OURS, THEIRS, WWW, answers, status
from tests.simulation.simulation import Cluster, Simulation
from tests.simulation.stories.zones.sharing import join


def begin_migration(cluster: Cluster) -> None:
    """Blue's markers are permitted. It has www, green has api, and nas is hand-made."""
    cluster.time.wait(5)
    cluster.external_dns.publish("blue", "www", "A")
    cluster.external_dns.publish("green", "api", "A")
    cluster.stranger.write("put", "nas", "A")
    cluster.migrations.permit("blue")
    cluster.owner.ask_for_comparison()
    cluster.time.wait(30)


def try_all_names(cluster: Cluster, namespace: str) -> list[list[str]]:
    cluster.tenants.take_over(f"{namespace}/www-a", owner="blue")
    cluster.tenants.take_over(f"{namespace}/api-a", owner="green")
    cluster.tenants.take_over(f"{namespace}/nas-a")
    cluster.time.wait(90)
    return [answers(cluster, name) for name in ("www", "api", "nas")]


def test_a_team_overwrites_only_what_has_a_permitted_marker() -> None:
    with Simulation("rfc2136") as s:
        begin_migration(s)
        found = try_all_names(s, "team-a")
    assert found == [OURS, THEIRS, THEIRS]


def test_in_a_shared_zone_the_owner_too_overwrites_only_what_has_a_permitted_marker() -> None:
    with Simulation("route53", clusters=2) as s:
        s.time.wait(30)
        join(s)
        begin_migration(s.green)
        found = try_all_names(s.green, "dns")
    assert found == [OURS, THEIRS, THEIRS]


def test_only_a_permitted_marker_passes_a_full_quota() -> None:
    with Simulation("route53", protected=True) as s:
        s.quotas.limit(each=0)
        begin_migration(s)
        found = try_all_names(s, "team-a")
    assert found == [OURS, THEIRS, THEIRS]


def test_a_permission_for_another_owner_stops_an_overwrite_that_waits() -> None:
    with Simulation("cloudflare") as s:
        begin_migration(s)
        s.owner.pause()
        s.time.wait(15)
        s.tenants.take_over(WWW, owner="blue")
        s.time.wait(15)
        s.migrations.permit("green")
        s.time.wait(15)
        s.owner.resume()
        s.time.wait(60)
        assert answers(s) == THEIRS
        s.migrations.permit("green", "blue")
        s.time.wait(60)
        assert (answers(s), status(s).partition(":")[0]) == (OURS, "Programmed")
