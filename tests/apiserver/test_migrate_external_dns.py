"""`kubectl dns migrate external-dns` with a real API server and the real webhook."""

import base64
import os
import re
import subprocess
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
import yaml

from core_controller.main import SOURCES_NAME
from dnsapi import manifests
from e2e.controlplane import ControlPlane
from e2e.kube import Kube
from e2e.polling import eventually
from libdnsapi import __version__
from libdnsapi.api.kubernetes.leader_version import annotations_of
from libdnsapi.runtime.clock import micro_time
from tests.apiserver.definitions import install
from tests.apiserver.manifests import ZONE, Document, changed
from tests.apiserver.program import needs_kubectl
from tests.apiserver.webhooks import admission, refusal
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.commands.migrate.external_dns.installations import (
    AWS,
    BIND,
    CLOUDFLARE,
    PDNS,
    SAMPLES,
    WITNESS,
    deployment,
    from_secret,
    holder,
    translated,
    variables,
    with_sidecar,
)

HOME, THEIRS = "dns-migrated", "edns"
API = "externaldns.k8s.io/v1alpha1"
ZONE_KEY = f"{HOME}/example-com"


@pytest.fixture(scope="module", autouse=True)
def installed(control_plane: ControlPlane, kube: Kube, tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    needs_kubectl()
    install(kube, namespaces=(HOME, THEIRS))
    kube.apply(changed(ZONE, metadata__namespace=HOME, spec__domainName="taken.example"))
    eventually(lambda: "takeOver" in str(kube.request("GET", f"/openapi/v3/apis/{API}")), what="the published schema")
    with admission(control_plane, kube, tmp_path_factory.mktemp("webhook")):
        yield


@pytest.fixture
def applied(kube: Kube) -> Iterator[list[Document]]:
    """Objects that are deleted after the test."""
    objects: list[Document] = []
    yield objects
    for one in objects:
        kube.delete(one["apiVersion"], one["kind"], one["metadata"].get("namespace", ""), one["metadata"]["name"])


def migrate(kubeconfig: Path, *arguments: object) -> Ended:
    return called(f"--kubeconfig={kubeconfig}", "migrate", "external-dns", "--pipeline-namespace", HOME, *arguments)


@pytest.mark.sample(5)
@pytest.mark.parametrize("sample", SAMPLES)
def test_the_crd_and_the_webhook_accept_the_pipelines_and_drop_no_field(sample: str, kube: Kube) -> None:
    pipelines = translated(*SAMPLES[sample], options=WITNESS).pipelines

    assert [refusal(kube, one) for one in pipelines] == [""] * len(SAMPLES[sample])
    assert [kube.apply(one, dry_run=True)["spec"] for one in pipelines] == [one["spec"] for one in pipelines]


def test_deployments_are_found_and_their_config_maps_are_read(
    kube: Kube, kubeconfig: Path, applied: list[Document]
) -> None:
    flags = holder("ConfigMap", "flags", {"EXTERNAL_DNS_TXT_OWNER_ID": "mapped"})
    ours = deployment(*CLOUDFLARE, envFrom=[{"configMapRef": {"name": "flags"}}])
    applied += map(kube.apply, (flags, ours, deployment(name="web", image="nginx")))
    found, other = migrate(kubeconfig), migrate(kubeconfig, "web", "-n", THEIRS)

    assert (found.status, yaml.safe_load(found.out)["spec"]["takeOver"]) == (0, {"txtOwnerId": "mapped"})
    assert "not checked" not in found.err
    assert (other.status, other.out) == (2, "")


CREDENTIALS = {
    "a Secret": (deployment(*CLOUDFLARE, env=[from_secret("CF_API_TOKEN", "one", "a.b")]), {"token": "first"}),
    "two Secrets": (
        deployment(
            *(*AWS, "--domain-filter=free.example"),
            env=[from_secret("AWS_ACCESS_KEY_ID", "one", "a.b"), from_secret("AWS_SECRET_ACCESS_KEY", "two", "c")],
        ),
        {"aws_access_key_id": "first", "aws_secret_access_key": "second"},
    ),
    "an argument": (deployment(*BIND, "--rfc2136-tsig-secret=dGhpcmQ="), {"secret": "dGhpcmQ="}),
    "a variable": (deployment(*CLOUDFLARE, env=variables(CF_API_TOKEN="fourth")), {"token": "fourth"}),  # noqa: S106 — made up
}


@pytest.mark.parametrize("origin", CREDENTIALS)
def test_the_printed_commands_copy_the_credentials_and_show_none(
    origin: str, kube: Kube, kubeconfig: Path, applied: list[Document]
) -> None:
    workload, wanted = CREDENTIALS[origin]
    applied += map(
        kube.apply, (holder("Secret", "one", {"a.b": "first"}), holder("Secret", "two", {"c": "second"}), workload)
    )
    done = migrate(kubeconfig, f"{THEIRS}/external-dns")
    script = "\n".join(line for line in done.err.splitlines() if line.lstrip().startswith("kubectl get"))
    environment = {**os.environ, "KUBECONFIG": str(kubeconfig)}
    shown = subprocess.run(["/bin/sh", "-ec", script], env=environment, capture_output=True, text=True, check=True)  # noqa: S603 — what we printed
    applied.append(copy := kube.get("v1", "Secret", HOME, yaml.safe_load(done.out)["spec"]["credentialsRef"]["name"]))

    assert {key: base64.b64decode(value).decode() for key, value in copy["data"].items()} == wanted
    assert [value for value in wanted.values() if value in shown.stdout + shown.stderr + done.out + done.err] == []


ODD = 'a "b"\\c\n{{é}}'
SOURCES = [{"secretRef": {"name": "one"}}, {"configMapRef": {"name": "flags"}}]


@pytest.mark.parametrize(
    ("workload", "inline"),
    [
        (
            with_sidecar(args=["--token=fifth", "--user", "sixth"], env=variables(PASS=ODD), envFrom=SOURCES),
            {"ARG_TOKEN": "fifth", "ARG_USER": "sixth", "PASS": ODD},
        ),
        (deployment(*PDNS, "--pdns-api-key", "fifth", envFrom=SOURCES), {"ARG_PDNS_API_KEY": "fifth"}),
    ],
)
def test_the_printed_commands_copy_what_a_providers_container_needs(
    workload: Document, inline: dict[str, str], kube: Kube, kubeconfig: Path, applied: list[Document]
) -> None:
    secret = {"a.b": "first", "c": "second"}
    applied += map(kube.apply, (holder("Secret", "one", secret), holder("ConfigMap", "flags", {"A": ODD}), workload))
    done = migrate(kubeconfig, f"{THEIRS}/external-dns", *WITNESS.split())
    lines = [line for line in done.err.splitlines() if line.lstrip().startswith("kubectl get")]
    assert (done.status, len(lines)) == (0, 3), done.err
    script = re.sub(
        r"--namespace \S+ -f -", f"--namespace {HOME} -f -", "\n".join(lines)
    )  # wherever dnsapi seems to be
    environment = {**os.environ, "KUBECONFIG": str(kubeconfig)}
    shown = subprocess.run(["/bin/sh", "-ec", script], env=environment, capture_output=True, text=True, check=True)  # noqa: S603 — what we printed
    names = (("Secret", ""), ("Secret", "-one"), ("ConfigMap", "-flags"))
    applied += (copies := [kube.get("v1", kind, HOME, f"bridge-external-dns{end}") for kind, end in names])

    decoded = [{key: base64.b64decode(value).decode() for key, value in one["data"].items()} for one in copies[:2]]
    assert [*decoded, copies[2]["data"]] == [inline, secret, {"A": ODD}]
    everything = shown.stdout + shown.stderr + done.out + done.err
    assert [value for value in (*inline.values(), *secret.values()) if value in everything] == []


def test_a_pipeline_keeps_its_instance_and_has_no_zone_ids(kube: Kube, applied: list[Document]) -> None:
    (pipeline,) = translated(with_sidecar(), options=WITNESS).pipelines
    applied.append(kube.apply(pipeline))
    config = pipeline["spec"]["config"]

    assert refusal(kube, changed(pipeline, spec__config=config | {"webhook-zones": "example.org=@/A"})) == ""
    assert "cannot change" in refusal(kube, changed(pipeline, spec__config=config | {"webhook-instance": "other"}))
    assert "have no id" in refusal(kube, changed(pipeline, spec__zoneIDFilter=["a"]))


def test_a_domain_that_has_a_zone_gets_no_second_one(kube: Kube, kubeconfig: Path, applied: list[Document]) -> None:
    applied.append(kube.apply(deployment(*AWS, "--domain-filter=taken.example")))
    refused, named = migrate(kubeconfig), migrate(kubeconfig, "--zone", ZONE_KEY)

    assert (refused.status, refused.out) == (1, "")
    assert f"Add --zone {ZONE_KEY}" in " ".join(refused.err.split())
    assert (named.status, "allow-marker-adoption=" in named.err) == (0, True)
    assert [migrate(kubeconfig, *more).status for more in (["--create-zones"], ["--zone", f"{HOME}/typo"])] == [0, 1]


def test_a_pipeline_that_publishes_is_not_replaced(kube: Kube, kubeconfig: Path, applied: list[Document]) -> None:
    applied.append(kube.apply(deployment(*CLOUDFLARE)))
    pipeline = yaml.safe_load(migrate(kubeconfig).out)
    applied.append(kube.apply(pipeline))
    again = migrate(kubeconfig)
    kube.apply(changed(pipeline, spec__preview=False))

    assert (again.status, migrate(kubeconfig).status) == (0, 1)


@pytest.mark.parametrize(("version", "status"), [("0.2.0", 1), (__version__, 0)])
def test_an_older_pod_stops_the_translation(
    version: str, status: int, kube: Kube, kubeconfig: Path, applied: list[Document]
) -> None:
    labels = {"app.kubernetes.io/name": "dnsapi", "app.kubernetes.io/component": "sources"}
    metadata = {"name": "sources", "namespace": HOME, "labels": {**labels, "app.kubernetes.io/version": version}}
    spec = {"containers": [{"name": "sources", "image": "dnsapi-core", "args": ["--source=crd,service"]}]}
    account = {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "default", "namespace": HOME}}
    kube.apply(account)
    applied += map(
        kube.apply, (deployment(*CLOUDFLARE), {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec})
    )
    done = migrate(kubeconfig)

    assert (done.status, bool(done.out)) == (status, not status)
    assert (f"The pod {HOME}/sources runs 0.2.0" if status else "- crd - service - ingress") in " ".join(
        done.err.split()
    )


