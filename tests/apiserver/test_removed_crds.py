"""Each of our CRDs is deleted while core and the Route 53 controller run with the chart's rights."""

import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import ExitStack, closing
from pathlib import Path

import pytest

from e2e.conditions import conditions_of
from e2e.controlplane import ControlPlane, find_binaries
from e2e.emulators.route53.launch import emulator
from e2e.emulators.route53.remote import Remote
from e2e.kube import Kube, load_documents
from e2e.polling import eventually
from e2e.stack import charts, installation
from tests.apiserver import definitions
from tests.apiserver.manifests import API, IDENTITY, NAMESPACE, RECORD_SET, ZONE, ZONE_CLASS, Document, changed

CRD = ("apiextensions.k8s.io/v1", "CustomResourceDefinition")
SYSTEM = "dns-system"
PROVIDER_FILE = Path(__file__).parents[2] / "charts/dnsapi/charts/route53/files/provider.yaml"
OPTIONS = {"core": ["--inline-record-sets", "1"], "route53": []}
ZONES = [ZONE, changed(ZONE, metadata__name="empty", spec__domainName="example.org")]
RECORD_SETS = [changed(RECORD_SET, metadata__name=name, spec__name=name) for name in ("www", "api")]


@pytest.fixture
def stack(tmp_path: Path) -> Iterator[tuple[Kube, Remote]]:
    """An API server of its own: a CRD that is being deleted cannot be put back for other tests."""
    with ExitStack() as started:
        plane = ControlPlane.start(tmp_path / "plane", find_binaries())
        started.callback(plane.stop)
        kube, remote = started.enter_context(closing(Kube(plane.kubeconfig))), started.enter_context(emulator(tmp_path))
        definitions.install(kube, (SYSTEM, NAMESPACE))
        tls = {"mode": "secret", "secretName": "x", "caBundle": "Y2E="}
        rendered = charts.render({"webhook": {"tls": tls}}, tmp_path / "values")
        installation.rights(kube, rendered.rights())
        environment = {
            "PATH": os.environ["PATH"],
            "AWS_ACCESS_KEY_ID": "AKIAIOSFODNN7EXAMPLE",
            "AWS_SECRET_ACCESS_KEY": "secret",
            "AWS_ENDPOINT_URL_ROUTE_53": remote.http,
            "AWS_ENDPOINT_URL_STS": remote.http,
        }
        for name, options in OPTIONS.items():
            account = plane.kubeconfig_for(SYSTEM, rendered.account(name), tmp_path / f"{name}.kubeconfig")
            command = [sys.executable, "-m", f"{name}_controller", "--kubeconfig", str(account), "--no-leader-elect"]
            command += ["--health-host", "127.0.0.1", "--health-port", "0", *options]
            process = started.enter_context(subprocess.Popen(command, env=environment))  # noqa: S603 — our own program
            started.callback(process.kill)
        yield kube, remote


def reasons(kube: Kube, claims: list[Document]) -> set[str | None]:
    found = (conditions_of(kube.get(API, each["kind"], NAMESPACE, each["metadata"]["name"])) for each in claims)
    return {next((one["reason"] for one in each if one["type"] == "Programmed"), None) for each in found}


def publish(kube: Kube) -> None:
    kube.apply_all(claims := [*ZONES, *RECORD_SETS])
    eventually(lambda: reasons(kube, claims), lambda found: found == {"Programmed"}, what="programmed claims")


def installed(kube: Kube) -> set[str]:
    return {each["metadata"]["name"] for each in kube.list(*CRD)}


def contents(remote: Remote) -> dict[str, object]:
    return {each["id"]: remote.records(each["id"]) for each in remote.zones()}


@pytest.mark.nightly("It deletes each CRD under running services.")
def test_records_and_zones_stay_when_any_crd_is_deleted(stack: tuple[Kube, Remote]) -> None:
    kube, remote = stack
    deleting = changed(ZONE_CLASS, spec__parameters={"zoneDeletionPolicy": "Delete"})
    kube.apply_all([*load_documents(PROVIDER_FILE.read_text()), IDENTITY, deleting])
    publish(kube)
    before, batches = contents(remote), remote.log()
    assert len(before) == len(ZONES)

    # Claims go, and get everything back when they are applied again.
    claims = ("recordsets.dns.appthrust.io", "zones.dns.appthrust.io")
    for name in claims:
        kube.delete(*CRD, "", name)
        eventually(lambda: installed(kube), lambda found, name=name: name not in found, what=f"the end of {name}")
        assert contents(remote) == before
        definitions.install(kube)
        publish(kube)

    # Ledgers, classes and identities stay for their Zones.
    for name in installed(kube) - {*claims, "providers.dns.appthrust.io"}:
        kube.delete(*CRD, "", name)
    eventually(lambda: reasons(kube, ZONES), lambda found: found == {"ProviderChangePending"}, what="waiting Zones")
    eventually(
        lambda: {
            each["status"]["observedGeneration"] - each["metadata"]["generation"] for each in kube.list(API, "ZoneUnit")
        },
        lambda behind: behind == {0},
        what="the provider's look at the deleted ledgers",
    )
    assert len(kube.list(API, "ZoneUnit")) == len(ZONES)

    for name in ("providers.dns.appthrust.io", *claims):
        kube.delete(*CRD, "", name)
    eventually(lambda: installed(kube), lambda found: not found, what="the end of all CRDs")
    assert (contents(remote), remote.log()) == (before, batches)
