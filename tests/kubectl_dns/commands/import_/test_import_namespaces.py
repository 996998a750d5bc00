"""A manifest without a namespace gets none behind its author's back."""

from pathlib import Path

import pytest
import yaml

from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.follower_zones import ORIGINAL, manifest
from tests.kubectl_dns.memory_cluster import MemoryCluster
from tests.kubectl_dns.protected import PROTECTED

OFFLINE = "--zone=dns/new --domain=example.com --provider=rfc2136"


@pytest.mark.parametrize(
    ("options", "changes", "namespace", "said"),
    [
        (OFFLINE, {}, None, "kubectl apply --namespace"),
        (OFFLINE, {"spec__name": "_a"}, None, "kubectl apply --namespace"),
        ("--zone=example.com", {}, None, "kubectl apply --namespace"),
        (f"{OFFLINE} --owner=team-b=other", {}, None, "kubectl apply --namespace"),
        (f"{OFFLINE} --owner=team-b=www", {}, "team-b", ""),
        (f"{OFFLINE} --namespace=dns", {}, "dns", ""),
        (OFFLINE, {"spec__zoneRef": {"name": "old"}}, "dns", "the Zone's namespace"),
    ],
)
def test_only_an_option_or_a_zone_beside_it_gives_a_manifest_a_namespace(
    options: str, changes: dict, namespace: str | None, said: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    MemoryCluster(monkeypatch, PROTECTED)
    (file := tmp_path / "www.yaml").write_text(
        yaml.dump(changed(manifest(ORIGINAL), metadata={"name": "www"}, **changes))
    )
    done = called("import", file, *options.split())
    made = yaml.safe_load(done.out)
    assert (made["metadata"].get("namespace"), made["spec"]["zoneRef"]["namespace"]) == (namespace, "dns")
    assert said in done.err
