"""A team that may read only its namespace sees its last edits, and undoes them."""

import json

import pytest
import yaml

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.undo.notes import Remark, Step
from tests.kubectl_dns.histories import V6, WINDOW, a, at, contents, dns, live, steps
from tests.kubectl_dns.teams import TeamCluster, deletion, edited, event, grant

NAME = "www.example.com"
KEY, OOPS = ({"ttl": 300, "txt": {"values": [f"v=DKIM1; p={key}"]}} for key in ("QUJD" * 200, "oops"))
WWW = edited(live(a(2)), 11, a(1))
TEXT = live(OOPS, "text", "TXT")
NEWER = live(V6, "v6", "AAAA", metadata__creationTimestamp=at(12))
BLUE, GREEN = (
    edited(live(a(1, weight=new), name, spec__setIdentifier=name), minute, a(1, weight=9 - new))
    for name, minute, new in (("blue", 11, 9), ("green", 12, 0))
)


@pytest.mark.parametrize(
    ("typed", "objects", "names", "further"),
    [
        (NAME, [WWW, edited(TEXT, 12, KEY)], {"text"}, set()),
        (NAME, [WWW, edited(TEXT, 11, KEY)], {"www", "text"}, set()),
        (NAME, [BLUE, GREEN], {"blue", "green"}, set()),
        (NAME, [WWW, edited(TEXT, 12, None)], set(), {Step.UNKNOWN_EDIT}),
        (NAME, [edited(live(a(3), metadata__generation=2), 11, a(1))], set(), {Step.UNKNOWN_EDIT}),
        (NAME, [WWW, NEWER], set(), {Step.OLDER_EDIT}),
        (NAME, [WWW, event("gone", 12, f"Deleted TXT {NAME}.")], set(), {Step.OLDER_EDIT}),
        (NAME, [WWW, event("www", 12, f"Edited {NAME}.")], {"www"}, set()),
        ("rset/www", [WWW, NEWER], {"www"}, set()),
        (NAME, [edited(TEXT, 5, KEY), grant(deletion())], {"www"}, set()),
        (WINDOW, [WWW], set(), set()),
        (f"{WINDOW} --zone example.com", [WWW, edited(TEXT, 5, KEY)], {"www"}, {Step.NO_HISTORY}),
    ],
)
def test_only_the_last_change_is_undone(
    monkeypatch: pytest.MonkeyPatch, typed: str, objects: list[Document], names: set[str], further: set[Step]
) -> None:
    TeamCluster(monkeypatch, grant(), *objects)

    ended = dns(f"undo {typed}")

    assert (set(dict(contents(ended))), steps(ended)) == (names, further)


@pytest.mark.parametrize(
    "status",
    [{"observedGeneration": 0}, {"observedGeneration": 1, "lastEdit": {"time": at(11)}}, {"observedGeneration": 7}],
    ids=["before core has seen it", "as 0.6.0 has stored it", "from a backup"],
)
def test_no_edit_is_invented_for_a_new_record_set(monkeypatch: pytest.MonkeyPatch, status: Document) -> None:
    new = live(a(1))
    TeamCluster(monkeypatch, grant(), new | {"status": new["status"] | status})

    assert json.loads(dns(f"history {NAME} -o=json").out)["lastEdits"] == []
    undone = dns(f"undo {NAME}").expect(2)
    assert "found no waiting deletion or edit" in undone.err
    assert Step.UNKNOWN_EDIT not in steps(undone)


def test_a_long_value_is_shown_and_restored_whole(monkeypatch: pytest.MonkeyPatch) -> None:
    TeamCluster(monkeypatch, grant(), edited(TEXT, 11, KEY))

    ended = dns(f"undo {NAME}")

    assert (ended.status, contents(ended), "helm" in ended.err) == (0, [("text", KEY)], False)
    assert KEY["txt"]["values"][0] in dns(f"history {NAME}").out
    assert [(edit["old"], edit["new"]) for edit in json.loads(dns("history -o=json").out)["lastEdits"]] == [(KEY, OOPS)]


def test_a_rebuilt_record_set_gets_one_next_step_and_no_advice_on_helm(monkeypatch: pytest.MonkeyPatch) -> None:
    TeamCluster(monkeypatch, grant(deletion("old")), WWW)

    said = dns("undo rset/old --context=prod").err

    assert said.endswith("  kubectl apply --filename undo.yaml --context=prod\n")
    assert "helm" not in said.lower()


def test_a_second_undo_warns(monkeypatch: pytest.MonkeyPatch) -> None:
    TeamCluster(monkeypatch, grant(), edited(live(a(1)), 11, a(2), reverts=True))

    assert Remark.REPEATED.value in dns(f"undo {NAME}").err


@pytest.mark.parametrize(
    ("field", "key", "tool"),
    [
        ("annotations", "meta.helm.sh/release-name", "Helm release shop"),
        ("annotations", "argocd.argoproj.io/tracking-id", "Application shop"),
        ("labels", "kustomize.toolkit.fluxcd.io/name", "Kustomization shop"),
        ("annotations", "dns.appthrust.io/move-to", ""),
    ],
)
def test_metadata_stays_and_the_tool_is_named(monkeypatch: pytest.MonkeyPatch, field: str, key: str, tool: str) -> None:
    TeamCluster(monkeypatch, grant(), WWW | {"metadata": WWW["metadata"] | {field: {key: "shop"}}})

    ended = dns(f"undo {NAME}")

    assert (yaml.safe_load(ended.out)["metadata"][field], tool in ended.err) == ({key: "shop"}, True)


SENT = "Route53RecordSetChangeSubmitted"
WRITE = [SENT, "ProviderChangePending", "Route53RecordSetChangeInSync"]


@pytest.mark.parametrize(
    ("reasons", "shown"),
    [
        (["Accepted", *WRITE, "Programmed", *WRITE, "Programmed", *WRITE, "ExternalResourceDeleted"], [SENT] * 3),
        ([*WRITE, "ProviderUnavailable", "Programmed"], [SENT, "ProviderUnavailable", "Programmed"]),
        ([*WRITE, "Programmed", "ExternalResourceDeleted"], [SENT, "ExternalResourceDeleted"]),
    ],
)
def test_history_has_one_line_for_each_write(monkeypatch: pytest.MonkeyPatch, reasons: list[str], shown: list) -> None:
    events = (event("www", minute, "Text.") | {"reason": reason} for minute, reason in enumerate(reasons))
    TeamCluster(monkeypatch, live(a(1)), *events)

    assert [row.split()[2] for row in dns("history").out.splitlines()[1:]] == shown
    assert [told["reason"] for told in json.loads(dns("history -o=json").out)["events"]] == reasons
