"""The Cloudflare controller as a process, beside a real API server and the emulator."""

import base64
import json
import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import pytest

from e2e.conditions import conditions_of
from e2e.emulators.cloudflare.remote import Remote, emulator
from e2e.kube import Kube, load_documents
from e2e.polling import eventually
from tests.apiserver import definitions
from tests.apiserver.manifests import Document

API, DNS = "cloudflare.dns.appthrust.io/v1alpha1", "dns.appthrust.io/v1alpha1"
PROVIDER = "cloudflare.dns.appthrust.io"
NAMESPACE = "cloudflare-process"
TOKEN = "a-token-that-shows-nowhere-0123456789"  # noqa: S105 — of the emulator
PROVIDER_FILE = Path(__file__).parents[2] / "charts/dnsapi/charts/cloudflare/files/provider.yaml"


@dataclass(frozen=True)
class Running:
    """The process and its surroundings."""

    process: subprocess.Popen[bytes]
    log: Path
    kube: Kube
    remote: Remote

    def reasons(self, api: str, kind: str, name: str) -> dict[str, str]:
        return {each["type"]: each["reason"] for each in conditions_of(self.kube.get(api, kind, NAMESPACE, name))}

    def programmed(self) -> dict[str, tuple[str, str]]:
        """Return reason and message of each record set's Programmed condition."""
        unit = self.kube.get(DNS, "ZoneUnit", NAMESPACE, "example-com")
        return {
            each["recordSetName"]: (condition["reason"], condition["message"])
            for each in unit.get("status", {}).get("recordSets", [])
            for condition in each.get("conditions") or []
            if condition["type"] == "Programmed"
        }

    def settled(self, count: int) -> dict[str, tuple[str, str]]:
        """Wait until so many record sets are programmed."""
        return eventually(
            self.programmed, lambda found: sum(reason == "Programmed" for reason, _ in found.values()) == count
        )

    def records(self) -> dict[tuple[str, str], str]:
        (zone,) = self.remote.zones()
        return {(record["name"], record["content"]): record["id"] for record in zone["records"]}


@pytest.fixture
def running(kube: Kube, kubeconfig: Path, tmp_path: Path) -> Iterator[Running]:
    definitions.install(kube, (NAMESPACE,))
    options = ["--kubeconfig", str(kubeconfig), "--health-host", "127.0.0.1", "--health-port", "0", "--no-leader-elect"]
    options += ["--secret-namespaces", NAMESPACE, "--credential-retry-interval", "1s"]
    log = tmp_path / "log"
    with emulator(tmp_path, "--plan", "pro", "--token", TOKEN) as remote, log.open("wb") as output:
        process = subprocess.Popen(  # noqa: S603 — our own program
            [sys.executable, "-m", "cloudflare_controller", *options, "--api-url", remote.api],
            stderr=output,
            env={"PATH": os.environ["PATH"]},
        )
        try:
            yield Running(process, log, kube, remote)
        finally:
            process.kill()
            process.wait()
            for kind, api in (("ZoneUnit", DNS), ("ZoneClass", DNS), ("CloudflareIdentity", API), ("Secret", "v1")):
                for found in kube.list(api, kind, NAMESPACE):
                    name = found["metadata"]["name"]
                    kube.merge_patch(api, kind, NAMESPACE, name, {"metadata": {"finalizers": None}})
                    if kube.find(api, kind, NAMESPACE, name):
                        kube.delete(api, kind, NAMESPACE, name)


def platform(kube: Kube, token: str = TOKEN) -> None:
    """Apply a Secret, an identity and a class."""
    metadata = {"namespace": NAMESPACE}
    kube.apply_all(load_documents(PROVIDER_FILE.read_text()))
    kube.apply(
        {
            "apiVersion": "v1",
            "kind": "Secret",
            "metadata": {**metadata, "name": "cloudflare"},
            "data": {"token": base64.b64encode(token.encode()).decode()},
        }
    )
    kube.apply(
        {
            "apiVersion": API,
            "kind": "CloudflareIdentity",
            "metadata": {**metadata, "name": "main"},
            "spec": {"accessToken": {"secretRef": {"name": "cloudflare", "key": "token"}}},
        }
    )
    kube.apply(
        {
            "apiVersion": DNS,
            "kind": "ZoneClass",
            "metadata": {**metadata, "name": "public"},
            "spec": {
                "provider": {"name": PROVIDER, "version": "v1alpha1"},
                "controllerName": f"{PROVIDER}/controller",
                "identityRef": {"name": "main"},
                "parameters": {"zoneDeletionPolicy": "Delete"},
                "allowedZones": {"namespaces": {"from": "Same"}},
            },
        }
    )


