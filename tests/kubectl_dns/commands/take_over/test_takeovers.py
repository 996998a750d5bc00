"""`kubectl dns take-over`: what it lists, and what a confirmation covers."""

import re

import pytest

from kubectl_dns.client.cluster import Document
from libdnsapi.api.names import CONFIRM_ADOPTIONS_ANNOTATION
from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.restore.ledgers import (
    LOST,
    RIVAL,
    UNIT,
    ZONE,
    offering,
    served,
)
from tests.kubectl_dns.exported import LIVE


def codes() -> tuple[list[str], list[str]]:
    """Return the codes of the rows, and that of the whole list."""
    ended = called("take-over", "--dry-run", "--timeout=0")
    return re.findall(r"^  (\w{12})  ", ended.out, re.MULTILINE), re.findall(r"--confirm (\w{12})", ended.err)


def test_the_list_has_both_values_and_a_dry_run_takes_nothing_over(monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = served(monkeypatch, offering())
    ended = called("take-over", "--dry-run", "--timeout=0")
    assert all(word in ended.out for word in ("differs", "team-a/www", "192.0.2.7", "192.0.2.1"))
    assert (ended.status, cluster.writes) == (0, [])


@pytest.mark.parametrize("kind", [0, 1], ids=["row", "list"])
def test_a_code_takes_over_and_leaves_no_annotation(kind: int, monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = served(monkeypatch, offering())
    assert called("take-over", "--timeout=0", "--confirm", *codes()[kind]).status == 0
    assert CONFIRM_ADOPTIONS_ANNOTATION not in cluster.objects[ZONE]["metadata"]["annotations"]


@pytest.mark.parametrize("later", [[offering(token="other")], [offering(), RIVAL]], ids=["other values", "a rival"])  # noqa: S106 — no secret
def test_the_codes_of_an_outdated_list_confirm_nothing(later: list, monkeypatch: pytest.MonkeyPatch) -> None:
    served(monkeypatch, offering())
    (row,), (whole,) = codes()
    cluster = served(monkeypatch, *later)
    ended = called("take-over", "--timeout=0", "--confirm", row, "--confirm", whole)
    assert (ended.status, cluster.writes) == (1, [])


@pytest.mark.parametrize("objects", [[offering(markerOwners=["green"])], [offering(), RIVAL]], ids=["marker", "rival"])
def test_a_doubtful_name_needs_a_confirmation_of_its_own(objects: list, monkeypatch: pytest.MonkeyPatch) -> None:
    served(monkeypatch, *objects)
    rows, whole = codes()
    assert whole == []
    assert called("take-over", "--timeout=0", "--confirm", *rows).status == 0


@pytest.mark.parametrize(("namespace", "is_rival"), [("team-b", True), ("team-a", False)])
def test_a_member_of_another_namespace_is_a_rival(
    namespace: str, monkeypatch: pytest.MonkeyPatch, *, is_rival: bool
) -> None:
    refused = [LOST[0] | {"reason": "QuotaExceeded", "message": "The quota is full."}]
    rival = changed(RIVAL, metadata__namespace=namespace, spec__setIdentifier="green", status__conditions=refused)
    cluster = served(monkeypatch, offering(), rival)
    cluster.objects[UNIT]["spec"]["recordSets"][0]["setIdentifier"] = "blue"
    printed = called("take-over", "--dry-run", "--timeout=0").expect(0).out
    assert ("also wanted by" in printed) == is_rival


def test_an_answer_does_not_cover_a_rival_that_came_while_the_question_was_open(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    later = served(monkeypatch, offering(), RIVAL).objects
    cluster = served(monkeypatch, offering())

    def agree(*_: object, **__: object) -> bool:
        is_first, cluster.objects = cluster.objects is not later, later
        return is_first

    monkeypatch.setattr("sys.stdin.isatty", lambda: True)
    monkeypatch.setattr("click.confirm", agree)
    assert (called("take-over", "--timeout=0").status, cluster.writes) == (1, [])


@pytest.mark.parametrize(("later", "status"), [(None, 0), ("six", 4), ("edited", 1)], ids=["gone", "waits", "changed"])
def test_a_live_record_is_no_success_until_its_other_family_is_gone(
    later: str | None, status: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    other = {"token": "six", "type": "AAAA", "found": "AAAA (2001:db8::1)"}
    cluster = served(monkeypatch, offering(otherTypes=[other]))
    monkeypatch.setattr("kubectl_dns.shared.takeovers.other_types._check_grant", lambda *_: "")

    def settle() -> None:
        (entry,) = cluster.objects[UNIT]["status"]["recordSets"]
        if cluster.objects[ZONE]["metadata"].get("annotations", {}).get(CONFIRM_ADOPTIONS_ANNOTATION) == "t,six":
            entry["conditions"] = LIVE
            entry["adoptable"] = {"token": "-", "found": "", "otherTypes": [other | {"token": later}] if later else []}

    cluster.settle = settle
    command = "take-over", "--timeout=0", "--replace-other-types"
    assert (called(*command, "--confirm", *codes()[0]).status, cluster.writes) == (1, [])
    (code,) = re.findall(r"--confirm (\w{12})", called(*command, "--dry-run").err)
    assert called(*command, "--confirm", code).status == status


@pytest.mark.parametrize(
    "namespaces",
    [{"selector": {"matchExpressions": [{"key": "dns", "operator": "Matches", "values": ["y.*"]}]}}, {"names": ["y"]}],
    ids=["new operator", "no selector"],
)
def test_a_policy_of_a_later_release_grants_no_removal(namespaces: Document, monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = served(monkeypatch, offering(otherTypes=[{"token": "six", "type": "AAAA", "found": "AAAA (::1)"}]))
    records = [{"name": {"pattern": ".*"}, "types": ["A", "AAAA"]}]
    cluster.objects[ZONE]["spec"]["allowedRecordSets"] = [{"namespaces": namespaces, "records": records}]

    ended = called("take-over", "--timeout=0", "--replace-other-types", "--dry-run")

    assert (ended.status, "policy cannot be checked, because" in ended.out, "removes:" in ended.out) == (1, True, False)


@pytest.mark.parametrize("is_equal", [False, True])
def test_only_an_equal_record_brings_the_warning_of_another_cluster(
    monkeypatch: pytest.MonkeyPatch, *, is_equal: bool
) -> None:
    served(monkeypatch, offering(wanted=None) if is_equal else offering())
    ended = called("take-over", "--dry-run", "--timeout=0")
    assert ("equal" in ended.out, "keeps owning an equal record" in ended.err) == (is_equal, is_equal)


def test_the_code_of_one_row_brings_no_word_of_another_cluster(monkeypatch: pytest.MonkeyPatch) -> None:
    served(monkeypatch, offering(wanted=None))
    code = re.findall(r"\b[0-9a-f]{12}\b", called("take-over", "--dry-run", "--timeout=0").out)[0]

    ended = called("take-over", f"--confirm={code}", "--timeout=0")

    assert "equal" in ended.out
    assert "cluster" not in ended.err
