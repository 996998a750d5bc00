# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""What a token does to its neighbours in DNS, and what other tokens do to it. The real cert-manager can run these."""

import json
import shlex
import subprocess
import sys
import threading
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path

import pytest

from e2e.acme import resolver
from e2e.acme.objects import DOMAIN, address, certificate, example, issuer
from e2e.acme.site import Site
from e2e.claims import DNS
from e2e.emulators.route53.edits import RecordDocument, RecordEdits
from e2e.kube import Document
from e2e.polling import eventually
from e2e.stack.demo import apply_and_wait

ADDRESS = "192.0.2.7"
USUAL_NAMES, ONLY_THE_WILDCARD = r"(.+\.)?team-a", r"\*\.wild\.team-a"


@pytest.mark.parametrize("pattern", [ONLY_THE_WILDCARD, pytest.param(USUAL_NAMES, marks=pytest.mark.repetition)])
def test_hosts_below_a_wildcard_miss_no_answer_while_their_certificate_is_issued(site: Site, pattern: str) -> None:
    hosts = [f"{host}.wild.team-a.{DOMAIN}" for host in ("shop", "api.shop", "eu", "www.eu", "cdn.www.eu")]
    wanted = certificate("team-a", site.issuer, f"shop.wild.team-a.{DOMAIN}", f"www.eu.wild.team-a.{DOMAIN}")
    with _wildcard(site, pattern) as wildcard:
        with _asking(site.stack.emulator.dns_port, hosts) as answers:
            site.cert_manager.request(wanted)
            site.await_issued(wanted)
            site.await_clean(*wanted["spec"]["dnsNames"])
            eventually(
                lambda: [one["metadata"]["name"] for one in site.kube.list(DNS, "RecordSet", "")],
                lambda left: not any(name.startswith("wildcard-copy-") for name in left),
                what="the end of all copies",
            )
        assert [address(one) for one in site.kube.list(DNS, "RecordSet", "team-a")] == [address(wildcard)]
        assert answers == {(host, ADDRESS) for host in hosts}


def test_the_command_that_check_names_removes_a_left_over_token(site: Site) -> None:
    name, (zone,) = f"left.team-a.{DOMAIN}", example("Zone")
    left_over = RecordDocument(name=f"_acme-challenge.{name}", type="TXT", values=(f'"{"x" * 43}"',))
    zone_id = site.kube.get(*address(zone))["status"]["provider"]["data"]["hostedZoneID"]
    site.stack.emulator.edit(RecordEdits(hosted_zone_id=zone_id, put=(left_over,)))
    config = {"zoneRef": {"namespace": "dns-platform", "name": "apps"}, "ttl": 300}
    wanted = certificate("team-a", site.kube.apply(issuer(site.pebble, "long-ttl", config=config)), name)
    site.cert_manager.request(wanted)
    reason = site.await_reason(wanted, "remove-tokens=")
    assert [one["spec"]["ttl"] for one in site.record_sets()] == [300]

    (finding,) = (one for one in _check(site) if one["id"] == "acme-tokens")
    (permission,) = (word for word in shlex.split(finding["hint"]) if "remove-tokens=" in word)
    assert (f"_acme-challenge.{name}" in finding["message"], permission in reason) == (True, True)
    site.kube.merge_patch(*address(zone), {"metadata": {"annotations": dict([permission.split("=")])}})
    site.await_issued(wanted)
    site.await_clean(name)


def _check(site: Site) -> list[Document]:
    command = [str(Path(sys.executable).with_name("kubectl-dns")), "check", "--no-dns", "--output=json"]
    command.append(f"--kubeconfig={site.stack.control_plane.kubeconfig}")
    done = subprocess.run(command, capture_output=True, text=True, check=False, timeout=60)  # noqa: S603 — our own program
    assert done.stdout, done.stderr
    return list(json.loads(done.stdout)["findings"])


@contextmanager
def _wildcard(site: Site, pattern: str) -> Iterator[Document]:
    (zone,) = example("Zone")
    spec = {
        "zoneRef": {"namespace": "dns-platform", "name": "apps"},
        "provider": zone["spec"]["provider"],
        "type": "A",
        "name": "*.wild.team-a",
        "ttl": 300,
        "a": {"addresses": [ADDRESS]},
    }
    annotations = {"dns.appthrust.io/deletion-policy": "Immediate"}
    metadata = {"namespace": "team-a", "name": "wild", "annotations": annotations}
    wildcard = {"apiVersion": DNS, "kind": "RecordSet", "metadata": metadata, "spec": spec}
    rules = zone["spec"]["allowedRecordSets"]
    rule = {
        "namespaces": {"selector": {"matchLabels": {"kubernetes.io/metadata.name": "team-a"}}},
        "records": [{"name": {"pattern": pattern}, "types": ["A", "AAAA", "CNAME", "TXT"]}],
    }
    site.kube.merge_patch(*address(zone), {"spec": {"allowedRecordSets": [*rules, rule]}})
    try:
        apply_and_wait(site.kube, [wildcard])
        yield wildcard
    finally:
        site.kube.delete(*address(wildcard))
        eventually(
            lambda: not resolver.values(site.stack.emulator.dns_port, f"any.wild.team-a.{DOMAIN}", "A"),
            what="the end of the wildcard",
        )
        site.kube.merge_patch(*address(zone), {"spec": {"allowedRecordSets": rules}})


@contextmanager
def _asking(port: int, hosts: Sequence[str]) -> Iterator[set[tuple[str, str]]]:
    """Ask for the hosts' addresses again and again. Yield the different answers, with "" for a missed one."""
    answers, done = set[tuple[str, str]](), threading.Event()

    def ask() -> None:
        while not done.wait(0.02):
            answers.update((host, " ".join(resolver.values(port, host, "A"))) for host in hosts)

    with ThreadPoolExecutor(1) as threads:
        asking = threads.submit(ask)
        try:
            yield answers
        finally:
            done.set()
        asking.result()
