"""`import --zone` with a name or domain, which the cluster resolves."""

from pathlib import Path

import pytest
import yaml

from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.memory_cluster import PRIVATE, PUBLIC, MemoryCluster, zone
from tests.kubectl_dns.teams import Tenant

PROVIDER = {"name": "rfc2136.dns.appthrust.io", "version": "v1alpha1"}
SHOP = changed(zone("shop", "shop.example"), spec__provider=PROVIDER)
RECORD = "www 300 IN A 192.0.2.1\n"
SOA = "$ORIGIN {}.\n@ 300 IN SOA ns hostmaster 1 1 1 1 1\n"


def imported(monkeypatch: pytest.MonkeyPatch, folder: Path, text: str, options: str) -> Ended:
    MemoryCluster(monkeypatch, PUBLIC, PRIVATE, SHOP)
    (folder / "file").write_text(text)
    return called("import", folder / "file", *options.split())


@pytest.mark.parametrize("text", [RECORD, SOA.format("shop.example") + RECORD])
@pytest.mark.parametrize(("given", "namespace"), [("shop", "dns"), ("Shop.Example.", "team-a")])
def test_the_zone_gives_its_namespace_domain_and_provider(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, text: str, given: str, namespace: str
) -> None:
    made = yaml.safe_load(imported(monkeypatch, tmp_path, text, f"--zone {given} -n {namespace}").out)
    spec = made["spec"]

    assert (made["metadata"]["namespace"], spec["name"], spec["provider"]) == (namespace, "www", PROVIDER)
    assert {"namespace": namespace} | spec["zoneRef"] == {"namespace": "dns", "name": "shop"}


@pytest.mark.parametrize(
    ("given", "said"),
    [
        ("example.com", "2 Zones have the domain example.com"),
        ("absent.example", "With --zone NAMESPACE/NAME, no cluster is needed."),
        ("shop.example", "is for other.example, but Zone dns/shop has the domain shop.example"),
    ],
)
def test_a_zone_that_does_not_fit_is_an_error(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, given: str, said: str
) -> None:
    ended = imported(monkeypatch, tmp_path, SOA.format("other.example") + RECORD, f"--zone {given} -n team-a")

    assert (ended.status, ended.out) == (2, "")
    assert said in ended.err


def test_a_tenant_gets_domain_and_provider_from_its_grant(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    Tenant(monkeypatch).grant("public")
    (tmp_path / "file").write_text("team-a 60 A 192.0.2.1")
    arguments = ("import", tmp_path / "file", "--zone=example.com", "--namespace=team-a")

    assert "team-a.example.com-a" in called(*arguments).out
    assert called(*arguments, "--protect").status != 0
