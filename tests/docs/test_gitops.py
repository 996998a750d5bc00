"""What the page on Argo CD and Flux tells to write works: overlays with a prefix, and names that follow the record."""

import shutil
import subprocess
from pathlib import Path

import pytest
import yaml

from libdnsapi.api.meta import JsonObject
from tests.docs.pages import ROOT

CONFIGURATION = ROOT / "examples" / "gitops" / "kustomize-names.yaml"
OBJECTS = """
{apiVersion: dns.appthrust.io/v1alpha1, kind: Zone, metadata: {name: site}, spec: {zoneClassRef: {name: public}}}
---
{apiVersion: dns.appthrust.io/v1alpha1, kind: ZoneClass, metadata: {name: public}, spec: {identityRef: {name: main}}}
---
{apiVersion: route53.dns.appthrust.io/v1alpha1, kind: Route53Identity, metadata: {name: main}}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata: {name: www}
spec: {zoneRef: {name: site}, ns: {fromZone: {name: site}}}
---
apiVersion: externaldns.k8s.io/v1alpha1
kind: DNSProvider
metadata: {name: team}
spec: {zones: {refs: [{name: site}]}}
"""


def overlay(folder: Path, *, configured: bool) -> dict[str, JsonObject]:
    """Return the specs, by kind, of what an overlay with a prefix makes of the objects."""
    if shutil.which("kubectl") is None:
        pytest.skip("kubectl is not installed")
    (folder / "base").mkdir()
    (folder / "dev").mkdir()
    (folder / "base" / "objects.yaml").write_text(OBJECTS)
    (folder / "base" / "kustomization.yaml").write_text("resources: [objects.yaml]\n")
    words = ["resources: [../base]", "namePrefix: dev-"]
    if configured:
        shutil.copy(CONFIGURATION, folder / "dev")
        words.append(f"configurations: [{CONFIGURATION.name}]")
    (folder / "dev" / "kustomization.yaml").write_text("\n".join(words))
    command = ["kubectl", "kustomize", str(folder / "dev")]
    answer = subprocess.run(command, capture_output=True, text=True, check=True)  # noqa: S603 — our own words
    return {found["kind"]: found.get("spec", {}) for found in yaml.safe_load_all(answer.stdout)}


def test_an_overlay_with_a_prefix_publishes_into_its_own_zone(tmp_path: Path) -> None:
    specs = overlay(tmp_path, configured=True)
    assert specs["RecordSet"] == {"zoneRef": {"name": "dev-site"}, "ns": {"fromZone": {"name": "dev-site"}}}
    assert specs["Zone"] == {"zoneClassRef": {"name": "dev-public"}}
    assert specs["ZoneClass"] == {"identityRef": {"name": "dev-main"}}
    assert specs["DNSProvider"] == {"zones": {"refs": [{"name": "dev-site"}]}}


def test_without_the_configuration_it_would_not(tmp_path: Path) -> None:
    assert overlay(tmp_path, configured=False)["RecordSet"]["zoneRef"] == {"name": "site"}
