"""The console changes only annotations, only when asked, and only as it has shown."""

from concurrent.futures import ThreadPoolExecutor

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.ui.pages.actions import ACTIONS
from libdnsapi.api.names import PAUSED_ANNOTATION, RECONCILE_REQUEST_ANNOTATION
from tests.apiserver.manifests import changed
from tests.kubectl_dns.commands.ui.clients import Seen, Start
from tests.kubectl_dns.connection.rights import ADMIN, READ, Right
from tests.kubectl_dns.histories import at
from tests.kubectl_dns.memory_cluster import MemoryCluster
from tests.kubectl_dns.protected import DELAYING, HOLDING, ledger

ZONE, KEY = "dns/public", ("zones", "dns", "public")
PAUSED = changed(DELAYING, metadata__annotations={PAUSED_ANNOTATION: "true"})


@pytest.mark.parametrize(
    ("action", "zone", "name"),
    [
        ("pause", DELAYING, ""),
        ("resume", PAUSED, ""),
        ("confirm", DELAYING, ""),
        ("confirm", DELAYING, "www.example.com"),
        ("confirm", HOLDING, ""),
    ],
)
def test_an_action_leaves_the_zone_as_its_command_does(
    start: Start, monkeypatch: pytest.MonkeyPatch, action: str, zone: Document, name: str
) -> None:
    client = start(ours := MemoryCluster(monkeypatch, zone, ledger()), allow_changes=True)
    seen = client.get(action, zone=ZONE, name=name)
    assert ours.writes == []
    rows = seen.table("Changes" if action == "resume" else "Records")
    assert [row[0] for row in rows] == ["www.example.com"] * (action != "pause")

    after = client.get(client.post(action, **seen.form).headers["Location"])

    theirs = MemoryCluster(monkeypatch, zone, ledger())
    seen.run(0, *(["--yes", "--held", seen.form["token"]] if action == "confirm" else []))
    assert (ours.objects, ours.writes) == (theirs.objects, ["PATCH dns/public"])
    assert ("Paused:" in after.text) is (action == "pause")


def test_a_comparison_of_a_paused_zone_promises_no_correction(start: Start, monkeypatch: pytest.MonkeyPatch) -> None:
    client = start(cluster := MemoryCluster(monkeypatch, PAUSED), allow_changes=True)
    seen = client.get("reconcile", zone=ZONE)

    client.post("reconcile", **seen.form)

    assert "nothing is corrected" in seen.text
    assert RECONCILE_REQUEST_ANNOTATION in cluster.objects[KEY]["metadata"]["annotations"]


@pytest.mark.parametrize("action", ACTIONS)
@pytest.mark.parametrize(("allowed", "reason"), [(False, "read-only"), (True, "may not patch")])
def test_an_action_needs_the_option_and_the_right(
    start: Start, monkeypatch: pytest.MonkeyPatch, action: str, allowed: bool, reason: str
) -> None:
    zone = PAUSED if action == "resume" else DELAYING
    client = start(cluster := MemoryCluster(monkeypatch, zone, ledger()), allow_changes=allowed)
    client.api.cluster.rights = [Right(verbs=READ)] if allowed else ADMIN
    seen = client.get(action, zone=ZONE)

    assert seen.root.find(".//main//button[@disabled]") is not None
    assert reason in seen.text
    assert reason in client.post(action, **seen.form).text
    assert cluster.writes == []


def test_a_deletion_that_was_not_shown_is_never_confirmed(start: Start, monkeypatch: pytest.MonkeyPatch) -> None:
    client = start(cluster := MemoryCluster(monkeypatch, DELAYING, ledger()), allow_changes=True)
    form = client.get("confirm", zone=ZONE).form
    later = ledger({}, {"recordSetName": "api", "name": "api", "waitingSince": at(12)})
    cluster.objects["zoneunits", "dns", "public"] = later

    assert "have changed" in client.submit("confirm", **form).text
    assert "Delete 2 record sets" in client.submit("confirm", zone=ZONE).text
    assert cluster.writes == []


