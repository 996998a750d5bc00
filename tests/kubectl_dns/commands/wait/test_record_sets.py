"""`wait` follows a CNAME to an address, and its polls stay cheap."""

from pathlib import Path

import pytest
import yaml

from kubectl_dns.client.cluster import Document
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.wait.conftest import Clock
from tests.kubectl_dns.memory_cluster import PUBLIC, MemoryCluster, claim
from tests.kubectl_dns.name_server import serving
from tests.kubectl_dns.screen import shown
from tests.kubectl_dns.teams import TeamCluster, grant

WWW, EDGE, FAR = "www.example.com", "edge.example.com", "lb.example.net"
DANGLING = [{"reason": "DanglingTarget", "message": "edge.example.com has no record."}]
Answers = dict[tuple[str, str], list[str]]
VIEWERS = pytest.mark.parametrize("viewer", [MemoryCluster, TeamCluster], ids=["owner", "tenant"])


def cname(target: str, name: str = WWW, **changes: object) -> Document:
    made = claim("www", spec__type="CNAME", spec__cname={"target": target}, status__fqdn=name, **changes)
    del made["spec"]["a"]
    return made


def resolve(server: str, timeout: str = "0s") -> int:
    options = ("--for=resolvable", f"--name-server={server}", f"--timeout={timeout}")
    return called("wait", "www", "--namespace=team-a", *options).status


@VIEWERS
@pytest.mark.parametrize(
    ("name", "target", "answers", "status"),
    [
        (WWW, EDGE, {}, 4),
        (WWW, EDGE, {(EDGE, "TXT"): ["text"]}, 4),
        (WWW, EDGE, {(EDGE, "AAAA"): ["2001:db8::1"]}, 0),
        (WWW, EDGE, {(EDGE, "CNAME"): ["gone.example.com."]}, 4),
        (WWW, EDGE, {(EDGE, "CNAME"): [f"{WWW}."]}, 4),
        (WWW, EDGE, {(EDGE, "CNAME"): [f"{FAR}."]}, 0),
        (WWW, FAR, {}, 0),
        ("_acme-challenge.example.com", EDGE, {}, 0),
    ],
    ids=["missing", "no address", "IPv6", "a dead chain", "a loop", "a chain out", "a foreign target", "no host"],
)
def test_a_cname_is_resolvable_if_it_leads_to_an_address(
    viewer: type[MemoryCluster], name: str, target: str, answers: Answers, status: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    viewer(monkeypatch, PUBLIC, grant(), cname(target, name))

    with serving({(name, "CNAME"): [f"{target}."], **answers}) as server:
        assert resolve(server) == status
        explained = called("explain", "rset/www", "--namespace=team-a", f"--name-server={server}")
    assert ("DanglingTarget" in explained.out, explained.status) == (bool(status), min(status, 1))


@VIEWERS
@pytest.mark.parametrize(
    ("name", "changes", "type_", "status"),
    [
        ("example.com", {"spec__name": "@"}, "A", 0),
        ("example.com", {"spec__name": "@"}, "AAAA", 0),
        ("example.com", {"spec__name": "@"}, "TXT", 4),
        (WWW, {"spec__options": {"proxied": True}}, "A", 0),
        (WWW, {}, "A", 4),
    ],
    ids=["the apex", "only IPv6", "no address", "proxied", "an ordinary CNAME"],
)
def test_a_flattened_cname_is_resolvable_if_its_name_has_addresses(
    viewer: type[MemoryCluster], name: str, changes: Document, type_: str, status: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    viewer(monkeypatch, PUBLIC, grant(), cname(FAR, name, **changes))
    values = {"A": "192.0.2.1", "AAAA": "2001:db8::1", "TXT": "text"}

    with serving({(name, type_): [values[type_]]}) as server:
        assert resolve(server) == status
        assert called("explain", "rset/www", "--namespace=team-a", f"--name-server={server}").status == min(status, 1)


def test_a_target_of_the_same_apply_is_waited_for(monkeypatch: pytest.MonkeyPatch, clock: Clock) -> None:
    MemoryCluster(monkeypatch, PUBLIC, cname(EDGE, status__warnings=DANGLING))
    answers = {(WWW, "CNAME"): [f"{EDGE}."]}
    clock.meanwhile = lambda: answers.update({(EDGE, "A"): ["192.0.2.1"]})

    with serving(answers) as server:
        assert (resolve(server, "5s"), clock.seconds) == (0, 1)


@VIEWERS
def test_a_cname_to_nothing_is_waited_for_until_its_target_comes(
    viewer: type[MemoryCluster], monkeypatch: pytest.MonkeyPatch, clock: Clock
) -> None:
    cluster = viewer(monkeypatch, PUBLIC, grant(), cname(EDGE, status__warnings=DANGLING))

    ended = called("wait", "www", "--namespace=team-a", "--timeout=30s")
    assert (ended.status, clock.seconds) == (4, 30)
    assert "Waiting for team-a/www: DanglingTarget: edge.example.com has no record." in ended.err

    clock.meanwhile = lambda: cluster.add(cname(EDGE))
    assert called("wait", "www", "--namespace=team-a").status == 0


@VIEWERS
def test_a_cname_is_waited_for_while_its_target_is_on_its_way(
    viewer: type[MemoryCluster], monkeypatch: pytest.MonkeyPatch, clock: Clock
) -> None:
    target = claim("edge", spec__name="edge", status__fqdn=EDGE)
    cluster = viewer(monkeypatch, PUBLIC, grant(), cname(EDGE), target | {"status": {"fqdn": EDGE}})
    clock.meanwhile = lambda: clock.seconds >= 40 and cluster.add(target)

    assert (called("wait", "www", "--namespace=team-a").status, clock.seconds) == (0, 40)


def test_a_missing_target_does_not_hold_up_the_end_for_a_hidden_name(
    monkeypatch: pytest.MonkeyPatch, clock: Clock
) -> None:
    warnings = [{"reason": "HiddenByDelegation", "message": "It is hidden."}]
    hidden = claim("lab", spec__name="app.lab", status__fqdn="app.lab.example.com", status__warnings=warnings)
    MemoryCluster(monkeypatch, PUBLIC, cname(EDGE, status__warnings=DANGLING), hidden)

    ended = called("wait", "www", "lab", "--namespace=team-a")

    assert (ended.status, clock.seconds) == (1, 0)
    assert "Waiting does not help. To see who can act: kubectl dns explain rset/lab" in ended.err


@VIEWERS
def test_a_record_set_ends_with_the_result_or_the_next_step(
    viewer: type[MemoryCluster], monkeypatch: pytest.MonkeyPatch
) -> None:
    viewer(monkeypatch, PUBLIC, grant(), claim("www"), claim("new", status={}, spec__name="new"))

    shown("wait", WWW, "--namespace=team-a").assert_fits("team-a/www: Live")
    shown("wait", "new", "--namespace=team-a").assert_fits(
        "To see why: kubectl dns explain rset/new --namespace team-a"
    )


def test_a_poll_of_many_record_sets_is_one_request(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    pending = [claim(f"host-{number}", status={}) for number in range(50)]
    cluster = MemoryCluster(monkeypatch, *pending)
    (tmp_path / "all.yaml").write_text(yaml.safe_dump_all(pending))

    assert (called("wait", "-f", tmp_path, "--namespace=team-a", "--timeout=2s").status, len(cluster.paths)) == (4, 3)
