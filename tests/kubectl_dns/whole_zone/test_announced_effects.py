"""After pause, resume, confirm, keep and bring back, the provider has what the page or the command announced."""

import re
import shlex
from collections.abc import Callable, Iterator
from contextlib import closing
from pathlib import Path
from random import Random

import pytest
import yaml

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import PAUSED_ANNOTATION
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.ui.clients import Client, Start, run_consoles, text_of
from tests.kubectl_dns.connection.rights import Right
from tests.kubectl_dns.whole_zone.planned_records import read_records
from tests.kubectl_dns.whole_zone.publishing import Publishing, ingress
from tests.kubectl_dns.whole_zone.running import NEW, OLD, ZONE, record_set, stranger
from tests.kubectl_dns.whole_zone.source_edits import EditedSources
from tests.sources_controller.world import INGRESSES

Publish = Callable[..., Publishing]
PROTECTED = {"protection": {"deletionDelay": "24h"}}
NAMES = ("edited", "deleted", "confirmed", "drifted", "same", "other1", "other2", "other3")
EMERGENCY = "203.0.113.9"


@pytest.fixture
def start_console() -> Iterator[Start]:
    with run_consoles() as start:
        yield start


def publish_names(publish: Publish, **spec: object) -> Publishing:
    running = publish(**spec)
    running.writable = ["zones", "recordsets"]
    running.apply(*(record_set("team-a", name, "A", OLD) for name in NAMES))
    running.run(seconds=120)
    return running


def delete(running: Publishing, *names: str) -> None:
    running.run(*(running.api.delete(RECORD_SETS, ObjectKey("team-a", f"{name}-a")) for name in names))


def read_addresses(running: Publishing) -> dict[str, str]:
    records = read_records(running, running.zone_id)
    return {name.partition(".")[0]: values[0] for (name, _), (_, values) in records.items()}


def drop_log(printed: str) -> str:
    """The controllers work, and write their log, while a command waits."""
    return re.sub(r"(?m)^\d{4}-.*\n", "", printed)


def open_console(start: Start, running: Publishing) -> Client:
    return start(running, running.tenant or ZONE.namespace, allow_changes=True)


@pytest.mark.parametrize("through", ["page", "command"])
@pytest.mark.parametrize("spec", [{}, PROTECTED], ids=["plain", "protected"])
def test_a_pause_sends_nothing_and_its_end_sends_what_was_listed(
    publish: Publish, start_console: Start, spec: dict, through: str
) -> None:
    running = publish_names(publish, **spec)
    assert called("pause", str(ZONE)).status == 0
    running.run()
    running.route53.put(running.zone_id, stranger("drifted", "A", EMERGENCY))
    running.compare()
    before = read_addresses(running)
    running.put(record_set("team-a", "edited", "A", NEW), record_set("team-a", "new", "A", NEW))
    delete(running, "deleted", "confirmed")
    called("confirm", str(ZONE), "confirmed.example.com", "--yes")
    running.run(seconds=900)
    assert read_addresses(running) == before
    assert "changed this record at the provider" in called("explain", "drifted.example.com", "--no-dns").out

    if through == "page":
        console = open_console(start_console, running)
        seen = console.get("resume", zone=str(ZONE))
        rows = [(name, value.split()[0], write, when) for name, _, value, _, write, when in seen.table("Changes")]
        said = seen.text
        console.post("resume", **seen.form)
    else:
        said = called("resume", str(ZONE)).err
        lines = re.findall(r"^  (\w+) (now|at \S+): (\S+)  A  (\S+)", said, re.MULTILINE)
        rows = [(name, value, write, when) for write, when, name, value in lines]
    running.run(seconds=300)

    announced = dict(before)
    for name, value, write, when in rows:
        label = name.partition(".")[0]
        assert (write == "create", write == "overwrite") == (label not in before, label == "drifted")
        if write != "delete":
            announced[label] = value
        elif when == "now":
            del announced[label]
    assert read_addresses(running) == announced
    assert (len(rows), "deleted" in announced, "resuming overwrites that" in said) == (5, bool(spec), True)


