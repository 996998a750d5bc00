"""The migration reads what it is given, and names what it skips."""

import json
from pathlib import Path

import pytest
import yaml

from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.migrate.external_dns.installations import (
    APPLICATION,
    CLOUDFLARE,
    GUID,
    OFFICIAL,
    Document,
    deployment,
    holder,
    release,
    translated,
)

TUNNEL = "tunnel.example.com"
CLIENT, SECRET = GUID.replace("1", "2"), "made-up-and-never-shown"
FILE = {"tenantId": GUID, "subscriptionId": GUID, "resourceGroup": "dns"}
PLACE = {"azure-subscription-id": GUID, "azure-resource-group": "dns"}
APPLICATION_IDS = {"azure-tenant-id": GUID, "azure-client-id": CLIENT}
MANAGED = {"azure-use-managed-identity": "true"}
BROKEN = "resources: [../../base\npatches: {"


@pytest.mark.parametrize(
    ("tag", "flags", "forced", "status"),
    [
        ("v0.22.0", ["--force-default-targets"], True, 0),
        ("v0.18.0", [], None, 0),
        ("v0.17.0", [], True, 0),
        ("latest", ["--force-default-targets"], True, 0),
        ("latest", [], None, 1),
    ],
)
def test_default_targets_are_forced_as_in_the_version_that_runs(
    tag: str, flags: list[str], forced: object, status: int
) -> None:
    done = translated(deployment(*CLOUDFLARE, f"--default-targets={TUNNEL}", *flags, image=f"external-dns:{tag}"))
    defaults = done.spec["defaults"]
    assert (defaults["targets"], defaults.get("forceTargets"), done.status) == ([TUNNEL], forced, status)


def test_forcing_without_targets_has_no_effect() -> None:
    done = translated(deployment(*CLOUDFLARE, "--force-default-targets"))
    assert (done.status, done.spec["defaults"]) == (0, {"ttl": 1})


def test_an_invalid_default_target_is_refused() -> None:
    done = translated(deployment(*CLOUDFLARE, "--default-targets=https://example.com"))
    assert (done.status, done.out, "spec.defaults.targets[0]" in done.report) == (1, "", True)


def values(content: str) -> Document:
    secret = {"enabled": True, "mountPath": "/etc/kubernetes/", "data": {"azure.json": content}}
    return {"provider": {"name": "azure"}, "policy": "sync", "secretConfiguration": secret}


@pytest.mark.parametrize(
    ("more", "config"),
    [
        ({"useManagedIdentityExtension": True}, MANAGED),
        (
            {"UseManagedIdentityExtension": True, "userAssignedIdentityId": CLIENT},
            MANAGED | {"azure-client-id": CLIENT},
        ),
        ({"useManagedIdentityExtension": True, "aadClientId": "msi", "aadClientSecret": "msi"}, MANAGED),
        ({"useManagedIdentityExtension": True, "aadClientId": CLIENT, "aadClientSecret": SECRET}, APPLICATION_IDS),
        (
            {"useWorkloadIdentityExtension": True, "aadClientId": CLIENT, "cloud": "AzureChinaCloud"},
            APPLICATION_IDS | {"azure-cloud": "China"},
        ),
    ],
)
def test_azures_file_in_the_values_is_read_as_external_dns_reads_it(more: Document, config: Document) -> None:
    done = translated(values(json.dumps(FILE | more)))

    assert (done.status, done.spec["config"]) == (0, PLACE | config)
    assert ("credentialsRef" in done.spec) == (more.get("aadClientSecret") == SECRET)
    assert [words for words in (SECRET, "is assumed", "values secretConfiguration") if words in str(done)] == []