def zone_unit(*items: Document) -> Document:
    return {
        "apiVersion": DNS,
        "kind": "ZoneUnit",
        "metadata": {"name": "example-com", "namespace": NAMESPACE},
        "spec": {
            "provider": {"name": PROVIDER, "version": "v1alpha1"},
            "zone": {
                "ref": {"namespace": NAMESPACE, "name": "example-com"},
                "observedGeneration": 1,
                "domainName": "example.com",
                "zoneClassRef": {"namespace": NAMESPACE, "name": "public"},
            },
            "recordSets": list(items),
        },
    }


def item(name: str, *addresses: str, **fields: object) -> Document:
    return {
        "recordSetNamespace": NAMESPACE,
        "recordSetName": name,
        "observedGeneration": 1,
        "name": name,
        "type": "A",
        "ttl": 300,
        "a": {"addresses": list(addresses or ("192.0.2.1",))},
        **fields,
    }


def test_a_ledger_is_programmed_and_cleaned_up_and_the_token_shows_nowhere(running: Running) -> None:
    kube = running.kube
    platform(kube, token="another")  # noqa: S106 — a wrong one
    denied = eventually(
        lambda: running.reasons(API, "CloudflareIdentity", "main"), lambda found: len(found) == 2, what="a first check"
    )
    assert denied == {"Accepted": "Accepted", "Ready": "ProviderAccessDenied"}
    platform(kube)
    eventually(
        lambda: running.reasons(API, "CloudflareIdentity", "main"),
        lambda found: found == {"Accepted": "Accepted", "Ready": "Ready"},
    )
    eventually(lambda: running.reasons(DNS, "ZoneClass", "public"), lambda found: found == {"Accepted": "Accepted"})
    proxied = item("www", "192.0.2.10", options={"ttl": "Auto", "proxied": True, "comment": "app endpoint"})
    del proxied["ttl"]
    kube.apply(zone_unit(proxied, item("api", "192.0.2.1", "192.0.2.2")))
    running.settled(2)
    assert running.records().keys() == {
        ("www.example.com", "192.0.2.10"),
        ("api.example.com", "192.0.2.1"),
        ("api.example.com", "192.0.2.2"),
    }

    kube.apply(zone_unit(proxied, item("api", "192.0.2.2", "192.0.2.3", observedGeneration=2)))
    eventually(running.records, lambda found: ("api.example.com", "192.0.2.3") in found and len(found) == 3)
    running.settled(2)

    told = json.dumps(
        [
            kube.list("events.k8s.io/v1", "Event", NAMESPACE),
            kube.list(API, "CloudflareIdentity", NAMESPACE),
            kube.list(DNS, "ZoneUnit", NAMESPACE),
        ]
    )
    assert TOKEN not in told
    assert TOKEN not in running.log.read_text()
    assert "a" * 32 not in running.log.read_text()

    kube.delete(DNS, "ZoneUnit", NAMESPACE, "example-com")
    kube.delete(DNS, "ZoneClass", NAMESPACE, "public")
    kube.delete(API, "CloudflareIdentity", NAMESPACE, "main")
    eventually(running.remote.zones, lambda found: found == [], what="no zone")
    for api, kind, name in (
        (DNS, "ZoneUnit", "example-com"),
        (DNS, "ZoneClass", "public"),
        (API, "CloudflareIdentity", "main"),
    ):
        eventually(lambda api=api, kind=kind, name=name: kube.find(api, kind, NAMESPACE, name) is None, what=kind)
    assert '"level":"error"' not in running.log.read_text()
    os.kill(running.process.pid, signal.SIGTERM)
    assert running.process.wait(timeout=60) == 0
