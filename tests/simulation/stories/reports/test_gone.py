"""`wait --for gone` waits for records, not only for objects."""

from pathlib import Path

import pytest
import yaml

from libdnsapi.api.meta import ObjectKey
from tests.simulation.reports.readers import User
from tests.simulation.reports.simulation import HeardSourcesSimulation
from tests.simulation.sources.manifests import RESOURCES, App
from tests.simulation.stories.reports.commands import WEB, run, story

OTHER = "Ingress/team-a/other"


def wait_until_gone(s: HeardSourcesSimulation, *arguments: str, user: User = User.TEAM) -> tuple[int, str]:
    status, said = run(s, "wait", "--for=gone", *arguments, user=user)
    return status, said["said"]


@pytest.mark.parametrize(
    ("typed", "user", "pause"),
    [
        ("ingress/web", User.TEAM, 1.1),
        ("ingress/web", User.OWNER, 5),
        ("ingress/web", User.ADMIN, 0),
        ("www.example.com", User.TEAM, 0),
        ("www.example.com", User.ADMIN, 5),
    ],
)
def test_the_default_timeout_outlasts_the_deletion_delay(typed: str, user: User, pause: float) -> None:
    """At first the RecordSet is still there. After 1.1 s it is gone, and the ZoneGrant does not list its record yet."""
    with story(protected=True) as s:
        s.teams.apply(WEB)
        s.time.wait(60)
        s.teams.delete(WEB)
        s.time.wait(pause)
        assert wait_until_gone(s, typed, "--timeout=30s", user=user)[0] == 4
        assert (wait_until_gone(s, typed, user=user)[0], s.answer("www")) == (0, [])


def test_a_record_that_is_deleted_later_is_not_awaited() -> None:
    with story(protected=True) as s:
        s.teams.apply(WEB)
        s.teams.apply(OTHER, hosts="api")
        s.time.wait(60)
        s.teams.delete(WEB)
        s.time.wait(5)
        loop, other = s.world.clock.loop, ObjectKey("team-a", "other")
        loop.call_later(200, lambda: loop.create_task(s.world.api.delete(RESOURCES["Ingress"], other)))
        assert wait_until_gone(s, "ingress/web")[0] == 0
        assert (s.answer("www"), s.answer("api")) == ([], ["192.0.2.1"])


def test_a_file_tells_which_deleted_records_are_meant(tmp_path: Path) -> None:
    for name, host in (("web", "www"), ("other", "api")):
        manifest = App(hosts=host).manifest("Ingress") | {"apiVersion": "networking.k8s.io/v1", "kind": "Ingress"}
        manifest["metadata"] |= {"name": name, "namespace": "team-a"}
        (tmp_path / f"{name}.yaml").write_text(yaml.safe_dump(manifest))
    with story(protected=True) as s:
        s.teams.apply(WEB)
        s.time.wait(60)
        s.teams.delete(WEB)
        s.time.wait(5)
        assert wait_until_gone(s, f"--filename={tmp_path}/other.yaml", "--timeout=30s")[0] == 0
        assert wait_until_gone(s, f"--filename={tmp_path}/web.yaml", "--timeout=30s")[0] == 4


def test_a_hold_ends_the_wait_with_its_cause() -> None:
    with story() as s:
        s.teams.apply(WEB)
        s.time.wait(60)
        s.troubles.pause()
        s.teams.delete(WEB)
        began = s.world.judge.now
        status, said = run(s, "wait", "--for=gone", "ingress/web")
        assert (status, s.world.judge.now - began < 30) == (1, True)
        assert any("paused" in row["message"] for row in said["objects"])


def test_a_record_that_the_policy_keeps_is_named() -> None:
    with story(policy="upsert-only") as s:
        s.teams.apply(WEB)
        s.time.wait(60)
        s.teams.delete(WEB)
        status, said = wait_until_gone(s, "ingress/web")
        assert (status, "www.example.com A stays in DNS, because no pipeline deletes" in said) == (0, True)


def test_a_record_that_another_object_shares_is_named() -> None:
    with story() as s:
        s.teams.apply(WEB)
        s.teams.apply(OTHER)
        s.time.wait(60)
        s.machine.kill("sources", down_for=20)
        s.teams.delete(WEB)
        status, said = wait_until_gone(s, "ingress/web")
        assert (status, "publishes the name for others" in said) == (0, True)


def test_a_host_is_not_gone_while_its_ingress_exists() -> None:
    with story() as s:
        s.teams.apply(WEB)
        s.time.wait(60)

        assert wait_until_gone(s, "www.example.com", "--timeout=5s")[0] == 4
