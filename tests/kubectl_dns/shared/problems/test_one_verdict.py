"""All commands and the console agree on whether a published record works, for every warning."""

import json
import tempfile
import threading
from collections.abc import Callable
from pathlib import Path

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.ui import snapshot
from kubectl_dns.commands.ui.session import Session
from libdnsapi.api.reasons import WarningReason
from tests.apiserver.manifests import changed
from tests.apiserver.program import condition
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.ui.clients import Api
from tests.kubectl_dns.memory_cluster import PRIVATE, PUBLIC, MemoryCluster, claim, zone
from tests.kubectl_dns.teams import TeamCluster, grant

pytestmark = pytest.mark.slow
WORKS, NEEDS_PERSON, MAY_PASS = 0, 1, 4
"""The exit statuses of a wait whose time is up."""
OF_RECORD_SETS = {
    "AnswersDiffer": MAY_PASS,
    "DanglingTarget": MAY_PASS,
    "EndsWildcard": MAY_PASS,
    "KeptWithoutAddress": MAY_PASS,
    "OnlyStandbys": MAY_PASS,
    "DelegationOutdated": NEEDS_PERSON,
    "DSMismatch": NEEDS_PERSON,
    "HiddenByCNAME": NEEDS_PERSON,
    "HiddenByDelegation": NEEDS_PERSON,
    "Outdated": NEEDS_PERSON,
    "RepeatedDrift": NEEDS_PERSON,
    "SharedName": NEEDS_PERSON,
    "WrongProxy": NEEDS_PERSON,
}
OF_ZONES = {"NotDelegated": MAY_PASS, "DSMismatch": NEEDS_PERSON}
TEAM = "--namespace=team-a"
IN_CHILD = "www.shop.example.com"
BODIES = {
    "A": {"addresses": ["192.0.2.1"]},
    "CNAME": {"target": "edge.example.com"},
    "MX": {"records": [{"preference": 10, "exchange": "edge.example.com"}]},
}


def warn(reason: str) -> list[Document]:
    return [{"reason": str(reason), "message": "Why."}]


def of_type(type_: str, body: Document, **changes: object) -> Document:
    made = claim("www", spec__type=type_, **changes)
    del made["spec"]["a"]
    made["spec"][type_.lower()] = body
    return made


def read_console(cluster: MemoryCluster) -> list[Document]:
    """Return the problems of the console's start page."""
    with tempfile.TemporaryDirectory() as folder, Api(Path(folder) / "api", cluster) as api:
        threading.Thread(target=api.serve_forever, args=[0.001]).start()
        try:
            page = snapshot.read(Session(Path(folder) / "api", "", "", "team-a", only_home=True), None)
        finally:
            api.shutdown()
    return [problem.as_json() for problem in page.problems]


def hear(cluster: MemoryCluster, type_: str = "A") -> dict[str, object]:
    """Return what each command says of the RecordSet team-a/www."""

    def is_listed(problems: list[Document]) -> bool:
        return any(problem["object"]["name"] == "www" for problem in problems)

    def read(*arguments: str) -> Document:
        return json.loads(called(*arguments, TEAM, "--output=json").out)

    explained = read("explain", "rset/www", type_, "--no-dns")
    return {
        "records": is_listed(read("records", "--problems")["problems"]),
        "zones": is_listed(read("zones")["problems"]),
        "console": is_listed(read_console(cluster)),
        "explain": called("explain", "rset/www", "--no-dns", TEAM).status,
        "explain says live": explained["live"],
        "wait": called("wait", "rset/www", "--timeout=0s", TEAM).status,
        "set": called("set", "rset/www", type_, "--ttl=300", "--wait", "--timeout=0s", TEAM).status,
    }


def expect(status: int) -> dict[str, object]:
    is_problem = status != WORKS
    lists = dict.fromkeys(("records", "zones", "console"), is_problem)
    return lists | {"explain": int(is_problem), "explain says live": not is_problem, "wait": status, "set": status}