def test_a_confirmed_deletion_is_being_deleted_before_any_controller_acts(
    publish: Publish, start_console: Start
) -> None:
    running = publish_names(publish, **PROTECTED)
    running.apply(record_set(ZONE.namespace, "lab", "NS", "ns.example.net"))
    running.run(running.api.delete(RECORD_SETS, ObjectKey(ZONE.namespace, "lab-ns")))
    delete(running, "deleted")
    console = open_console(start_console, running)

    seen = console.get("confirm", zone=str(ZONE))
    console.post("confirm", **seen.form)
    deletions = console.get("deletions")
    running.run(seconds=120)

    assert "all below them stop resolving: lab.example.com" in seen.text
    assert [(row[4].startswith("being deleted"), row[5]) for row in deletions.table("Deletions")] == [(True, "")] * 2
    assert read_addresses(running).keys() == set(NAMES) - {"deleted"}


@pytest.mark.parametrize("tenant", ["", "team-a"])
def test_bring_back_gives_the_rows_record_and_then_says_that_it_is_back(
    publish: Publish, start_console: Start, tenant: str
) -> None:
    running = publish_names(publish, **PROTECTED)
    for name, address in (("promo1", OLD), ("promo2", NEW)):
        promo = record_set("team-a", name, "A", address)
        promo["metadata"]["name"] = "promo-a"
        running.put(promo)
        delete(running, "promo")
    running.tenant = tenant
    console = open_console(start_console, running)

    page = console.get("deletions").link("Bring back")
    offer = console.get(page)
    assert yaml.safe_load(offer.run().out) == yaml.safe_load(offer.manifest)
    running.put(yaml.safe_load(offer.manifest))
    refreshed = console.get(page)
    running.run(seconds=2 * 86400)

    assert ("This record is back." in refreshed.text, "confirm" in refreshed.text) == (True, False)
    assert (read_addresses(running)["promo1"], "promo2" in read_addresses(running)) == (OLD, False)


def test_bring_back_in_a_hold_prints_a_keep_that_runs(publish: Publish, start_console: Start) -> None:
    running = publish_names(publish)
    delete(running, *NAMES[:6])
    console = open_console(start_console, running)

    said = console.get(console.get("deletions").link("Bring back")).text
    (command,) = re.findall(r"kubectl dns (keep .*?) >> kept.yaml", said)
    kept = called(*shlex.split(command), "--yes")
    running.put(*yaml.safe_load_all(drop_log(kept.out)))
    running.run(seconds=3600)

    assert (kept.status, read_addresses(running).keys()) == (0, set(NAMES))
    assert len(running.api.keys(RECORD_SETS)) == len(NAMES)


@pytest.mark.parametrize("tenant", ["", "team-a"])
def test_the_console_finds_and_explains_the_hosts_of_ingresses(
    publish: Publish, start_console: Start, tenant: str
) -> None:
    running = publish()
    running.start_sources()
    running.put(
        ingress("team-a", "web", OLD), ingress("team-a", "waiting"), record_set("team-a", "*.preview", "A", NEW)
    )
    running.tenant = tenant
    console = open_console(start_console, running)

    def search(text: str, table: str = "Records") -> list[str]:
        return [row[0] for row in console.get("names", q=text).table(table)]

    assert search("*.preview") == ["*.preview.example.com"]
    assert search("192.0.2.*") == ["*.preview.example.com", "web.example.com"]
    assert search("waiting", "Hosts without a record") == ["waiting.example.com"]
    explained = console.get("name", name="ingress/team-a/web").text
    assert "History of web.example.com" in explained
    assert ("has no write" in explained, "Ask for the role" in explained) == (False, False)


