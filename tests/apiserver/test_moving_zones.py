"""Whole zones go in by `kubectl dns import` and out by `kubectl dns export`, unchanged and taken by the API server."""

import json
from pathlib import Path

import pytest
import yaml

from e2e.kube import Kube
from tests.apiserver.definitions import install
from tests.apiserver.manifests import ZONE, changed
from tests.apiserver.program import Program, condition, needs_kubectl, tell
from tests.docs.takeovers import KEPT
from tests.kubectl_dns.commands.import_.files import BIND, SAME, made, specs

pytestmark = pytest.mark.apiserver
NAMESPACE, KEY = "dns-moving", "dns-moving/example-com"


@pytest.fixture(scope="module")
def dns(kube: Kube, kubeconfig: Path) -> Program:
    """All record sets that an import can take over, in a Zone and accepted."""
    needs_kubectl()
    install(kube, namespaces=(NAMESPACE,))
    kube.apply(changed(ZONE, metadata__namespace=NAMESPACE))
    listing = json.dumps({"ResourceRecordSets": KEPT})
    written = run_import(listing, "--domain=example.com")
    for manifest in yaml.safe_load_all(written):
        tell(kube, kube.apply(manifest), conditions=[condition("Accepted", "True", "Accepted")])
    return Program(kubeconfig)


def run_import(content: str, *options: str) -> str:
    done = Program(Path("absent")).offline("import", "-", f"--zone={KEY}", *options, given=content)
    assert done.status == 0, done.err
    return done.out


def test_manifests_come_back_as_they_went(dns: Program) -> None:
    exported = dns("export", KEY)
    zone, *claims = yaml.safe_load_all(exported.out)

    assert zone["kind"] == "Zone"
    assert len(claims) == len(KEPT)
    assert list(yaml.safe_load_all(run_import(exported.out))) == claims


@pytest.mark.sample(1)
@pytest.mark.parametrize("form", ["bind", "octodns", "json"])
def test_other_formats_say_the_same(dns: Program, form: str) -> None:
    exported = dns("export", KEY, "--output", form)
    manifests = specs(made(dns("export", KEY).out))

    assert specs(made(exported.out, "example.com.yaml")) == manifests
    assert sum("options" in spec for spec in manifests.values()) == 9, "three aliases and six members"


def test_a_zone_file_is_taken_by_the_api_server(kube: Kube) -> None:
    install(kube, namespaces=(NAMESPACE,))
    written = list(yaml.safe_load_all(run_import(BIND, "--domain=example.com")))

    assert len(written) == len(SAME)
    assert all(kube.apply(manifest, dry_run=True) for manifest in written)


def test_the_plan_of_an_unedited_table_has_no_change(dns: Program) -> None:
    imported = dns("import", "-", f"--zone={KEY}", "--strict", given=dns("export", KEY, "--output=csv").out)
    plan = dns("plan", "--filename=-", "--exit-code", given=imported.out)

    assert (imported.status, plan.status) == (0, 0), imported.err + plan.out
    assert f"{len(KEPT)} unchanged." in plan.err
