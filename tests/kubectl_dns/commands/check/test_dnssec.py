"""`kubectl dns check` reports failing signing, and compares the public DS with the status."""

import dns.resolver
import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.check import dnssec, findings
from kubectl_dns.shared.installation import pods
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.explain.records import resolver_at
from tests.kubectl_dns.dnssec_zones import KEY, LAB, MISMATCH, OTHER_KEY, RIGHT, SERVER, WRONG, child
from tests.kubectl_dns.memory_cluster import PUBLIC, MemoryCluster
from tests.kubectl_dns.name_server import serving

ELSEWHERE = child(status__nameServers=["ns.example.net"])


@pytest.mark.parametrize(
    ("zone", "public", "result", "said"),
    [
        (child(), [RIGHT, WRONG], "ok", "matches"),
        (child(), [], "wait", f"is missing. Enter this DS at the registrar or in the parent zone: {RIGHT}"),
        (child(), [WRONG], "fail", "SERVFAIL. Enter"),
        (child(status__dnssec__keys=[KEY, OTHER_KEY]), [WRONG], "wait", "lacks a key"),
        (child("Unsigned"), [RIGHT], "fail", "SERVFAIL. Remove"),
        (child("Settling"), [], "ok", "no public DS"),
        (child("Leaving"), [RIGHT], "wait", "still there"),
        (child("Leaving"), [], "ok", "no public DS"),
        (child("Leaving"), None, "unknown", "no resolver"),
        (child("Unknown"), [RIGHT], "unknown", "cannot be read"),
        (ELSEWHERE, [], "wait", "enter no DS before you delegate"),
        (ELSEWHERE, [WRONG], "wait", "remove the public DS"),
    ],
)
def test_the_public_ds_is_compared_with_the_status(
    monkeypatch: pytest.MonkeyPatch, zone: Document, public: list[str] | None, result: str, said: str
) -> None:
    cluster = MemoryCluster(monkeypatch, PUBLIC, zone)
    with serving({(LAB, "DS"): public or [], (LAB, "NS"): [f"{SERVER}."]}, "SERVFAIL" * (public is None)) as server:
        monkeypatch.setattr(dns.resolver, "default_resolver", resolver_at(server))
        (found,) = dnssec.findings(cluster, "dns")

    assert found.result == result
    assert said in found.message


@pytest.mark.parametrize(("option", "status"), [("--dns", 1), ("--no-dns", 0)])
def test_a_wrong_public_ds_fails_the_command_only_if_dns_is_asked(
    monkeypatch: pytest.MonkeyPatch, option: str, status: int
) -> None:
    MemoryCluster(monkeypatch, child())
    monkeypatch.setattr(findings, "findings", lambda cluster, _, **__: [findings.zones(cluster)])
    monkeypatch.setattr(pods, "findings", lambda _: [])
    with serving({(LAB, "DS"): [WRONG], (LAB, "NS"): [f"{SERVER}."]}) as server:
        monkeypatch.setattr(dns.resolver, "default_resolver", resolver_at(server))
        ended = called("check", option, "--namespace=dns")

    assert (ended.status, ended.out.count("public DS")) == (status, status)


@pytest.mark.parametrize(
    ("zone", "expected"),
    [
        (child(), []),
        (child("Unknown"), []),
        (child("Failing"), ["fail Zone dns/lab: It is Failing."]),
        (child(status__warnings=MISMATCH), ["fail Zone dns/lab: The DS fits no key."]),
        (child("Leaving", status__warnings=[{"reason": "SigningStalled"}]), ["wait Zone dns/lab: It is Leaving."]),
    ],
)
def test_broken_signing_fails_and_stalled_signing_warns(
    monkeypatch: pytest.MonkeyPatch, zone: Document, expected: list[str]
) -> None:
    found = findings.signing(MemoryCluster(monkeypatch, PUBLIC, zone), "dns")

    assert [f"{one.result} {one.message}" for one in found] == expected