def test_a_preview_says_that_the_zone_is_paused(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    running = EditedSources(monkeypatch, tmp_path, Random(1))  # noqa: S311 — repeatable, and no secret
    with closing(running.clock):
        running.annotate(PAUSED_ANNOTATION, "true")
        running.tenant = "team-a"

        assert "is paused, so this change waits" in running.plan(ingress("team-a", "www", OLD)).out


def test_a_record_that_a_narrower_rule_refuses_is_not_called_dead(publish: Publish, start_console: Start) -> None:
    running = publish()
    running.start_sources()
    running.put(ingress("team-a", "web", OLD))
    running.run(running.api.merge_patch(ZONES, ZONE, {"spec": {"allowedRecordSets": None}}), seconds=120)
    console = open_console(start_console, running)

    explained = console.get("name", name="web.example.com").text

    assert ("keeps its answer, but follows no edit" in explained, read_addresses(running)) == (True, {"web": OLD})
    assert "ask the zone's owner" not in (explained + console.get("").text).lower()


def test_a_search_by_type_alone_finds_unmanaged_records_and_an_export_can_have_them(
    publish: Publish, start_console: Start
) -> None:
    console = open_console(start_console, publish(stranger("mail", "MX", "10 mx.example.net.")))

    export = console.get(console.get("export", zone=str(ZONE)).link("Add the unmanaged records"))

    assert [row[0] for row in console.get("names", type="MX").table("Unmanaged records")] == ["mail.example.com"]
    assert "mx.example.net" in console.get(export.link("Download")).body


def test_a_team_is_offered_only_what_it_can_use(publish: Publish, start_console: Start) -> None:
    running = publish()
    running.start_sources()
    running.put(ingress("team-a", "web", OLD))
    running.rights = [Right("team-a", but=["ingresses", "namespaces"])]
    console = start_console(running, "team-a")

    found = console.get("names", q="ingress/web")
    refused = console.submit("preview", name="www.example.org", type="A", values=OLD)

    assert (len(found.table("Records")), "Explain ingress" in found.text) == (1, False)
    assert "--" not in text_of(refused.root.find(".//*[@role='alert']"))


def test_resume_deletes_no_record_that_its_page_has_not_shown(publish: Publish, start_console: Start) -> None:
    running = publish_names(publish)
    running.annotate(PAUSED_ANNOTATION, "true")
    console = open_console(start_console, running)
    seen = console.get("resume", zone=str(ZONE))
    delete(running, "deleted")

    answer = console.submit("resume", **seen.form)
    running.run(seconds=300)

    assert ("The Zone is still paused." in answer.text, "deleted" in read_addresses(running)) == (True, True)
    assert console.get(answer.link("Review the present list")).table("Changes")[0][-2:] == ["delete", "now"]


def test_the_file_of_keep_leaves_the_name_of_an_ingress_to_it(publish: Publish) -> None:
    running = publish_names(publish, **PROTECTED)
    running.start_sources()
    running.put(ingress("team-a", "web", OLD))
    running.run(running.api.delete(INGRESSES, ObjectKey("team-a", "web")), seconds=120)

    kept = called("keep", str(ZONE), "--yes")
    running.put(*filter(None, yaml.safe_load_all(drop_log(kept.out))), ingress("team-a", "web", NEW))

    assert read_addresses(running)["web"] == NEW


def test_bring_back_says_that_an_ingress_cannot_stop_a_paused_deletion(publish: Publish, start_console: Start) -> None:
    running = publish()
    running.start_sources()
    running.put(ingress("team-a", "web", OLD))
    running.annotate(PAUSED_ANNOTATION, "true")
    running.run(running.api.delete(INGRESSES, ObjectKey("team-a", "web")), seconds=120)
    running.tenant = "team-a"
    console = open_console(start_console, running)

    assert "deleted, and then created again" in console.get(console.get("deletions").link("Bring back")).text
