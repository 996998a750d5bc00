"""A proxy that breaks a name is a problem for everybody who asks, and a migration takes no proxy off."""

from collections.abc import Callable

import pytest

from kubectl_dns.client.cluster import Document
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.names import CLOUDFLARE_PROVIDER
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.shared.problems.installation import (
    ADDRESS,
    TEAM,
    Installation,
    endpoint,
    explain,
    ingress,
    list_problems,
    service,
)
from tests.kubectl_dns.shared.problems.other_zones import AtCloudflare
from tests.kubectl_dns.whole_zone.running import ZONE, record_set
from tests.sources_controller.world import PREFIX

pytestmark = pytest.mark.slow
HOST, TUNNEL = "app.example.com", "0a1b.cfargotunnel.com"
DEFAULT = {"cloudflare-proxied": "true"}


def with_proxy(source: Document, proxied: str) -> Document:
    source["metadata"].setdefault("annotations", {})[f"{PREFIX}cloudflare-proxied"] = proxied
    return source


def on_port(port: int) -> Document:
    made = service(HOST)
    made["spec"]["ports"] = [{"port": port}]
    return made


def dkim() -> Document:
    return endpoint("s1._domainkey.example.com", "CNAME", "keys.example.net")


def list_reasons() -> list[str]:
    return [problem["reason"] for problem in list_problems()["problems"]]


def list_proxied(cluster: AtCloudflare) -> dict[str, bool]:
    records = cluster.cloudflare.zone.records.values()
    return {record["name"]: record["proxied"] for record in records if record["type"] in {"A", "CNAME"}}


@pytest.mark.parametrize(
    ("steps", "asked", "mended"),
    [
        ([with_proxy(dkim(), "true")], "dnsendpoint/s1", with_proxy(dkim(), "false")),
        ([on_port(443), on_port(22)], "service/app", with_proxy(on_port(22), "false")),
        ([on_port(443), on_port(22)], "service/app", with_proxy(on_port(22), "true")),
    ],
)
def test_a_team_is_told_which_annotation_mends_its_name(
    steps: list[Document], asked: str, mended: Document, install: Callable[..., AtCloudflare]
) -> None:
    cluster = install(at=AtCloudflare)
    cluster.run_sources(["service", "crd"])
    cluster.add_pipeline(config=DEFAULT)
    cluster.put(*steps)
    cluster.tenant = TEAM

    explained = explain(asked)
    assert list_reasons() == ["WrongProxy"]
    assert "(proxied)" in explained.out
    assert 'cloudflare-proxied: "false"' in explained.out
    assert called("wait", asked, f"--namespace={TEAM}", "--timeout=0s").status == 1
    assert "WrongProxy" in {event.reason for event in cluster.events if event.regarding.kind != "RecordSet"}

    cluster.put(mended)
    assert list_reasons() == []
    assert called("wait", asked, f"--namespace={TEAM}", "--timeout=0s").status == 0


def test_a_tunnel_without_the_proxy_is_a_problem_at_cloudflare(install: Callable[..., AtCloudflare]) -> None:
    cluster = install(at=AtCloudflare)
    provider = {"name": CLOUDFLARE_PROVIDER, "version": "v1alpha1"}
    cluster.apply(record_set(TEAM, "app", "CNAME", TUNNEL, provider=provider))

    assert list_reasons() == ["WrongProxy"]
    assert "set spec.options.proxied to true" in explain(HOST).out


def test_a_tunnel_is_a_problem_at_another_provider(install: Callable[..., Installation]) -> None:
    cluster = install()
    cluster.run_sources(["ingress"])
    cluster.add_pipeline()
    cluster.put(ingress(HOST, TUNNEL))

    assert list_reasons() == ["WrongProxy"]
    assert "give the name another target, such as a private address" in explain("ingress/app").out


@pytest.mark.parametrize("previews_first", [False, True])
def test_a_migration_keeps_the_proxy_that_a_new_record_does_not_get(
    install: Callable[..., AtCloudflare], *, previews_first: bool
) -> None:
    cluster = install(at=AtCloudflare)
    permission = {"dns.appthrust.io/allow-marker-adoption": '{"txtOwnerId":"prod"}'}
    cluster.run(cluster.api.merge_patch(ZONES, ZONE, {"metadata": {"annotations": permission}}))
    cluster.cloudflare.stranger(ADDRESS, HOST, proxied=True)
    cluster.cloudflare.stranger('"heritage=external-dns,external-dns/owner=prod"', f"a-{HOST}", "TXT")
    cluster.compare()
    cluster.run_sources(["service", "crd"])
    cluster.put(on_port(22), dkim())

    migration = {"config": DEFAULT, "takeOver": {"txtOwnerId": "prod"}}
    if previews_first:
        cluster.add_pipeline(preview=True, **migration)
        assert list_proxied(cluster) == {HOST: True}
    cluster.add_pipeline(**migration)

    assert list_proxied(cluster) == {HOST: True, "s1._domainkey.example.com": False}
    assert list_reasons() == ["WrongProxy"]
    cluster.put(with_proxy(on_port(22), "false"))
    assert list_proxied(cluster)[HOST] is False
