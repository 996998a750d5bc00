"""Commands show members, a public and a private Zone of one domain, and delegations that follow a Zone."""

import json
from collections.abc import Iterator
from types import SimpleNamespace

import dns.resolver
import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.check import findings
from kubectl_dns.commands.wait import command as wait
from kubectl_dns.shared.diagnosis import dns_queries
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult as Result
from kubectl_dns.shared.installation import delegations
from tests.apiserver.manifests import changed
from tests.apiserver.program import condition
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.explain.records import BLUE, DELEGATION, GREEN, describe, resolver_at
from tests.kubectl_dns.memory_cluster import PRIVATE, PUBLIC, MemoryCluster, claim, member, zone
from tests.kubectl_dns.name_server import serving

WWW = "www.example.com"
OUTER, INNER = claim("outer"), claim("inner", "inside", "10.0.0.1")
CONFLICT = [condition("Accepted", "False", "RecordSetConflict")]
CHILD = zone("child", WWW, nameServers=["ns1.example.org"])


@pytest.fixture(scope="module")
def server() -> Iterator[str]:
    with serving({(WWW, "A"): ["192.0.2.2"]}) as address:
        yield address


@pytest.fixture(autouse=True)
def _own_resolver(server: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(dns.resolver, "default_resolver", resolver_at(server))


def explained(*arguments: str) -> tuple[int, list[Document]]:
    done = called("explain", *arguments, "-n", "team-a", "-ojson")
    return done.status, json.loads(done.out)["records"]


def steps(record: Document) -> dict[str, str]:
    return {one["id"]: f"{one['result']}: {one['message']}" for one in record["steps"]}


def test_the_record_sets_of_two_zones_are_no_rivals(monkeypatch: pytest.MonkeyPatch) -> None:
    MemoryCluster(monkeypatch, PUBLIC, PRIVATE, OUTER, INNER)
    done = called("explain", WWW, "--no-dns", "-n", "team-a")

    assert (done.status, "Also requested" in done.out) == (0, False)
    assert f"{WWW} A in private Zone dns/inside is live. RecordSet team-a/inner" in done.out
    assert f"{WWW} A in public Zone dns/public is live. RecordSet team-a/outer" in done.out


@pytest.mark.parametrize("arguments", [(WWW, "--zone=dns/inside"), ("recordset/inner",)])
def test_for_a_private_zone_only_the_resolver_is_asked_and_only_informs(
    arguments: tuple[str, ...], monkeypatch: pytest.MonkeyPatch
) -> None:
    MemoryCluster(monkeypatch, PUBLIC, PRIVATE, OUTER, INNER)
    status, (record,) = explained(*arguments)

    assert (status, list(steps(record))) == (0, ["zone", "claim", "policy", "provider", "caches"])
    assert steps(record)["caches"].startswith("info: this machine's resolver answers 192.0.2.2")


@pytest.mark.parametrize(
    ("inside", "said"),
    [
        ([INNER], "there, RecordSet team-a/inner asks for it"),
        ([], "so clients may get no answer"),
        (
            [changed(INNER, spec__name="*", status__fqdn="*.example.com")],
            "(RecordSet team-a/inner) may answer for this name",
        ),
    ],
)
def test_a_private_zone_covers_a_public_name(
    inside: list[Document], said: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    MemoryCluster(monkeypatch, PUBLIC, PRIVATE, OUTER, *inside)
    status, (record,) = explained("recordset/outer", "--no-dns")

    assert status == 0
    assert steps(record)["private"].startswith("info: private Zone dns/inside covers this name in its networks")
    assert steps(record)["private"].endswith(said)


def test_a_free_name_is_offered_in_each_zone_of_its_domain(monkeypatch: pytest.MonkeyPatch) -> None:
    MemoryCluster(monkeypatch, PUBLIC, PRIVATE, changed(INNER, spec__name="*", status__fqdn="*.example.com"))
    said = called("explain", "new.example.com", "--no-dns", "-n", "team-a").err.splitlines()

    assert "in all namespaces. In private Zone dns/inside, *.example.com (RecordSet team-a/inner)" in said[0]
    assert ("in Zone dns/public" in said[1], "in private Zone dns/inside" in said[2]) == (True, True)


def test_a_record_set_of_an_unknown_zone_does_not_decide_the_result(monkeypatch: pytest.MonkeyPatch) -> None:
    MemoryCluster(monkeypatch, PUBLIC, OUTER, claim("typo", "pubic", status={}))
    status, (record,) = explained(WWW, "--no-dns")

    assert (status, [one["owner"]["name"] for one in record["others"]]) == (0, ["typo"])


@pytest.mark.parametrize(
    "command",
    [
        "export",
        "pause",
        "resume",
        "confirm",
        "keep --yes",
        "reconcile",
        "records --zone",
        f"explain {WWW} --no-dns --zone",
    ],
)
def test_a_domain_in_place_of_a_zone_gives_a_choice(command: str, monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = MemoryCluster(monkeypatch, PUBLIC, PRIVATE, OUTER, INNER)
    done = called(*command.split(), "example.com", "-n", "dns")

    assert (done.status, done.out, cluster.writes) == (2, "", [])
    assert done.err.splitlines()[2:] == ["  dns/inside  Private", "  dns/public  Public"]


def test_each_member_is_explained_and_dns_is_asked_once(server: str, monkeypatch: pytest.MonkeyPatch) -> None:
    stranger = changed(member("red", weight=1), metadata__namespace="team-b", status__conditions=CONFLICT)
    twin = changed(GREEN, metadata__name="twin", status__conditions=CONFLICT)
    MemoryCluster(monkeypatch, PUBLIC, stranger, twin, GREEN, BLUE)
    status, (blue, green) = explained(WWW, f"--name-server={server}")

    assert status == 0
    assert steps(blue)["routing"] == "info: weight 90, health check 0f1e; 2 members in this cluster"
    assert steps(blue)["answer"] == steps(green)["answer"] == "ok: 1 of 1 name servers answer for one of the members"
    assert [[one["owner"]["name"] for one in record["others"]] for record in (blue, green)] == [["red"], ["twin"]]


def test_members_that_wait_for_a_simple_record_set_are_its_rivals(monkeypatch: pytest.MonkeyPatch) -> None:
    MemoryCluster(monkeypatch, PUBLIC, changed(BLUE, status__conditions=CONFLICT), OUTER)
    done = called("explain", WWW, "--no-dns", "-n", "team-a")

    assert (done.status, "Conflict  team-a/blue  [blue] 192.0.2.1" in done.out) == (0, True)


@pytest.mark.parametrize(
    ("options", "values", "result"),
    [
        ({"weight": 1}, ("192.0.2.2",), Result.OK),
        ({"weight": 1}, ("192.0.2.9",), Result.INFO),
        ({"weight": 1}, (), Result.WAIT),
        ({"multiValueAnswer": True}, ("192.0.2.1", "192.0.2.2"), Result.OK),
        ({"multiValueAnswer": True}, (), Result.WAIT),
        ({"geolocation": {"country": "DE"}}, (), Result.INFO),
    ],
)
def test_the_answer_of_any_member_is_no_fault(options: Document, values: tuple[str, ...], result: Result) -> None:
    one, other = (describe(changed(each, spec__options=options)) for each in (BLUE, GREEN))

    assert dns_queries.step(one, [dns_queries.DnsAnswer("ns", values)], [other]).result is result
    assert dns_queries.step(one, [dns_queries.DnsAnswer("ns", error="REFUSED")], [other]).result is Result.WAIT


def test_a_delegation_shows_its_child_and_a_referral_is_its_answer(monkeypatch: pytest.MonkeyPatch) -> None:
    MemoryCluster(monkeypatch, PUBLIC, CHILD, DELEGATION)
    with serving({(WWW, "NS"): ["ns1.example.org."]}, refers=True) as parent:
        status, (record,) = explained(WWW, f"--name-server={parent}")

    assert (status, record["values"], steps(record)["answer"][:2]) == (0, ["ns1.example.org"], "ok")
    assert steps(record)["child"] == f"info: it follows Zone dns/child ({WWW}, Live), which has ns1.example.org"


@pytest.mark.parametrize(
    ("name", "asks", "status", "said"),
    [
        ("blue", True, 0, "possibly in another cluster"),
        ("inner", False, 0, "DNS was not queried, because the Zone is private"),
        ("inner", True, 4, "answers 192.0.2.2"),
    ],
)
def test_waiting_for_dns_takes_any_member_and_asks_no_name_server_of_a_private_zone(
    name: str, asks: bool, status: int, said: str, server: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    MemoryCluster(monkeypatch, PUBLIC, PRIVATE, BLUE, INNER)
    done = called("wait", name, "-n", "team-a", "--for=resolvable", "--timeout=0s", *[f"--name-server={server}"] * asks)

    assert (done.status, said in done.out) == (status, True)


@pytest.mark.parametrize(
    ("objects", "head", "cells"),
    [
        ([OUTER], "NAME TYPE TTL VALUE OWNER STATE", "192.0.2.1 team-a/outer Live"),
        ([GREEN, BLUE], "NAME TYPE TTL VALUE ROUTING OWNER STATE", "[blue] weight 90 team-a/blue"),
        ([OUTER, INNER], "NAME TYPE TTL VALUE OWNER ZONE STATE", "team-a/inner dns/inside"),
        ([DELEGATION], "NAME TYPE TTL VALUE OWNER STATE", "ZONE dns/child: ns1.example.org"),
    ],
)
def test_records_can_be_told_apart(
    objects: list[Document], head: str, cells: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    MemoryCluster(monkeypatch, *objects)
    lines = [" ".join(line.split()) for line in called("records", "-A").out.splitlines()]

    assert (lines[0], cells in lines[1]) == (head, True)


def test_a_private_zone_is_shown_and_needs_no_delegation(monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = MemoryCluster(monkeypatch, PUBLIC, PRIVATE)
    (delegation,), ready = delegations.findings(cluster), findings.zones(cluster)
    cluster.objects["zones", "dns", "new"] = zone("new", conditions=[])
    listed = json.loads(called("zones", "-A", "--dns", "-ojson").out)["items"]

    assert [(one["visibility"], one["delegated"]) for one in listed] == [
        ("Private", None),
        (None, None),
        ("Public", False),
    ]
    assert delegation.message.startswith("the parent zones delegate to 0 of 1 public Zones")
    assert ready.message == "2 of 2 are ready, 1 of them private"


def test_a_private_record_is_live_while_another_account_has_not_associated_its_vpc(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    waiting = [condition("Accepted", "True", "Accepted"), condition("Programmed", "False", "ProviderChangePending")]
    MemoryCluster(monkeypatch, changed(PRIVATE, status__conditions=waiting), INNER)
    status, (record,) = explained("recordset/inner", "--no-dns")

    assert status == 0
    assert steps(record)["zone"].startswith("info: private Zone dns/inside is Pending")


@pytest.mark.parametrize(("fits_after", "status"), [(3, 0), (20, 1)])
def test_waiting_gives_the_other_members_some_seconds_to_follow_an_edit(
    fits_after: int, status: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    misfit = [condition("Accepted", "True", "Accepted"), condition("Programmed", "False", "ProviderConflict")]
    labelled = changed(BLUE, metadata__labels={"app": "shop"})
    cluster = MemoryCluster(monkeypatch, PUBLIC, changed(labelled, status__conditions=misfit))
    pauses: list[float] = []

    def sleep(seconds: float) -> None:
        pauses.append(seconds)
        if sum(pauses) >= fits_after:
            cluster.add(labelled)

    monkeypatch.setattr(wait, "time", SimpleNamespace(monotonic=lambda: sum(pauses), sleep=sleep))

    assert called("wait", "-l", "app=shop", "-n", "team-a").status == status
    assert sum(pauses) == min(fits_after, wait.SETTLE_SECONDS)


def test_a_zone_without_name_servers_is_asked_only_at_a_named_one(server: str, monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = MemoryCluster(monkeypatch, zone("bridged"), claim("www", "bridged", "192.0.2.2"))
    status, (record,) = explained(WWW)
    waited = [
        called("wait", "www", "-n", "team-a", "--for=resolvable", *more) for more in ([], [f"--name-server={server}"])
    ]
    (finding,) = delegations.findings(cluster)

    assert (status, steps(record)["answer"][:5], steps(record)["caches"][:3]) == (0, "info:", "ok:")
    assert ([one.status for one in waited], "Name one with --name-server" in waited[0].err) == ([2, 0], True)
    assert (finding.result, finding.message) == (
        "info",
        "not checked for 1 Zone whose provider reports no name servers",
    )