@pytest.mark.parametrize(
    ("flags", "mount", "items"),
    [
        ([], {"mountPath": "/etc/kubernetes"}, [{"key": "key", "path": "azure.json"}]),
        ([], {"mountPath": "/etc/kubernetes/azure.json", "subPath": "key"}, None),
        (["--azure-config-file=/config/key"], {"mountPath": "/config"}, None),
    ],
)
def test_a_mounted_file_is_read_and_a_flag_wins(flags: list[str], mount: Document, items: object) -> None:
    arguments = ("--provider=azure-private-dns", "--source=ingress", "--azure-resource-group=other", *flags)
    workload = deployment(*arguments, volumeMounts=[{"name": "config", **mount}])
    volume = {"name": "config", "secret": {"secretName": "azure", "items": items}}
    workload["spec"]["template"]["spec"]["volumes"] = [volume]
    secret = holder("Secret", "azure", {"key": json.dumps(FILE | {"useManagedIdentityExtension": True})})

    assert translated(workload, secret).spec["config"] == PLACE | MANAGED | {"azure-resource-group": "other"}
    assert "azure.json: is in Secret azure, which cannot be read" in translated(workload).report


def test_the_secret_that_bitnamis_values_name_is_read() -> None:
    secret = holder("Secret", "azure", {"azure.json": json.dumps(FILE | {"useManagedIdentityExtension": True})})
    done = translated({"provider": "azure", "azure": {"secretName": "azure"}}, secret, options="--chart bitnami")
    assert done.spec["config"].items() >= (PLACE | MANAGED).items()


@pytest.mark.parametrize("content", [f'{{"aadClientSecret": "{SECRET}', f"[{SECRET}]", '{"tenantId": {"a": 1}}'])
def test_a_broken_file_is_named_without_its_content(content: str) -> None:
    done = translated(values(content))
    assert (done.status, "azure.json: is not valid" in done.report, SECRET in str(done)) == (1, True, False)


@pytest.mark.parametrize(
    ("passed", "broken", "content", "status"),
    [
        (deployment(*CLOUDFLARE), "base/kustomization.yaml", BROKEN, 1),
        (deployment(*CLOUDFLARE), "overlays/prod/kustomization.yml", BROKEN, 1),
        (deployment(*CLOUDFLARE), "overlays/prod/kustomization.yaml", "resources: {../../base: 1}", 1),
        (
            deployment(*CLOUDFLARE),
            "flux/apps.yaml",
            "apiVersion: kustomize.toolkit.fluxcd.io/v1\nspec: {path: ./base",
            1,
        ),
        (deployment(*CLOUDFLARE), "shop/kustomization.yaml", "resources: [shop.yaml", 0),
        (OFFICIAL, "base/Chart.yaml", BROKEN, 1),
        (OFFICIAL, "base/kustomization.yaml", BROKEN, 1),
        (release(OFFICIAL, chart=None, chartRef={"kind": "OCIRepository"}), "base/ocirepository.yaml", BROKEN, 1),
        (APPLICATION, "external-dns/Chart.yaml", BROKEN, 1),
    ],
)
def test_an_unreadable_file_is_named_and_warns_if_it_may_matter(
    tmp_path: Path, passed: Document, broken: str, content: str, status: int
) -> None:
    files = {".git/HEAD": "", "base/dns.yaml": yaml.safe_dump(passed), broken: content}
    for name, text in (files | {"external-dns/values.yaml": yaml.safe_dump(OFFICIAL)}).items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    done = called("migrate", "external-dns", "--offline", f"--filename={tmp_path}/base/dns.yaml")
    assert (done.status, f"{broken}: cannot be read" in " ".join(done.err.split())) == (status, True)


def test_an_unreadable_kustomization_is_named_outside_of_a_checkout(tmp_path: Path) -> None:
    (tmp_path / "dns.yaml").write_text(yaml.safe_dump(deployment(*CLOUDFLARE)))
    (tmp_path / "kustomization.yaml").write_text(BROKEN)
    done = called("migrate", "external-dns", "--offline", f"--filename={tmp_path}/dns.yaml")
    assert (done.status, "kustomization.yaml: cannot be read" in " ".join(done.err.split())) == (1, True)


@pytest.mark.parametrize("kind", ["ApplicationSet", "Job", "HelmRelease"])
def test_an_object_that_may_be_another_installation_is_named(kind: str) -> None:
    other = {"kind": kind, "metadata": {"name": "lan"}, "spec": {"note": "external-dns"}}
    report = translated(deployment(*CLOUDFLARE), other, {"kind": kind, "metadata": {"name": "shop"}}).report
    assert (f"{kind} lan: is skipped" in report, "shop" in report) == (True, False)
