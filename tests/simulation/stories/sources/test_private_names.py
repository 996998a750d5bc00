"""Stories in which a private Zone lies below a public one. The judge watches what the public zone gets."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from e2e.repetitions import repeated
from libdnsapi.api.dns.fields.adoption import LAST_LOOK, OWN_RECORD_ONLY
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import ObjectKey
from tests.kubectl_dns.connection.rights import ADMIN, make_team_rights
from tests.simulation.judge.objects import condition
from tests.simulation.simulation import Simulation
from tests.simulation.sources.manifests import HOME, App
from tests.simulation.sources.simulation import SourcesSimulation
from tests.simulation.stories.sources.hosts import ANSWERS, NEW, NEXT, OLD, WEB
from tests.simulation.world.records import DOMAIN
from tests.simulation.world.terminal import Terminal
from tests.simulation.world.zone import Zone

HOST, FRESH = "db.sub", "fresh.sub"


@contextmanager
def story(pipeline: str = "cluster", **options: object) -> Iterator[SourcesSimulation]:
    """The usual end of a story asks the internet for every name, so it does not fit these."""
    s = SourcesSimulation("route53", pipeline=pipeline, **options)
    try:
        yield s
        s.world.judge.check()
    finally:
        s.time.close()


def read(zone: Zone, host: str = HOST) -> list[str]:
    return sorted(record.value for record in zone.records.values() if record.key.name == f"{host}.{DOMAIN}")


def list_public_record_sets(s: SourcesSimulation) -> dict[ObjectKey, str]:
    specs = {key: s.world.api.read(RECORD_SETS, key)["spec"] for key in s.world.api.keys(RECORD_SETS)}
    return {key: spec["name"] for key, spec in specs.items() if spec["zoneRef"]["name"] == DOMAIN}


def add_private_child(s: SourcesSimulation) -> None:
    s.stranger.create_private_child()
    s.pipeline.add_zones()
    s.time.wait(60)


def assert_no_alarm(s: SourcesSimulation, source: str, host: str) -> None:
    name = f"ingress/{source.rpartition('/')[2]}"
    for rights in (ADMIN, make_team_rights("team-a")):
        terminal = Terminal(s.world, rights)
        for command in (["wait", name], ["explain", name, "--no-dns"], ["explain", f"{host}.{DOMAIN}", "--no-dns"]):
            ended = terminal.run(*command, "--namespace", "team-a")
            assert ended.status == 0, (command, ended)
    problems = Terminal(s.world).run("records", "--problems", "--all-namespaces")
    assert problems.status == 0, problems


def test_a_name_of_a_private_zone_never_reaches_the_public_one() -> None:
    with story(grants=True) as s:
        add_private_child(s)
        s.teams.apply(WEB, hosts=f"{HOST} www")
        s.time.wait(60)
        s.world.processes["sources"].kill(1)
        s.teams.apply(WEB, balancer="two")
        s.time.wait(90)
        assert (read(s.world.child), read(s.world.zone), read(s.world.zone, "www")) == (NEW, [], NEW)
        assert_no_alarm(s, WEB, HOST)


@pytest.mark.parametrize("migrates", [False, pytest.param(True, marks=pytest.mark.repetition)])
def test_plan_promises_only_the_private_record(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, migrates: bool) -> None:
    ingress = {"apiVersion": "networking.k8s.io/v1", "kind": "Ingress", **App(hosts=FRESH).manifest("Ingress")}
    ingress["metadata"] |= {"namespace": "team-a", "name": "new"}
    file = tmp_path / "ingress.yaml"
    file.write_text(json.dumps(ingress))
    with story(grants=True) as s:
        add_private_child(s)
        if migrates:
            s.pipeline.take_over("blue")
        s.teams.apply(WEB, hosts=HOST)
        s.time.wait(60)
        for rights in (ADMIN, make_team_rights("team-a")):
            terminal = Terminal(s.world, rights)
            terminal.serve_commands(monkeypatch)
            ended = terminal.run("plan", "--filename", file, "--namespace", "team-a", "-o", "json")
            zones = [change["zone"]["name"] for change in json.loads(ended.out)["changes"]]
            assert zones == [f"sub.{DOMAIN}"]
            assert "belongs to the private Zone" in ended.out
            assert ("the name becomes public" in ended.out) is (rights is not ADMIN)


def test_a_new_private_zone_takes_no_public_answer_away() -> None:
    with story() as s:
        s.teams.apply(WEB, hosts=HOST)
        s.time.wait(60)
        add_private_child(s)
        s.time.wait(60)
        assert s.answer(HOST) == read(s.world.child) == OLD


def test_an_earlier_public_record_follows_its_object_until_somebody_deletes_its_record_set() -> None:
    with story(protected=True) as s:
        s.teams.apply(WEB, hosts=HOST)
        s.time.wait(60)
        add_private_child(s)
        for balancer in ("two", "host"):
            s.teams.apply(WEB, balancer=balancer)
            s.time.wait(120)
            assert read(s.world.zone) == read(s.world.child) == ANSWERS[balancer]

        checked = Terminal(s.world).run("check", "--no-dns").out
        assert f"names of a private Zone: {HOST}.{DOMAIN}." in " ".join(checked.split())

        (key,) = list_public_record_sets(s)
        s.world.judge.published.note_by_hand(s.world.api.read(RECORD_SETS, key))
        s.world.delete(RECORD_SETS, key)
        s.time.wait(60)
        assert not list_public_record_sets(s)


def test_a_migration_takes_over_a_public_record_and_creates_none() -> None:
    with story(policy="upsert-only", grants=True) as s:
        add_private_child(s)
        s.stranger.write_as_external_dns(HOST, "blue")
        s.pipeline.take_over("blue", preview=True)
        s.teams.apply(WEB, hosts=HOST)
        s.teams.apply(NEXT, hosts=FRESH)
        s.time.wait(60)
        status = json.loads(Terminal(s.world).run("migrate", "status", "clusterdnsprovider/main", "-o", "json").out)
        previewed = {row["name"]: row["result"] for row in status["items"] if row["zone"]["name"] == DOMAIN}

        s.pipeline.take_over("blue")
        s.time.wait(120)
        assert previewed == {f"{HOST}.{DOMAIN}": "Overwritten"}
        assert (read(s.world.zone), read(s.world.child, FRESH)) == (OLD, OLD)
        assert [*list_public_record_sets(s).values()] == [HOST]
        assert_no_alarm(s, NEXT, FRESH)

        s.pipeline.apply(takeOver=None)
        s.teams.apply(WEB, balancer="two")
        s.time.wait(90)
        assert read(s.world.zone) == NEW


def test_many_probes_end_without_a_hold_and_a_withdrawn_name_does_not_come_back() -> None:
    with story(protected=True) as s:
        add_private_child(s)
        s.stranger.write_as_external_dns(HOST, "blue")
        s.time.wait(4000)
        s.pipeline.take_over("blue")
        s.teams.apply(WEB, hosts=" ".join([HOST, *(f"h{number}.sub" for number in range(60))]))
        s.time.wait(180)
        (key,) = list_public_record_sets(s)
        status = s.world.api.read(ZONES, ObjectKey(HOME, DOMAIN))["status"]
        assert not status.keys() & {"heldDeletions", "waitingDeletions"}

        s.world.judge.published.note_by_hand(s.world.api.read(RECORD_SETS, key))
        s.world.delete(RECORD_SETS, key)
        s.time.wait(60)
        assert not list_public_record_sets(s)


def test_a_hand_made_public_record_is_left_alone_and_is_no_problem_in_a_migration() -> None:
    with story(grants=True) as s:
        add_private_child(s)
        s.stranger.write("put", HOST, "A")
        s.pipeline.take_over("blue")
        s.teams.apply(WEB, hosts=HOST)
        s.time.wait(90)
        assert [*list_public_record_sets(s).values()] == [HOST]
        assert_no_alarm(s, WEB, HOST)

        s.pipeline.apply(takeOver=None)
        s.time.wait(90)
        assert not list_public_record_sets(s)
        assert read(s.world.zone) not in ([], OLD)


@pytest.mark.parametrize("proof", ["receipt", pytest.param("backup", marks=pytest.mark.repetition)])
def test_a_rebuilt_cluster_updates_its_public_record_and_creates_none(proof: str) -> None:
    with story(rebuildable=proof == "receipt") as s:
        s.teams.apply(WEB, hosts=HOST)
        s.time.wait(120)
        add_private_child(s)
        s.teams.apply(NEXT, hosts=FRESH)
        s.time.wait(180)
        if proof == "backup":
            s.operator.back_up()
        s.operator.rebuild()
        if proof == "backup":
            s.operator.finish()
        s.time.wait(180)
        assert read(s.world.zone) == read(s.world.child) == read(s.world.child, FRESH) == NEW
        assert [*list_public_record_sets(s).values()] == [HOST]


def test_deleting_the_private_zone_makes_no_name_public() -> None:
    with story() as s:
        add_private_child(s)
        s.teams.apply(WEB, hosts=HOST)
        s.time.wait(60)
        s.world.delete(ZONES, ObjectKey(HOME, f"sub.{DOMAIN}"))
        s.time.wait(60)
        s.world.processes["sources"].kill(1)
        s.time.wait(60)
        assert not list_public_record_sets(s)


def test_a_probe_keeps_a_record_that_it_got_after_its_status_was_written() -> None:
    with story(policy="upsert-only") as s:
        add_private_child(s)
        s.pipeline.take_over("blue")
        s.time.wait(60)
        s.teams.apply(WEB, hosts=HOST)
        s.time.wait(0.1)
        s.machine.kill("sources", down_for=60)
        s.time.wait(45)
        s.machine.kill("core", down_for=90)
        s.stranger.write_as_external_dns(HOST, "blue")
        s.machine.kill("engine")
        s.time.wait(240)
        s.world.judge.check()
        assert read(s.world.zone) == OLD


def test_a_rebuilt_cluster_does_not_adopt_an_equal_hand_made_record() -> None:
    in_zones_namespace = f"Ingress/{HOME}/web"
    with story(rebuildable=True) as s:
        s.stranger.write_equal(HOST, "one")
        add_private_child(s)
        s.teams.apply(NEXT, hosts="www")
        s.teams.apply(in_zones_namespace, hosts=HOST, balancer="two")
        s.time.wait(180)
        s.teams.apps.pop(NEXT)  # Its record stays as a left-over.
        s.operator.rebuild()
        assert read(s.world.child) == OLD

        s.teams.delete(in_zones_namespace)
        s.time.wait(120)
        s.world.judge.check()
        assert read(s.world.zone) == OLD


def publish_before_the_private_zone(s: SourcesSimulation) -> None:
    s.teams.apply(WEB, hosts=HOST)
    s.time.wait(60)
    add_private_child(s)


def reinstall_public_host(s: SourcesSimulation, pause: int) -> None:
    publish_before_the_private_zone(s)
    s.teams.reinstall(WEB, WEB, pause=pause)
    s.time.wait(600)
    s.world.judge.check()


def test_an_object_that_returns_in_time_gets_its_public_record_back() -> None:
    with story(protected=True) as s:
        reinstall_public_host(s, pause=100)
        assert read(s.world.zone) == read(s.world.child) == OLD


def test_an_object_that_returns_too_late_gets_only_its_private_record() -> None:
    with story(protected=True) as s:
        reinstall_public_host(s, pause=500)
        assert (read(s.world.zone), read(s.world.child), list_public_record_sets(s)) == ([], OLD, {})


def test_an_object_gets_its_public_record_back_although_the_sources_have_restarted() -> None:
    with story(protected=True) as s:
        publish_before_the_private_zone(s)
        s.teams.delete(WEB)
        s.time.wait(60)
        s.machine.kill("sources")
        s.teams.apply(WEB, hosts=f"{HOST} {FRESH}", balancer="two")
        s.time.wait(400)
        s.world.judge.check()
        assert read(s.world.zone) == read(s.world.child) == read(s.world.child, FRESH) == NEW
        assert [*list_public_record_sets(s).values()] == [HOST]


@pytest.mark.parametrize("skip", [0, 1])
def test_an_object_gets_its_public_record_back_although_the_sources_died_while_they_deleted(skip: int) -> None:
    with story(protected=True) as s:
        publish_before_the_private_zone(s)
        s.teams.delete(WEB)
        s.machine.kill_at("sources", after=True, skip=skip, down_for=30)
        s.time.wait(15)
        s.teams.apply(WEB, hosts=HOST)
        s.time.wait(400)
        assert read(s.world.zone) == read(s.world.child) == OLD


def withdraw_and_restart(s: SourcesSimulation) -> None:
    (key,) = list_public_record_sets(s)
    s.world.judge.published.note_by_hand(s.world.api.read(RECORD_SETS, key))
    s.world.delete(RECORD_SETS, key)
    s.time.wait(10)
    s.machine.kill("sources")
    s.time.wait(400)


def test_a_restart_does_not_take_back_a_public_record_that_a_person_has_withdrawn() -> None:
    with story(protected=True) as s:
        publish_before_the_private_zone(s)
        withdraw_and_restart(s)
        assert (read(s.world.zone), read(s.world.child), list_public_record_sets(s)) == ([], OLD, {})


def test_a_withdrawal_also_lasts_if_the_name_has_no_private_record_set() -> None:
    with story(protected=True) as s:
        publish_before_the_private_zone(s)
        s.teams.apply(NEXT, hosts=FRESH)
        s.time.wait(60)
        s.pipeline.delete_child_zone()
        s.time.wait(10)
        for made in s.world.judge.published.at(f"{HOST}.{DOMAIN}"):
            if made.domain != DOMAIN:
                made.by_hand = True
                s.world.delete(RECORD_SETS, ObjectKey(made.namespace, made.document["metadata"]["name"]))
        s.time.wait(60)
        withdraw_and_restart(s)
        assert (read(s.world.zone), list_public_record_sets(s)) == ([], {})


@pytest.mark.parametrize("restarts", [False, pytest.param(True, marks=pytest.mark.repetition)])
def test_an_object_that_returns_with_another_type_gets_only_its_private_record(restarts: bool) -> None:
    with story(protected=True) as s:
        publish_before_the_private_zone(s)
        s.teams.delete(WEB)
        s.time.wait(60)
        if restarts:
            s.machine.kill("sources")
        s.teams.apply(WEB, hosts=HOST, balancer="host")
        s.time.wait(120)
        assert read(s.world.zone) == OLD

        s.time.wait(280)
        assert (read(s.world.zone), read(s.world.child), list_public_record_sets(s)) == ([], ANSWERS["host"], {})


@pytest.mark.parametrize("provider", repeated(["google", "azure", "cloudflare", "rfc2136", "bridge"]))
def test_each_provider_refuses_a_probe_that_adopts_nothing(provider: str) -> None:
    """The sources are simulated only at Route 53, so the RecordSets are written by hand here."""
    with Simulation(provider) as s:
        s.time.wait(60)
        s.stranger.write("put", "www", "A")
        s.owner.allow_adoption(allowed=True)
        s.owner.ask_for_comparison()
        s.time.wait(60)
        s.tenants.probe("team-a", "www", "A", OWN_RECORD_ONLY)
        s.tenants.probe("team-a", "api", "A", LAST_LOOK)
        s.time.wait(60)
        found = [s.world.api.read(RECORD_SETS, key) for key in s.world.api.keys(RECORD_SETS)]
        reasons = {each["spec"]["name"]: condition(each["status"], "Programmed")["reason"] for each in found}
        assert reasons == {"www": "ExternalResourceNotMarked", "api": "ExternalResourceNotFound"}


def test_a_private_zone_without_a_pipeline_gives_the_public_one_no_name() -> None:
    with story() as s:
        add_private_child(s)
        s.pipeline.apply(zones={"refs": [{"namespace": HOME, "name": DOMAIN}]})
        s.time.wait(60)
        s.teams.apply(WEB, hosts=f"{HOST} www")
        s.time.wait(120)
        assert (read(s.world.child), read(s.world.zone), read(s.world.zone, "www")) == ([], [], OLD)

        s.pipeline.apply(zones={"selector": {"matchLabels": {"dns": "yes"}}})
        s.time.wait(120)
        assert (read(s.world.child), read(s.world.zone)) == (OLD, [])


def test_no_team_publishes_in_a_domain_that_a_managed_pipeline_excludes() -> None:
    with story("managed") as s:
        s.pipeline.exclude("pci")
        s.teams.apply(WEB, hosts="www")
        s.time.wait(120)
        (model,) = s.world.api.keys(RECORD_SETS)
        stored = s.world.api.read(RECORD_SETS, model)
        metadata = {field: stored["metadata"][field] for field in ("labels", "annotations")}
        names = ("pci", "pay.pci", "*.pci", "shop")
        for number, name in enumerate(names):
            copy = {"metadata": metadata, "spec": stored["spec"] | {"name": name}}
            s.world.put(RECORD_SETS, ObjectKey("team-a", f"own-{number}"), copy)
        s.time.wait(120)
        assert [read(s.world.zone, name) for name in names] == [[], [], [], OLD]