@pytest.mark.parametrize("viewer", [MemoryCluster, TeamCluster], ids=["owner", "tenant"])
@pytest.mark.parametrize("reason", WarningReason)
def test_all_agree_on_a_warning_of_a_record_set(
    viewer: Callable[..., MemoryCluster], reason: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    cluster = viewer(monkeypatch, PUBLIC, grant(), claim("www", status__warnings=warn(reason)))
    assert hear(cluster) == expect(OF_RECORD_SETS.get(reason, WORKS))


@pytest.mark.parametrize("reason", WarningReason)
def test_all_agree_on_a_warning_of_its_zone(reason: str, monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = MemoryCluster(monkeypatch, changed(PUBLIC, status__warnings=warn(reason)), claim("www"))
    assert hear(cluster) == expect(OF_ZONES.get(reason, WORKS))


@pytest.mark.parametrize("type_", ["CNAME", "MX"])
def test_all_agree_on_a_missing_target_of_each_type(type_: str, monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = MemoryCluster(monkeypatch, PUBLIC, of_type(type_, BODIES[type_], status__warnings=warn("DanglingTarget")))
    assert hear(cluster, type_) == expect(MAY_PASS)


def test_all_agree_on_a_missing_target_at_another_provider(monkeypatch: pytest.MonkeyPatch) -> None:
    other = changed(zone("other", "example.org", unmanagedRecordSets=0), spec__provider__name="other.example")
    cluster = MemoryCluster(monkeypatch, PUBLIC, other, of_type("CNAME", {"target": "gone.example.org"}))
    assert hear(cluster, "CNAME") == expect(MAY_PASS)


def test_all_agree_on_two_mail_policies(monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = MemoryCluster(monkeypatch, PUBLIC, of_type("TXT", {"values": ["v=spf1 mx -all", "v=spf1 a -all"]}))
    assert hear(cluster, "TXT") == expect(NEEDS_PERSON)


def test_all_agree_on_a_zone_that_is_gone(monkeypatch: pytest.MonkeyPatch) -> None:
    lost = [condition("Accepted", "True", "Accepted"), condition("Programmed", "False", "ExternalResourceNotFound")]
    cluster = MemoryCluster(monkeypatch, changed(PUBLIC, status__conditions=lost), claim("www"))
    assert hear(cluster) == expect(NEEDS_PERSON)


def test_a_problem_of_another_type_at_its_name_is_not_that_of_a_record_set(monkeypatch: pytest.MonkeyPatch) -> None:
    mail = of_type("MX", BODIES["MX"], metadata__name="mail", status__warnings=warn("DanglingTarget"))
    cluster = MemoryCluster(monkeypatch, PUBLIC, claim("www"), mail)

    assert hear(cluster) == expect(WORKS)
    assert called("explain", "www.example.com", "--no-dns", TEAM).status == 1
    assert called("wait", "www.example.com", "--timeout=0s", TEAM).status == MAY_PASS


def in_parent(in_zone: str, reason: str, **changes: object) -> Document:
    return claim("www", in_zone, spec__name="www.shop", status__fqdn=IN_CHILD, status__warnings=warn(reason), **changes)


@pytest.mark.parametrize(("address", "status"), [("192.0.2.1", WORKS), ("192.0.2.2", NEEDS_PERSON)])
@pytest.mark.parametrize("is_private", [False, True], ids=["public", "private"])
def test_a_child_that_gives_the_same_answer_is_a_success(
    is_private: bool, address: str, status: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    if is_private:
        objects = [PRIVATE, zone("shop", "shop.example.com", visibility="Private")]
        objects.append(in_parent("inside", "BelongsToOtherZone"))
    else:
        objects = [PUBLIC, zone("shop", "shop.example.com")]
        objects.append(in_parent("public", "HiddenByDelegation", status__delegation="Served"))
    cluster = MemoryCluster(monkeypatch, *objects, claim("child", "shop", address, status__fqdn=IN_CHILD))

    assert hear(cluster) == expect(status)


def test_a_hidden_record_is_waited_for_while_that_of_the_child_is_on_its_way(monkeypatch: pytest.MonkeyPatch) -> None:
    hidden = in_parent("public", "HiddenByDelegation", status__delegation="Served")
    coming = claim("child", "shop", status={"fqdn": IN_CHILD})
    cluster = MemoryCluster(monkeypatch, PUBLIC, zone("shop", "shop.example.com"), hidden, coming)

    assert hear(cluster) == expect(MAY_PASS)