def test_the_next_page_of_a_confirmation_belongs_to_the_same_list(
    start: Start, monkeypatch: pytest.MonkeyPatch
) -> None:
    items = [{"recordSetName": f"r{number}", "name": f"r{number}"} for number in range(101)]
    client = start(cluster := MemoryCluster(monkeypatch, DELAYING, ledger(*items)), allow_changes=True)
    first = client.get("confirm", zone=ZONE)
    assert client.get(first.link("Next")).form == first.form
    cluster.objects["zoneunits", "dns", "public"] = ledger(*items, {"name": "aaa", "waitingSince": at(12)})

    second = client.get(first.link("Next"))

    assert (second.form, "have changed" in second.text) == ({}, True)
    assert "aaa.example.com" in client.get(second.link("Review the present list")).text


def test_resuming_says_that_held_deletions_need_a_confirmation(start: Start, monkeypatch: pytest.MonkeyPatch) -> None:
    zone = changed(HOLDING, metadata__annotations={PAUSED_ANNOTATION: "true"})

    seen = start(MemoryCluster(monkeypatch, zone, ledger(held=True))).get("resume", zone=ZONE)

    assert [row[-2:] for row in seen.table("Changes")] == [["delete", "after a confirmation"]]


def list_buttons(seen: Seen) -> list[str]:
    return [button.text for button in seen.root.findall(".//main//button")]


@pytest.mark.parametrize("has_controllers", [True, False])
@pytest.mark.parametrize(
    ("action", "zone", "name", "result"),
    [
        ("pause", DELAYING, "", "Changes Paused"),
        ("resume", PAUSED, "", "Changes Not paused"),
        ("reconcile", DELAYING, "", "Drift check"),
        ("confirm", DELAYING, "", "you confirmed the deletion of 1 record set."),
        ("confirm", DELAYING, "www.example.com", "you confirmed the deletion of 1 record set at www.example.com."),
        ("confirm", HOLDING, "", "you confirmed the deletion of 1 record set."),
    ],
)
def test_a_form_that_is_sent_again_acts_once_and_leads_to_the_same_result(  # noqa: PLR0913 — fixtures and cases
    *,
    start: Start,
    monkeypatch: pytest.MonkeyPatch,
    action: str,
    zone: Document,
    name: str,
    result: str,
    has_controllers: bool,
) -> None:
    client = start(cluster := MemoryCluster(monkeypatch, zone, ledger()), allow_changes=True)

    def finish() -> None:
        stored = cluster.objects[KEY]
        request = stored["metadata"].get("annotations", {}).get(RECONCILE_REQUEST_ANNOTATION)
        stored["status"] = {"conditions": stored["status"]["conditions"], "handledReconcileRequest": request}
        del cluster.objects["zoneunits", "dns", "public"]

    if has_controllers:
        cluster.settle = finish
    form = client.get(action, zone=ZONE, name=name).form

    with ThreadPoolExecutor() as clicks:
        pages = list(clicks.map(lambda _: client.submit(action, **form), range(2)))
    back = client.get(action, **form)

    assert cluster.writes == ["PATCH dns/public"]
    assert [result in page.text for page in pages] == [True, True]
    assert (back.status, "have changed" in back.text) == (200, False)
    assert list_buttons(back) == (["Compare now"] if action == "reconcile" else [])


def test_the_present_state_decides_what_the_page_of_a_zone_says(start: Start, monkeypatch: pytest.MonkeyPatch) -> None:
    client = start(cluster := MemoryCluster(monkeypatch, DELAYING), allow_changes=True)
    address = client.post("pause", **client.get("pause", zone=ZONE).form).headers["Location"]
    assert "Resume…" in client.get(address).text

    cluster.objects[KEY] = changed(DELAYING, status__paused={"since": at(1)})
    resumed = client.get(address).text
    assert ("Paused" in resumed, "Resumed:" in resumed, "Pause…" in resumed) == (False, True, True)

    del cluster.objects[KEY]
    assert "There is no Zone dns/public." in client.get(address).text


@pytest.mark.parametrize("action", ACTIONS)
def test_a_missing_zone_is_offered_no_action(start: Start, monkeypatch: pytest.MonkeyPatch, action: str) -> None:
    client = start(cluster := MemoryCluster(monkeypatch), allow_changes=True)

    for seen in (client.get(action, zone=ZONE), client.submit(action, zone=ZONE)):
        assert ("There is no Zone dns/public." in seen.text, list_buttons(seen)) == (True, [])
    assert cluster.writes == []