@pytest.mark.parametrize(
    ("annotated", "age", "status"), [("", 0, 1), ("former", 0, 1), ("leader", 0, 0), ("", 7200, 0)], ids=str
)
def test_a_living_leader_that_does_not_name_this_version_stops_the_translation(
    annotated: str, age: int, status: int, kube: Kube, kubeconfig: Path, applied: list[Document]
) -> None:
    renewed = micro_time(datetime.now(UTC) - timedelta(seconds=age))
    lease = {
        "apiVersion": "coordination.k8s.io/v1",
        "kind": "Lease",
        "metadata": {
            "name": SOURCES_NAME,
            "namespace": HOME,
            "annotations": annotations_of(annotated) if annotated else {},
        },
        "spec": {"holderIdentity": "leader", "leaseDurationSeconds": 3600, "renewTime": renewed},
    }
    applied += map(kube.apply, (deployment(*CLOUDFLARE), lease))

    assert migrate(kubeconfig).status == status


def test_a_provider_without_the_new_fields_stops_the_translation(
    kube: Kube, kubeconfig: Path, applied: list[Document]
) -> None:
    (file,) = (file for name, file in manifests.providers().items() if "cloudflare" in name)
    applied.append(kube.apply(deployment(*CLOUDFLARE)))
    applied.append(kube.apply(yaml.safe_load(file.read_text().replace("whenDifferent", "whenOlder"))))
    done = migrate(kubeconfig)

    assert (done.status, done.out) == (1, "")
    assert "has no adoption.whenDifferent" in done.err
